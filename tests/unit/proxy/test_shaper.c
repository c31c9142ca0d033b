/* Tests what each fault on the wire does to bytes. */
#include "proxy/rules/shaper.h"

#include "base/figure.h"
#include "unit/test.h"

#include <string.h>

#define SOON (5 * NANOS_PER_MS)

static struct wire_fault fault_of(uint32_t number, enum proxy_fault_kind kind)
{
    return (struct wire_fault){
        .order = {.fault = number, .kind = kind, .of_ppm = (uint32_t)RATIO_ONE, .rate_bytes = 1},
    };
}

static struct shaper shaper_with(enum proxy_direction direction, struct grip *grips)
{
    struct shaper shaper;

    shaper_init(&shaper, direction, 1);
    shaper_follow(&shaper, grips, 0);
    return shaper;
}

TEST(without_fault_all_passes)
{
    struct shaper shaper = shaper_with(PROXY_OUT, nullptr);
    unsigned char data[] = "data";

    assert_true(shaper.shape.plain);
    assert_int_equal(shaper_ask(&shaper, 7).way, SHAPER_PASS);
    assert_true(shaper_ask(&shaper, 7).bytes == UINT64_MAX);
    assert_int_equal(shaper_take(&shaper, 7, data, 4), 7);
    assert_string_equal((const char *)data, "data");
    assert_false(shaper_resets(&shaper));
}

TEST(knows_what_makes_sense)
{
    struct proxy_fault good = fault_of(1, PROXY_FAULT_DELAY).order;
    struct proxy_fault bad = good;

    for (uint32_t kind = 0; kind < PROXY_FAULT_KINDS; kind++) {
        good.kind = kind;
        assert_true(shaper_knows(&good));
    }
    bad.kind = PROXY_FAULT_KINDS;
    assert_false(shaper_knows(&bad));
    bad = good;
    bad.by = -1;
    assert_false(shaper_knows(&bad));
    bad = good;
    bad.jitter = -1;
    assert_false(shaper_knows(&bad));
    bad = good;
    bad.of_ppm = 1000001;
    assert_false(shaper_knows(&bad));
    bad = good;
    bad.ratio_ppm = 1000001;
    assert_false(shaper_knows(&bad));
    bad = fault_of(1, PROXY_FAULT_THROTTLE).order;
    bad.rate_bytes = 0;
    assert_false(shaper_knows(&bad));
}

static int chosen_of(const struct proxy_fault *order, uint64_t seed, uint64_t connections)
{
    int chosen = 0;

    for (uint64_t i = 0; i < connections; i++) {
        chosen += shaper_chooses(order, seed, i) ? 1 : 0;
        assert_int_equal(shaper_chooses(order, seed, i), shaper_chooses(order, seed, i));
    }
    return chosen;
}

TEST(choice_follows_share_and_seed)
{
    struct proxy_fault order = fault_of(1, PROXY_FAULT_RESET).order;
    struct proxy_fault other = order;
    int different = 0;

    assert_int_equal(chosen_of(&order, 1, 1000), 1000);
    order.of_ppm = 0;
    assert_int_equal(chosen_of(&order, 1, 1000), 0);
    order.of_ppm = 500000;
    assert_in_range(chosen_of(&order, 1, 10000), 4700, 5300);
    other = order;
    other.fault = 2;
    for (uint64_t i = 0; i < 1000; i++) {
        different += shaper_chooses(&order, 1, i) != shaper_chooses(&other, 1, i) ? 1 : 0;
    }
    assert_in_range(different, 400, 600);
}

TEST(delay_is_of_answers_and_keeps_order)
{
    struct wire_fault fault = fault_of(1, PROXY_FAULT_DELAY);
    struct grip grip = {.fault = &fault};
    struct shaper in;
    struct shaper out;
    nanos last = 0;
    nanos low = NANOS_NEVER;
    nanos high = 0;

    fault.order.by = 100;
    fault.order.jitter = 30;
    in = shaper_with(PROXY_IN, &grip);
    out = shaper_with(PROXY_OUT, &grip);
    assert_int_equal(shaper_take(&in, 5, nullptr, 0), 5);
    assert_int_equal(fault.hits, 0);
    /* They are too far apart to wait for each other. */
    for (nanos now = 0; now < 100000; now += 100) {
        nanos due = shaper_take(&out, now, nullptr, 0);

        assert_true(due >= last && due >= now + 70 && due <= now + 130);
        low = nanos_min(low, due - now);
        high = nanos_max(high, due - now);
        last = due;
    }
    assert_true(low == 70 && high == 130);
    assert_int_equal(fault.hits, 1);
    shaper_follow(&out, nullptr,
                  0); /* New bytes are not delayed, but stay behind those that were. */
    assert_int_equal(shaper_take(&out, last - 10, nullptr, 0), last);
    assert_int_equal(shaper_take(&out, last + 10, nullptr, 0), last + 10);
}

TEST(jitter_beyond_the_delay_never_sends_before_now)
{
    struct wire_fault fault = fault_of(1, PROXY_FAULT_DELAY);
    struct grip grip = {.fault = &fault};
    struct shaper shaper;

    fault.order.by = 10;
    fault.order.jitter = 50;
    shaper = shaper_with(PROXY_OUT, &grip);
    for (nanos now = 0; now < 1000; now++) {
        assert_true(shaper_take(&shaper, now, nullptr, 0) >= now);
    }
}

TEST(throttle_waits_and_touches_only_who_waits)
{
    struct wire_fault fault = fault_of(1, PROXY_FAULT_THROTTLE);
    struct grip grip = {.fault = &fault};
    struct shaper shaper;
    struct shaper_answer answer;

    fault.order.rate_bytes = 100000;
    shaper = shaper_with(PROXY_IN, &grip);
    answer = shaper_ask(&shaper, 0);
    assert_int_equal(answer.way, SHAPER_PASS);
    assert_int_equal(answer.bytes, 1000);
    (void)shaper_take(&shaper, 0, nullptr, 0);
    assert_int_equal(fault.hits, 0);
    for (uint64_t left = 1000; left > 0; left -= 250) {
        unsigned char data[250] = {};

        (void)shaper_take(&shaper, 0, data, sizeof data);
    }
    answer = shaper_ask(&shaper, 0);
    assert_int_equal(answer.way, SHAPER_WAIT);
    assert_true(answer.again_at > 0 && answer.again_at <= SOON + 1);
    assert_int_equal(fault.hits, 1);
    assert_int_equal(shaper_ask(&shaper, answer.again_at).way, SHAPER_PASS);
    shaper_follow(&shaper, &grip, SOON); /* Another fault came: the bucket stays as it is. */
    assert_true(shaper_ask(&shaper, SOON).bytes <= 500);
}

/* A token or two accrue between two looks. Bytes must not pass on those alone, and the wait must
   still count. */
TEST(throttle_touches_at_any_speed)
{
    static const uint64_t rates[] = {1000, 51200, 512000, 5242880, 104857600};

    for (size_t i = 0; i < sizeof rates / sizeof rates[0]; i++) {
        struct wire_fault fault = fault_of(1, PROXY_FAULT_THROTTLE);
        struct grip grip = {.fault = &fault};
        struct shaper shaper;
        nanos now = 0;
        unsigned reads = 0;

        fault.order.rate_bytes = rates[i];
        shaper = shaper_with(PROXY_OUT, &grip);
        for (uint64_t left = rates[i] / 5; left > 0; now += 3 * NANOS_PER_US) {
            struct shaper_answer answer = shaper_ask(&shaper, now);

            if (answer.way == SHAPER_WAIT) {
                now = answer.again_at;
                continue;
            }
            uint64_t bytes = answer.bytes < left ? answer.bytes : left;
            (void)shaper_take(&shaper, now, nullptr, (size_t)bytes);
            left -= bytes;
            reads++;
        }
        assert_int_equal(fault.hits, 1);
        assert_in_range(now, 170 * NANOS_PER_MS, 210 * NANOS_PER_MS);
        assert_true(reads < 1000);
    }
}

TEST(reset_counts_from_its_beginning)
{
    struct wire_fault fault = fault_of(1, PROXY_FAULT_RESET);
    struct grip grip = {.fault = &fault, .from_bytes = 50};
    unsigned char data[100] = {};
    struct shaper shaper;

    fault.order.after_bytes = 30;
    shaper = shaper_with(PROXY_OUT, nullptr);
    (void)shaper_take(&shaper, 0, data, 50);
    shaper_follow(&shaper, &grip, 0);
    assert_int_equal(shaper_ask(&shaper, 0).bytes, 30);
    (void)shaper_take(&shaper, 0, data, 29);
    assert_false(shaper_resets(&shaper));
    assert_int_equal(shaper_ask(&shaper, 0).bytes, 1);
    assert_int_equal(fault.hits, 0);
    (void)shaper_take(&shaper, 0, data, 1);
    assert_true(shaper_resets(&shaper));
    assert_int_equal(shaper_ask(&shaper, 0).way, SHAPER_RESET);
    assert_int_equal(fault.hits, 1);
}

TEST(most_faults_leave_the_way_to_the_node_alone)
{
    static const enum proxy_fault_kind kinds[] = {PROXY_FAULT_RESET, PROXY_FAULT_CORRUPT,
                                                  PROXY_FAULT_DELAY};

    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        struct wire_fault fault = fault_of(1, kinds[i]);
        struct grip grip = {.fault = &fault};
        struct shaper shaper = shaper_with(PROXY_IN, &grip);

        assert_true(shaper.shape.plain);
    }
}

TEST(corrupt_flips_one_bit_a_byte)
{
    struct wire_fault fault = fault_of(1, PROXY_FAULT_CORRUPT);
    struct grip grip = {.fault = &fault};
    struct shaper shaper;
    unsigned char data[10000] = {};
    size_t changed = 0;

    shaper = shaper_with(PROXY_OUT, &grip);
    (void)shaper_take(&shaper, 0, data, sizeof data);
    assert_int_equal(fault.hits, 0);
    fault.order.ratio_ppm = 250000;
    (void)shaper_take(&shaper, 0, data, sizeof data);
    for (size_t i = 0; i < sizeof data; i++) {
        assert_int_equal(data[i] & (data[i] - 1), 0);
        changed += data[i] != 0 ? 1 : 0;
    }
    assert_in_range(changed, 2300, 2700);
    assert_int_equal(fault.hits, 1);
}

TEST(slow_close_holds_ends_both_ways_and_touches_no_byte)
{
    static const enum proxy_direction directions[] = {PROXY_IN, PROXY_OUT};

    for (size_t i = 0; i < sizeof directions / sizeof directions[0]; i++) {
        struct wire_fault fault = fault_of(1, PROXY_FAULT_SLOW_CLOSE);
        struct grip grip = {.fault = &fault};
        unsigned char data[] = "data";
        struct shaper shaper;

        fault.order.by = 100;
        shaper = shaper_with(directions[i], &grip);
        assert_true(shaper.shape.plain);
        assert_int_equal(shaper_take(&shaper, 7, data, 4), 7);
        assert_int_equal(shaper_take(&shaper, 8, nullptr, 0), 8);
        assert_int_equal(fault.hits, 0);
        assert_int_equal(shaper_hold(&shaper, 8), 108);
        assert_int_equal(shaper_hold(&shaper, 8), 108);
        assert_int_equal(fault.hits, 1);
        shaper_follow(&shaper, nullptr, 0);
        assert_int_equal(shaper_hold(&shaper, 8), 0);
    }
}

TEST(slow_close_leaves_other_faults_their_bytes)
{
    struct wire_fault slow_close = fault_of(1, PROXY_FAULT_SLOW_CLOSE);
    struct wire_fault delay = fault_of(2, PROXY_FAULT_DELAY);
    struct grip last = {.fault = &slow_close};
    struct grip first = {.fault = &delay, .next = &last};
    struct shaper shaper;

    slow_close.order.by = 100;
    delay.order.by = 30;
    shaper = shaper_with(PROXY_OUT, &first);
    assert_false(shaper.shape.plain);
    assert_int_equal(shaper_hold(&shaper, shaper_take(&shaper, 0, nullptr, 0)), 130);
}

TEST(of_one_kind_the_last_wins)
{
    struct wire_fault old = fault_of(1, PROXY_FAULT_DELAY);
    struct wire_fault new = fault_of(2, PROXY_FAULT_DELAY);
    struct grip second = {.fault = &new};
    struct grip first = {.fault = &old, .next = &second};
    struct shaper shaper;

    old.order.by = 10;
    new.order.by = 20;
    shaper = shaper_with(PROXY_OUT, &first);
    assert_int_equal(shaper_take(&shaper, 0, nullptr, 0), 20);
    assert_true(old.hits == 0 && new.hits == 1);
    first.next = nullptr;
    shaper_follow(&shaper, &first, 0);
    assert_int_equal(shaper_take(&shaper, 100, nullptr, 0), 110);
}
