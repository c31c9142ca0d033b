/* Reads packets on their way to the nodes, which none of the two ends notices. A packet socket gets
   a copy of each packet that the filter lets through:

       client or load balancer ---- TCP ----> node
                                     |
                                     `- copy -> filter: TCP with data, to a watched port
                                                -> "X-Request-Id: 0-17" -> ARRIVED, request 17

   The head of the next answer over that connection tells what the node said to it. The header may
   be cut by the end of a packet. Then the state of the search is kept under the connection and the
   sequence number of its next byte, and the packet with that number goes on:

       packet 1, bytes 100 to 179   "... X-Reque"         kept for byte 180
       packet 2, bytes 180 to 240   "st-Id: 0-17 ..."     found: request 17

   Packets that come in another order, or were lost to us, cost an arrival and break nothing. One
   that TCP sends again is no second arrival. A request that is repeated over the same connection is
   one, if a later packet begins with its head. */
#include "world/real/arrivals.h"

#include "base/request_form.h"
#include "base/request_id.h"
#include "base/socket_place.h"
#include "base/status_line.h"
#include "world/http/client.h"
#include "world/network/isolation.h"
#include "world/network/tcp_packets.h"

#include <errno.h>
#include <net/if.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/socket.h>
#include <time.h>
#include <unistd.h>

#include <linux/if_ether.h>
#include <linux/if_packet.h>

enum {
    PACKETS_A_CALL = 16,
    CALLS_A_PASS = 4,   /* so that a flood holds nobody back */
    CUT_LINES_MAX = 32, /* connections whose last packet ended inside a line that matters */
    RECENT_MAX = 4096,  /* requests of which it is known over which connection they came */
};

#define RECEIVE_BUFFER (8 << 20) /* or as much of it as the system grants */

/* One end of a connection to a node, and the byte that comes next. */
struct packet_flow {
    uint32_t address;
    uint16_t port;
    uint16_t node;
    uint32_t sequence;
};

/* A line that the next packet of the connection goes on with. */
struct cut_line {
    struct packet_flow flow;
    struct request_id_search search;
    bool is_open;
};

/* Where a request came last: its connection, and the byte behind the packet with its number. */
struct recent_arrival {
    struct packet_flow flow;
    uint32_t request;
};

/* The request that is still to be answered over a connection. */
struct open_request {
    uint32_t request;
    bool is_open;
};

/* Room for one packet and its time. */
struct letter {
    struct iovec part;
    _Alignas(struct cmsghdr) char control[CMSG_SPACE(sizeof(struct timespec))];
    unsigned char packet[PACKET_BYTES_MAX];
};

struct arrival_reader {
    struct loop_watch watch; /* first */
    struct arrivals_settings settings;
    struct cut_line cut_lines[CUT_LINES_MAX];
    size_t next_cut;
    struct recent_arrival recent[RECENT_MAX]; /* by request */
    struct open_request **open; /* by node, once it was called, and by the client's port */
    uint32_t *hidden;           /* by node: so many faults hide it */
    nanos began;
    uint64_t packets;    /* to all nodes ... */
    bool any_number;     /* ... and did any of them bring the number of a request? */
    uint64_t *nameless;  /* by node: so many are like requests of the traffic */
    uint64_t unnumbered; /* writes */
    bool *called;        /* by node: bytes came that were no question of ours */
    struct letter letters[PACKETS_A_CALL];
    struct mmsghdr messages[PACKETS_A_CALL];
};

static bool is_watched(const struct arrivals_settings *settings, uint16_t node)
{
    if (settings->scenario->nodes[node].kind == NODE_CONTAINER) {
        return settings->places->own[node].inner_addresses != NULL;
    }
    bool is_on_loopback = settings->places->own[node].address >> 24 == IN_LOOPBACKNET;
    bool is_ipv6 = settings->places->own[node].address == SOCKET_PLACE_IPV6_LOOPBACK;
    return settings->scenario->nodes[node].kind != NODE_STUB &&
           (is_on_loopback || is_ipv6 || isolation_is_inside());
}

bool arrivals_tell_of(const struct arrival_reader *arrivals, uint16_t node)
{
    return arrivals != NULL && is_watched(&arrivals->settings, node);
}

/* ---- what a packet says ---- */

static bool is_at(const struct node_place *place, uint32_t address, uint16_t port)
{
    const uint32_t *inner = place->inner_addresses;
    if (inner == NULL) {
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

static uint16_t node_at(const struct arrival_reader *arrivals, uint32_t address, uint16_t port)
{
    const struct scenario *scenario = arrivals->settings.scenario;
    for (uint16_t node = 0; node < scenario->node_count; node++) {
        const struct node_place *place = &arrivals->settings.places->own[node];
        if (is_at(place, address, port) && is_watched(&arrivals->settings, node)) {
            return node;
        }
    }
    return NODE_NONE;
}

static bool same_connection(const struct packet_flow *a, const struct packet_flow *b)
{
    return a->address == b->address && a->port == b->port && a->node == b->node;
}

/* Where the last packet of the connection left off; else at the beginning of a line. */
static struct request_id_search take_search(struct arrival_reader *arrivals,
                                            const struct packet_flow *flow)
{
    for (size_t i = 0; i < CUT_LINES_MAX; i++) {
        struct cut_line *line = &arrivals->cut_lines[i];
        if (line->is_open && same_connection(&line->flow, flow) &&
            line->flow.sequence == flow->sequence) {
            line->is_open = false;
            return line->search;
        }
    }
    return (struct request_id_search){.length = 0};
}

static void keep_search(struct arrival_reader *arrivals, const struct packet_flow *flow,
                        const struct request_id_search *search)
{
    if (search->part == REQUEST_ID_REST ||
        (search->part == REQUEST_ID_NAME && search->length == 0)) {
        return;
    }
    arrivals->cut_lines[arrivals->next_cut] =
        (struct cut_line){.flow = *flow, .search = *search, .is_open = true};
    arrivals->next_cut = (arrivals->next_cut + 1) % CUT_LINES_MAX;
}

static void tell(const struct arrival_reader *arrivals, uint16_t node, uint32_t request,
                 uint32_t form, nanos at)
{
    arrivals->settings.report(arrivals->settings.context,
                              &(struct world_event){.at = at,
                                                    .kind = WORLD_EVENT_ARRIVED,
                                                    .node = node,
                                                    .arrived = {.request = request, .form = form}});
}

static bool is_our_question(const char *bytes, size_t size)
{
    static const char ours[] = "\n" HTTP_CLIENT_MARK ":";

    return memmem(bytes, size, ours, sizeof ours - 1) != NULL;
}

/* "GET /items HTTP/1.1", up to what is replaced by a number. */
static bool is_like_traffic(const struct scenario *scenario, const char *prefix, const char *bytes,
                            size_t size)
{
    for (size_t i = 0; i < scenario->traffic.request_count; i++) {
        const struct traffic_request *request = &scenario->traffic.requests[i];
        const char *method = http_method_word(request->method);
        size_t head = strlen(method);
        size_t path = strcspn(request->path, "$");
        size_t begin = head + 1;
        if (size > begin + strlen(prefix) && memcmp(bytes + begin, prefix, strlen(prefix)) == 0) {
            begin += strlen(prefix);
        }
        if (size > begin + path && memcmp(bytes, method, head) == 0 && bytes[head] == ' ' &&
            memcmp(bytes + begin, request->path, path) == 0) {
            return true;
        }
    }
    return false;
}

/* One port of a client may be connected to several nodes at once. */
static struct open_request *open_request_of(struct arrival_reader *arrivals,
                                            const struct packet_flow *flow)
{
    struct open_request **of_node = &arrivals->open[flow->node];

    if (*of_node == NULL) {
        *of_node = ARENA_ARRAY(arrivals->settings.arena, struct open_request, UINT16_MAX + 1);
    }
    return &(*of_node)[flow->port];
}

/* Is it only the other header of a request that has arrived, or a packet that TCP sends again? If
   not, it is noted. */
static bool has_come_before(struct arrival_reader *arrivals, struct packet_flow flow, size_t size,
                            bool begins_request, uint32_t request)
{
    struct recent_arrival *recent = &arrivals->recent[request % RECENT_MAX];
    bool is_later = flow.sequence - recent->flow.sequence <= INT32_MAX; /* the numbers wrap */

    if (recent->request == request && same_connection(&recent->flow, &flow) &&
        !(begins_request && is_later)) {
        return true;
    }
    flow.sequence += (uint32_t)size;
    *recent = (struct recent_arrival){.flow = flow, .request = request};
    *open_request_of(arrivals, &flow) = (struct open_request){.request = request, .is_open = true};
    return false;
}

static void read_bytes(struct arrival_reader *arrivals, struct packet_flow flow, const char *bytes,
                       size_t size, nanos at)
{
    const char *end = bytes + size;
    uint32_t run;
    uint32_t request;
    struct request_id_search search = take_search(arrivals, &flow);
    const char *prefix = arrivals->settings.places->own[flow.node].prefix;
    bool is_ours = is_our_question(bytes, size);
    bool is_nameless =
        !is_ours && is_like_traffic(arrivals->settings.scenario, prefix, bytes, size);
    bool is_read = size > 4 && memcmp(bytes, "GET ", 4) == 0;
    uint32_t form = request_form_of_head(bytes, size, prefix);
    arrivals->packets++;
    arrivals->called[flow.node] |= !is_ours;
    arrivals->nameless[flow.node] += is_nameless;
    bool has_number = false;
    bool begins_request = form != REQUEST_FORM_UNKNOWN;
    while (request_id_next(&search, &bytes, end, &run, &request)) {
        if (run == arrivals->settings.run) {
            arrivals->any_number = has_number = true;
            if (!has_come_before(arrivals, flow, size, form != REQUEST_FORM_UNKNOWN, request)) {
                tell(arrivals, flow.node, request, form, at);
            }
            form = REQUEST_FORM_UNKNOWN; /* it was that of the first request in the packet */
        }
    }
    if (begins_request && !has_number) {
        open_request_of(arrivals, &flow)->is_open = false; /* The next answer is no caller's. */
    }
    if (is_nameless && !is_read && form != REQUEST_FORM_UNKNOWN &&
        arrivals->unnumbered++ < UNNUMBERED_MAX) {
        tell(arrivals, flow.node, REQUEST_NONE, form, at);
    }
    flow.sequence += (uint32_t)size;
    keep_search(arrivals, &flow, &search);
}

static void read_reply(struct arrival_reader *arrivals, const struct packet_flow *flow,
                       uint16_t status, nanos at)
{
    struct open_request *open = open_request_of(arrivals, flow);

    if (open->is_open && status >= 200) {
        open->is_open = false;
        arrivals->settings.report(
            arrivals->settings.context,
            &(struct world_event){.at = at,
                                  .kind = WORLD_EVENT_ARRIVED,
                                  .node = flow->node,
                                  .arrived = {.request = open->request, .status = status}});
    }
}

static void read_packet(struct arrival_reader *arrivals, const unsigned char *packet, size_t size,
                        nanos at)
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
                                         .node = node_at(arrivals, ip.source, ntohs(tcp.source))};
        if (back.node != NODE_NONE) {
            read_reply(arrivals, &back, status, at);
        }
        return;
    }
    uint16_t node = node_at(arrivals, ip.destination, ntohs(tcp.dest));
    if (size <= head || node == NODE_NONE || arrivals->hidden[node] > 0) {
        return;
    }
    if (arrivals->settings.places->own[node].is_tls) {
        arrivals->called[node] |= ip.ttl != HTTP_CLIENT_TTL;
        return;
    }
    const struct packet_flow flow = {
        .address = ip.source, .port = tcp.source, .node = node, .sequence = ntohl(tcp.seq)};
    read_bytes(arrivals, flow, (const char *)packet + head, size - head, at);
}

/* ---- the socket ---- */

/* The kernel tells the time of day at which a packet was sent. */
static nanos time_of(const struct msghdr *message, nanos now, nanos to_monotonic)
{
    const struct cmsghdr *told = CMSG_FIRSTHDR(message);
    struct timespec stamp;
    if (told == NULL || told->cmsg_level != SOL_SOCKET || told->cmsg_type != SCM_TIMESTAMPNS) {
        return now;
    }
    memcpy(&stamp, CMSG_DATA(told), sizeof stamp);
    return nanos_min(now, stamp.tv_sec * NANOS_PER_S + stamp.tv_nsec + to_monotonic);
}

/* The kernel writes the lengths anew each time. */
static int receive(struct arrival_reader *arrivals)
{
    for (size_t i = 0; i < PACKETS_A_CALL; i++) {
        struct letter *letter = &arrivals->letters[i];
        letter->part = (struct iovec){.iov_base = letter->packet, .iov_len = sizeof letter->packet};
        arrivals->messages[i].msg_hdr = (struct msghdr){.msg_iov = &letter->part,
                                                        .msg_iovlen = 1,
                                                        .msg_control = letter->control,
                                                        .msg_controllen = sizeof letter->control};
    }
    return recvmmsg(arrivals->watch.fd, arrivals->messages, PACKETS_A_CALL, MSG_DONTWAIT, NULL);
}

static void packets_ready(struct loop_watch *watch, unsigned events)
{
    struct arrival_reader *arrivals = (struct arrival_reader *)(void *)watch;
    struct timespec today;
    (void)events;
    nanos now = loop_clock();
    clock_gettime(CLOCK_REALTIME, &today);
    nanos to_monotonic = now - (today.tv_sec * NANOS_PER_S + today.tv_nsec);
    int count = PACKETS_A_CALL;
    for (int call = 0; call < CALLS_A_PASS && count == PACKETS_A_CALL; call++) {
        count = receive(arrivals);
        for (int i = 0; i < count; i++) {
            const struct mmsghdr *message = &arrivals->messages[i];
            read_packet(arrivals, arrivals->letters[i].packet, message->msg_len,
                        time_of(&message->msg_hdr, now, to_monotonic));
        }
    }
}

static int set_filter(const struct arrival_reader *arrivals, int fd)
{
    const struct arrivals_settings *settings = &arrivals->settings;
    uint16_t *ports = ARENA_ARRAY(settings->arena, uint16_t, settings->scenario->node_count);
    size_t count = 0;

    for (uint16_t node = 0; node < settings->scenario->node_count; node++) {
        const struct node_place *place = &settings->places->own[node];
        if (is_watched(settings, node)) {
            ports[count++] = place->inner_addresses != NULL ? place->inner_port : place->port;
        }
    }
    return tcp_packets_filter(fd, ports, count, settings->arena);
}

/* The filter first, then the packets: before it is bound it gets none. In the machine's own network
   it is bound to loopback, unless there are containers. */
static int open_socket(struct arrival_reader *arrivals)
{
    const struct sockaddr_ll place = {
        .sll_family = AF_PACKET,
        .sll_protocol = htons(ETH_P_ALL),
        .sll_ifindex =
            isolation_is_inside() || scenario_has_node(arrivals->settings.scenario, NODE_CONTAINER)
                ? 0
                : (int)if_nametoindex("lo"),
    };
    const int on = 1;
    const int size = RECEIVE_BUFFER;
    int fd = socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (fd < 0) {
        return -1;
    }
    (void)setsockopt(fd, SOL_SOCKET, SO_RCVBUF, &size, sizeof size);
    if (set_filter(arrivals, fd) == 0 &&
        setsockopt(fd, SOL_SOCKET, SO_TIMESTAMPNS, &on, sizeof on) == 0 &&
        bind(fd, (const struct sockaddr *)&place, sizeof place) == 0) {
        return fd;
    }
    int os_errno = errno;
    close(fd);
    errno = os_errno;
    return -1;
}

bool arrivals_may_be_read(void)
{
    int fd = socket(AF_PACKET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd >= 0) {
        close(fd);
    }
    return fd >= 0;
}

struct arrival_reader *arrivals_new(const struct arrivals_settings *settings)
{
    struct error error = {.text = ""};
    size_t watched = 0;
    for (uint16_t node = 0; node < settings->scenario->node_count; node++) {
        watched += is_watched(settings, node);
    }
    if (watched == 0) {
        return NULL;
    }
    struct arrival_reader *arrivals = ARENA_NEW(settings->arena, struct arrival_reader);
    arrivals->settings = *settings;
    arrivals->open =
        ARENA_ARRAY(settings->arena, struct open_request *, settings->scenario->node_count);
    arrivals->hidden = ARENA_ARRAY(settings->arena, uint32_t, settings->scenario->node_count);
    arrivals->nameless = ARENA_ARRAY(settings->arena, uint64_t, settings->scenario->node_count);
    arrivals->called = ARENA_ARRAY(settings->arena, bool, settings->scenario->node_count);
    arrivals->watch = (struct loop_watch){.fd = open_socket(arrivals), .ready = packets_ready};
    if (arrivals->watch.fd < 0 ||
        loop_watch(settings->loop, &arrivals->watch, LOOP_READ, &error) < 0) {
        return arrivals_free(arrivals);
    }
    arrivals->began = loop_clock();
    return arrivals;
}

/* Of requests without numbers it is only known that they are not at a node to which none like them
   came; of requests under TLS or in another protocol, that they are not at a node to which nothing
   came. */
void arrivals_tell_watched(const struct arrival_reader *arrivals, uint64_t answers)
{
    const struct arrivals_settings *settings = &arrivals->settings;
    bool are_numbered = arrivals_are_numbered(arrivals->packets, arrivals->any_number, answers);
    uint64_t nameless = 0;
    for (uint16_t node = 0; node < settings->scenario->node_count; node++) {
        nameless += arrivals->nameless[node];
    }
    for (uint16_t node = 0; node < settings->scenario->node_count; node++) {
        bool is_known =
            !arrivals->called[node] ||
            (!settings->places->own[node].is_tls &&
             (are_numbered || (2 * nameless >= answers && arrivals->nameless[node] == 0)));
        if (is_watched(settings, node) && is_known) {
            tell(arrivals, node, REQUEST_NONE, REQUEST_FORM_UNKNOWN, arrivals->began);
        }
    }
}

struct arrival_reader *arrivals_free(struct arrival_reader *arrivals)
{
    if (arrivals != NULL && arrivals->watch.fd >= 0) {
        (void)loop_watch(arrivals->settings.loop, &arrivals->watch, 0, NULL);
        close(arrivals->watch.fd);
        arrivals->watch.fd = -1;
    }
    return NULL;
}

void arrivals_hide(struct arrival_reader *arrivals, uint16_t node, bool hidden)
{
    arrivals->hidden[node] += hidden ? 1 : UINT32_MAX;
}
