/* Asks the kernel for the connections of a port, and what they have carried (sock_diag(7)). */
#include "world/network/port.h"

#include <errno.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <linux/tcp.h>

/* States of the kernel's connections (TCP_ESTABLISHED and its like), as bits. */
#define CLOSE_WAIT  (1U << 8)
#define OPEN_STATES (1U << 1 | CLOSE_WAIT)
#define TIME_WAIT   (1U << 6)
#define FIN_SENT    (1U << 4 | 1U << 9 | 1U << 11)

/* For so long the kernel remembers a connection that has ended, and so lately one has been of
   use. */
enum { REMEMBERED_MS = 60000, LATELY_MS = 1000 };

struct inquiry {
    struct nlmsghdr header;
    struct inet_diag_req_v2 request;
};

/* The kernel's macros for it compute with signed numbers, and forget what is const. */
static size_t aligned(size_t size)
{
    return (size + NLMSG_ALIGNTO - 1) / NLMSG_ALIGNTO * NLMSG_ALIGNTO;
}

/* Of one that has ended the kernel knows no more than when it will forget it. */
static bool carried_bytes(const struct nlmsghdr *message, uint32_t within_ms)
{
    const struct inet_diag_msg *connection =
        (const void *)((const char *)message + aligned(sizeof *message));
    if ((1U << connection->idiag_state & TIME_WAIT) != 0) {
        return connection->idiag_expires + within_ms > REMEMBERED_MS;
    }
    const char *attributes = (const char *)(connection + 1);
    size_t left = message->nlmsg_len - aligned(sizeof *message) - sizeof *connection;
    while (left >= sizeof(struct nlattr)) {
        struct nlattr attribute;
        struct tcp_info info = {.tcpi_state = 0};
        memcpy(&attribute, attributes, sizeof attribute);
        size_t size = attribute.nla_len;
        if (size < sizeof attribute || size > left) {
            return false;
        }
        if (attribute.nla_type == INET_DIAG_INFO) {
            size -= sizeof attribute;
            memcpy(&info, attributes + sizeof attribute, size < sizeof info ? size : sizeof info);
            /* One that its client has closed has ended, however late the server notices. */
            bool has_ended = (1U << connection->idiag_state & CLOSE_WAIT) != 0;
            return info.tcpi_bytes_received > 0 &&
                   (!has_ended || info.tcpi_last_data_recv < within_ms);
        }
        size_t step = aligned(size);
        attributes += step;
        left = step < left ? left - step : 0;
    }
    return false;
}

/* A FIN counts as one byte of the queue. */
static bool sends_again(const struct nlmsghdr *message, uint32_t within_ms)
{
    const struct inet_diag_msg *connection =
        (const void *)((const char *)message + aligned(sizeof *message));

    return connection->idiag_retrans > 0 && connection->idiag_wqueue > 1 &&
           connection->idiag_expires <= within_ms;
}

/* Which connections are looked for? A port of 0 is any. */
struct socket_search {
    uint32_t states;
    uint16_t own_port, other_port;
    bool (*fits)(const struct nlmsghdr *message, uint32_t within_ms);
};

/* Reads the answer to its end, or the next one would begin with the rest of this one. */
static bool read_answer(int fd, struct socket_search search, uint32_t within_ms)
{
    alignas(struct nlmsghdr) char buffer[16384];
    bool found = false;
    for (;;) {
        ssize_t size = recv(fd, buffer, sizeof buffer, 0);
        if (size <= 0) {
            return found;
        }
        size_t left = (size_t)size;
        for (struct nlmsghdr *at = (void *)buffer; NLMSG_OK(at, left); at = NLMSG_NEXT(at, left)) {
            if (at->nlmsg_type != SOCK_DIAG_BY_FAMILY) {
                return found; /* the end, or a refusal */
            }
            found = found || search.fits(at, within_ms);
        }
    }
}

static bool find(struct socket_search search, nanos within)
{
    static const uint8_t families[] = {AF_INET, AF_INET6}; /* who listens on "::" has the second */
    bool found = false;
    int fd = socket(AF_NETLINK, SOCK_DGRAM | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
    for (size_t i = 0; fd >= 0 && !found && i < sizeof families; i++) {
        const struct inquiry inquiry = {
            .header = {.nlmsg_len = sizeof inquiry,
                       .nlmsg_type = SOCK_DIAG_BY_FAMILY,
                       .nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP},
            .request = {.sdiag_family = families[i],
                        .sdiag_protocol = IPPROTO_TCP,
                        .idiag_ext = 1U << (INET_DIAG_INFO - 1),
                        .idiag_states = search.states,
                        .id = {.idiag_sport = htons(search.own_port),
                               .idiag_dport = htons(search.other_port)}},
        };
        found = send(fd, &inquiry, sizeof inquiry, 0) == (ssize_t)sizeof inquiry &&
                read_answer(fd, search, (uint32_t)(within / NANOS_PER_MS));
    }
    if (fd >= 0) {
        close(fd);
    }
    return found;
}

/* Who closes first remembers a connection that has ended: the server, whose end has that port, or
   its client, whose other end has it. */
bool port_is_used(uint16_t port, nanos within)
{
    const struct socket_search server = {
        .states = OPEN_STATES | TIME_WAIT, .own_port = port, .fits = carried_bytes};
    const struct socket_search client = {
        .states = TIME_WAIT, .other_port = port, .fits = carried_bytes};

    return find(server, within) || find(client, within);
}

bool port_awaits_retransmission(uint16_t port, nanos within)
{
    const struct socket_search client = {
        .states = OPEN_STATES | FIN_SENT, .other_port = port, .fits = sends_again};

    return find(client, within);
}
