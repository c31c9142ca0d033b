/* Tests the supervisor over programs of the user's: shells and a small server, with all that may go
   wrong. */
#include "unit/test.h"

#include "unit/world/until.h"
#include "world/network/port.h"
#include "world/process/supervisor.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>

#define TOLD_MAX 16

/* This server says that it listens, does so, starts a child that would outlive it, and waits. */
#define SERVER                                                                                     \
    "import os,signal,socket,sys,time\n"                                                           \
    "s=socket.socket(); s.setsockopt(socket.SOL_SOCKET,socket.SO_REUSEADDR,1)\n"                   \
    "s.bind((sys.argv[1],int(sys.argv[2])))\n"                                                     \
    "print('listens as',os.environ.get('WHO'),'in',os.getcwd(),flush=True)\n"                      \
    "s.listen(16)\n"                                                                               \
    "child=os.fork()\n"                                                                            \
    "if child==0: signal.signal(signal.SIGTERM,signal.SIG_IGN)\n"                                  \
    "while True: time.sleep(60)\n"

static struct fixture {
    struct loop *loop;
    char folder[64];
    const char *words[8];
    const char *program;
    struct environment_variable variable;
    struct scenario_node node;
    struct scenario scenario;
    struct node_places places;
    struct supervisor *supervisor;
    struct process_event told[TOLD_MAX];
    size_t told_count;
} fixture;

static void take_event(void *context, const struct process_event *event)
{
    (void)context;
    assert_true(fixture.told_count < TOLD_MAX);
    fixture.told[fixture.told_count++] = *event;
}

static int set_up(void **state)
{
    (void)state;
    struct error error = {.text = ""};
    uint16_t port = 0;
    fixture = (struct fixture){.folder = "/tmp/supervisor-command-XXXXXX"};
    assert_non_null(mkdtemp(fixture.folder));
    fixture.loop = loop_new(&error);
    assert_int_equal(port_find_free(&port, 1, &error), 0);
    fixture.variable = (struct environment_variable){.name = "WHO", .value = "$(name)"};
    fixture.node = (struct scenario_node){
        .name = "a",
        .kind = NODE_COMMAND,
        .port = port,
        .command = {.words = fixture.words},
        .env = &fixture.variable,
        .env_count = 1,
        .ready = {.within = PATIENCE},
        .stop = {.signal = SIGTERM, .within = PATIENCE},
    };
    fixture.scenario = (struct scenario){
        .nodes = &fixture.node,
        .node_count = 1,
        .process_count = 1,
        .client = {.instances = 1},
    };
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    char log[128];
    supervisor_free(fixture.supervisor);
    loop_free(fixture.loop);
    (void)snprintf(log, sizeof log, "%s/a.log", fixture.folder);
    (void)unlink(log);
    assert_int_equal(rmdir(fixture.folder), 0);
    return 0;
}

/* Sets the node's command, such as a shell with one line. */
static void command(const char *program, const char *first, const char *second)
{
    fixture.program = program;
    fixture.words[0] = program;
    fixture.words[1] = first;
    fixture.words[2] = second;
    fixture.words[3] = "$(address)";
    fixture.words[4] = "$(port)";
    fixture.node.command.count = 5;
}

static void start(void)
{
    struct error error = {.text = ""};
    assert_int_equal(
        node_places_init(&fixture.places, &fixture.scenario, nullptr, false, &test_arena, &error),
        0);
    const struct supervisor_settings settings = {
        .loop = fixture.loop,
        .arena = &test_arena,
        .scenario = &fixture.scenario,
        .places = &fixture.places,
        .programs = {.paths = &fixture.program,
                     .folder = "/",
                     .private_folder = fixture.folder,
                     .logs_folder = fixture.folder},
        .report = take_event,
    };
    fixture.supervisor = supervisor_new(&settings);
    supervisor_start(fixture.supervisor, 0);
}

static void turn(nanos until)
{
    (void)loop_wait(fixture.loop,
                    nanos_min(until, supervisor_deadline(fixture.supervisor, loop_clock())));
    supervisor_poll(fixture.supervisor, loop_clock());
}

static const struct process_event *await(size_t count, enum process_event_kind kind)
{
    UNTIL(fixture.told_count >= count);
    if (fixture.told[count - 1].kind != kind) {
        fail_msg("event %d instead of %d: %s", fixture.told[count - 1].kind, kind,
                 fixture.told[count - 1].text != nullptr ? fixture.told[count - 1].text : "");
    }
    return &fixture.told[count - 1];
}

static void expect_text(const struct process_event *event, const char *wanted)
{
    if (strstr(event->text, wanted) == nullptr) {
        fail_msg("'%s' is not in '%s'", wanted, event->text);
    }
}

static void read_log(char *ret, size_t size)
{
    char path[128];
    (void)snprintf(path, sizeof path, "%s/a.log", fixture.folder);
    FILE *file = fopen(path, "re");
    assert_non_null(file);
    ret[fread(ret, 1, size - 1, file)] = '\0';
    (void)fclose(file);
}

static void start_server(void)
{
    command("/usr/bin/python3", "-c", SERVER);
    start();
    (void)await(1, PROCESS_EVENT_READY);
}

TEST(a_server_gets_ready_and_is_killed_with_its_children)
{
    char log[256];
    fixture.node.cwd = "tmp";
    start_server();
    read_log(log, sizeof log);
    assert_string_equal(log, "listens as a in /tmp\n");
    assert_true(supervisor_signal(fixture.supervisor, 0, SIGKILL));
    const struct process_event *exited = await(2, PROCESS_EVENT_EXITED);
    assert_true(exited->was_ready);
    assert_null(exited->escaped);
    assert_int_equal(supervisor_state(fixture.supervisor, 0), PROCESS_DOWN);
    supervisor_start(fixture.supervisor, 0);
    (void)await(3, PROCESS_EVENT_READY);
    read_log(log, sizeof log);
    assert_string_equal(log, "listens as a in /tmp\nlistens as a in /tmp\n");
}

/* Its child has the port, too, and ignores the signal. */
TEST(terminated_is_the_whole_group)
{
    start_server();
    assert_true(supervisor_signal(fixture.supervisor, 0, SIGTERM));
    assert_null(await(2, PROCESS_EVENT_EXITED)->escaped);
    expect_text(&fixture.told[1], "ended by signal 15");
}

TEST(stopped_and_continued)
{
    start_server();
    assert_true(supervisor_signal(fixture.supervisor, 0, SIGSTOP));
    (void)await(2, PROCESS_EVENT_STOPPED);
    assert_true(supervisor_signal(fixture.supervisor, 0, SIGCONT));
    (void)await(3, PROCESS_EVENT_CONTINUED);
}

TEST(an_exit_before_it_is_ready_is_told_with_its_last_words)
{
    command("/bin/sh", "-c",
            "echo 1; echo 2; echo \"no such file: x\"; echo giving up >&2; exit 7");
    start();
    const struct process_event *told = await(1, PROCESS_EVENT_NOT_READY);
    expect_text(told, "node 'a' exited with status 7 before it was ready; it wrote last: "
                      "2|no such file: x|giving up");
    assert_false(told->port_was_taken);
    assert_false(await(2, PROCESS_EVENT_EXITED)->was_ready);
}

/* The JVM and shells can tell of a signal only by their exit status. */
TEST(a_status_may_tell_of_a_signal)
{
    fixture.node.port = 0;
    command("/bin/sh", "-c", "sleep 600 & kill -TERM $!; wait $!; exit $?");
    fixture.words[4] = "-";
    start();
    supervisor_poll(fixture.supervisor, loop_clock()); /* It is ready before its end is seen. */
    (void)await(1, PROCESS_EVENT_READY);
    const struct process_event *exited = await(2, PROCESS_EVENT_EXITED);
    assert_int_equal(exited->signal, SIGTERM);
    expect_text(exited, "exited with status 143, as after signal 15 (Terminated)");
}

/* This holds whatever limit we have given ourselves meanwhile. */
TEST(it_may_open_what_we_might_at_the_start)
{
    struct rlimit at_start;
    char log[64];
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &at_start), 0);
    const struct rlimit changed = {.rlim_cur = at_start.rlim_cur - 1,
                                   .rlim_max = at_start.rlim_max};
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &changed), 0);
    command("/bin/sh", "-c", "ulimit -n");
    fixture.words[4] = "-";
    start();
    (void)await(1, PROCESS_EVENT_NOT_READY);
    read_log(log, sizeof log);
    assert_int_equal(strtoul(log, nullptr, 10), at_start.rlim_cur);
    struct rlimit now;
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &now), 0);
    assert_int_equal(now.rlim_cur, changed.rlim_cur);
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &at_start), 0);
}

TEST(one_that_never_listens_is_late)
{
    fixture.node.ready.within = 100 * NANOS_PER_MS;
    command("/bin/sh", "-c", "exec sleep 600");
    start();
    const struct process_event *told = await(1, PROCESS_EVENT_NOT_READY);
    expect_text(told, "node 'a' was not ready within 100ms: port ");
    expect_text(told, " is refused; it wrote nothing");
}

TEST(a_program_that_cannot_be_run)
{
    command("/tmp/no/such/program", "", "");
    start();
    expect_text(await(1, PROCESS_EVENT_NOT_READY),
                "cannot start node 'a': '/tmp/no/such/program' in '/': No such file");
}

TEST(a_taken_port_is_told_with_its_owner)
{
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const struct sockaddr_in where = {.sin_family = AF_INET,
                                      .sin_port = htons(fixture.node.port),
                                      .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    assert_int_equal(bind(fd, (const struct sockaddr *)&where, sizeof where), 0);
    assert_int_equal(listen(fd, 1), 0);
    command("/bin/sh", "-c", "exec sleep 600");
    start();
    const struct process_event *told = await(1, PROCESS_EVENT_NOT_READY);
    assert_true(told->port_was_taken);
    expect_text(told, arena_printf(&test_arena, "is taken by process %d (", getpid()));
    assert_int_equal(supervisor_state(fixture.supervisor, 0), PROCESS_DOWN);
    close(fd);
}

TEST(an_external_node_is_asked_and_left_alone)
{
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    struct sockaddr_in where = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t length = sizeof where;
    assert_int_equal(bind(fd, (const struct sockaddr *)&where, sizeof where), 0);
    assert_int_equal(listen(fd, 1), 0);
    assert_int_equal(getsockname(fd, (struct sockaddr *)&where, &length), 0);
    fixture.node.kind = NODE_EXTERNAL;
    fixture.node.port = ntohs(where.sin_port);
    start();
    (void)await(1, PROCESS_EVENT_READY);
    assert_false(supervisor_signal(fixture.supervisor, 0, SIGKILL));
    supervisor_stop(fixture.supervisor, loop_clock());
    assert_int_equal(supervisor_living(fixture.supervisor), 0);
    close(fd);
}

TEST(a_service_without_a_port_is_ready_once_it_runs)
{
    fixture.scenario.node_count = 0;
    fixture.node.port = 0;
    command("/bin/sh", "-c", "exit 3");
    fixture.words[4] = "-";
    start();
    const struct process_event *told = &fixture.told[0];
    nanos limit = loop_clock() + PATIENCE;
    while (fixture.told_count < 1 ||
           fixture.told[fixture.told_count - 1].kind != PROCESS_EVENT_EXITED) {
        assert_true(loop_clock() < limit);
        turn(limit);
    }
    if (told->kind == PROCESS_EVENT_NOT_READY) { /* It was faster than the test. */
        expect_text(told, "service 'a' exited with status 3 before it was ready");
    }
}

static bool lives(pid_t pid)
{
    return kill(pid, 0) == 0;
}

/* The node is ended in good order, by the signal of its choice. A shell that is about to start
   something cannot be stopped, so this one starts everything before it speaks. */
TEST(stopped_at_the_end_by_its_own_signal)
{
    char log[256];
    fixture.node.stop.signal = SIGUSR1;
    fixture.node.port = 0;
    command("/bin/sh", "-c", "trap 'echo bye; exit 0' USR1; sleep 600 & echo up; wait");
    fixture.words[4] = "-";
    start();
    (void)await(1, PROCESS_EVENT_READY);
    nanos limit = loop_clock() + PATIENCE;
    do { /* Waits until the trap is set. */
        read_log(log, sizeof log);
        assert_true(loop_clock() < limit);
    } while (strcmp(log, "up\n") != 0);
    /* A stopped node gets its signal, too. */
    assert_true(supervisor_signal(fixture.supervisor, 0, SIGSTOP));
    (void)await(2, PROCESS_EVENT_STOPPED);
    supervisor_stop(fixture.supervisor, loop_clock());
    assert_int_equal(supervisor_living(fixture.supervisor), 1);
    UNTIL(supervisor_living(fixture.supervisor) == 0);
    read_log(log, sizeof log);
    assert_non_null(strstr(log, "bye\n")); /* The shell may tell of its child's end, too. */
    assert_int_equal(fixture.told_count, 2);
}

TEST(killed_at_the_end_if_it_does_not_stop)
{
    char log[256];
    int child = 0;
    fixture.node.stop.within = 10 * NANOS_PER_MS;
    fixture.node.port = 0;
    command("/bin/sh", "-c", "trap '' TERM; sleep 600 & echo $!; while :; do sleep 600; done");
    fixture.words[4] = "-";
    start();
    (void)await(1, PROCESS_EVENT_READY);
    nanos limit = loop_clock() + PATIENCE;
    do {
        read_log(log, sizeof log);
        assert_true(loop_clock() < limit);
    } while (strchr(log, '\n') == nullptr);
    child = (int)strtol(log, nullptr, 10);
    assert_true(lives(child));
    supervisor_stop(fixture.supervisor, loop_clock());
    UNTIL(supervisor_living(fixture.supervisor) == 0);
    assert_false(lives(child));
}

EACH_TEST(set_up, tear_down)
