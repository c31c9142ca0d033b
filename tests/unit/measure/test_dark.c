/* Dark time: when it is dark for whom, what it excuses, and the recovery that follows. 200 requests
   a second, slow after 500 ms. */
#include "unit/measure/figure_asserts.h"
#include "unit/measure/journal_builder.h"

static struct rule refused = {.node = NODE_NONE, .outcome = OUTCOME_REFUSED, .after = 1 * MS};

/* One request of an entry that fails while this fault weighs on all three nodes: excused or not? */
static bool is_excused(enum fault_kind kind, const char *path, uint16_t status, uint16_t mix)
{
    builder_init(200, 10 * S);
    uint32_t fault = builder_fault(kind, 7, 3 * S, 7 * S);
    builder.faults[fault].parameters.path = path;
    builder.faults[fault].parameters.statuses[0] = status;
    builder.faults[fault].parameters.status_count = status != 0;
    builder_request(5 * S, mix, &refused);
    const struct measurement *measured = builder_measure();

    assert_int_equal(measured->requests[0].unavoidable, !measured->requests[0].disturbed);
    bool excused = measured->requests[0].unavoidable;
    return excused;
}

TEST(which_faults_make_it_dark)
{
    const char *get_path = "/api/raft/status"; /* of the builder's GET entry */

    assert_true(is_excused(FAULT_KILL, nullptr, 0, MIX_GET));
    assert_true(is_excused(FAULT_TERMINATE, nullptr, 0, MIX_POST));
    assert_true(is_excused(FAULT_PAUSE, nullptr, 0, MIX_GET));
    assert_true(is_excused(FAULT_REFUSE, nullptr, 0, MIX_GET));
    assert_true(is_excused(FAULT_HANG, nullptr, 0, MIX_GET));
    assert_true(is_excused(FAULT_STALL, nullptr, 0, MIX_GET));
    assert_true(is_excused(FAULT_TRUNCATE, nullptr, 0, MIX_GET));
    assert_true(is_excused(FAULT_GRAY, nullptr, 0, MIX_GET));
    assert_true(is_excused(FAULT_RESPOND, nullptr, 503, MIX_GET));
    assert_false(is_excused(FAULT_RESPOND, nullptr, 404, MIX_GET));
    assert_true(is_excused(FAULT_RESPOND, get_path, 500, MIX_GET));
    assert_false(is_excused(FAULT_RESPOND, get_path, 500, MIX_POST));
    assert_false(is_excused(FAULT_WRONG_ROLE, nullptr, 0, MIX_GET));
    assert_true(is_excused(FAULT_WRONG_ROLE, nullptr, 0, MIX_POST));
    assert_false(is_excused(FAULT_SLOW, nullptr, 0, MIX_GET));
    assert_false(is_excused(FAULT_TRICKLE, nullptr, 0, MIX_GET));
    assert_false(is_excused(FAULT_UNHEALTHY, nullptr, 0, MIX_GET));
    assert_true(is_excused(FAULT_FLAP, nullptr, 0, MIX_GET));
    assert_true(is_excused(FAULT_RESET, nullptr, 0, MIX_GET));
    assert_true(is_excused(FAULT_BLACKHOLE, nullptr, 0, MIX_POST));
    assert_false(is_excused(FAULT_DELAY, nullptr, 0, MIX_GET));
    assert_false(is_excused(FAULT_THROTTLE, nullptr, 0, MIX_GET));
    assert_false(is_excused(FAULT_CORRUPT, nullptr, 0, MIX_GET));
    assert_false(is_excused(FAULT_SLOW_CLOSE, nullptr, 0, MIX_GET));
    assert_false(is_excused(FAULT_PARTITION, nullptr, 0, MIX_GET));
}

/* What lets one connection, or the beginning of each, through leaves no node in the dark. */
TEST(what_passes_some_is_not_dark)
{
    static const enum fault_kind kinds[] = {FAULT_RESET, FAULT_BLACKHOLE, FAULT_RESET};
    for (size_t i = 0; i < sizeof(kinds) / sizeof(kinds[0]); i++) {
        builder_init(200, 10 * S);
        uint32_t fault = builder_fault(kinds[i], 7, 3 * S, 7 * S);
        builder.faults[fault].parameters.of_ppm = i < 2 ? 999999 : (uint32_t)RATIO_ONE;
        builder.faults[fault].parameters.after_bytes = i == 2;
        builder_request(5 * S, MIX_GET, &refused);
        const struct measurement *measured = builder_measure();

        ASSERT_VALUE(measured->metrics[METRIC_UNAVOIDABLE], 0);
        assert_int_equal(measured->nodes[PRIMARY].states[1].state, ABILITY_IMPAIRED);
    }
}

/* Half of the answers of each node fail: some are right, so it is never dark. */
TEST(a_ratio_is_not_dark)
{
    builder_init(200, 10 * S);
    uint32_t fault = builder_fault(FAULT_RESPOND, 7, 3 * S, 7 * S);
    builder.faults[fault].parameters.ratio_ppm = 999999;
    builder_request(5 * S, MIX_GET, &refused);
    ASSERT_VALUE(builder_measure()->metrics[METRIC_UNAVOIDABLE], 0);
}

struct life {
    nanos due;
    nanos ended; /* NANOS_NEVER: unfinished; -1: unsent */
    uint16_t status;
    bool unavoidable;
    bool disturbed;
};

static void assert_lives(nanos cleared, const struct life *lives, size_t count)
{
    builder_init(200, 10 * S);
    builder_fault(FAULT_KILL, 7, 3 * S, cleared);
    for (size_t i = 0; i < count; i++) {
        struct rule rule = {.node = PRIMARY,
                            .status = lives[i].status,
                            .outcome = OUTCOME_ANSWER,
                            .at_least = lives[i].ended};
        if (lives[i].ended == NANOS_NEVER || lives[i].ended < 0) {
            rule.outcome = lives[i].ended < 0 ? OUTCOME_UNSENT : OUTCOME_UNFINISHED;
        } else if (lives[i].status == 0) {
            rule.outcome = OUTCOME_TIMEOUT;
        }
        builder_request(lives[i].due, MIX_GET, &rule);
    }
    const struct measurement *measured = builder_measure();
    for (size_t i = 0; i < count; i++) {
        assert_int_equal(measured->requests[i].unavoidable, lives[i].unavoidable);
        assert_int_equal(measured->requests[i].disturbed, lives[i].disturbed);
    }
}

/* Dark from 3 s to 5 s; excused is what ends from 3 s to 5.5 s. */
TEST(what_dark_time_excuses)
{
    static const struct life lives[] = {
        {2 * S, 3 * S - 1, 200, false, true},         /* slow, and over before the dark */
        {2600 * MS, 3 * S, 0, true, false},           /* failed as the light went out */
        {2700 * MS, 5500 * MS, 200, true, false},     /* slow, ended 500 ms after: excused */
        {2900 * MS, 5500 * MS + 1, 200, false, true}, /* over 500 ms after */
        {2950 * MS, 5400 * MS, 200, true, false},     /* 450 ms of light in its life */
        {3 * S, 5501 * MS, 200, false, true},         /* 501 ms of light */
        {3 * S, 5 * S + 500 * MS, 503, true, false},  /* an error within 500 ms */
        {4 * S, 4001 * MS, 0, true, false},           /* failed in the dark */
        {4500 * MS, 4600 * MS, 200, false, false},    /* answered and quick: nothing to excuse */
        {4600 * MS, 5600 * MS, 0, false, true},       /* failed in the light */
        {5100 * MS, 5200 * MS, 503, true, false},     /* not yet 500 ms after */
        {5200 * MS, -1, 0, false, true},              /* turned away in the light */
        {5300 * MS, NANOS_NEVER, 0, false, true},     /* never ended, and there was light */
        {6 * S, 6100 * MS, 404, false, false},
        {6200 * MS, 6300 * MS, 503, false, true},
    };

    assert_lives(5 * S, lives, sizeof(lives) / sizeof(lives[0]));
}

/* Dark from 3 s to beyond the end. */
TEST(dark_to_the_end)
{
    static const struct life lives[] = {
        {2 * S, NANOS_NEVER, 0, true, false}, /* never ended */
        {2500 * MS, -1, 0, false, true},      /* turned away while there was light */
        {3500 * MS, -1, 0, true, false},      /* turned away in the dark */
        {4 * S, NANOS_NEVER, 0, true, false}, {5 * S, 9 * S, 0, true, false},
    };

    assert_lives(NANOS_NEVER, lives, sizeof(lives) / sizeof(lives[0]));
}

/* Nodes go out one after the other: it is dark from the last to the first that is back. */
TEST(dark_is_when_the_last_is_out)
{
    builder_init(200, 12 * S);
    builder_fault(FAULT_KILL, 1 << PRIMARY, 3 * S, 8 * S);
    builder_fault(FAULT_HANG, 1 << BACKUP_1, 3100 * MS, 6 * S);
    builder_fault(FAULT_REFUSE, 1 << BACKUP_2, 3200 * MS, 7 * S);
    builder_refuse(3 * S, 6 * S, 1 * MS);
    builder_answer(6 * S, 12 * S, BACKUP_1, 2 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    /* Ended before 3.2 s: due at 3.000 ... 3.195 (ends at 3.196): 40, theirs to answer for. */
    ASSERT_VALUE(measured->metrics[METRIC_FAILED_REQUESTS], 40);
    ASSERT_VALUE(measured->metrics[METRIC_UNAVOIDABLE], 560);
    assert_int_equal(measured->disturbance_count, 2);
    ASSERT_UNRECOVERED(&measured->disturbances[0], "dark");
    assert_int_equal(measured->disturbances[0].fault_count, 3);
    assert_int_equal(measured->disturbances[0].end, 6 * S);
    const struct disturbance *recovery = &measured->disturbances[1];
    assert_int_equal(recovery->onset, 6 * S);
    assert_int_equal(recovery->end, 12 * S);
    assert_int_equal(recovery->target_count, 1);
    assert_int_equal(recovery->targets[0], BACKUP_1);
    assert_int_equal(recovery->fault_count, 1);
    assert_int_equal(recovery->faults[0], 1);
    assert_true(recovery->was_active); /* though backup-1 had served nobody */
    ASSERT_RECOVERED(recovery, 0);
}

/* The restart that ends the dark is no harm done: the recovery is from the kill, not from both. */
TEST(a_recovery_names_what_was_done_not_the_cure)
{
    builder_init(200, 12 * S);
    builder_fault(FAULT_KILL, (1 << BUILDER_NODES) - 1, 3 * S, 6 * S);
    builder.faults[1] = (struct fault){.kind = FAULT_RESTART, .id = "restart-2"};
    builder.scenario.fault_count = 2;
    for (int node = 0; node < BUILDER_NODES; node++) {
        struct event event = {.at = 5900 * MS,
                              .node = (uint16_t)node,
                              .kind = EVENT_FAULT_APPLIED,
                              .fault = {.fault = 1, .was_up = false}};
        builder_event(event);
        event.at = 6 * S;
        event.kind = EVENT_FAULT_CLEARED;
        builder_event(event);
    }
    builder_refuse(3 * S, 6 * S, 1 * MS);
    builder_answer(6 * S, 12 * S, BACKUP_1, 2 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    assert_int_equal(measured->disturbance_count, 2);
    const struct disturbance *recovery = &measured->disturbances[1];
    assert_int_equal(recovery->target_count, BUILDER_NODES);
    assert_int_equal(recovery->fault_count, 1);
    assert_int_equal(recovery->faults[0], 0);
}

/* A fault half a second into the recovery joins it; one after callers recovered does not. */
TEST(a_fault_joins_an_unfinished_recovery)
{
    for (int late = 0; late < 2; late++) {
        builder_init(200, 10 * S);
        builder_fault(FAULT_KILL, 7, 3 * S, 3500 * MS);
        nanos second = late ? 6 * S : 4 * S;
        builder_fault(FAULT_KILL, 1 << PRIMARY, second, NANOS_NEVER);
        builder_refuse(3 * S, 3500 * MS, 1 * MS);
        builder_answer(second, 10 * S, BACKUP_1, 2 * MS);
        builder_traffic();
        const struct measurement *measured = builder_measure();

        assert_int_equal(measured->disturbance_count, late ? 3 : 2);
        assert_int_equal(measured->disturbances[1].kind, DISTURBANCE_RECOVERY);
        assert_int_equal(measured->disturbances[1].end, late ? 6 * S : 10 * S);
        assert_int_equal(measured->disturbances[1].fault_count, late ? 1 : 2);
        ASSERT_RECOVERED(&measured->disturbances[1], 0);
    }
}

/* The primary is paused at 3 s, the others at 4.5 s: there was time to show a quiet second (and ten
   requests) before the dark. A client that used it is judged by it, one that did not fails: the
   dark is no excuse for it. */
TEST(dark_does_not_swallow_what_had_its_chance)
{
    for (int asleep = 0; asleep < 2; asleep++) {
        builder_init(200, 10 * S);
        builder_fault(FAULT_PAUSE, 1 << PRIMARY, 3 * S, 6 * S);
        builder_fault(FAULT_KILL, 1 << BACKUP_1 | 1 << BACKUP_2, 4500 * MS, 6 * S);
        builder_refuse(4500 * MS, 6 * S, 1 * MS);
        if (asleep) {
            builder_refuse(3 * S, 4500 * MS, 1 * MS);
        }
        builder_answer(3 * S, 4500 * MS, BACKUP_1, 2 * MS);
        builder_traffic();
        const struct measurement *measured = builder_measure();

        assert_true(measured->disturbances[0].was_active);
        if (asleep) {
            assert_int_equal(measured->disturbance_count, 2);
            ASSERT_UNRECOVERED(&measured->disturbances[0], "no quiet second before the end");
        } else {
            assert_int_equal(measured->disturbance_count, 3);
            ASSERT_RECOVERED(&measured->disturbances[0], 2 * MS);
            ASSERT_UNRECOVERED(&measured->disturbances[1], "dark");
        }
    }
}

/* Replicas take no writes, so with the primary it is dark for those who write. The others could be
   served, and are judged: the client leaves them waiting for as long as the primary is frozen. */
TEST(dark_for_some_excuses_no_others)
{
    for (int asleep = 0; asleep < 2; asleep++) {
        builder_init(200, 10 * S);
        builder_fault(FAULT_WRONG_ROLE, 1 << BACKUP_1 | 1 << BACKUP_2, 1 * S, NANOS_NEVER);
        builder_fault(FAULT_PAUSE, 1 << PRIMARY, 3 * S, 8 * S);
        builder_request(1500 * MS, MIX_POST, &refused);
        if (asleep) {
            builder_refuse(3 * S, 8 * S, 1 * MS);
        }
        builder_answer(3 * S, 8 * S, BACKUP_1, 2 * MS);
        builder_traffic();
        const struct measurement *measured = builder_measure();
        const struct disturbance *pause = &measured->disturbances[1];

        assert_int_equal(pause->onset, 3 * S);
        assert_true(pause->was_active);
        if (asleep) {
            ASSERT_UNRECOVERED(pause, "no quiet second before the end");
        } else {
            ASSERT_RECOVERED(pause, 2 * MS);
        }
    }
}

/* In the dark at 3 s with no answer since, the client holds on to them until 5.8 s, 800 ms after
   the light: they are the recovery's, not the swallowed fault's. */
TEST(requests_held_into_the_light_are_the_recoverys)
{
    builder_init(200, 10 * S);
    builder_fault(FAULT_PAUSE, 7, 3 * S, 5 * S);
    builder_rule((struct rule){.from = 3 * S,
                               .to = 3100 * MS,
                               .node = PRIMARY,
                               .status = 200,
                               .outcome = OUTCOME_ANSWER,
                               .at_least = 5800 * MS});
    builder_refuse(3100 * MS, 5 * S, 1 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    ASSERT_VALUE(measured->disturbances[0].figures[METRIC_SLOW_REQUESTS], 0);
    ASSERT_ABSENT(
        measured->disturbances[0].figures[METRIC_WORST_LATENCY]); /* all others are unavoidable */
    ASSERT_VALUE(measured->disturbances[1].figures[METRIC_SLOW_REQUESTS], 20);
    ASSERT_VALUE(measured->disturbances[1].figures[METRIC_WORST_LATENCY], 2800 * MS);
    ASSERT_RECOVERED(&measured->disturbances[1], 800 * MS);
}

/* Ends of dark time less than a millisecond apart are one: writes come back 0.5 ms after reads. */
TEST(ends_of_dark_time_coalesce)
{
    builder_init(200, 10 * S);
    builder_fault(FAULT_KILL, 7, 3 * S, 4 * S);
    builder_fault(FAULT_WRONG_ROLE, 7, 3 * S, 4 * S + 500 * NANOS_PER_US);
    builder_request(1 * S, MIX_POST, &refused);
    builder_refuse(3 * S, 4 * S, 1 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    assert_int_equal(measured->disturbance_count, 2);
    assert_int_equal(measured->disturbances[1].onset, 4 * S + 500 * NANOS_PER_US);
    assert_int_equal(measured->disturbances[1].target_count, 3);
    ASSERT_RECOVERED(&measured->disturbances[1], 0);
}
