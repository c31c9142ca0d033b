/* What passes through a pair. Each direction does what the proxy's flow does (proxy/flow.c), with
   numbers of bytes:

       sim_pair_add --> came --read, as far as the shaper allows--> chunks, each due at its time
                                                                      --> sim_pair_take

   Example: a delay of 200 ms, and the node answers with 360 bytes at 1.000 s.

       1.000  sim_pair_add      came.bytes = 360
              sim_pair_take     reads them into a chunk that is due at 1.200; nothing leaves yet
              sim_pair_next_at  1.200
       1.200  sim_pair_take     360 bytes leave for the client */
#include "world/sim/flow.h"
#include "base/check.h"

#include <string.h>

#define READ_MAX ((uint64_t)64 << 10)
/* Where bytes may change they have to be made, so fewer are read in one go. */
#define MADE_MAX 2048

static struct sim_flow *flow_of(struct sim_pair *pair, enum proxy_direction way)
{
    return &pair->flows[way == PROXY_OUT];
}

/* ---- faults that came or went ---- */

static void set_ending(struct sim_flow *flow, enum sim_ending ending, nanos due)
{
    flow->ending = ending;
    flow->ending_due = due;
}

/* Returns false if a fault resets the connection at once. */
static bool flow_follow(struct sim_flow *flow, struct grip *grips, nanos now)
{
    shaper_follow(&flow->shaper, grips, now);
    flow->again_at = 0;
    if (flow->shaper.shape.slow_close == nullptr) {
        flow->held_until = 0;
    }
    return flow->done || flow->ending != SIM_OPEN || !shaper_resets(&flow->shaper);
}

bool sim_pair_follow(struct sim_pair *pair, nanos now)
{
    pair->stale = false;
    return flow_follow(&pair->flows[0], pair->grips, now) &&
           flow_follow(&pair->flows[1], pair->grips, now);
}

/* ---- what passes ---- */

/* The sender ended or was reset. Only an end by FIN can be held back. */
static void sender_ended(struct sim_flow *flow, enum sim_ending ending, nanos now)
{
    set_ending(flow, ending, shaper_take(&flow->shaper, now, nullptr, 0));
    flow->held_until = ending == SIM_FIN ? shaper_hold(&flow->shaper, flow->ending_due) : 0;
}

static nanos end_time(const struct sim_flow *flow)
{
    return nanos_max(flow->ending_due, flow->held_until);
}

void sim_pair_add(struct sim_pair *pair, enum proxy_direction way, struct sim_yield came)
{
    struct sim_flow *flow = flow_of(pair, way);
    flow->came.bytes += came.bytes;
    if (flow->came.ending != SIM_RST) {
        flow->came.ending = came.ending != SIM_OPEN ? came.ending : flow->came.ending;
    }
}

void sim_pair_block(struct sim_pair *pair, enum proxy_direction way, bool blocked)
{
    flow_of(pair, way)->blocked = blocked;
}

/* Makes so many bytes, all zero, and tells which bits the shaper changes in them. */
static nanos take_made(struct sim_pair *pair, struct sim_flow *flow, nanos now, uint64_t bytes)
{
    unsigned char data[MADE_MAX];
    uint64_t place = flow->shaper.passed;
    memset(data, 0, (size_t)bytes);
    nanos due = shaper_take(&flow->shaper, now, data, (size_t)bytes);
    for (uint64_t i = 0; i < bytes; i++) {
        if (data[i] != 0) {
            pair->flipped(pair->owner, place + i, data[i]);
        }
    }
    return due;
}

static void push(struct sim_relay *relay, struct sim_flow *flow, nanos due, uint64_t bytes)
{
    if (flow->first != nullptr && flow->last->due == due) {
        flow->last->bytes += bytes;
        return;
    }
    struct sim_chunk *chunk = relay->free_chunks;
    if (chunk == nullptr) {
        chunk = ARENA_NEW(relay->faults.arena, struct sim_chunk);
    } else {
        relay->free_chunks = chunk->next;
    }
    *chunk = (struct sim_chunk){.due = due, .bytes = bytes};
    *(flow->first == nullptr ? &flow->first : &flow->last->next) = chunk;
    flow->last = chunk;
}

static void read_some(struct sim_pair *pair, struct sim_flow *flow, nanos now, uint64_t limit)
{
    bool made = flow->shaper.shape.corrupt != nullptr;
    uint64_t most = made ? MADE_MAX : READ_MAX;
    uint64_t bytes = limit < flow->came.bytes ? limit : flow->came.bytes;
    bytes = bytes < most ? bytes : most;
    flow->came.bytes -= bytes;
    nanos due = made ? take_made(pair, flow, now, bytes)
                     : shaper_take(&flow->shaper, now, nullptr, (size_t)bytes);
    push(pair->relay, flow, due, bytes);
    if (shaper_resets(&flow->shaper)) {
        set_ending(flow, SIM_RST, due);
    }
}

static void read_shaped(struct sim_pair *pair, struct sim_flow *flow, nanos now)
{
    struct shaper_answer answer = shaper_ask(&flow->shaper, now);
    switch (answer.way) {
    case SHAPER_PASS:
        read_some(pair, flow, now, answer.bytes);
        return;
    case SHAPER_WAIT:
        flow->again_at = answer.again_at;
        return;
    case SHAPER_RESET:
        set_ending(flow, SIM_RST, nanos_max(now, flow->shaper.last_due));
        return;
    }
    CHECK(false && "a way that is known");
}

static bool may_read(const struct sim_flow *flow, nanos now)
{
    return flow->ending == SIM_OPEN && flow->again_at <= now;
}

static struct sim_yield leave(struct sim_pair *pair, struct sim_flow *flow, nanos now)
{
    struct sim_yield yield = {.bytes = 0};
    while (flow->first != nullptr && flow->first->due <= now) {
        struct sim_chunk *gone = flow->first;
        flow->first = gone->next;
        yield.bytes += gone->bytes;
        gone->next = pair->relay->free_chunks;
        pair->relay->free_chunks = gone;
    }
    if (flow->first == nullptr && flow->ending != SIM_OPEN && end_time(flow) <= now) {
        yield.ending = flow->ending;
        flow->done = true;
    }
    return yield;
}

struct sim_yield sim_pair_take(struct sim_pair *pair, enum proxy_direction way, nanos now)
{
    struct sim_flow *flow = flow_of(pair, way);
    if (flow->done || flow->blocked) {
        return (struct sim_yield){.bytes = 0};
    }
    if (flow->held_until > 0 && flow->came.ending == SIM_RST) {
        sender_ended(flow, SIM_RST, now);
    }
    bool ends_late = flow->shaper.shape.slow_close != nullptr && flow->came.ending != SIM_OPEN;
    if (flow->shaper.shape.plain && !ends_late && flow->first == nullptr &&
        flow->ending == SIM_OPEN) {
        struct sim_yield all = flow->came;
        flow->shaper.passed += all.bytes;
        flow->came = (struct sim_yield){.bytes = 0};
        flow->done = all.ending != SIM_OPEN;
        return all;
    }
    /* The end of a connection is cut off, too. That the node refused to have one is not. */
    bool end_waits = flow->shaper.shape.cut_off != nullptr && flow->came.ending != SIM_OPEN &&
                     !flow_of(pair, PROXY_IN)->blocked;
    while (may_read(flow, now) && (flow->came.bytes > 0 || end_waits)) {
        read_shaped(pair, flow, now);
    }
    if (may_read(flow, now) && flow->came.ending != SIM_OPEN) {
        sender_ended(flow, flow->came.ending, now);
    }
    return leave(pair, flow, now);
}

nanos sim_pair_next_at(const struct sim_pair *pair, enum proxy_direction way)
{
    const struct sim_flow *flow = &pair->flows[way == PROXY_OUT];
    nanos at = NANOS_NEVER;
    if (flow->done || flow->blocked) {
        return at;
    }
    if (flow->first != nullptr) {
        at = flow->first->due;
    } else if (flow->ending != SIM_OPEN) {
        return end_time(flow);
    }
    bool waits = flow->came.bytes > 0 || flow->came.ending != SIM_OPEN;
    if (waits && flow->ending == SIM_OPEN) {
        at = nanos_min(at, flow->again_at);
    }
    return at;
}
