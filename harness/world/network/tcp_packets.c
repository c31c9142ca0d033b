#include "world/network/tcp_packets.h"

#include "base/socket_place.h"
#include "base/status_line.h"

#include <netinet/ip.h>
#include <netinet/ip6.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/socket.h>

#include <linux/filter.h>
#include <linux/if_ether.h>
#include <linux/if_packet.h>

enum { PORT_STEPS = 4, OTHER_STEPS = 44 }; /* of the filter: for each port, and besides */

/* The longest headers of IP and TCP, and the start of an answer. */
#define ANSWER_BYTES_MAX (60 + 60 + ANSWER_START_MAX)

struct filter {
    struct sock_filter *steps;
    unsigned short count;
};

static void add(struct filter *filter, struct sock_filter step)
{
    filter->steps[filter->count++] = step;
}

/* The packet is dropped unless the value in hand is this one. */
static void demand(struct filter *filter, uint32_t value)
{
    add(filter, (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, value, 1, 0));
    add(filter, (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, 0));
}

/* Leaves the length of the header of IP in X and in M[0]. */
static void add_kind_of_packet(struct filter *filter)
{
    add(filter, (struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_ABS,
                                             (uint32_t)(SKF_AD_OFF + SKF_AD_PROTOCOL)));
    add(filter, (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ETH_P_IPV6, 0, 3));
    add(filter, (struct sock_filter)BPF_STMT(BPF_LDX | BPF_W | BPF_IMM, sizeof(struct ip6_hdr)));
    add(filter,
        (struct sock_filter)BPF_STMT(BPF_LD | BPF_B | BPF_ABS, offsetof(struct ip6_hdr, ip6_nxt)));
    add(filter, (struct sock_filter)BPF_STMT(BPF_JMP | BPF_JA, 4)); /* past the steps of IPv4 */
    demand(filter, ETH_P_IP);
    add(filter, (struct sock_filter)BPF_STMT(BPF_LDX | BPF_B | BPF_MSH, 0));
    add(filter,
        (struct sock_filter)BPF_STMT(BPF_LD | BPF_B | BPF_ABS, offsetof(struct iphdr, protocol)));
    demand(filter, IPPROTO_TCP);
    add(filter, (struct sock_filter)BPF_STMT(BPF_STX, 0));
}

/* It has to have bytes behind both headers, whose length is left in M[1], or one of these flags. */
static void add_has_data_or_flags(struct filter *filter, uint8_t flags)
{
    add(filter, (struct sock_filter)BPF_STMT(BPF_LD | BPF_B | BPF_IND, 12)); /* data offset */
    add(filter, (struct sock_filter)BPF_STMT(BPF_ALU | BPF_RSH | BPF_K, 2));
    add(filter, (struct sock_filter)BPF_STMT(BPF_ALU | BPF_AND | BPF_K, 0x3c));
    add(filter, (struct sock_filter)BPF_STMT(BPF_ALU | BPF_ADD | BPF_X, 0));
    add(filter, (struct sock_filter)BPF_STMT(BPF_MISC | BPF_TAX, 0));
    add(filter, (struct sock_filter)BPF_STMT(BPF_STX, 1));
    add(filter, (struct sock_filter)BPF_STMT(BPF_LDX | BPF_W | BPF_MEM, 0));
    add(filter,
        (struct sock_filter)BPF_STMT(BPF_LD | BPF_B | BPF_IND, offsetof(struct tcphdr, th_flags)));
    add(filter, (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JSET | BPF_K, flags, 4, 0));
    add(filter, (struct sock_filter)BPF_STMT(BPF_LDX | BPF_W | BPF_MEM, 1));
    add(filter, (struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_LEN, 0));
    add(filter, (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JGT | BPF_X, 0, 1, 0));
    add(filter, (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, 0));
}

/* The packet is taken if that field of its header of TCP is one of the ports: so many bytes of
   it. Any other is dropped. */
static void add_ports(struct filter *filter, uint32_t field, const uint16_t *ports, size_t count,
                      uint32_t bytes)
{
    add(filter, (struct sock_filter)BPF_STMT(BPF_LDX | BPF_W | BPF_MEM, 0));
    add(filter, (struct sock_filter)BPF_STMT(BPF_LD | BPF_H | BPF_IND, field));
    for (size_t i = 0; i < count; i++) {
        add(filter,
            (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, ports[i], 0, ports[i] != 0));
        add(filter, (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, bytes));
    }
    add(filter, (struct sock_filter)BPF_STMT(BPF_RET | BPF_K, 0));
}

static void add_is_answer(struct filter *filter)
{
    add(filter, (struct sock_filter)BPF_STMT(BPF_LDX | BPF_W | BPF_MEM, 1));
    add(filter, (struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_IND, 0));
    demand(filter, 'H' << 24 | 'T' << 16 | 'T' << 8 | 'P');
}

int tcp_packets_filter(int fd, const uint16_t *ports, size_t count, struct arena *arena)
{
    struct filter filter = {
        .steps = ARENA_ARRAY(arena, struct sock_filter, OTHER_STEPS + PORT_STEPS * count)};

    add_kind_of_packet(&filter);
    add_has_data_or_flags(&filter, TH_FIN | TH_RST);
    /* On loopback each packet comes twice. Where a node has a network of its own, requests only
       go out and answers only come in. */
    add(&filter, (struct sock_filter)BPF_STMT(BPF_LD | BPF_W | BPF_ABS,
                                              (uint32_t)(SKF_AD_OFF + SKF_AD_PKTTYPE)));
    add(&filter, (struct sock_filter)BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, PACKET_OUTGOING, 1, 0));
    add(&filter, (struct sock_filter)BPF_STMT(BPF_JMP | BPF_JA, 0));
    unsigned short outgoing = filter.count;
    add_ports(&filter, offsetof(struct tcphdr, dest), ports, count, PACKET_BYTES_MAX);
    filter.steps[outgoing - 1].k = (uint32_t)(filter.count - outgoing);
    add_is_answer(&filter);
    add_ports(&filter, offsetof(struct tcphdr, source), ports, count, ANSWER_BYTES_MAX);
    const struct sock_fprog program = {.len = filter.count, .filter = filter.steps};
    return setsockopt(fd, SOL_SOCKET, SO_ATTACH_FILTER, &program, sizeof program);
}

struct ip_head tcp_packets_read_ip(const unsigned char *packet, size_t size)
{
    struct iphdr v4;
    struct ip6_hdr v6;

    if (size < sizeof v6) { /* With that of TCP even a header of IPv4 is as long. */
        return (struct ip_head){.bytes = 0};
    }
    memcpy(&v4, packet, sizeof v4);
    if (v4.version == IPVERSION) {
        return (struct ip_head){.bytes = v4.ihl * (size_t)4,
                                .source = ntohl(v4.saddr),
                                .destination = ntohl(v4.daddr),
                                .ttl = v4.ttl};
    }
    memcpy(&v6, packet, sizeof v6);
    return (struct ip_head){
        .bytes = memcmp(&v6.ip6_dst, &in6addr_loopback, sizeof v6.ip6_dst) == 0 ? sizeof v6 : 0,
        .source = SOCKET_PLACE_IPV6_LOOPBACK,
        .destination = SOCKET_PLACE_IPV6_LOOPBACK,
        .ttl = v6.ip6_hlim};
}
