/* Invariant 36: an alert is raised once an incident, cleared once, and says what clients
   believe. */
#include "core/plan/alerts.h"

#include "unit/aborts.h"
#include "unit/test.h"

#include <string.h>

#define MS NANOS_PER_MS
#define S  NANOS_PER_S

enum { NODES = 3, CLIENTS = 2, A = 0, B = 1 };

static struct alerts *alerts;
static struct alert told;

static int set_up(void **state)
{
    (void)state;
    alerts = alerts_new(&test_arena, NODES, CLIENTS);
    return 0;
}

/* Sets a client's belief about the node, and returns whether that raises an alert. */
static bool believe(nanos at, uint16_t client, uint16_t node, enum belief belief)
{
    const struct alert_belief changed = {
        .at = at,
        .why = belief == BELIEF_HEALTHY ? "passed" : "reset",
        .client = client,
        .node = node,
        .belief = belief,
    };
    return alerts_believe(alerts, &changed, &told);
}

static void assert_told(nanos at, uint16_t node, bool raised, const char *why)
{
    assert_int_equal(told.at, at);
    assert_int_equal(told.node, node);
    assert_int_equal(told.raised, raised);
    assert_string_equal(told.why, why);
}

/* Asserts that the alert is cleared at that moment, and that nothing is reported before. */
static void assert_cleared_at(nanos at, uint16_t node)
{
    assert_int_equal(alerts_deadline(alerts), at);
    assert_false(alerts_next(alerts, at - 1, &told));
    assert_true(alerts_next(alerts, at, &told));
    assert_told(at, node, false, "passed");
}

static void assert_silent_for_good(void)
{
    assert_true(alerts_deadline(alerts) == NANOS_NEVER);
    assert_false(alerts_next(alerts, NANOS_NEVER - 1, &told));
}

TEST(invariant_36_an_incident_is_raised_once_and_cleared_once)
{
    assert_silent_for_good();
    assert_true(believe(3 * S, A, 1, BELIEF_FAILED));
    assert_told(3 * S, 1, true, "reset");
    assert_silent_for_good();
    assert_false(believe(5 * S, A, 1, BELIEF_HEALTHY));
    assert_cleared_at(6 * S, 1);
    assert_silent_for_good();
    assert_true(believe(6 * S, A, 1, BELIEF_FAILED));
}

TEST(invariant_36_trials_that_fail_belong_to_the_incident)
{
    assert_true(believe(1 * S, A, 0, BELIEF_FAILED));
    for (nanos at = 2 * S; at < 10 * S; at += S) {
        assert_false(believe(at, A, 0, BELIEF_PROBING));
        assert_false(believe(at + MS, A, 0, BELIEF_FAILED));
        assert_silent_for_good();
    }
    assert_false(believe(10 * S, A, 0, BELIEF_PROBING));
    assert_false(believe(10 * S, A, 0, BELIEF_HEALTHY));
    assert_cleared_at(11 * S, 0);
}

TEST(invariant_36_the_first_client_raises_and_the_last_clears)
{
    assert_true(believe(1 * S, B, 2, BELIEF_FAILED));
    assert_false(believe(2 * S, A, 2, BELIEF_FAILED));
    assert_false(believe(3 * S, B, 2, BELIEF_HEALTHY));
    assert_silent_for_good();
    assert_false(believe(4 * S, A, 2, BELIEF_HEALTHY));
    assert_cleared_at(5 * S, 2);
}

/* A node that keeps coming back for less than a second is one incident, whichever client ejects it
   again. */
TEST(invariant_36_flapping_is_one_incident)
{
    nanos at = 1 * S;

    assert_true(believe(at, A, 0, BELIEF_FAILED));
    for (int i = 0; i < 20; i++) {
        uint16_t before = (uint16_t)(i % 2);
        assert_false(believe(at + 100 * MS, before, 0, BELIEF_HEALTHY));
        assert_int_equal(alerts_deadline(alerts), at + 1100 * MS);
        at += 1100 * MS - 1;
        assert_false(alerts_next(alerts, at, &told));
        assert_false(believe(at, 1 - before, 0, BELIEF_FAILED));
        assert_silent_for_good();
    }
    assert_false(believe(at + MS, 0, 0, BELIEF_HEALTHY));
    assert_cleared_at(at + MS + ALERTS_CALM_NS, 0);
}

TEST(invariant_36_nodes_have_incidents_of_their_own)
{
    assert_true(believe(1 * S, A, 0, BELIEF_FAILED));
    assert_true(believe(1 * S, A, 1, BELIEF_FAILED));
    assert_true(believe(1 * S, A, 2, BELIEF_FAILED));
    assert_false(believe(2 * S, A, 1, BELIEF_HEALTHY));
    assert_false(believe(2 * S + MS, A, 0, BELIEF_HEALTHY));
    assert_cleared_at(3 * S, 1);
    assert_cleared_at(3 * S + MS, 0);
    assert_silent_for_good();
}

/* Clearings that are fetched late still come in order, each with its own time. */
TEST(what_is_over_keeps_its_time)
{
    assert_true(believe(1 * S, A, 0, BELIEF_FAILED));
    assert_true(believe(1 * S, A, 1, BELIEF_FAILED));
    assert_false(believe(2 * S, A, 1, BELIEF_HEALTHY));
    assert_false(believe(2 * S + MS, A, 0, BELIEF_HEALTHY));
    assert_true(alerts_next(alerts, 9 * S, &told));
    assert_told(3 * S, 1, false, "passed");
    assert_true(alerts_next(alerts, 9 * S, &told));
    assert_told(3 * S + MS, 0, false, "passed");
    assert_false(alerts_next(alerts, 9 * S, &told));
}

TEST(health_that_was_never_in_doubt_is_no_news)
{
    assert_false(believe(1 * S, A, 0, BELIEF_HEALTHY));
    assert_silent_for_good();
}

static void believe_past_the_deadline(void *argument)
{
    (void)argument;
    (void)believe(9 * S, A, 0, BELIEF_FAILED);
}

/* Otherwise two incidents would be reported as one. */
TEST(what_is_over_must_be_asked_for_first)
{
    assert_true(believe(1 * S, A, 0, BELIEF_FAILED));
    assert_false(believe(2 * S, A, 0, BELIEF_HEALTHY));
    assert_true(call_aborts(believe_past_the_deadline, nullptr));
}

EACH_TEST(set_up, nullptr)
