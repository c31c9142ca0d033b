/* Who was being served when a fault struck: the built-in clients, of which every attempt is seen.
   One node dies at 3 s. In each situation either callers were there, or they were not. */
#include "unit/measure/figure_asserts.h"
#include "unit/measure/journal_builder.h"

#define STRUCK (3 * S)

static void prefer(nanos at, uint16_t client, uint16_t node)
{
    builder_event(
        (struct event){.at = at, .node = node, .kind = EVENT_ACTIVE, .client = {.client = client}});
}

/* A request that began then on that node, and is under way for so long. */
static void attempt(uint16_t node, enum attempt_purpose purpose, nanos at, nanos length)
{
    uint32_t request = purpose == PURPOSE_PROBE ? REQUEST_NONE : 0;
    uint32_t id = builder_attempt(request, purpose, node, at);

    builder_attempt_end(id, request, at + length, OUTCOME_ANSWER, 200);
}

static void spread(void)
{
    builder.scenario.client.order = ORDER_ROUND_ROBIN;
}

/* The operator sends all clients to a node. */
static void switch_to(nanos at, uint16_t node)
{
    uint32_t fault = (uint32_t)builder.scenario.fault_count++;

    builder.faults[fault] = (struct fault){.kind = FAULT_SWITCH_TO, .id = "switch"};
    builder_event((struct event){.at = at,
                                 .node = node,
                                 .kind = EVENT_COMMAND,
                                 .command = {.why = "", .fault = fault, .done = true}});
}

static void open_stream(uint16_t node, nanos from, nanos to)
{
    static struct traffic_stream stream = {.path = "/events", .count = 1, .interval = 100 * MS};

    builder.scenario.traffic.streams = &stream;
    builder.scenario.traffic.stream_count = 1;
    builder_event((struct event){.at = from, .node = node, .kind = EVENT_STREAM_OPEN});
    builder_event((struct event){.at = to,
                                 .node = node,
                                 .kind = EVENT_STREAM_END,
                                 .stream = {.why = "", .outcome = OUTCOME_MOVED}});
}

/* ---- nobody was there ---- */

static void left_just_before(void)
{
    attempt(PRIMARY, PURPOSE_REQUEST, STRUCK - 1600 * MS, 2 * MS);
    prefer(STRUCK - 1500 * MS, 0, BACKUP_1);
}

static void left_in_the_same_moment(void)
{
    prefer(STRUCK, 0, BACKUP_1);
}

static void out_of_rotation(void)
{
    spread();
    builder_belief(2 * S, 0, PRIMARY, BELIEF_FAILED);
}

static void sent_elsewhere_by_the_operator(void)
{
    spread();
    switch_to(2 * S, BACKUP_2);
}

static void only_checked(void)
{
    prefer(1 * S, 0, BACKUP_1);
    attempt(PRIMARY, PURPOSE_PROBE, STRUCK - 1 * MS, 5 * MS);
}

static void dead_already(void)
{
    builder_event((struct event){.at = 2 * S,
                                 .node = PRIMARY,
                                 .kind = EVENT_NODE,
                                 .node_change = {.why = "", .state = NODE_STATE_EXITED}});
}

static void isolated_when_all_are_out(void)
{
    for (int node = 0; node < BUILDER_NODES; node++) {
        builder_event((struct event){
            .at = 2 * S,
            .node = (uint16_t)node,
            .kind = EVENT_BELIEF,
            .belief = {.why = node == PRIMARY ? "isolated" : "refused", .belief = BELIEF_FAILED}});
    }
}

/* ---- callers were there ---- */

static void by_default(void)
{
    (void)builder; /* no sign of anything: the first node */
}

static void back_again(void)
{
    prefer(1 * S, 0, BACKUP_1);
    prefer(2 * S, 0, PRIMARY);
}

static void leaves_because_of_it(void)
{
    prefer(STRUCK, 0, BACKUP_1);
}

static void still_under_way(void)
{
    prefer(2 * S, 0, BACKUP_1);
    attempt(PRIMARY, PURPOSE_REQUEST, 1900 * MS, 1100 * MS + 1);
}

static void on_trial(void)
{
    prefer(2 * S, 0, BACKUP_1);
    attempt(PRIMARY, PURPOSE_TRIAL, STRUCK - 1 * MS, 5 * MS);
}

static void in_turn(void)
{
    spread();
    attempt(BACKUP_1, PURPOSE_REQUEST, STRUCK - 1 * MS, 5 * MS);
}

static void free_of_the_operator(void)
{
    spread();
    switch_to(1 * S, BACKUP_2);
    builder_belief(1500 * MS, 0, BACKUP_2, BELIEF_FAILED);
    builder_belief(2000 * MS, 0, BACKUP_2, BELIEF_HEALTHY);
}

static void one_of_two_clients(void)
{
    builder.scenario.client.instances = 2;
    prefer(1 * S, 0, BACKUP_1);
}

static void when_all_are_out(void)
{
    for (int node = 0; node < BUILDER_NODES; node++) {
        builder_belief(2 * S, 0, (uint16_t)node, BELIEF_FAILED);
    }
    prefer(2 * S, 0, BACKUP_1);
}

/* Backup-2 is the active one, but it has been back for only 1 s of the 5 s of its slow start. */
static void helping_out(void)
{
    builder.scenario.client.slow_start = 5 * S;
    builder_belief(1 * S, 0, BACKUP_2, BELIEF_FAILED);
    builder_belief(2 * S, 0, BACKUP_2, BELIEF_HEALTHY);
    prefer(2 * S, 0, BACKUP_2);
}

static void by_a_stream(void)
{
    prefer(1 * S, 0, BACKUP_1);
    open_stream(PRIMARY, 0, 9 * S);
}

struct situation {
    void (*set)(void);
    bool is_active;
};

/* What has the same time as the fault is written down before it, or after. */
static void check(struct situation situation, bool fault_first)
{
    builder_init(200, 10 * S);
    if (!fault_first) {
        situation.set();
    }
    uint32_t fault = builder_fault(FAULT_KILL, 1 << PRIMARY, STRUCK, NANOS_NEVER);
    if (fault_first) {
        situation.set();
    }
    builder_refuse(1900 * MS, 10 * S, 1 * MS); /* no attempts but those of the situation */
    builder_refuse(0, 1900 * MS, 1 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    for (size_t i = 0; i < measured->fault_count; i++) {
        if (measured->faults[i].fault == fault) {
            assert_int_equal(measured->faults[i].was_active, situation.is_active);
        }
    }
    assert_int_equal(measured->disturbance_count, 1);
    assert_int_equal(measured->disturbances[0].was_active, situation.is_active);
    assert_int_equal(measured->met_nobody, !situation.is_active);
}

TEST(nobody_was_there)
{
    static void (*const situations[])(void) = {
        left_just_before,
        left_in_the_same_moment,
        out_of_rotation,
        sent_elsewhere_by_the_operator,
        only_checked,
        dead_already,
        isolated_when_all_are_out,
    };

    for (size_t i = 0; i < sizeof(situations) / sizeof(situations[0]); i++) {
        check((struct situation){.set = situations[i], .is_active = false}, false);
    }
}

TEST(callers_were_there)
{
    static void (*const situations[])(void) = {
        by_default,       back_again,  leaves_because_of_it, still_under_way,
        on_trial,         in_turn,     free_of_the_operator, one_of_two_clients,
        when_all_are_out, helping_out, by_a_stream,
    };

    for (size_t i = 0; i < sizeof(situations) / sizeof(situations[0]); i++) {
        check((struct situation){.set = situations[i], .is_active = true}, true);
    }
}

/* There is no exception at 0 s: dead from the first due time on, the first node is missed, another
   one is not. */
TEST(at_the_start_the_first_node_counts)
{
    for (int node = 0; node < BUILDER_NODES; node++) {
        builder_init(200, 10 * S);
        builder_fault(FAULT_KILL, 1U << node, 0, NANOS_NEVER);
        builder_answer(0, 10 * S, node == PRIMARY ? BACKUP_1 : PRIMARY, 2 * MS);
        builder_traffic();
        assert_int_equal(builder_measure()->disturbances[0].was_active, node == PRIMARY);
    }
}

/* Streams alone hold on to the node that they have: the client's favourite is idle. */
TEST(streams_alone_are_where_they_are)
{
    static const struct {
        nanos from;
        nanos to;
        bool is_active;
    } cases[] = {{1 * S, 9 * S, false}, {1 * S, 2 * S, true}, {4 * S, 9 * S, true}};

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        builder_init(200, 10 * S);
        builder_fault(FAULT_KILL, 1 << PRIMARY, STRUCK, NANOS_NEVER);
        open_stream(BACKUP_1, cases[i].from, cases[i].to);
        assert_int_equal(builder_measure()->disturbances[0].was_active, cases[i].is_active);
    }
}

/* Half a second after another node the one that serves is killed. If the first death met callers,
   or disturbed somebody all the same, they had not recovered: it is one disturbance. If nobody
   noticed it, no clock runs from there. */
TEST(an_idle_death_starts_no_clock)
{
    static const struct {
        uint16_t preferred; /* at first */
        bool is_missed;
        size_t disturbances;
        nanos switchover;
    } cases[] = {{BACKUP_2, false, 1, 602 * MS},
                 {PRIMARY, true, 1, 602 * MS},
                 {PRIMARY, false, 2, 102 * MS}};

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        builder_init(200, 10 * S);
        prefer(1 * S, 0, cases[i].preferred);
        builder_fault(FAULT_KILL, 1 << BACKUP_2, 2500 * MS, NANOS_NEVER);
        prefer(2501 * MS, 0, PRIMARY);
        builder_fault(FAULT_KILL, 1 << PRIMARY, STRUCK, NANOS_NEVER);
        if (cases[i].is_missed) {
            builder_refuse(2600 * MS, 2605 * MS, 1 * MS);
        }
        builder_refuse(STRUCK, 3100 * MS, 1 * MS);
        builder_answer(STRUCK, 10 * S, BACKUP_1, 2 * MS);
        builder_traffic();
        const struct measurement *measured = builder_measure();
        size_t last = cases[i].disturbances - 1;

        assert_int_equal(measured->disturbance_count, cases[i].disturbances);
        assert_int_equal(measured->faults[0].was_active,
                         cases[i].preferred == BACKUP_2 || cases[i].is_missed);
        assert_true(measured->disturbances[last].was_active);
        ASSERT_RECOVERED(&measured->disturbances[last], cases[i].switchover);
        assert_false(measured->met_nobody);
    }
}

/* A `hang` of 200 ms on one of three nodes that take turns. Whether a request went there while it
   held is not whether the node was in use. */
TEST(was_met_means_that_a_request_went_there)
{
    static const struct {
        nanos start;
        nanos length;
        bool was_met;
    } cases[] = {{2900 * MS, 99 * MS, false},
                 {2900 * MS, 150 * MS, true},
                 {3100 * MS, 1 * MS, true},
                 {3201 * MS, 1 * MS, false}};

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        builder_init(200, 10 * S);
        spread();
        builder_fault(FAULT_HANG, 1 << BACKUP_1, STRUCK, STRUCK + 200 * MS);
        attempt(BACKUP_1, PURPOSE_REQUEST, cases[i].start, cases[i].length);
        attempt(BACKUP_1, PURPOSE_PROBE, STRUCK, 100 * MS);
        builder_traffic();
        const struct fault_record *fault = &builder_measure()->faults[0];

        assert_true(fault->was_active);
        assert_int_equal(fault->was_met, cases[i].was_met);
    }
}

/* It served nobody directly, but those who did needed it. Where nobody was served at all, its death
   shows nothing. */
TEST(a_leader_serves_through_the_others)
{
    for (int served = 0; served < 2; served++) {
        builder_init(200, 10 * S);
        builder_fault(FAULT_KILL, 1U << BACKUP_2, STRUCK, NANOS_NEVER);
        builder.nodes[BACKUP_2].kind = NODE_COMMAND;
        builder.faults[0].target = TARGET_LEADER;
        if (!served) {
            builder_refuse(0, 10 * S, 1 * MS);
        }
        builder_traffic();
        assert_int_equal(builder_measure()->disturbances[0].was_active, served);
    }
}
