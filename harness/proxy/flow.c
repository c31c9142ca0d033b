/* How the bytes of one direction pass. Every event (something to read, room to write, a timer, a
   new fault) leads to the same two steps:

       from_fd --read--> [ what the shaper says ] --> queue, by time --drain--> to_fd

   Without a fault nothing is queued: read_plain writes what it has read at once, read_bulk moves it
   inside the kernel. Only what the receiver does not take waits in the queue.

   Example: a delay of 200 ms, and the node sends 6 bytes at 1.000 s and its end at 1.050 s.

       1.000  read_some    queues 6 bytes that are due at 1.200, and sets the alarm to 1.200
       1.050  end_of_input notes an ending (FLOW_FIN) that is due at 1.250
       1.200  flow_wake    drains the 6 bytes, and sets the alarm to 1.250
       1.250  flow_wake    passes the end on: the flow is done */
#include "proxy/flow.h"

#include "base/check.h"
#include "ipc/loop.h"

#include <errno.h>
#include <sys/socket.h>

/* So many splices in one go, so that one stream does not starve the others. */
#define BULK_ROUNDS 4
#define BULK_MIN    (16 << 10)

void flow_init(struct flow *flow, struct flow_kit *kit, enum proxy_direction direction,
               uint64_t seed, void (*ring)(struct proxy_alarm *alarm, nanos now))
{
    *flow = (struct flow){
        .kit = kit,
        .from_fd = -1,
        .to_fd = -1,
        .alarm = {.ring = ring},
        .again_at = NANOS_NEVER,
    };
    shaper_init(&flow->shaper, direction, seed);
}

static void give_back_splicer(struct flow *flow)
{
    if (flow->splicer != nullptr) {
        splicers_return(&flow->kit->splicers, flow->splicer);
        flow->splicer = nullptr;
    }
}

static void count_queue(struct flow *flow)
{
    flow->kit->queued += flow->queue.bytes;
    flow->kit->queued -= flow->counted;
    flow->counted = flow->queue.bytes;
}

static void discard(struct flow *flow)
{
    give_back_splicer(flow);
    queue_clear(&flow->queue);
    count_queue(flow);
}

void flow_done(struct flow *flow)
{
    discard(flow);
    alarms_set(&flow->kit->alarms, &flow->alarm.alarm, NANOS_NEVER);
    flow->again_at = NANOS_NEVER;
    flow->done = true;
}

static bool is_empty(const struct flow *flow)
{
    return flow->splicer == nullptr && flow->queue.first == nullptr;
}

static bool has_room(const struct flow *flow)
{
    if (flow->splicer != nullptr) {
        return false;
    }
    if (flow->blocked || flow->kit->queued >= FLOW_TOTAL_MAX) {
        return flow->queue.bytes < FLOW_BUFFER;
    }
    return flow->queue.bytes < FLOW_QUEUE_MAX;
}

bool flow_wants_read(const struct flow *flow)
{
    return !flow->done && flow->ending == FLOW_OPEN && flow->again_at == NANOS_NEVER &&
           has_room(flow);
}

bool flow_wants_write(const struct flow *flow)
{
    return !flow->done && flow->blocked;
}

static nanos end_time(const struct flow *flow)
{
    return nanos_max(flow->ending_due, flow->held_until);
}

static void set_alarm(struct flow *flow)
{
    nanos at = flow->again_at;

    if (flow->queue.first != nullptr && !flow->blocked) {
        at = nanos_min(at, queue_next(&flow->queue));
    }
    if (flow->ending != FLOW_OPEN && is_empty(flow)) {
        at = nanos_min(at, end_time(flow));
    }
    alarms_set(&flow->kit->alarms, &flow->alarm.alarm, at);
}

/* Returns the number of bytes sent, 0 if the receiver takes none now, or -1 if it is gone. */
static ssize_t judge_write(struct flow *flow, ssize_t gone, size_t wanted)
{
    if (gone >= 0) {
        flow->blocked = (size_t)gone < wanted;
        return gone;
    }
    if (errno == EAGAIN || errno == EINTR) {
        flow->blocked = true;
        return 0;
    }
    return -1;
}

static ssize_t write_bytes(struct flow *flow, const void *data, size_t size)
{
    return judge_write(flow, send(flow->to_fd, data, size, MSG_NOSIGNAL | MSG_DONTWAIT), size);
}

static enum flow_state broken(struct flow *flow)
{
    flow_done(flow);
    return FLOW_BROKEN;
}

/* Returns false if the receiver is gone. */
static bool write_splicer(struct flow *flow)
{
    size_t wanted = flow->splicer->bytes;

    if (judge_write(flow, splicer_drain(flow->splicer, flow->to_fd), wanted) < 0) {
        return false;
    }
    if (flow->splicer->bytes == 0) {
        give_back_splicer(flow);
    }
    return true;
}

/* Writes what is due. Returns false if the receiver is gone. */
static bool write_queue(struct flow *flow, nanos now)
{
    const void *data = nullptr;
    size_t size = queue_due(&flow->queue, now, &data);

    while (size > 0 && !flow->blocked) {
        ssize_t gone = write_bytes(flow, data, size);

        if (gone < 0) {
            return false;
        }
        if (gone > 0) {
            queue_sent(&flow->queue, (size_t)gone);
        }
        size = queue_due(&flow->queue, now, &data);
    }
    return true;
}

static enum flow_state finish(struct flow *flow)
{
    enum flow_ending ending = flow->ending;

    flow_done(flow);
    if (ending == FLOW_RST) {
        return FLOW_RESET;
    }
    (void)shutdown(flow->to_fd, SHUT_WR); /* fails only where the other side is gone */
    return FLOW_ON;
}

/* Writes what is due, as far as the receiver takes it, and then the end. */
static enum flow_state drain(struct flow *flow, nanos now)
{
    if (flow->done) {
        return FLOW_ON;
    }
    if (flow->splicer != nullptr && !flow->blocked && !write_splicer(flow)) {
        return broken(flow);
    }
    if (flow->splicer == nullptr && !write_queue(flow, now)) {
        return broken(flow);
    }
    count_queue(flow);
    if (flow->ending != FLOW_OPEN && is_empty(flow) && end_time(flow) <= now &&
        (flow->ending == FLOW_RST || !flow->blocked)) {
        return finish(flow);
    }
    set_alarm(flow);
    return FLOW_ON;
}

static void set_ending(struct flow *flow, enum flow_ending ending, nanos due)
{
    flow->ending = ending;
    flow->ending_due = due;
    flow->held_until = 0;
    flow->again_at = NANOS_NEVER;
}

enum flow_state flow_sender_reset(struct flow *flow, nanos now)
{
    if (flow->blocked) {
        discard(flow);
    }
    set_ending(flow, FLOW_RST, shaper_take(&flow->shaper, now, nullptr, 0));
    return drain(flow, now);
}

enum flow_state flow_stop_holding(struct flow *flow)
{
    return flow->held_until == 0 ? FLOW_ON : flow_sender_reset(flow, loop_clock());
}

/* Called after a read that gave no bytes: there are none yet, the sender ended, or it was reset. */
static enum flow_state end_of_input(struct flow *flow, ssize_t got)
{
    nanos now = 0;

    if (got < 0 && (errno == EAGAIN || errno == EINTR)) {
        set_alarm(flow);
        return FLOW_ON;
    }
    now = loop_clock();
    if (got < 0 || flow->from_broken) {
        return flow_sender_reset(flow, now);
    }
    set_ending(flow, FLOW_FIN, shaper_take(&flow->shaper, now, nullptr, 0));
    flow->held_until = shaper_hold(&flow->shaper, flow->ending_due);
    return drain(flow, now);
}

static void copy_to_tap(struct flow *flow, const unsigned char *bytes, ssize_t size)
{
    if (flow->tapped != nullptr) {
        tap_copy(flow->tapped, flow->shaper.direction, bytes, (size_t)size);
    }
}

static enum flow_state read_plain(struct flow *flow)
{
    unsigned char *buffer = flow->kit->buffer;
    ssize_t got = recv(flow->from_fd, buffer, FLOW_BUFFER, MSG_DONTWAIT);
    ssize_t gone = 0;

    if (got <= 0) {
        return end_of_input(flow, got);
    }
    copy_to_tap(flow, buffer, got);
    flow->shaper.passed += (size_t)got;
    flow->bulk = (size_t)got == FLOW_BUFFER && flow->tapped == nullptr;
    gone = write_bytes(flow, buffer, (size_t)got);
    if (gone < 0) {
        return broken(flow);
    }
    if (gone < got) {
        queue_push(&flow->queue, flow->shaper.last_due, buffer + gone, (size_t)(got - gone));
        count_queue(flow);
    }
    return FLOW_ON;
}

static enum flow_state read_bulk(struct flow *flow)
{
    for (int round = 0; round < BULK_ROUNDS && !flow->blocked; round++) {
        ssize_t moved = 0;

        if (flow->splicer == nullptr) {
            flow->splicer = splicers_borrow(&flow->kit->splicers);
        }
        if (flow->splicer == nullptr) {
            return read_plain(flow);
        }
        moved = splicer_fill(flow->splicer, flow->from_fd);
        if (moved <= 0) {
            int os_errno = errno;

            give_back_splicer(flow);
            errno = os_errno;
            return end_of_input(flow, moved);
        }
        flow->shaper.passed += (size_t)moved;
        if (!write_splicer(flow)) {
            return broken(flow);
        }
        if (moved < BULK_MIN) {
            flow->bulk = false;
            break;
        }
    }
    return FLOW_ON;
}

static enum flow_state read_some(struct flow *flow, size_t limit, nanos now)
{
    unsigned char *buffer = flow->kit->buffer;
    ssize_t got = recv(flow->from_fd, buffer, limit, MSG_DONTWAIT);
    nanos due = 0;

    if (got <= 0) {
        return end_of_input(flow, got);
    }
    copy_to_tap(flow, buffer, got);
    due = shaper_take(&flow->shaper, now, buffer, (size_t)got);
    queue_push(&flow->queue, due, buffer, (size_t)got);
    if (shaper_resets(&flow->shaper)) {
        set_ending(flow, FLOW_RST, due);
    }
    return drain(flow, now);
}

static enum flow_state read_shaped(struct flow *flow, nanos now)
{
    struct shaper_answer answer = shaper_ask(&flow->shaper, now);

    switch (answer.way) {
    case SHAPER_PASS:
        return read_some(flow, answer.bytes < FLOW_BUFFER ? (size_t)answer.bytes : FLOW_BUFFER,
                         now);
    case SHAPER_WAIT:
        flow->again_at = answer.again_at;
        set_alarm(flow);
        return FLOW_ON;
    case SHAPER_RESET:
        set_ending(flow, FLOW_RST, nanos_max(now, flow->shaper.last_due));
        return drain(flow, now);
    }
    CHECK(false);
}

enum flow_state flow_read(struct flow *flow)
{
    if (flow->shaper.shape.plain && !flow->blocked && is_empty(flow)) {
        return flow->bulk ? read_bulk(flow) : read_plain(flow);
    }
    return read_shaped(flow, loop_clock());
}

enum flow_state flow_unblock(struct flow *flow)
{
    flow->blocked = false;
    return drain(flow, loop_clock());
}

enum flow_state flow_wake(struct flow *flow, nanos now)
{
    if (flow->again_at <= now) {
        flow->again_at = NANOS_NEVER;
    }
    return drain(flow, now);
}

enum flow_state flow_follow(struct flow *flow, struct grip *grips, nanos now)
{
    shaper_follow(&flow->shaper, grips, now);
    flow->again_at = NANOS_NEVER;
    if (flow->shaper.shape.slow_close == nullptr) {
        flow->held_until = 0;
    }
    if (!flow->done && flow->ending == FLOW_OPEN && shaper_resets(&flow->shaper)) {
        flow_done(flow);
        return FLOW_RESET;
    }
    return drain(flow, now);
}
