/* Records of faults, and what nodes could do meanwhile. 200 requests a second, slow after 500
   ms. */
#include "unit/measure/figure_asserts.h"
#include "unit/measure/journal_builder.h"

/* A kill counts from `applied`, a pause from `effective`; without the latter, harm is possible from
   `applied` on. */
TEST(onset_by_kind)
{
    static const struct {
        enum fault_kind kind;
        nanos effective;
        nanos onset;
    } cases[] = {
        {FAULT_KILL, 3030 * MS, 3010 * MS},    {FAULT_TERMINATE, 3030 * MS, 3010 * MS},
        {FAULT_RESTART, 3030 * MS, 3010 * MS}, {FAULT_PAUSE, 3030 * MS, 3030 * MS},
        {FAULT_HANG, 3030 * MS, 3030 * MS},    {FAULT_PAUSE, NANOS_NEVER, 3010 * MS},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        builder_init(200, 10 * S);
        builder.faults[0] = (struct fault){.kind = cases[i].kind, .id = "fault-1"};
        builder.faults[0].parameters.ratio_ppm = 1000000;
        builder.scenario.fault_count = 1;
        builder_event((struct event){.at = 3 * S, .kind = EVENT_FAULT_PLANNED});
        builder_event((struct event){
            .at = 3010 * MS, .kind = EVENT_FAULT_APPLIED, .fault = {.was_up = true}});
        if (cases[i].effective != NANOS_NEVER) {
            builder_event((struct event){.at = cases[i].effective,
                                         .kind = EVENT_FAULT_EFFECTIVE,
                                         .fault = {.confirmed_by = CONFIRMED_BY_STUB}});
        }
        builder_traffic();
        const struct measurement *measured = builder_measure();
        const struct fault_record *fault = &measured->faults[0];

        assert_int_equal(measured->fault_count, 1);
        assert_int_equal(fault->onset, cases[i].onset);
        assert_int_equal(fault->planned, 3 * S);
        assert_int_equal(fault->applied, 3010 * MS);
        assert_int_equal(fault->effective, cases[i].effective);
        assert_int_equal(fault->cleared, NANOS_NEVER);
        assert_int_equal(measured->disturbances[0].onset, cases[i].onset);
        assert_int_equal(measured->first_fault, 3010 * MS);
        /* 10 ms late: part of the error bar even where the onset lies later still. */
        assert_int_equal(measured->fault_lateness.max, 10 * MS);
        assert_int_equal(measured->disturbances[0].lateness_max, 10 * MS);
    }
}

/* The primary and a spare refuse from 3 s on. Either confirms after 1 ms, the other after 2 ms. */
static const struct measurement *refuse_at_two(nanos spare_planned, uint16_t first_to_confirm)
{
    builder_init(200, 10 * S);
    builder.scenario.fault_count = 2;
    for (uint16_t node = PRIMARY; node <= (uint16_t)BACKUP_1; node++) {
        struct event event = {.node = node, .fault = {.fault = node, .was_up = true}};

        builder.faults[node] = (struct fault){.kind = FAULT_REFUSE, .id = "refuse"};
        event.kind = EVENT_FAULT_PLANNED;
        event.at = node == PRIMARY ? 3 * S : spare_planned;
        builder_event(event);
        event.kind = EVENT_FAULT_APPLIED;
        event.at = 3 * S + 1 + node;
        builder_event(event);
        event.kind = EVENT_FAULT_EFFECTIVE;
        event.at = node == first_to_confirm ? 3001 * MS : 3002 * MS;
        builder_event(event);
    }
    builder_answer(3005 * MS, 10 * S, BACKUP_2, 2 * MS);
    builder_traffic();
    return builder_measure();
}

TEST(faults_that_are_due_together_keep_their_order_whichever_is_confirmed_first)
{
    for (uint16_t first = PRIMARY; first <= (uint16_t)BACKUP_1; first++) {
        const struct measurement *measured = refuse_at_two(3 * S, first);

        assert_int_equal(measured->disturbance_count, 1);
        assert_int_equal(measured->disturbances[0].onset, 3001 * MS);
        assert_int_equal(measured->disturbances[0].fault_count, 2);
        assert_int_equal(measured->disturbances[0].faults[0], 0);
    }
}

TEST(a_fault_that_is_due_later_lends_no_onset)
{
    assert_int_equal(refuse_at_two(3 * S + 1, BACKUP_1)->faults[0].onset, 3002 * MS);
}

/* The usual pair in a scenario: `kill` without `for`, later `restart`. The journal shows the node
   ready again. */
TEST(a_restart_clears_a_kill)
{
    builder_init(200, 14 * S);
    builder_fault(FAULT_KILL, 1 << PRIMARY, 3 * S, NANOS_NEVER);
    builder.faults[1] = (struct fault){.kind = FAULT_RESTART, .id = "restart-2"};
    builder.scenario.fault_count = 2;
    builder_event((struct event){
        .at = 10 * S, .kind = EVENT_FAULT_APPLIED, .fault = {.fault = 1, .was_up = false}});
    builder_event((struct event){.at = 3001 * MS,
                                 .kind = EVENT_NODE,
                                 .node_change = {.why = "signal 9", .state = NODE_STATE_EXITED}});
    builder_event((struct event){.at = 10050 * MS,
                                 .kind = EVENT_NODE,
                                 .node_change = {.why = "ready", .state = NODE_STATE_READY}});
    builder_answer(3 * S, 11 * S, BACKUP_1, 2 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    assert_int_equal(measured->disturbance_count,
                     1); /* restart of a node that was down opens none */
    assert_int_equal(measured->faults[0].cleared, 10050 * MS);
    assert_int_equal(measured->disturbances[0].end, 10050 * MS);
    ASSERT_RECOVERED(&measured->disturbances[0], 2 * MS);
    /* Able at 10.05 s; the first it serves again is due at 11 s. */
    ASSERT_VALUE(measured->disturbances[0].figures[METRIC_FAILBACK], 952 * MS);
    assert_int_equal(measured->nodes[PRIMARY].state_count, 3);
    assert_int_equal(measured->nodes[PRIMARY].states[1].state, ABILITY_UNABLE);
    assert_string_equal(measured->nodes[PRIMARY].states[1].why, "kill-1");
    assert_int_equal(measured->nodes[PRIMARY].states[2].at, 10050 * MS);
}

/* It died by itself: no disturbance, but known to be down. */
TEST(a_node_that_dies_is_unable)
{
    builder_init(200, 5 * S);
    builder_event((struct event){.at = 3 * S,
                                 .node = BACKUP_1,
                                 .kind = EVENT_NODE,
                                 .node_change = {.why = "exit", .state = NODE_STATE_EXITED}});
    builder_traffic();
    const struct measurement *measured = builder_measure();

    assert_int_equal(measured->disturbance_count, 0);
    assert_int_equal(measured->nodes[BACKUP_1].state_count, 2);
    assert_int_equal(measured->nodes[BACKUP_1].states[1].state, ABILITY_UNABLE);
    assert_string_equal(measured->nodes[BACKUP_1].states[1].why, "down");
}

TEST(a_failed_fault_opens_nothing)
{
    builder_init(200, 5 * S);
    builder.faults[0] = (struct fault){.kind = FAULT_KILL, .id = "kill-1"};
    builder.scenario.fault_count = 1;
    builder_event((struct event){.at = 3 * S, .kind = EVENT_FAULT_PLANNED});
    builder_event((struct event){
        .at = 3 * S, .kind = EVENT_FAULT_FAILED, .fault = {.text = "the node was down already"}});
    builder_traffic();
    const struct measurement *measured = builder_measure();

    assert_int_equal(measured->disturbance_count, 0);
    assert_int_equal(measured->faults[0].onset, NANOS_NEVER);
    assert_string_equal(measured->faults[0].failure, "the node was down already");
    assert_int_equal(measured->faults[0].disturbance, DISTURBANCE_NONE);
    assert_int_equal(measured->nodes[PRIMARY].state_count, 1);
}

static void node_event(nanos at, uint16_t node, enum node_state state)
{
    builder_event((struct event){.at = at,
                                 .node = node,
                                 .kind = EVENT_NODE,
                                 .node_change = {.why = "", .state = (uint8_t)state}});
}

/* The stop is the pause's own: it is over when the pause is, whether or not anybody says
   "ready". */
TEST(a_stop_inside_a_pause_says_nothing_new)
{
    for (int paused = 0; paused < 2; paused++) {
        builder_init(200, 10 * S);
        builder_fault(FAULT_PAUSE, 1 << PRIMARY, paused ? 3 * S : 1 * S, 4 * S - paused);
        node_event(paused ? 3 * S : 5 * S, PRIMARY, NODE_STATE_STOPPED);
        builder_traffic();
        const struct node_measurement *node = &builder_measure()->nodes[PRIMARY];

        assert_int_equal(node->state_count, paused ? 3 : 4); /* stopped by somebody else: down */
    }
}

/* Nodes that start during the warm-up are dark then, but what ends before time 0 is nobody's
   business. */
TEST(dark_before_the_traffic_opens_nothing)
{
    builder_init(200, 5 * S);
    builder.scenario.warmup = 3 * S;
    for (uint16_t node = 0; node < 3; node++) {
        node_event(-2 * S, node, NODE_STATE_STARTING);
        node_event(-1 * S, node, NODE_STATE_READY);
    }
    builder_traffic();
    const struct measurement *measured = builder_measure();

    assert_int_equal(measured->disturbance_count, 0);
    assert_int_equal(measured->nodes[PRIMARY].state_count, 3);
    assert_int_equal(measured->nodes[PRIMARY].states[0].at, -3 * S);
}

/* `reset_failed` has no target, but a time at which the client obeyed. */
TEST(a_fault_without_a_target_is_effective)
{
    builder_init(200, 10 * S);
    builder.faults[0] = (struct fault){.kind = FAULT_RESET_FAILED, .id = "reset_failed-1"};
    builder.scenario.fault_count = 1;
    builder_event((struct event){.at = 3 * S, .kind = EVENT_FAULT_PLANNED, .node = NODE_NONE});
    builder_event((struct event){.at = 3010 * MS, .kind = EVENT_FAULT_APPLIED, .node = NODE_NONE});
    builder_event((struct event){.at = 3020 * MS,
                                 .kind = EVENT_FAULT_EFFECTIVE,
                                 .node = NODE_NONE,
                                 .fault = {.confirmed_by = CONFIRMED_BY_CLIENT}});
    builder_traffic();
    const struct fault_record *fault = &builder_measure()->faults[0];

    assert_int_equal(fault->target_count, 0);
    assert_int_equal(fault->applied, 3010 * MS);
    assert_int_equal(fault->effective, 3020 * MS);
    assert_int_equal(fault->cleared, NANOS_NEVER);
}
