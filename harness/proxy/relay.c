/* Listens before a node, and opens a pair for each client that connects. */
#include "proxy/relay.h"

#include "base/check.h"
#include "base/socket_place.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/tcp.h>
#include <sys/socket.h>
#include <unistd.h>

#define ACCEPTS_MAX  64 /* in one go, so that open connections do not wait */
#define ACCEPT_PAUSE (10 * NANOS_PER_MS)
#define KNOCK_PAUSE  (5 * NANOS_PER_MS)
#define BACKLOG      4096

#define RELAY_OF(pointer, member)                                                                  \
    ((struct relay *)(void *)((char *)(pointer) - offsetof(struct relay, member)))

/* Less than the system's megabytes: a fault does not act on bytes that the kernel has taken to
   send. Those that wait to be read it does act on, and the kernel sizes that buffer itself. */
#define SEND_BUFFER (256 << 10)

/* The plainest one, which every kernel has: nothing is congested between processes, and one that
   paces (bbr) sets a timer for each segment. */
static const char congestion_control[] = "reno";

static int open_socket(int family)
{
    int on = 1;
    int size = SEND_BUFFER;
    int fd = socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

    if (fd >= 0) {
        CHECK(setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) == 0);
        CHECK(setsockopt(fd, SOL_SOCKET, SO_SNDBUF, &size, sizeof size) == 0);
        (void)setsockopt(fd, IPPROTO_TCP, TCP_CONGESTION, congestion_control,
                         sizeof congestion_control - 1); /* fails where an admin forbids it */
    }
    return fd;
}

/* Returns -1 with errno if it fails. */
static int open_listener(uint32_t host, uint16_t port)
{
    const struct sockaddr_in address = {
        .sin_family = AF_INET,
        .sin_port = htons(port),
        .sin_addr.s_addr = htonl(host != 0 ? host : INADDR_LOOPBACK),
    };
    int on = 1;
    int fd = open_socket(AF_INET); /* accepted sockets inherit its options */

    if (fd < 0) {
        return -1;
    }
    if (setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
        bind(fd, (const struct sockaddr *)&address, sizeof address) != 0 ||
        listen(fd, BACKLOG) != 0) {
        int os_errno = errno;

        (void)close(fd);
        errno = os_errno;
        return -1;
    }
    return fd;
}

static void pause_accepting(struct relay *relay)
{
    (void)loop_watch(relay->pairs.loop, &relay->listener, 0, nullptr);
    alarms_set(&relay->pairs.kit->alarms, &relay->accept_again.alarm,
               nanos_add(loop_clock(), ACCEPT_PAUSE));
}

/* The socket to the node is opened first: no client is accepted and then turned away for want of a
   descriptor. */
static bool have_spare(struct relay *relay)
{
    if (relay->spare_fd < 0) {
        relay->spare_fd = open_socket(socket_place_family(relay->pairs.node_address));
    }
    return relay->spare_fd >= 0;
}

/* Returns false if nobody waits, or no more can be taken now. */
static bool accept_one(struct relay *relay)
{
    int client_fd = -1;
    int node_fd = -1;

    if (relay->pairs.open >= relay->pairs_max || !have_spare(relay)) {
        pause_accepting(relay);
        return false;
    }
    client_fd = accept4(relay->listener.fd, nullptr, nullptr, SOCK_NONBLOCK | SOCK_CLOEXEC);
    if (client_fd < 0) {
        if (errno == EINTR || errno == ECONNABORTED) {
            return true;
        }
        if (errno != EAGAIN) {
            pause_accepting(relay);
        }
        return false;
    }
    node_fd = relay->spare_fd;
    relay->spare_fd = -1;
    pair_open(&relay->pairs, client_fd, node_fd);
    return true;
}

static void listener_ready(struct loop_watch *watch, unsigned events)
{
    struct relay *relay = RELAY_OF(watch, listener);

    (void)events;
    for (int i = 0; i < ACCEPTS_MAX; i++) {
        if (!accept_one(relay)) {
            return;
        }
    }
}

static void pause_ends(struct proxy_alarm *alarm, nanos now)
{
    struct relay *relay = RELAY_OF(alarm, accept_again);

    (void)now;
    if (loop_watch(relay->pairs.loop, &relay->listener, LOOP_READ, &(struct error){}) != 0) {
        pause_accepting(relay);
    }
}

static void stop_knocking(struct relay *relay)
{
    alarms_set(&relay->pairs.kit->alarms, &relay->knock_again.alarm, NANOS_NEVER);
    if (relay->knock_fd >= 0) {
        (void)close(relay->knock_fd);
        relay->knock_fd = -1;
    }
}

static bool is_knock_answered(const struct relay *relay)
{
    struct sockaddr_storage peer;
    socklen_t length = sizeof peer;

    return relay->knock_fd >= 0 &&
           getpeername(relay->knock_fd, (struct sockaddr *)&peer, &length) == 0;
}

/* On one machine a connection is mostly made or refused before `connect` returns. Where it is not,
   the next knock finds it. */
static void knock(struct proxy_alarm *alarm, nanos now)
{
    struct relay *relay = RELAY_OF(alarm, knock_again);

    if (!is_knock_answered(relay)) {
        union socket_place place;
        socklen_t length =
            socket_place_fill(&place, relay->pairs.node_address, relay->pairs.node_port);

        stop_knocking(relay);
        relay->knock_fd = open_socket(socket_place_family(relay->pairs.node_address));
        if (relay->knock_fd >= 0) {
            (void)connect(relay->knock_fd, &place.any, length);
        }
    }
    /* If the port cannot be had, that is told when the node is ready and it is tried again. */
    if (!is_knock_answered(relay) ||
        relay_listen(relay, relay->pairs.faults.seed, &(struct error){}) != 0) {
        alarms_set(&relay->pairs.kit->alarms, &alarm->alarm, nanos_add(now, KNOCK_PAUSE));
    }
}

void relay_await_node(struct relay *relay)
{
    if (relay->listener.fd < 0) {
        knock(&relay->knock_again, loop_clock());
    }
}

void relay_init(struct relay *relay, const struct proxy_relay *order, struct loop *loop,
                struct flow_kit *kit, uint64_t pairs_max)
{
    *relay = (struct relay){
        .order = *order,
        .pairs = {.loop = loop,
                  .kit = kit,
                  .node_port = order->upstream_port,
                  .node_address =
                      order->upstream_address != 0 ? order->upstream_address : INADDR_LOOPBACK},
        .listener = {.fd = -1, .ready = listener_ready},
        .accept_again = {.ring = pause_ends},
        .knock_again = {.ring = knock},
        .knock_fd = -1,
        .spare_fd = -1,
        .pairs_max = pairs_max,
    };
}

int relay_listen(struct relay *relay, uint64_t seed, struct error *reterr)
{
    stop_knocking(relay);
    relay->pairs.faults.seed = seed;
    relay->listener.fd = open_listener(relay->order.public_address, relay->order.public_port);
    if (relay->listener.fd < 0) {
        return error_os(reterr, errno, "cannot listen on 127.0.0.1:%u",
                        (unsigned)relay->order.public_port);
    }
    return loop_watch(relay->pairs.loop, &relay->listener, LOOP_READ, reterr);
}

void relay_shut(struct relay *relay)
{
    stop_knocking(relay);
    if (relay->listener.fd >= 0) {
        alarms_set(&relay->pairs.kit->alarms, &relay->accept_again.alarm, NANOS_NEVER);
        (void)loop_watch(relay->pairs.loop, &relay->listener, 0, nullptr);
        (void)close(relay->listener.fd);
        relay->listener.fd = -1;
    }
}

void relay_done(struct relay *relay)
{
    stop_knocking(relay);
    if (relay->listener.fd >= 0) {
        (void)close(relay->listener.fd);
    }
    pairs_close(&relay->pairs);
    if (relay->spare_fd >= 0) {
        (void)close(relay->spare_fd);
    }
}
