/* Commands for nftables, as seen from inside a container. */
#include "world/container/rules.h"

#include "base/check.h"

#include <errno.h>
#include <fcntl.h>
#include <ifaddrs.h>
#include <netdb.h>
#include <sched.h>
#include <stdlib.h>
#include <unistd.h>

bool rules_are_needed(const struct scenario *scenario)
{
    for (enum fault_kind kind = 0; kind < FAULT_KINDS; kind++) {
        if (fault_kind_class(kind) == FAULT_CLASS_PACKET && kind != FAULT_DISCONNECT &&
            (scenario_has_fault(scenario, kind) ||
             (scenario->chaos.enabled && scenario->chaos.weights[kind] > 0))) {
            return true;
        }
    }
    return false;
}

/* The filter's socket stays in the network in which it was made. */
struct packet_filter *rules_enter(const struct container *container, struct error *reterr)
{
    struct packet_filter *filter = nullptr;
    char path[64];

    if (container->pid == 0 || container->addresses[0] == 0) {
        (void)error_plain(
            reterr, "container '%s' %s", container->name,
            !container->runs ? "is down"
            : container->pid == 0
                ? "is out of the reach of rules, as in a virtual machine: take 'disconnect'"
                : "has no network of its own");
        return nullptr;
    }
    (void)snprintf(path, sizeof path, "/proc/%d/ns/net", (int)container->pid);
    int home = open("/proc/self/ns/net", O_RDONLY | O_CLOEXEC);
    int there = open(path, O_RDONLY | O_CLOEXEC);
    if (there < 0 || setns(home, CLONE_NEWNET) < 0 || setns(there, CLONE_NEWNET) < 0) {
        (void)error_os(reterr, errno, "cannot enter the network of container '%s'",
                       container->name);
    } else {
        filter = packet_filter_new_owned(reterr);
        CHECK(setns(home, CLONE_NEWNET) == 0);
    }
    (void)close(home);
    (void)close(there);
    return filter;
}

/* Of a drop on the way out the sender would be told, as it is of none on a wire. So such a packet
   gets an impossible destination, and the next one who reads it throws it away. The match begins
   with "ip" or "ip6". */
static void add_rule(FILE *out, uint32_t number, bool is_in, const char *match,
                     const struct fault_parameters *parameters)
{
    (void)fprintf(out, "add rule inet bascule %c%u %s != \"lo\" %s", is_in ? 'c' : 'o', number,
                  is_in ? "iifname" : "oifname", match);
    if (parameters->of_ppm < RATIO_ONE) {
        (void)fprintf(out, " jhash tcp %cport mod 1000000 seed 0x%x < %u", is_in ? 's' : 'd',
                      number + 1, parameters->of_ppm);
    }
    if (parameters->ratio_ppm < RATIO_ONE) {
        (void)fprintf(out, " numgen random mod 1000000 < %u", parameters->ratio_ppm);
    }
    if (!is_in) {
        (void)fputs(match[2] == '6' ? " ip6 daddr set ::1" : " ip daddr set 0.0.0.0", out);
    }
    (void)fprintf(out, " counter name n%u %s\n", number, is_in ? "drop" : "accept");
}

/* What goes by a port that a peer has published bears an address of this machine, not the peer's.
 */
static void add_published(FILE *out, uint32_t number, bool is_in, const struct rules_way *way,
                          const struct fault_parameters *parameters)
{
    const char side = is_in ? 's' : 'd';
    char match[80];

    for (size_t i = 0; i < way->peer_count; i++) {
        for (size_t k = 0; k < way->peers[i]->port_count; k++) {
            (void)snprintf(match, sizeof match, "ip %caddr @host tcp %cport %u", side, side,
                           way->peers[i]->ports[k].outer);
            add_rule(out, number, is_in, match, parameters);
        }
    }
}

static void add_host_addresses(FILE *out, const struct ifaddrs *first)
{
    (void)fputs("add set inet bascule host { type ipv4_addr; }\n", out);
    for (const struct ifaddrs *one = first; one != nullptr; one = one->ifa_next) {
        char text[NI_MAXHOST];
        if (one->ifa_addr != nullptr && one->ifa_addr->sa_family == AF_INET &&
            getnameinfo(one->ifa_addr, sizeof(struct sockaddr_in), text, sizeof text, nullptr, 0,
                        NI_NUMERICHOST) == 0) {
            (void)fprintf(out, "add element inet bascule host { %s }\n", text);
        }
    }
}

static void add_direction(FILE *out, uint32_t number, bool is_in, const struct rules_way *way,
                          const struct fault_parameters *parameters)
{
    char match[80];
    char peer_side = is_in ? 's' : 'd';

    for (int i = 0; way->peer_count == 0 && i < 2; i++) {
        (void)snprintf(match, sizeof match, "%s tcp %cport %s %u",
                       i == 0 ? "ip version 4" : "ip6 version 6", is_in ? 'd' : 's',
                       way->port != 0 ? "==" : "!=", way->port);
        add_rule(out, number, is_in, match, parameters);
    }
    for (size_t i = 0; i < way->peer_count; i++) {
        const struct container *peer = way->peers[i];
        for (size_t k = 0; peer->addresses[k] != 0; k++) {
            uint32_t address = peer->addresses[k];
            (void)snprintf(match, sizeof match, "ip %caddr %u.%u.%u.%u", peer_side, address >> 24,
                           address >> 16 & 0xff, address >> 8 & 0xff, address & 0xff);
            add_rule(out, number, is_in, match, parameters);
            if (peer->addresses_v6[k][0] != '\0') {
                (void)snprintf(match, sizeof match, "ip6 %caddr %s", peer_side,
                               peer->addresses_v6[k]);
                add_rule(out, number, is_in, match, parameters);
            }
        }
    }
    add_published(out, number, is_in, way, parameters);
}

int rules_drop(struct packet_filter *filter, uint32_t number, const struct rules_way *way,
               const struct fault_parameters *parameters, struct error *reterr)
{
    char *commands = nullptr;
    size_t length = 0;
    struct ifaddrs *addresses = nullptr;

    if (getifaddrs(&addresses) < 0) {
        return error_os(reterr, errno, "cannot list the addresses of this machine");
    }
    FILE *out = open_memstream(&commands, &length);
    CHECK_MEMORY(out != nullptr);
    add_host_addresses(out, addresses);
    freeifaddrs(addresses);
    (void)fprintf(out,
                  "add counter inet bascule n%u\n"
                  "add chain inet bascule c%u { type filter hook input priority 0; }\n"
                  "add chain inet bascule o%u { type filter hook postrouting priority 500; }\n",
                  number, number, number);
    if (parameters->direction != DIRECTION_OUT) {
        add_direction(out, number, true, way, parameters);
    }
    if (parameters->direction != DIRECTION_IN) {
        add_direction(out, number, false, way, parameters);
    }
    CHECK_MEMORY(fclose(out) == 0);
    int status = packet_filter_run(filter, commands, reterr);
    free(commands);
    return status;
}

int rules_pass(struct packet_filter *filter, uint32_t number, uint64_t *packets,
               struct error *reterr)
{
    char command[64];
    uint64_t dropped = 0;

    (void)snprintf(command, sizeof command, "delete chain inet bascule o%u", number);
    if (packet_filter_run(filter, command, reterr) < 0 ||
        packet_filter_pass(filter, number, &dropped, reterr) < 0) {
        return -1;
    }
    *packets += dropped;
    return 0;
}
