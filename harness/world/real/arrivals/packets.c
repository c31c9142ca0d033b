#include "world/real/arrivals/packets.h"

#include "base/socket_place.h"
#include "base/status_line.h"
#include "world/http/client.h"
#include "world/network/isolation.h"
#include "world/network/port.h"
#include "world/network/tcp_packets.h"
#include "world/real/arrivals/senders.h"

#include <errno.h>
#include <net/if.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include <linux/if_ether.h>
#include <linux/if_packet.h>

enum {
    PACKETS_A_CALL = 16,
    CALLS_A_PASS = 4, /* so that a flood holds nobody back */
};

#define RECEIVE_BUFFER (8 << 20) /* or as much of it as the system grants */

#define STRAY_BYTES_MAX (32 << 20) /* at a time; what comes beyond that is not seen to arrive */

/* A packet of no known node, which may be one of a container that is being started. */
struct stray_packet {
    struct stray_packet *next;
    nanos at;
    size_t size;
    unsigned char bytes[];
};

/* Room for one packet and its time. */
struct letter {
    struct iovec part;
    alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(struct timespec))];
    unsigned char packet[PACKET_BYTES_MAX];
};

struct packet_tap {
    struct loop_watch watch; /* first */
    struct arrivals_settings settings;
    struct arrival_reader *reader;
    uint32_t *hidden;    /* by node: so many faults hide it */
    bool *is_everywhere; /* by node: it was seen to listen on all addresses */
    bool *is_unplaced;   /* by node: it is being started, and its address is not known yet */
    struct stray_packet *first_stray;
    struct stray_packet *last_stray;
    size_t stray_bytes;
    struct letter letters[PACKETS_A_CALL];
    struct mmsghdr messages[PACKETS_A_CALL];
};

static bool is_watched(const struct arrivals_settings *settings, uint16_t node)
{
    if (settings->scenario->nodes[node].kind == NODE_CONTAINER) {
        return settings->places->own[node].inner_addresses != nullptr;
    }
    bool is_on_loopback = settings->places->own[node].address >> 24 == IN_LOOPBACKNET;
    bool is_ipv6 = settings->places->own[node].address == SOCKET_PLACE_IPV6_LOOPBACK;
    return settings->scenario->nodes[node].kind != NODE_STUB &&
           (is_on_loopback || is_ipv6 || isolation_is_inside());
}

/* In the machine's own network only loopback is read, unless there are containers. */
static bool is_on_loopback_alone(const struct packet_tap *tap)
{
    return !isolation_is_inside() && !scenario_has_node(tap->settings.scenario, NODE_CONTAINER);
}

/* ---- what a packet says ---- */

static bool is_at(const struct node_place *place, uint32_t address, uint16_t port)
{
    const uint32_t *inner = place->inner_addresses;
    if (inner == nullptr) {
        /* A load balancer that is told "localhost" may come over IPv6. */
        return place->port == port &&
               (place->address == address ||
                (address == SOCKET_PLACE_IPV6_LOOPBACK && place->address == INADDR_LOOPBACK));
    }
    while (*inner != 0 && *inner != address) {
        inner++;
    }
    return *inner != 0 && (place->inner_port == 0 || place->inner_port == port);
}

/* A program that listens on all addresses may be reached by any of this machine, as by the
   127.0.1.1 of its host name. Where it does not, another one may have its port there. */
static bool is_also_at(const struct packet_tap *tap, uint16_t node, uint32_t address, uint16_t port)
{
    const struct node_place *place = &tap->settings.places->own[node];

    if (place->port != port || place->address != INADDR_LOOPBACK ||
        tap->settings.scenario->nodes[node].kind != NODE_COMMAND ||
        (address >> 24 != IN_LOOPBACKNET && !is_on_loopback_alone(tap))) {
        return false;
    }
    tap->is_everywhere[node] = tap->is_everywhere[node] || port_listens_everywhere(port);
    return tap->is_everywhere[node];
}

static uint16_t node_at(const struct packet_tap *tap, uint32_t address, uint16_t port)
{
    const struct scenario *scenario = tap->settings.scenario;
    for (uint16_t node = 0; node < scenario->node_count; node++) {
        const struct node_place *place = &tap->settings.places->own[node];
        if ((is_at(place, address, port) || is_also_at(tap, node, address, port)) &&
            is_watched(&tap->settings, node)) {
            return node;
        }
    }
    return NODE_NONE;
}

static void keep_stray(struct packet_tap *tap, const unsigned char *packet, size_t size, nanos at)
{
    if (memchr(tap->is_unplaced, true, tap->settings.scenario->node_count) == nullptr ||
        tap->stray_bytes + size > STRAY_BYTES_MAX) {
        return;
    }
    struct stray_packet *stray = malloc(sizeof *stray + size);
    if (stray == nullptr) {
        return;
    }
    *stray = (struct stray_packet){.at = at, .size = size};
    memcpy(stray->bytes, packet, size);
    *(tap->first_stray == nullptr ? &tap->first_stray : &tap->last_stray->next) = stray;
    tap->last_stray = stray;
    tap->stray_bytes += size;
}

static void read_packet(struct packet_tap *tap, const unsigned char *packet, size_t size, nanos at)
{
    const struct ip_head ip = tcp_packets_read_ip(packet, size);
    struct tcphdr tcp;
    if (ip.bytes == 0 || size < ip.bytes + sizeof tcp) {
        return;
    }
    memcpy(&tcp, packet + ip.bytes, sizeof tcp);
    size_t head = ip.bytes + tcp.doff * (size_t)4;
    uint16_t status = size > head ? status_line_read((const char *)packet + head, size - head) : 0;
    if (status != 0) {
        const struct packet_flow back = {.port = tcp.dest,
                                         .sequence = ntohl(tcp.seq),
                                         .node = node_at(tap, ip.source, ntohs(tcp.source))};
        if (back.node != NODE_NONE) {
            arrivals_read_answer(tap->reader, &back, (const char *)packet + head, size - head, at);
        } else {
            keep_stray(tap, packet, size, at);
        }
        return;
    }
    uint16_t node = node_at(tap, ip.destination, ntohs(tcp.dest));
    if (node == NODE_NONE) {
        keep_stray(tap, packet, size, at);
        return;
    }
    const struct packet_flow flow = {.address = ip.source,
                                     .port = tcp.source,
                                     .node = node,
                                     .sequence = ntohl(tcp.seq),
                                     .acknowledged = ntohl(tcp.ack_seq)};
    if (size > head && tap->hidden[node] == 0 &&
        !arrivals_is_tls_overhead(packet + head, size - head)) {
        if (!tap->settings.places->own[node].is_tls) {
            arrivals_read_bytes(tap->reader, flow, (const char *)packet + head, size - head, at);
        } else if (ip.ttl != HTTP_CLIENT_TTL) {
            arrivals_note_call(tap->reader, node, at);
        }
    }
    if (tcp.ack && (tcp.fin || tcp.rst)) {
        arrivals_read_hangup(tap->reader, &flow, at);
    }
}

/* ---- the socket ---- */

/* The kernel tells the time of day at which a packet was sent. */
static nanos time_of(const struct msghdr *message, nanos now, nanos to_monotonic)
{
    const struct cmsghdr *told = CMSG_FIRSTHDR(message);
    struct timespec stamp;
    if (told == nullptr || told->cmsg_level != SOL_SOCKET || told->cmsg_type != SCM_TIMESTAMPNS) {
        return now;
    }
    memcpy(&stamp, CMSG_DATA(told), sizeof stamp);
    return nanos_min(now, stamp.tv_sec * NANOS_PER_S + stamp.tv_nsec + to_monotonic);
}

/* The kernel writes the lengths anew each time. */
static int receive(struct packet_tap *tap)
{
    for (size_t i = 0; i < PACKETS_A_CALL; i++) {
        struct letter *letter = &tap->letters[i];
        letter->part = (struct iovec){.iov_base = letter->packet, .iov_len = sizeof letter->packet};
        tap->messages[i].msg_hdr = (struct msghdr){.msg_iov = &letter->part,
                                                   .msg_iovlen = 1,
                                                   .msg_control = letter->control,
                                                   .msg_controllen = sizeof letter->control};
    }
    return recvmmsg(tap->watch.fd, tap->messages, PACKETS_A_CALL, MSG_DONTWAIT, nullptr);
}

static void packets_ready(struct loop_watch *watch, unsigned events)
{
    struct packet_tap *tap = (struct packet_tap *)(void *)watch;
    struct timespec today;
    (void)events;
    nanos now = loop_clock();
    clock_gettime(CLOCK_REALTIME, &today);
    nanos to_monotonic = now - (today.tv_sec * NANOS_PER_S + today.tv_nsec);
    int count = PACKETS_A_CALL;
    for (int call = 0; call < CALLS_A_PASS && count == PACKETS_A_CALL; call++) {
        count = receive(tap);
        for (int i = 0; i < count; i++) {
            const struct mmsghdr *message = &tap->messages[i];
            read_packet(tap, tap->letters[i].packet, message->msg_len,
                        time_of(&message->msg_hdr, now, to_monotonic));
        }
    }
}

static int set_filter(const struct packet_tap *tap, int fd)
{
    const struct arrivals_settings *settings = &tap->settings;
    uint16_t *ports = ARENA_ARRAY(settings->arena, uint16_t, settings->scenario->node_count);
    size_t count = 0;

    for (uint16_t node = 0; node < settings->scenario->node_count; node++) {
        const struct node_place *place = &settings->places->own[node];
        if (is_watched(settings, node)) {
            ports[count++] = place->inner_addresses != nullptr ? place->inner_port : place->port;
        }
    }
    return tcp_packets_filter(fd, ports, count, settings->arena);
}

/* The filter first, then the packets: before it is bound it gets none. */
static int open_socket(struct packet_tap *tap)
{
    const struct sockaddr_ll place = {
        .sll_family = AF_PACKET,
        .sll_protocol = htons(ETH_P_ALL),
        .sll_ifindex = is_on_loopback_alone(tap) ? (int)if_nametoindex("lo") : 0,
    };
    const int on = 1;
    const int size = RECEIVE_BUFFER;
    int fd = socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (fd < 0) {
        return -1;
    }
    (void)setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &size, sizeof size);
    if (set_filter(tap, fd) == 0 &&
        setsockopt(fd, SOL_SOCKET, SO_TIMESTAMPNS, &on, sizeof on) == 0 &&
        bind(fd, (const struct sockaddr *)&place, sizeof place) == 0) {
        return fd;
    }
    int os_errno = errno;
    close(fd);
    errno = os_errno;
    return -1;
}

bool packet_tap_is_allowed(void)
{
    int fd = socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd >= 0) {
        close(fd);
    }
    return fd >= 0;
}

struct packet_tap *packet_tap_new(const struct arrivals_settings *settings,
                                  struct arrival_reader *reader)
{
    struct error error = {.text = ""};
    size_t watched = 0;
    for (uint16_t node = 0; node < settings->scenario->node_count; node++) {
        watched += is_watched(settings, node);
    }
    if (watched == 0) {
        return nullptr;
    }
    struct packet_tap *tap = ARENA_NEW(settings->arena, struct packet_tap);
    tap->settings = *settings;
    tap->reader = reader;
    tap->hidden = ARENA_ARRAY(settings->arena, uint32_t, settings->scenario->node_count);
    tap->is_everywhere = ARENA_ARRAY(settings->arena, bool, settings->scenario->node_count);
    tap->is_unplaced = ARENA_ARRAY(settings->arena, bool, settings->scenario->process_count);
    tap->watch = (struct loop_watch){.fd = open_socket(tap), .ready = packets_ready};
    if (tap->watch.fd < 0 || loop_watch(settings->loop, &tap->watch, LOOP_READ, &error) < 0) {
        return packet_tap_free(tap);
    }
    for (uint16_t node = 0; node < settings->scenario->node_count; node++) {
        if (is_watched(settings, node)) {
            arrivals_watch(reader, node);
        }
    }
    return tap;
}

struct packet_tap *packet_tap_free(struct packet_tap *tap)
{
    while (tap != nullptr && tap->first_stray != nullptr) {
        struct stray_packet *stray = tap->first_stray;
        tap->first_stray = stray->next;
        free(stray);
    }
    if (tap != nullptr && tap->watch.fd >= 0) {
        (void)loop_watch(tap->settings.loop, &tap->watch, 0, nullptr);
        close(tap->watch.fd);
        tap->watch.fd = -1;
    }
    return nullptr;
}

void packet_tap_hide(struct packet_tap *tap, uint16_t node, bool hidden)
{
    tap->hidden[node] += hidden ? 1 : UINT32_MAX;
}

void packet_tap_await_address(struct packet_tap *tap, uint16_t node, bool is_awaited)
{
    if (tap == nullptr) {
        return;
    }
    struct stray_packet *next = tap->first_stray;
    tap->is_unplaced[node] = is_awaited;
    tap->first_stray = nullptr;
    tap->stray_bytes = 0;
    while (next != nullptr) {
        struct stray_packet *stray = next;
        next = stray->next;
        read_packet(tap, stray->bytes, stray->size, stray->at);
        free(stray);
    }
}
