#include "backends-stub/rules/behaviour.h"

#include "unit/test.h"

#include <stdlib.h>
#include <string.h>

static const struct behaviour_request get_status = {.method = METHOD_GET,
                                                    .path = "/api/raft/status"};
static const struct behaviour_request get_health = {.method = METHOD_GET, .path = "/api/health"};
static const struct behaviour_request post = {.method = METHOD_POST, .path = "/api/reservations"};

static int setup(void **state)
{
    *state = calloc(1, sizeof(struct behaviours));
    return *state == nullptr;
}

static int teardown(void **state)
{
    free(*state);
    return 0;
}

static struct control_behaviour fault(uint32_t number, enum fault_kind kind)
{
    return (struct control_behaviour){
        .behaviour = number, .kind = kind, .ratio_ppm = (uint32_t)RATIO_ONE};
}

static void set(struct behaviours *behaviours, struct control_behaviour order)
{
    assert_int_equal(behaviours_set(behaviours, &order), 0);
}

TEST(nothing_set_changes_nothing)
{
    struct decision decision = behaviours_decide(*state, get_status);

    assert_int_equal(decision.answer, DECISION_NORMAL);
    assert_true(decision.execute);
    assert_int_equal(decision.delay, 0);
    assert_int_equal(decision.cut, CUT_NONE);
    assert_int_equal(decision.rate_bytes, 0);
    assert_int_equal(decision_limit(&decision, 7), 7);
}

TEST(respond_gives_statuses_in_turn)
{
    static const uint16_t expected[] = {500, 502, 429, 500, 502};
    struct control_behaviour order = fault(1, FAULT_RESPOND);

    order.status_count = 3;
    memcpy(order.statuses, expected, 3 * sizeof expected[0]);
    order.retry_after = 5;
    set(*state, order);
    for (size_t i = 0; i < 5; i++) {
        struct decision decision = behaviours_decide(*state, get_status);

        assert_int_equal(decision.answer, DECISION_STATUS);
        assert_int_equal(decision.status, expected[i]);
        assert_int_equal(decision.retry_after, 5);
        assert_false(decision.execute);
        assert_int_equal(behaviours_decide(*state, get_health).answer, DECISION_NORMAL);
    }
    assert_int_equal(behaviours_clear(*state, 1), 5);
    assert_int_equal(behaviours_decide(*state, get_status).answer, DECISION_NORMAL);
    assert_int_equal(behaviours_clear(*state, 1), 0);
}

TEST(respond_defaults_to_503_and_may_execute)
{
    struct control_behaviour order = fault(1, FAULT_RESPOND);
    struct decision decision;

    order.after_commit = true;
    set(*state, order);
    decision = behaviours_decide(*state, post);
    assert_int_equal(decision.status, 503);
    assert_true(decision.execute);
}

TEST(respond_on_a_path_is_exact)
{
    struct control_behaviour order = fault(1, FAULT_RESPOND);

    (void)strcpy(order.path, "/api/health");
    set(*state, order);
    assert_int_equal(behaviours_decide(*state, get_health).answer, DECISION_STATUS);
    assert_int_equal(behaviours_decide(*state, get_status).answer, DECISION_NORMAL);
    assert_int_equal(behaviours_decide(*state, (struct behaviour_request){.method = METHOD_GET,
                                                                          .path = "/api/health/x"})
                         .answer,
                     DECISION_NORMAL);
    assert_int_equal(behaviours_clear(*state, 1), 1);
}

TEST(ratio_is_drawn_by_each_fault_alone)
{
    struct control_behaviour half = fault(1, FAULT_RESPOND);
    bool first[200];
    size_t hits = 0;

    half.ratio_ppm = 500000;
    set(*state, half);
    for (size_t i = 0; i < 200; i++) {
        first[i] = behaviours_decide(*state, get_status).answer == DECISION_STATUS;
        hits += first[i];
    }
    assert_in_range(hits, 50, 150);
    assert_int_equal(behaviours_clear(*state, 1), hits);

    struct control_behaviour slow = fault(2, FAULT_SLOW);
    slow.ratio_ppm = 300000;
    slow.by = 1;
    set(*state, slow);
    set(*state, half);
    for (size_t i = 0; i < 200; i++) {
        assert_int_equal(behaviours_decide(*state, get_status).answer == DECISION_STATUS, first[i]);
    }
}

TEST(hang_is_silence_on_every_path)
{
    set(*state, fault(1, FAULT_HANG));
    set(*state, fault(2, FAULT_STALL));
    assert_int_equal(behaviours_decide(*state, get_health).answer, DECISION_SILENCE);
    assert_false(behaviours_decide(*state, get_status).execute);
    assert_int_equal(behaviours_clear(*state, 1), 2);
    assert_int_equal(behaviours_clear(*state, 2), 0);
}

TEST(slow_with_jitter_stays_in_range)
{
    struct control_behaviour order = fault(1, FAULT_SLOW);
    nanos least = NANOS_NEVER;
    nanos most = 0;

    order.by = 100;
    order.jitter = 30;
    set(*state, order);
    for (int i = 0; i < 1000; i++) {
        nanos delay = behaviours_decide(*state, get_health).delay;

        least = nanos_min(least, delay);
        most = nanos_max(most, delay);
    }
    assert_int_equal(least, 70);
    assert_int_equal(most, 130);
    assert_int_equal(behaviours_clear(*state, 1), 1000);
}

TEST(slow_is_never_early)
{
    struct control_behaviour order = fault(1, FAULT_SLOW);
    uint64_t late = 0;

    order.by = 1;
    order.jitter = 1000;
    set(*state, order);
    for (int i = 0; i < 100; i++) {
        nanos delay = behaviours_decide(*state, get_status).delay;

        assert_true(delay >= 0);
        late += delay > 0;
    }
    assert_int_equal(behaviours_clear(*state, 1), late);
}

TEST(cuts_leave_something_missing)
{
    static const struct {
        uint64_t after;
        uint64_t length;
        uint64_t limit;
    } cases[] = {{0, 10, 0}, {3, 10, 3}, {9, 10, 9}, {10, 10, 9}, {UINT64_MAX, 10, 9}, {5, 0, 0}};
    struct control_behaviour order = fault(1, FAULT_TRUNCATE);

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct decision decision = {.cut = CUT_STALL, .after_bytes = cases[i].after};

        assert_int_equal(decision_limit(&decision, cases[i].length), cases[i].limit);
    }
    order.after_bytes = 4;
    set(*state, order);
    assert_int_equal(behaviours_decide(*state, get_status).cut, CUT_TRUNCATE);
    assert_int_equal(behaviours_decide(*state, get_health).after_bytes, 4);
}

TEST(cuts_do_not_bite_where_there_is_no_body)
{
    struct control_behaviour empty = fault(3, FAULT_RESPOND);

    set(*state, fault(1, FAULT_STALL));
    set(*state, fault(2, FAULT_TRICKLE));
    assert_int_equal(
        behaviours_decide(*state, (struct behaviour_request){.method = METHOD_HEAD, .path = "/x"})
            .cut,
        CUT_NONE);
    assert_int_equal(behaviours_decide(
                         *state, (struct behaviour_request){.method = METHOD_OPTIONS, .path = "/x"})
                         .cut,
                     CUT_NONE);
    empty.status_count = 1;
    empty.statuses[0] = 204;
    set(*state, empty);
    assert_int_equal(behaviours_decide(*state, get_status).cut, CUT_NONE);
    assert_int_equal(behaviours_clear(*state, 1), 0);
}

TEST(gray_and_unhealthy_are_opposites)
{
    set(*state, fault(1, FAULT_GRAY));
    assert_int_equal(behaviours_decide(*state, get_health).answer, DECISION_NORMAL);
    assert_int_equal(behaviours_decide(*state, get_status).status, 503);
    assert_int_equal(behaviours_clear(*state, 1), 1);
    set(*state, fault(2, FAULT_UNHEALTHY));
    assert_int_equal(behaviours_decide(*state, get_health).status, 503);
    assert_int_equal(behaviours_decide(*state, get_status).answer, DECISION_NORMAL);
    assert_int_equal(behaviours_clear(*state, 2), 1);
}

TEST(wrong_role_turns_writes_away)
{
    set(*state, fault(1, FAULT_WRONG_ROLE));
    for (enum http_method method = 0; method <= HTTP_METHODS; method++) {
        bool write = method == METHOD_POST || method == METHOD_PUT || method == METHOD_PATCH ||
                     method == METHOD_DELETE;
        struct decision decision =
            behaviours_decide(*state, (struct behaviour_request){.method = method, .path = "/x"});

        assert_int_equal(decision.answer, write ? DECISION_WRONG_ROLE : DECISION_NORMAL);
        assert_int_equal(decision.execute, !write);
    }
    assert_int_equal(behaviours_clear(*state, 1), 4);
}

TEST(the_last_of_a_kind_wins_and_parts_add_up)
{
    struct control_behaviour slow = fault(3, FAULT_SLOW);
    struct decision decision;

    slow.by = 9;
    set(*state, fault(1, FAULT_HANG));
    set(*state, fault(2, FAULT_GRAY));
    set(*state, slow);
    set(*state, fault(4, FAULT_STALL));
    set(*state, fault(5, FAULT_TRUNCATE));
    decision = behaviours_decide(*state, get_status);
    assert_int_equal(decision.answer, DECISION_STATUS);
    assert_int_equal(decision.delay, 9);
    assert_int_equal(decision.cut, CUT_TRUNCATE);
    assert_int_equal(behaviours_clear(*state, 2), 1);
    assert_int_equal(behaviours_clear(*state, 4), 0);
    assert_int_equal(behaviours_clear(*state, 5), 1);
    assert_int_equal(behaviours_decide(*state, get_status).answer, DECISION_SILENCE);
}

TEST(refuse_is_known_and_changes_no_answer)
{
    assert_false(behaviours_have(*state, FAULT_REFUSE));
    set(*state, fault(1, FAULT_REFUSE));
    assert_true(behaviours_have(*state, FAULT_REFUSE));
    assert_int_equal(behaviours_decide(*state, get_status).answer, DECISION_NORMAL);
    assert_int_equal(behaviours_clear(*state, 1), 0);
    assert_false(behaviours_have(*state, FAULT_REFUSE));
}

static void refused(struct behaviours *behaviours, struct control_behaviour order)
{
    assert_int_equal(behaviours_set(behaviours, &order), -1);
}

TEST(orders_without_sense_are_refused)
{
    struct control_behaviour order = fault(1, FAULT_SLOW);

    set(*state, order);
    refused(*state, order);
    refused(*state, fault(2, FAULT_KILL));
    refused(*state, fault(2, FAULT_SWITCH_TO));
    refused(*state, fault(2, FAULT_KINDS));
    order = fault(2, FAULT_RESPOND);
    order.status_count = CONTROL_STATUSES_MAX + 1;
    refused(*state, order);
    order.status_count = 1;
    order.statuses[0] = 199;
    refused(*state, order);
    order.statuses[0] = 600;
    refused(*state, order);
    order.statuses[0] = 599;
    memset(order.path, 'x', sizeof order.path);
    refused(*state, order);
    order.path[CONTROL_PATH_MAX - 1] = '\0';
    set(*state, order);
    for (uint32_t number = 3; number <= BEHAVIOURS_MAX; number++) {
        set(*state, fault(number, FAULT_HANG));
    }
    refused(*state, fault(9999, FAULT_HANG));
}

static uint32_t count_missing(uint64_t seed, uint32_t ppm, struct behaviour_request request)
{
    uint32_t missing = 0;

    for (uint32_t number = 0; number < 10000; number++) {
        missing += request_misses(seed, ppm, request, number);
    }
    return missing;
}

TEST(some_of_what_is_asked_for_is_missing)
{
    static const struct behaviour_request head = {.method = METHOD_HEAD, .path = "/api/providers"};
    uint32_t missing = count_missing(7, 100000, get_status);

    assert_in_range(missing, 850, 1150); /* five standard deviations */
    assert_int_equal(count_missing(7, 100000, head), missing);
    assert_int_equal(count_missing(7, 0, get_status), 0);
    assert_int_equal(count_missing(7, (uint32_t)RATIO_ONE, get_status), 10000);
    assert_int_equal(count_missing(7, (uint32_t)RATIO_ONE, get_health), 0);
    assert_int_equal(count_missing(7, (uint32_t)RATIO_ONE, post), 0);
    assert_false(request_misses(7, (uint32_t)RATIO_ONE, get_status, UINT32_MAX));
}

TEST(the_seed_says_what_is_missing)
{
    uint32_t differences = 0;

    for (uint32_t number = 0; number < 1000; number++) {
        differences += request_misses(1, 500000, get_status, number) !=
                       request_misses(2, 500000, get_status, number);
    }
    assert_in_range(differences, 400, 600);
}

TEST(trickle_times_and_bytes_agree)
{
    static const uint64_t rates[] = {1, 3, 64, 1000, 1000000007, UINT64_MAX};

    assert_int_equal(trickle_allowed(0, 10), 1);
    assert_int_equal(trickle_allowed(NANOS_PER_S, 10), 11);
    assert_int_equal(trickle_due(1, 10), 100 * NANOS_PER_MS);
    assert_int_equal(trickle_due(25, 10), 2500 * NANOS_PER_MS);
    for (size_t i = 0; i < sizeof rates / sizeof rates[0]; i++) {
        for (uint64_t sent = 1; sent < 100; sent++) {
            nanos due = trickle_due(sent, rates[i]);

            assert_true(trickle_allowed(due, rates[i]) > sent);
            assert_true(trickle_allowed(due - 1, rates[i]) <= sent);
        }
    }
    assert_true(trickle_allowed(24 * NANOS_PER_HOUR, UINT64_MAX) >= (uint64_t)NANOS_PER_HOUR);
}

EACH_TEST(setup, teardown)
