/* The proxy's loop: one turn takes what is ready, then orders, then alarms. */
#include "proxy/proxy.h"

#include "base/check.h"
#include "ipc/loop.h"
#include "ipc/proxy_control.h"
#include "proxy/relay.h"

#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

#define DESCRIPTORS_SPARE (32 + 2 * (uint32_t)SPLICERS_SPARE)

/* When a turn brings so many events, thousands more may wait before an order does. */
#define CROWD 32

struct proxy {
    struct arena arena;
    struct loop *loop;
    struct flow_kit kit;
    struct tap tap;
    struct loop_watch control;
    bool control_ready;
    bool started;
    bool done;
    uint64_t pairs_max;
    struct relay *relays[PROXY_RELAYS_MAX];
    size_t relay_count;
};

static void control_ready(struct loop_watch *watch, unsigned events)
{
    struct proxy *proxy = (struct proxy *)(void *)((char *)watch - offsetof(struct proxy, control));

    (void)events;
    proxy->control_ready = true;
}

static struct relay *find_relay(const struct proxy *proxy, uint16_t node)
{
    for (size_t i = 0; i < proxy->relay_count; i++) {
        if (proxy->relays[i]->order.node == node) {
            return proxy->relays[i];
        }
    }
    return nullptr;
}

static void answer(struct proxy *proxy, const struct proxy_order *order,
                   enum proxy_report_kind kind, uint64_t hits)
{
    proxy_control_send(proxy->control.fd, (struct proxy_report){
                                              .kind = kind,
                                              .sequence = order->sequence,
                                              .at = loop_clock(),
                                              .hits = hits,
                                          });
}

static int add_relay(struct proxy *proxy, const struct proxy_relay *order, struct error *reterr)
{
    struct relay *relay = nullptr;

    if (proxy->started || proxy->relay_count == PROXY_RELAYS_MAX ||
        find_relay(proxy, order->node) != nullptr) {
        return error_plain(reterr, "a relay for node %u makes no sense", (unsigned)order->node);
    }
    relay = calloc(1, sizeof *relay);
    CHECK_MEMORY(relay != nullptr);
    relay_init(relay, order, proxy->loop, &proxy->kit, proxy->pairs_max);
    relay->pairs.faults.arena = &proxy->arena;
    relay->pairs.tapped =
        (struct tapped_connection){.tap = &proxy->tap, .node = order->node, .tells = order->tells};
    proxy->relays[proxy->relay_count++] = relay;
    return 0;
}

static int start(struct proxy *proxy, const struct proxy_order *order, struct error *reterr)
{
    if (proxy->started) {
        return error_plain(reterr, "the proxy was started twice");
    }
    proxy->started = true;
    for (size_t i = 0; i < proxy->relay_count; i++) {
        if (relay_listen(proxy->relays[i], order->start.seed, reterr) != 0) {
            proxy_control_send(proxy->control.fd, (struct proxy_report){
                                                      .kind = PROXY_FAILED,
                                                      .sequence = order->sequence,
                                                      .at = loop_clock(),
                                                      .node = proxy->relays[i]->order.node,
                                                      .os_errno = reterr->os_errno,
                                                  });
            return -1;
        }
    }
    answer(proxy, order, PROXY_READY, 0);
    return 0;
}

static int change_fault(struct proxy *proxy, const struct proxy_order *order, struct error *reterr)
{
    bool set = order->kind == PROXY_SET;
    uint16_t node = set ? order->fault.node : order->clear.node;
    struct relay *relay = find_relay(proxy, node);
    uint64_t hits = 0;

    if (!proxy->started || relay == nullptr) {
        return error_plain(reterr, "an order for node %u came out of place", (unsigned)node);
    }
    struct wire_fault *fault = set ? relay_faults_add(&relay->pairs.faults, &order->fault)
                                   : relay_faults_remove(&relay->pairs.faults, order->clear.fault);
    if (set && fault == nullptr) {
        return error_plain(reterr, "fault %u of kind %u makes no sense",
                           (unsigned)order->fault.fault, (unsigned)order->fault.kind);
    }
    if (set) {
        hits = pairs_set(&relay->pairs, fault);
    } else if (fault != nullptr) {
        pairs_clear(&relay->pairs, fault);
        hits = fault->hits;
    }
    answer(proxy, order, PROXY_ACK, hits);
    return 0;
}

static int obey(struct proxy *proxy, const struct proxy_order *order, struct error *reterr)
{
    if (order->kind == PROXY_RELAY) {
        return add_relay(proxy, &order->relay, reterr);
    }
    if (order->kind == PROXY_START) {
        return start(proxy, order, reterr);
    }
    if (order->kind == PROXY_SET || order->kind == PROXY_CLEAR) {
        return change_fault(proxy, order, reterr);
    }
    struct relay *relay = find_relay(proxy, order->relay.node);
    if (order->kind == PROXY_SHUT && relay != nullptr) {
        relay_shut(relay);
        return 0;
    }
    if (order->kind == PROXY_AWAIT && relay != nullptr) {
        relay_await_node(relay);
        return 0;
    }
    if (order->kind == PROXY_OPEN && relay != nullptr) {
        return relay->listener.fd >= 0 ? 0 : relay_listen(relay, relay->pairs.faults.seed, reterr);
    }
    return error_plain(reterr, "an order of kind %u is unknown", (unsigned)order->kind);
}

static int take_orders(struct proxy *proxy, struct error *reterr)
{
    struct proxy_order order;
    int got = 0;

    proxy->control_ready = false;
    got = proxy_control_receive(proxy->control.fd, &order, reterr);
    while (got > 0) {
        if (obey(proxy, &order, reterr) != 0) {
            return -1;
        }
        got = proxy_control_receive(proxy->control.fd, &order, reterr);
    }
    proxy->done = proxy->done || got == 0;
    return error_is_set(reterr) ? -1 : 0;
}

static void ring_alarms(struct alarms *alarms, nanos now)
{
    for (struct alarm *due = alarms_take(alarms, now); due != nullptr;
         due = alarms_take(alarms, now)) {
        struct proxy_alarm *alarm = (struct proxy_alarm *)(void *)due;
        alarm->ring(alarm, now);
    }
}

static int run_turn(struct proxy *proxy, struct error *reterr)
{
    bool crowded = loop_wait(proxy->loop, alarms_next(&proxy->kit.alarms)) >= CROWD;

    if (loop_signal(proxy->loop) != 0) {
        proxy->done = true;
        return 0;
    }
    if ((proxy->control_ready || crowded) && take_orders(proxy, reterr) != 0) {
        return -1;
    }
    if (alarms_next(&proxy->kit.alarms) != NANOS_NEVER) {
        ring_alarms(&proxy->kit.alarms, loop_clock());
    }
    tap_send(&proxy->tap);
    return loop_watch(proxy->loop, &proxy->control,
                      LOOP_READ | (proxy->tap.unsent.bytes > 0 ? LOOP_WRITE : 0), reterr);
}

static int proxy_init(struct proxy *proxy, int control_fd, struct error *reterr)
{
    static const int signals[] = {SIGTERM};

    proxy->control = (struct loop_watch){.fd = control_fd, .ready = control_ready};
    proxy->tap.control_fd = control_fd;
    arena_init(&proxy->arena, 0);
    alarms_init(&proxy->kit.alarms, &proxy->arena);
    proxy->loop = loop_new(reterr);
    if (proxy->loop == nullptr || loop_take_signals(proxy->loop, signals, 1, reterr) != 0) {
        return -1;
    }
    return loop_watch(proxy->loop, &proxy->control, LOOP_READ, reterr);
}

static void proxy_free(struct proxy *proxy)
{
    for (size_t i = 0; i < proxy->relay_count; i++) {
        relay_done(proxy->relays[i]);
        free(proxy->relays[i]);
    }
    queue_clear(&proxy->tap.unsent);
    splicers_done(&proxy->kit.splicers);
    arena_done(&proxy->arena);
    loop_free(proxy->loop);
    (void)close(proxy->control.fd);
    free(proxy);
}

int proxy_run(int control_fd, uint32_t descriptor_max, struct error *reterr)
{
    struct proxy *proxy = calloc(1, sizeof *proxy);
    int status = 0;

    CHECK(proxy != nullptr && descriptor_max > 2 * DESCRIPTORS_SPARE);
    proxy->pairs_max = (descriptor_max - DESCRIPTORS_SPARE) / 2;
    status = proxy_init(proxy, control_fd, reterr);
    while (status == 0 && !proxy->done) {
        status = run_turn(proxy, reterr);
    }
    proxy_free(proxy);
    return status;
}
