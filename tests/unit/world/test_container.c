/* Docker's answers, played by a stand-in for its daemon. Those of `inspect` and the error are cut
   from the examples in the documentation of the Docker Engine API 1.41 (the Moby project, Apache
   License 2.0). The others are made up in the same form. */
#include "unit/test.h"
#include "world/container/inspect.h"

#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define OK "HTTP/1.1 200 OK\r\n\r\n"

/* It answers one call, a byte at a time. */
static struct engine_api answering(const char *bytes, size_t length)
{
    char folder[] = "/tmp/bascule-engine-XXXXXX";
    struct sockaddr_un place = {.sun_family = AF_UNIX};
    int listener = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);

    (void)snprintf(place.sun_path, sizeof place.sun_path, "%s/socket", mkdtemp(folder));
    assert_int_equal(bind(listener, (const struct sockaddr *)&place, sizeof place), 0);
    assert_int_equal(listen(listener, 1), 0);
    if (fork() == 0) {
        char request[1024];
        alarm(60);
        int fd = accept4(listener, nullptr, nullptr, SOCK_CLOEXEC);
        (void)unlink(place.sun_path);
        (void)rmdir(folder);
        (void)!read(fd, request, sizeof request);
        for (size_t i = 0; i < length; i++) {
            (void)!write(fd, bytes + i, 1);
        }
        _exit(0);
    }
    close(listener);
    return (struct engine_api){.arena = &test_arena,
                               .socket = arena_printf(&test_arena, "%s", place.sun_path)};
}

/* The answer has ' in place of ". Returns the error, or "". */
static const char *inspect(const char *answer, struct container *ret)
{
    struct error *error = ARENA_NEW(&test_arena, struct error);
    char *bytes = arena_printf(&test_arena, "%s", answer);

    for (char *at; (at = strchr(bytes, '\'')) != nullptr;) {
        *at = '"';
    }
    struct engine_api api = answering(bytes, strlen(bytes));
    int status = container_inspect(&api, "x", ret, error);
    assert_int_equal(status < 0, error_is_set(error));
    return error->text;
}

TEST(the_documented_answers_are_understood)
{
    struct container seen;

    assert_string_equal(
        inspect(
            OK
            "{'Id': 'ba033ac4401106a3', 'Name': '/boring_euclid', 'Config': {'Image': 'ubuntu'}, "
            "'HostConfig': {'NetworkMode': 'bridge'}, 'State': {'ExitCode': 9, 'OOMKilled': false, "
            "'Paused': false, 'Pid': 0, 'Running': true, 'Status': 'running', 'StartedAt': "
            "'2015-01-06T15:47:32.072697474Z'}, 'NetworkSettings': {'IPAddress': '', 'Networks': "
            "{'bridge': {'IPAddress': '172.17.0.2', 'GlobalIPv6Address': ''}}}}",
            &seen),
        "");
    assert_string_equal(seen.name, "boring_euclid");
    assert_string_equal(seen.image, "ubuntu");
    assert_true(seen.runs && !seen.is_paused);
    assert_int_equal(seen.exit_status, 9);
    assert_int_equal(seen.addresses[0], 0xac110002);
    assert_string_equal(
        inspect("HTTP/1.1 404 Not Found\r\n\r\n{'message': 'No such container: c2ada9df5af8'}",
                &seen),
        "the engine says: No such container: c2ada9df5af8");
}

TEST(only_ports_of_tcp_on_loopback_count_and_no_strange_process)
{
    struct container seen;

    inspect(
        OK "{'Id': 'ba033ac4401106a3', 'State': {'Status': 'paused', 'Pid': 1}, 'NetworkSettings': "
           "{'Ports': {'22/tcp': null, '53/udp': [{'HostIp': '0.0.0.0', 'HostPort': '53'}], "
           "'443/tcp': [{'HostIp': '192.0.2.1', 'HostPort': '443'}], '80/tcp': [{'HostIp': '::', "
           "'HostPort': '81'}, {'HostIp': '0.0.0.0', 'HostPort': '8080'}]}}}",
        &seen);
    assert_true(seen.runs && seen.is_paused);
    assert_int_equal(seen.pid, 0);
    assert_int_equal(seen.port_count, 1);
    assert_int_equal(seen.ports[0].inner, 80);
    assert_int_equal(seen.ports[0].outer, 8080);
}

TEST(half_an_answer_is_no_container_that_has_ended)
{
    struct container seen;

    assert_non_null(strstr(inspect("HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n{'Id'", &seen),
                           "does not answer"));
    assert_non_null(strstr(inspect(OK "<html>", &seen), "is no engine"));
}

static void assert_poured(const char *answer, size_t length)
{
    struct engine_api api = answering(answer, length);
    char text[16] = "";
    int ends[2];

    assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends), 0);
    assert_int_equal(api_pour(&api, nullptr, ends[1], "GET /logs", &(struct error){}), 0);
    close(ends[1]);
    (void)recv(ends[0], text, sizeof text - 1, MSG_WAITALL);
    close(ends[0]);
    assert_string_equal(text, "out\nerr\n");
}

TEST(output_comes_in_frames_or_from_a_terminal)
{
    static const char framed[] = OK "\1\0\0\0\0\0\0\4out\n\1\0\0\0\0\0\0\0\2\0\0\0\0\0\0\4err\n";
    static const char plain[] = OK "out\nerr\n";

    assert_poured(framed, sizeof framed - 1);
    assert_poured(plain, sizeof plain - 1);
}
