/* What faults do to real processes, to the proxy and to the packet filter. */
#include "world/real/containers.h"
#include "world/real/parts.h"

#include "base/check.h"
#include "world/network/port.h"

#include <signal.h>

static nanos ops_now(void *context)
{
    (void)context;
    return loop_clock();
}

static enum process_state ops_state(void *context, uint16_t node)
{
    const struct real *real = context;
    return supervisor_state(real->supervisor, node);
}

static void ops_start(void *context, uint16_t node)
{
    const struct real *real = context;
    supervisor_start(real->supervisor, node);
    if (supervisor_state(real->supervisor, node) != PROCESS_DOWN) {
        ability_started(real->ability, node, loop_clock());
        if (real->settings.scenario->nodes[node].kind != NODE_STUB) { /* ready once it listens */
            real_mirror_port(real, node, PROXY_AWAIT);
        }
    }
}

static void ops_choose_version(void *context, uint16_t node, uint32_t fault)
{
    const struct real *real = context;
    if (fault == FAULT_NONE) {
        supervisor_choose_version(real->supervisor, node, nullptr, nullptr);
    } else {
        supervisor_choose_version(real->supervisor, node,
                                  &real->settings.scenario->faults[fault].version,
                                  real->programs.upgrades[fault]);
    }
}

static bool ops_signal(void *context, uint16_t node, int signal)
{
    struct real *real = context;
    if (signal == SIGKILL) {
        real->killed_at = loop_clock();
        real_mirror_port(real, node, PROXY_SHUT);
    }
    return supervisor_signal(real->supervisor, node, signal);
}

static uint64_t ops_order(void *context, uint16_t node, struct control_order *order)
{
    const struct real *real = context;
    return supervisor_order(real->supervisor, node, order);
}

static uint64_t ops_order_proxy(void *context, struct proxy_order *order)
{
    const struct real *real = context;
    return proxy_link_order(real->proxy, order);
}

static uint64_t ops_hits(void *context, uint16_t node, uint32_t fault)
{
    const struct real *real = context;
    return supervisor_hits(real->supervisor, node, fault);
}

/* What ended while the process was becoming ready was our own question whether it is. */
bool real_is_port_used(const struct real *real, uint16_t process, nanos within)
{
    const nanos question_ends = 250 * NANOS_PER_MS; /* a busy server closes late */
    nanos ready_for = loop_clock() - supervisor_ready_at(real->supervisor, process);
    return real->places.own[process].port != 0 &&
           port_is_used(real->places.own[process].port,
                        nanos_max(0, nanos_min(within, ready_for - question_ends)));
}

/* Some ask a service over a new connection each time, so that hardly one is open at any moment. */
static bool ops_is_used(void *context, uint16_t service)
{
    const struct real *real = context;
    return real_contained(real, service) != nullptr ? real_contained(real, service)->is_used
                                                    : real_is_port_used(real, service, NANOS_PER_S);
}

/* Other nodes ask a program at its own port, and another fault that brings the proxy in must not
   save them. But a share would be drawn twice for those who come through the proxy. */
static bool drops_behind_proxy(const struct real *real, uint16_t node,
                               const struct fault_parameters *parameters)
{
    return real->proxy != nullptr && node < real->settings.scenario->node_count &&
           real->settings.scenario->nodes[node].kind == NODE_COMMAND &&
           parameters->between == BETWEEN_CLIENTS && parameters->of_ppm == RATIO_ONE &&
           parameters->ratio_ppm == RATIO_ONE;
}

static int ops_drop(void *context, uint32_t rule, uint16_t node,
                    const struct fault_parameters *parameters, struct error *reterr)
{
    const struct real *real = context;
    if (real->containers != nullptr) {
        return real_rules_drop(real, rule, node, parameters, reterr);
    }
    CHECK(real->filter != nullptr);
    const struct node_place *seen = &real->places.seen[node];
    const struct node_place *own = &real->places.own[node];
    struct packet_filter_way ways[] = {
        {.interface = "lo", .port = seen->port},
        {.address = real->networks != nullptr ? own->address : 0, .port = own->port},
    };
    if (parameters->between == BETWEEN_NODES) {
        ways[0] = (struct packet_filter_way){.address = own->address};
    } else if (real->resolver != nullptr) { /* All nodes may have that port. */
        ways[0].address = seen->address;
    }
    return packet_filter_drop(real->filter, rule, ways,
                              drops_behind_proxy(real, node, parameters) ? 2 : 1, parameters,
                              reterr);
}

static uint64_t ops_move_name(void *context, const struct host *host, uint16_t node)
{
    const struct real *real = context;
    return resolver_move(real->resolver, host, node);
}

static int ops_part(void *context, uint32_t rule, const uint8_t *groups, enum direction direction,
                    struct error *reterr)
{
    const struct real *real = context;
    if (real->containers != nullptr) {
        return real_rules_part(real, rule, groups, direction, reterr);
    }
    CHECK(real->filter != nullptr && real->networks != nullptr);
    const struct packet_filter_parts parts = {
        .networks = real->networks,
        .groups = groups,
        .node_count = (uint16_t)real->settings.scenario->node_count,
        .direction = direction,
    };
    return packet_filter_part(real->filter, rule, &parts, reterr);
}

static int ops_pass(void *context, uint32_t rule, uint64_t *ret_packets, struct error *reterr)
{
    const struct real *real = context;
    if (real->containers != nullptr) {
        return real_rules_pass(real, rule, ret_packets, reterr);
    }
    return packet_filter_pass(real->filter, rule, ret_packets, reterr);
}

static void ops_spoil_disk(void *context, uint32_t fault, uint16_t node)
{
    const struct real *real = context;
    disks_begin_fault(real->disks, fault, node);
}

static uint64_t ops_mend_disk(void *context, uint32_t fault, uint16_t node, uint64_t *ret_hidden)
{
    const struct real *real = context;
    return disks_end_fault(real->disks, fault, node, ret_hidden);
}

static int ops_empty_folder(void *context, uint16_t node, struct error *reterr)
{
    const struct real *real = context;
    return private_folder_empty(&real->folder, real->settings.scenario->nodes[node].name, reterr);
}

static void ops_connect(void *context, uint16_t node, bool wanted)
{
    real_containers_order(real_contained(context, node),
                          (struct agent_order){.verb = wanted ? AGENT_CONNECT : AGENT_DISCONNECT});
}

const struct injector_ops real_injector_ops = {
    .now = ops_now,
    .state = ops_state,
    .start = ops_start,
    .choose_version = ops_choose_version,
    .signal = ops_signal,
    .order = ops_order,
    .order_proxy = ops_order_proxy,
    .hits = ops_hits,
    .is_used = ops_is_used,
    .drop = ops_drop,
    .move_name = ops_move_name,
    .part = ops_part,
    .pass = ops_pass,
    .spoil_disk = ops_spoil_disk,
    .mend_disk = ops_mend_disk,
    .empty_folder = ops_empty_folder,
    .connect = ops_connect,
};
