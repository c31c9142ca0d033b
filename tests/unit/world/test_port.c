/* Tests how to find out whether a port listens, and whether it is used. */
#include "unit/test.h"
#include "world/network/port.h"

#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

/* Gives a listener on a port of its own. */
static int listen_anywhere(int backlog, uint16_t *ret_port)
{
    struct sockaddr_in where = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t length = sizeof where;
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(bind(fd, (const struct sockaddr *)&where, length), 0);
    assert_int_equal(listen(fd, backlog), 0);
    assert_int_equal(getsockname(fd, (struct sockaddr *)&where, &length), 0);
    *ret_port = ntohs(where.sin_port);
    return fd;
}

TEST(a_listener_accepts_and_nobody_refuses)
{
    uint16_t port;
    int fd = listen_anywhere(8, &port);
    assert_int_equal(port_ask(INADDR_LOOPBACK, port), PORT_ACCEPTS);
    close(fd);
    assert_int_equal(port_ask(INADDR_LOOPBACK, port), PORT_REFUSES);
}

/* Two connections fit into a queue for one; later ones are left without an answer. */
TEST(a_full_queue_is_silent)
{
    uint16_t port;
    int fd = listen_anywhere(0, &port);
    struct sockaddr_in where = {
        .sin_family = AF_INET,
        .sin_port = htons(port),
        .sin_addr.s_addr = htonl(INADDR_LOOPBACK),
    };
    int waiting[4];
    for (size_t i = 0; i < 4; i++) {
        waiting[i] = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
        (void)connect(waiting[i], (const struct sockaddr *)&where, sizeof where);
    }
    assert_int_equal(port_ask(INADDR_LOOPBACK, port), PORT_SILENT);
    for (size_t i = 0; i < 4; i++) {
        close(waiting[i]);
    }
    close(fd);
}

/* The other side finds a connection that is over. */
TEST(asking_leaves_nothing_open)
{
    uint16_t port;
    char byte;
    int fd = listen_anywhere(8, &port);
    assert_int_equal(port_ask(INADDR_LOOPBACK, port), PORT_ACCEPTS);
    int accepted = accept(fd, nullptr, nullptr);
    assert_true(accepted >= 0);
    assert_true(read(accepted, &byte, 1) <= 0);
    close(accepted);
    close(fd);
}

/* A connection without bytes does not count. One that was used and closed counts for the given
   time. */
TEST(a_port_is_used_by_bytes)
{
    uint16_t port;
    char byte;
    int fd = listen_anywhere(8, &port);
    const struct sockaddr_in where = {
        .sin_family = AF_INET,
        .sin_port = htons(port),
        .sin_addr.s_addr = htonl(INADDR_LOOPBACK),
    };
    int client = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_false(port_is_used(port, 0));
    assert_int_equal(connect(client, (const struct sockaddr *)&where, sizeof where), 0);
    int server = accept(fd, nullptr, nullptr);
    assert_false(port_is_used(port, 0));
    assert_int_equal(send(server, "x", 1, 0), 1); /* Nobody asked for this answer. */
    assert_int_equal(recv(client, &byte, 1, 0), 1);
    assert_false(port_is_used(port, 0));
    assert_int_equal(send(client, "x", 1, 0), 1);
    assert_int_equal(recv(server, &byte, 1, 0), 1);
    assert_true(port_is_used(port, 0));
    close(client);
    assert_int_equal(recv(server, &byte, 1, 0), 0);
    assert_false(port_is_used(port, 0)); /* It has ended, though the server is late to close it. */
    assert_true(port_is_used(port, NANOS_PER_S));
    close(server);
    assert_false(port_is_used(port, 0));
    assert_true(port_is_used(port, NANOS_PER_S)); /* It was used a moment ago. */
    close(fd);
}

/* Node.js listens in this way unless it is told otherwise. */
TEST(a_port_is_used_through_ipv6)
{
    struct sockaddr_in6 all = {.sin6_family = AF_INET6};
    socklen_t length = sizeof all;
    char byte;
    int fd = socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd < 0 || bind(fd, (const struct sockaddr *)&all, length) < 0) {
        skip(); /* There is no IPv6. */
    }
    assert_int_equal(listen(fd, 8), 0);
    assert_int_equal(getsockname(fd, (struct sockaddr *)&all, &length), 0);
    const struct sockaddr_in where = {
        .sin_family = AF_INET,
        .sin_port = all.sin6_port,
        .sin_addr.s_addr = htonl(INADDR_LOOPBACK),
    };
    int client = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_int_equal(connect(client, (const struct sockaddr *)&where, sizeof where), 0);
    int server = accept(fd, nullptr, nullptr);
    assert_int_equal(send(client, "x", 1, 0), 1);
    assert_int_equal(recv(server, &byte, 1, 0), 1);
    assert_true(port_is_used(ntohs(all.sin6_port), 0));
    close(client);
    close(server);
    close(fd);
}
