/* Which bytes of a connection pass, when, and how are they changed by its faults? shaper.h has the
   rules. */
#include "proxy/rules/shaper.h"

#include "base/figure.h"

#include <stdint.h>

bool shaper_knows(const struct proxy_fault *order)
{
    return order->kind < PROXY_FAULT_KINDS && order->of_ppm <= RATIO_ONE &&
           order->ratio_ppm <= RATIO_ONE && order->by >= 0 && order->jitter >= 0 &&
           (order->kind != PROXY_FAULT_THROTTLE || order->rate_bytes > 0);
}

bool shaper_chooses(const struct proxy_fault *order, uint64_t seed, uint64_t connection)
{
    struct prng prng;

    prng_init(&prng, seed ^ ((uint64_t)order->node << 32 | order->fault), connection);
    return prng_chance(&prng, order->of_ppm);
}

void shaper_init(struct shaper *shaper, enum proxy_direction direction, uint64_t seed)
{
    *shaper = (struct shaper){.direction = direction, .shape = {.plain = true}};
    prng_init(&shaper->prng, seed, direction);
}

/* The place of a grip of that kind; nullptr if it has no effect in this direction: all but
   throttle, slow_close and cut_off are about what the node sends. */
static struct grip **place_of(struct shaper *shaper, enum proxy_fault_kind kind)
{
    struct shape *shape = &shaper->shape;
    bool outward = shaper->direction == PROXY_OUT;

    switch (kind) {
    case PROXY_FAULT_THROTTLE:
        return &shape->throttle;
    case PROXY_FAULT_SLOW_CLOSE:
        return &shape->slow_close;
    case PROXY_FAULT_CUT_OFF:
        return &shape->cut_off;
    case PROXY_FAULT_DELAY:
        return outward ? &shape->delay : nullptr;
    case PROXY_FAULT_CORRUPT:
        return outward ? &shape->corrupt : nullptr;
    case PROXY_FAULT_RESET:
        return outward ? &shape->reset : nullptr;
    case PROXY_FAULT_KINDS:
        break;
    }
    return nullptr;
}

void shaper_follow(struct shaper *shaper, struct grip *grips, nanos now)
{
    const struct grip *throttle = shaper->shape.throttle;

    shaper->shape = (struct shape){.plain = true};
    for (struct grip *grip = grips; grip != nullptr; grip = grip->next) {
        struct grip **place = place_of(shaper, grip->fault->order.kind);

        if (place != nullptr) {
            *place = grip;
            shaper->shape.plain = shaper->shape.plain && place == &shaper->shape.slow_close;
        }
    }
    if (shaper->shape.throttle != nullptr && shaper->shape.throttle != throttle) {
        shaper->bucket = bucket_of(shaper->shape.throttle->fault->order.rate_bytes, now);
    }
}

static void touch(struct grip *grip)
{
    if (!grip->touched) {
        grip->touched = true;
        grip->fault->hits++;
    }
}

/* Bytes that the node may still send before the connection is reset. */
static uint64_t left_before_reset(const struct shaper *shaper)
{
    const struct grip *reset = shaper->shape.reset;
    if (reset == nullptr) {
        return UINT64_MAX;
    }
    uint64_t passed = shaper->passed - reset->from_bytes;
    uint64_t most = reset->fault->order.after_bytes;
    return passed >= most ? 0 : most - passed;
}

bool shaper_resets(struct shaper *shaper)
{
    if (left_before_reset(shaper) > 0) {
        return false;
    }
    touch(shaper->shape.reset);
    return true;
}

struct shaper_answer shaper_ask(struct shaper *shaper, nanos now)
{
    struct grip *throttle = shaper->shape.throttle;
    uint64_t bytes = left_before_reset(shaper);

    if (shaper_resets(shaper)) {
        return (struct shaper_answer){.way = SHAPER_RESET};
    }
    if (shaper->shape.cut_off != nullptr) { /* Any long time will do: its end wakes the flow. */
        touch(shaper->shape.cut_off);
        return (struct shaper_answer){.way = SHAPER_WAIT, .again_at = now + NANOS_PER_HOUR};
    }
    if (throttle != nullptr) {
        uint64_t tokens = bucket_tokens(&shaper->bucket, now);
        if (bucket_is_low(&shaper->bucket)) {
            touch(throttle);
            return (struct shaper_answer){.way = SHAPER_WAIT,
                                          .again_at = bucket_again(&shaper->bucket)};
        }
        bytes = tokens < bytes ? tokens : bytes;
    }
    return (struct shaper_answer){.way = SHAPER_PASS, .bytes = bytes};
}

static void corrupt(struct shaper *shaper, unsigned char *data, size_t size)
{
    struct grip *grip = shaper->shape.corrupt;

    for (size_t i = 0; i < size; i++) {
        if (prng_chance(&shaper->prng, grip->fault->order.ratio_ppm)) {
            data[i] ^= (unsigned char)(1U << prng_below(&shaper->prng, 8));
            touch(grip);
        }
    }
}

static nanos later(struct shaper *shaper, struct grip *grip, nanos at)
{
    const struct proxy_fault *order = &grip->fault->order;
    nanos jitter = prng_between(&shaper->prng, -order->jitter, order->jitter);

    touch(grip);
    return nanos_add(at, nanos_max(0, nanos_add(order->by, jitter)));
}

nanos shaper_hold(struct shaper *shaper, nanos due)
{
    struct grip *slow_close = shaper->shape.slow_close;

    return slow_close == nullptr ? 0 : later(shaper, slow_close, due);
}

nanos shaper_take(struct shaper *shaper, nanos now, unsigned char *data, size_t size)
{
    shaper->passed += size;
    if (shaper->shape.throttle != nullptr) {
        bucket_take(&shaper->bucket, size);
    }
    if (shaper->shape.corrupt != nullptr) {
        corrupt(shaper, data, size);
    }
    nanos due = shaper->shape.delay == nullptr ? now : later(shaper, shaper->shape.delay, now);
    shaper->last_due = nanos_max(shaper->last_due, due);
    return shaper->last_due;
}
