/* Tests that requests are seen on their way to nodes, in a network of the test's own. */
#include "unit/test.h"

#include "world/network/isolation.h"
#include "world/real/arrivals/packets.h"
#include "world/real/arrivals/senders.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define PATIENCE (20 * NANOS_PER_S)
#define TOLD_MAX 16

enum { FIRST, SECOND, STUB, NODES };

/* This is the state of the child, which ends with a message if something is wrong. */
static struct fixture {
    struct arena arena;
    struct loop *loop;
    struct scenario_node nodes[NODES];
    struct scenario scenario;
    struct node_places places;
    struct arrival_reader *arrivals;
    struct packet_tap *packets;
    int listeners[NODES];
    int clients[NODES];
    int servers[NODES];
    struct world_event told[TOLD_MAX];
    size_t told_count;
} fixture;

#define WANT(condition)                                                                            \
    do {                                                                                           \
        if (!(condition)) {                                                                        \
            (void)fprintf(stderr, "line %d: %s\n", __LINE__, #condition);                          \
            _exit(1);                                                                              \
        }                                                                                          \
    } while (0)

static void keep(void *context, const struct world_event *event)
{
    (void)context;
    WANT(fixture.told_count < TOLD_MAX);
    fixture.told[fixture.told_count++] = *event;
}

static struct sockaddr_in on_loopback(uint16_t port)
{
    return (struct sockaddr_in){
        .sin_family = AF_INET,
        .sin_port = htons(port),
        .sin_addr.s_addr = htonl(INADDR_LOOPBACK),
    };
}

static int socket_at(uint16_t port)
{
    const int on = 1;
    const struct sockaddr_in where = on_loopback(port);
    int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    WANT(setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0);
    WANT(setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) == 0);
    WANT(bind(fd, (const struct sockaddr *)&where, sizeof where) == 0);
    return fd;
}

/* Gives the node a new connection from that port, or from any for 0. Its server reads nothing. */
static void connect_to(size_t node, uint16_t from)
{
    const struct sockaddr_in where = on_loopback(fixture.nodes[node].port);
    fixture.clients[node] = socket_at(from);
    WANT(connect(fixture.clients[node], (const struct sockaddr *)&where, sizeof where) == 0);
    fixture.servers[node] = accept(fixture.listeners[node], nullptr, nullptr);
}

static void open_fixture(void)
{
    struct error error = {.text = ""};
    arena_init(&fixture.arena, 0);
    fixture.loop = loop_new(&error);
    for (size_t i = 0; i < NODES; i++) {
        fixture.nodes[i] = (struct scenario_node){.name = "n",
                                                  .kind = i == STUB ? NODE_STUB : NODE_COMMAND,
                                                  .port = (uint16_t)(8080 + i)};
    }
    fixture.scenario = (struct scenario){.nodes = fixture.nodes,
                                         .node_count = NODES,
                                         .process_count = NODES,
                                         .client = {.profile = PROFILE_EXEC}};
    WANT(node_places_init(&fixture.places, &fixture.scenario, nullptr, false, &fixture.arena,
                          &error) == 0);
    const struct arrivals_settings settings = {.loop = fixture.loop,
                                               .arena = &fixture.arena,
                                               .scenario = &fixture.scenario,
                                               .places = &fixture.places,
                                               .run = 2,
                                               .report = keep};
    fixture.arrivals = arrivals_new(&settings);
    fixture.packets = packet_tap_new(&settings, fixture.arrivals);
    WANT(arrivals_tell_of(fixture.arrivals, FIRST) && !arrivals_tell_of(fixture.arrivals, STUB));
    for (size_t i = 0; i < NODES; i++) {
        fixture.listeners[i] = socket_at(fixture.nodes[i].port);
        WANT(listen(fixture.listeners[i], 8) == 0);
        connect_to(i, 0);
    }
}

static void say(uint16_t node, const char *bytes)
{
    WANT(send(fixture.clients[node], bytes, strlen(bytes), 0) == (ssize_t)strlen(bytes));
}

/* Expects this to be the next arrival that is reported. */
static void expect(uint16_t node, uint32_t request)
{
    static size_t seen;
    nanos limit = loop_clock() + PATIENCE;
    while (fixture.told_count == seen) {
        WANT(loop_clock() < limit);
        (void)loop_wait(fixture.loop, limit);
    }
    const struct world_event *told = &fixture.told[seen++];
    WANT(told->kind == WORLD_EVENT_ARRIVED && told->node == node);
    WANT(told->arrived.request == request);
    WANT(told->at <= loop_clock() && told->at > loop_clock() - PATIENCE);
}

static int requests_are_seen_on_their_way(void)
{
    open_fixture();
    nanos before = loop_clock();
    say(FIRST, "GET / HTTP/1.1\r\nHost: a\r\nX-Request-Id: 2-1\r\n\r\n");
    expect(FIRST, 1);
    WANT(fixture.told[0].at >= before);
    say(FIRST, "Bascule-Request-Id: 2-1\r\n\r\n"); /* It has come once over that connection. */
    say(FIRST, "GET / HTTP/1.1\r\nX-Request-Id: 2-1\r\n\r\n"); /* Now it comes again. */
    expect(FIRST, 1);
    /* Requests do not count if they belong to another run or to none, or go to a node that keeps
       its own log. */
    say(FIRST, "GET / HTTP/1.1\r\nX-Request-Id: 1-2\r\n\r\nGET /health HTTP/1.1\r\n\r\n");
    say(STUB, "GET / HTTP/1.1\r\nX-Request-Id: 2-3\r\n\r\n");
    /* Two requests come at once, the second in pieces, with those of another connection between
       them. */
    say(SECOND, "GET / HTTP/1.1\r\nx-request-id: 2-4\r\n\r\nGET / HTTP/1.1\r\nx-requ");
    expect(SECOND, 4);
    say(FIRST, "GET / HTTP/1.1\r\nX-Request-Id: 2-5\r\n\r\n");
    say(SECOND, "est-id: 2-");
    say(SECOND, "60\r\n\r\n");
    expect(FIRST, 5);
    expect(SECOND, 60);
    packet_tap_hide(fixture.packets, FIRST, true);
    say(FIRST, "GET / HTTP/1.1\r\nX-Request-Id: 2-7\r\n\r\n");
    say(SECOND, "GET / HTTP/1.1\r\nX-Request-Id: 2-8\r\n\r\n");
    expect(SECOND, 8);
    packet_tap_hide(fixture.packets, FIRST, false);
    say(FIRST, "GET / HTTP/1.1\r\nX-Request-Id: 2-9\r\n\r\n");
    expect(FIRST, 9);
    arrivals_tell_watched(fixture.arrivals, 10);
    expect(FIRST, REQUEST_NONE);
    expect(SECOND, REQUEST_NONE);
    WANT(packet_tap_free(fixture.packets) == nullptr);
    return 0;
}

/* A health check tells nothing; as many packets as callers had answers, and none with a number,
   tell that callers came, and not which. */
static int packets_without_a_number(void)
{
    open_fixture();
    arrivals_tell_watched(fixture.arrivals, 0);
    expect(FIRST, REQUEST_NONE);
    expect(SECOND, REQUEST_NONE);
    say(SECOND, "GET /health HTTP/1.1\r\n\r\n");
    say(STUB, "GET / HTTP/1.1\r\n\r\n");
    nanos limit = loop_clock() + PATIENCE;
    while (loop_wait(fixture.loop, limit) == 0) {
        WANT(loop_clock() < limit);
    }
    expect(SECOND, REQUEST_NONE);
    WANT(fixture.told[fixture.told_count - 1].arrived.is_unread);
    arrivals_tell_watched(fixture.arrivals, 2);
    expect(FIRST, REQUEST_NONE); /* Nothing at all came there. */
    WANT(fixture.told_count == 4);
    arrivals_tell_watched(fixture.arrivals, 10);
    expect(FIRST, REQUEST_NONE);
    expect(SECOND, REQUEST_NONE);
    WANT(packet_tap_free(fixture.packets) == nullptr);
    return 0;
}

/* Three requests without numbers would do for five answers, and two would not. */
static int checks_while_nobody_waits(void)
{
    static const char check[] = "GET /health HTTP/1.1\r\n\r\n";
    open_fixture();
    for (nanos at = 1; at <= 4; at++) {
        arrivals_read_bytes(fixture.arrivals, (struct packet_flow){.node = SECOND}, check,
                            strlen(check), at * NANOS_PER_S);
    }
    fixture.told_count = 0;
    /* The first comes as one caller is answered, and the third as the next one asks. */
    arrivals_rule_out(fixture.arrivals, 1 * NANOS_PER_S, 3 * NANOS_PER_S);
    arrivals_tell_watched(fixture.arrivals, 5);
    WANT(fixture.told_count == 1 && fixture.told[0].node == FIRST);
    arrivals_rule_out(fixture.arrivals, 3 * NANOS_PER_S, NANOS_NEVER);
    arrivals_tell_watched(fixture.arrivals, 5);
    WANT(fixture.told_count == 3 && fixture.told[2].node == SECOND);
    return 0;
}

/* A node passes a request on without its number before it answers. The two connections may come
   from the same port, or from two that a hash of port and node would confuse. */
static int answers_are_kept_apart(void)
{
    static const char answer[] = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
    static const uint16_t ports[][2] = {{20000, 20000}, {20816, 20032}};
    open_fixture();
    for (size_t i = 0; i < sizeof ports / sizeof *ports; i++) {
        connect_to(FIRST, ports[i][0]);
        connect_to(SECOND, ports[i][1]);
        say(FIRST, "GET / HTTP/1.1\r\nX-Request-Id: 2-1\r\n\r\n");
        expect(FIRST, 1);
        say(SECOND, "GET / HTTP/1.1\r\n\r\n");
        WANT(send(fixture.servers[SECOND], answer, strlen(answer), 0) > 0);
        WANT(send(fixture.servers[FIRST], answer, strlen(answer), 0) > 0);
        expect(FIRST, 1);
        WANT(fixture.told[fixture.told_count - 1].arrived.status == 200);
    }
    return 0;
}

static void pass_inside(int (*test)(void))
{
    struct error error = {.text = ""};
    int status = -1;
    pid_t child = isolation_fork(&error);
    if (child == 0) {
        _exit(test());
    }
    if (child < 0) {
        skip(); /* The system does not permit it. */
    }
    assert_int_equal(waitpid(child, &status, 0), child);
    assert_int_equal(status, 0);
}

TEST(requests_are_seen_on_their_way)
{
    pass_inside(requests_are_seen_on_their_way);
}

TEST(packets_without_a_number)
{
    pass_inside(packets_without_a_number);
}

TEST(checks_while_nobody_waits)
{
    pass_inside(checks_while_nobody_waits);
}

TEST(answers_are_kept_apart)
{
    pass_inside(answers_are_kept_apart);
}

/* Stubs tell by themselves, and what leaves this machine is not on its loopback. */
TEST(nobody_to_watch)
{
    struct scenario_node nodes[] = {{.kind = NODE_STUB}, {.kind = NODE_EXTERNAL}};
    struct node_place places[] = {{.address = INADDR_LOOPBACK}, {.address = 0x0a000001}};
    const struct node_places own = {.own = places};
    const struct scenario scenario = {.nodes = nodes, .node_count = 2};
    const struct arrivals_settings settings = {.scenario = &scenario, .places = &own};
    assert_null(packet_tap_new(&settings, nullptr));
    assert_null(packet_tap_free(nullptr));
}

#define IS_TLS_OVERHEAD(text)                                                                      \
    arrivals_is_tls_overhead((const unsigned char *)(text), sizeof(text) - 1)
#define HELLO        "\x16\x03\x01\x00\x02hi"
#define CIPHER       "\x14\x03\x03\x00\x01\x01"
#define HIDDEN_ALERT "\x17\x03\x03\x00\x13nineteen bytes long"
#define DATA         "\x17\x03\x03\x00\x03xyz"

TEST(a_handshake_that_fails_is_no_call)
{
    assert_true(IS_TLS_OVERHEAD(HELLO));
    assert_true(IS_TLS_OVERHEAD(CIPHER HIDDEN_ALERT));
    assert_false(IS_TLS_OVERHEAD(DATA));
    assert_false(IS_TLS_OVERHEAD(HELLO CIPHER DATA)); /* A false start sends them together. */
    assert_false(IS_TLS_OVERHEAD(HELLO "\x17"));
    assert_false(IS_TLS_OVERHEAD("\x16\x03\x01\x00\x09hi"));
    assert_false(IS_TLS_OVERHEAD("GET / HTTP/1.1\r\n"));
}
