/* Programs that are told to end, and start again: what they answered the harness meanwhile says
   when they were able. 200 requests a second, slow after 500 ms; the harness asks every 50 ms. */
#include "unit/measure/figure_asserts.h"
#include "unit/measure/journal_builder.h"

#define ASKED_EVERY (50 * MS)

/* A fault that ends the program on one node: told at `signal`, gone at `exit`, ready at `ready`. */
struct ending {
    enum fault_kind kind;
    uint16_t node;
    nanos signal;
    nanos exit;
    nanos ready; /* NANOS_NEVER: not started again */
};

static void fault_event(enum event_kind kind, nanos at, uint16_t node, uint32_t fault)
{
    builder_event((struct event){
        .at = at, .node = node, .kind = (uint8_t)kind, .fault = {.fault = fault, .was_up = true}});
}

static void node_event(nanos at, uint16_t node, enum node_state state)
{
    builder_event(
        (struct event){.at = at,
                       .node = node,
                       .kind = EVENT_NODE,
                       .node_change = {.why = "", .state = (uint8_t)state, .planned = true}});
}

static void end_program(struct ending ending)
{
    uint32_t fault = (uint32_t)builder.scenario.fault_count++;

    builder.nodes[ending.node].kind = NODE_COMMAND;
    builder.faults[fault] = (struct fault){.kind = ending.kind,
                                           .id = arena_printf(&builder.arena, "end-%u", fault + 1)};
    fault_event(EVENT_FAULT_PLANNED, ending.signal, ending.node, fault);
    fault_event(EVENT_FAULT_APPLIED, ending.signal, ending.node, fault);
    if (ending.exit == NANOS_NEVER) {
        return;
    }
    fault_event(EVENT_FAULT_EFFECTIVE, ending.exit, ending.node, fault);
    node_event(ending.exit, ending.node, NODE_STATE_EXITED);
    if (ending.ready != NANOS_NEVER) {
        node_event(ending.ready, ending.node, NODE_STATE_READY);
        fault_event(EVENT_FAULT_CLEARED, ending.ready, ending.node, fault);
    }
}

/* Questions due in [from, to), each answered after 1 ms. */
static void ask(uint16_t node, nanos from, nanos to, uint16_t status)
{
    for (nanos at = from; at < to; at += ASKED_EVERY) {
        builder_event(
            (struct event){.at = at,
                           .node = node,
                           .kind = EVENT_ASKED,
                           .asked = {.end = at + 1 * MS,
                                     .status = status,
                                     .outcome = status == 0 ? OUTCOME_REFUSED : OUTCOME_ANSWER,
                                     .right = status == 200}});
    }
}

/* signal: from when on it drained; the same as unable if it did not. NANOS_NEVER: it never was
   so. */
static void assert_states(const struct measurement *measured, uint16_t node, nanos signal,
                          nanos unable, nanos able)
{
    const struct {
        nanos at;
        enum ability state;
    } expected[] = {
        {signal, ABILITY_IMPAIRED},
        {unable, ABILITY_UNABLE},
        {able, ABILITY_ABLE},
    };
    const struct node_measurement *of = &measured->nodes[node];
    size_t count = 1;

    for (size_t i = signal == unable; i < 3 && expected[i].at != NANOS_NEVER; i++) {
        assert_in_range(of->state_count, count + 1, 4);
        assert_int_equal(of->states[count].at, expected[i].at);
        assert_int_equal(of->states[count].state, expected[i].state);
        count++;
    }
    assert_int_equal(of->state_count, count);
}

/* It serves for 4 s after SIGTERM, and then ends in good order: nobody notices, however long the
   client stays. */
TEST(a_drain_is_no_switchover)
{
    static const enum fault_kind kinds[] = {FAULT_TERMINATE, FAULT_RESTART};

    for (size_t i = 0; i < 2; i++) {
        builder_init(200, 12 * S);
        end_program((struct ending){kinds[i], PRIMARY, 2 * S, 6 * S, 9 * S});
        ask(PRIMARY, 2 * S, 6 * S, 200);
        ask(PRIMARY, 6 * S, 9 * S, 0);
        ask(PRIMARY, 9 * S, 9001 * MS, 200);
        builder_answer(6 * S, 12 * S, BACKUP_1, 2 * MS);
        builder_traffic();
        const struct measurement *measured = builder_measure();

        assert_int_equal(measured->disturbances[0].onset, 6 * S);
        ASSERT_RECOVERED(&measured->disturbances[0], 2 * MS);
        assert_states(measured, PRIMARY, 2 * S, 5951 * MS, 9001 * MS);
        assert_int_equal(measured->first_fault, 2 * S);
    }
}

/* It serves for most of the fault, and is away for half a second: too short for a quiet second, but
   callers were quiet from the signal on. Not so if one of them was failed meanwhile, or if nobody
   could be served. */
TEST(a_drain_for_most_of_the_fault_is_quiet)
{
    static const struct {
        bool fails, is_dark, recovers;
    } cases[] = {{false, false, true}, {true, false, false}, {false, true, false}};

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        builder_init(200, 5 * S);
        end_program((struct ending){FAULT_TERMINATE, PRIMARY, 2 * S, 3 * S, 3500 * MS});
        ask(PRIMARY, 2 * S, 3 * S, 200);
        ask(PRIMARY, 3 * S, 3500 * MS, 0);
        ask(PRIMARY, 3500 * MS, 3501 * MS, 200);
        if (cases[i].is_dark) {
            builder_fault(FAULT_KILL, 1U << BACKUP_1 | 1U << BACKUP_2, 1 * S, 5 * S);
        }
        if (cases[i].fails) {
            builder_refuse(3200 * MS, 3201 * MS, 1 * MS);
        }
        builder_answer(3 * S, 5 * S, BACKUP_1, 2 * MS);
        builder_traffic();
        const struct measurement *measured = builder_measure();
        size_t place = 0;

        while (place < measured->disturbance_count &&
               measured->disturbances[place].onset != 3 * S) {
            place++;
        }
        assert_true(place < measured->disturbance_count);
        const struct disturbance *disturbance = &measured->disturbances[place];
        assert_int_equal(disturbance->end, 3501 * MS);
        assert_int_equal(disturbance->recovered, cases[i].recovers);
        if (cases[i].recovers) {
            ASSERT_VALUE(disturbance->figures[METRIC_SWITCHOVER], 2 * MS);
        }
    }
}

/* The listener is closed at the signal, and the process lives on for 5 s: whoever asks anew is
   refused from the first question on. */
TEST(a_closed_listener_is_an_onset)
{
    builder_init(200, 12 * S);
    end_program((struct ending){FAULT_TERMINATE, PRIMARY, 2 * S, 7 * S, NANOS_NEVER});
    ask(PRIMARY, 2 * S, 12 * S, 0);
    builder_refuse(2 * S, 4 * S, 1 * MS);
    builder_answer(4 * S, 12 * S, BACKUP_1, 2 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    assert_int_equal(measured->disturbances[0].onset, 2 * S);
    ASSERT_RECOVERED(&measured->disturbances[0], 2002 * MS);
    assert_states(measured, PRIMARY, 2 * S, 2 * S, NANOS_NEVER);
}

/* The client asks only blue, which is dead from 2 s to 10 s. Green drains from 2.1 s to 6 s and is
   back at 9 s: only between is nobody there. */
TEST(what_drains_could_have_served)
{
    builder_init(200, 12 * S);
    builder.scenario.node_count = builder.scenario.process_count = 2;
    end_program((struct ending){FAULT_KILL, PRIMARY, 2 * S, 2 * S, 10 * S});
    end_program((struct ending){FAULT_TERMINATE, BACKUP_1, 2100 * MS, 6 * S, 9 * S});
    ask(BACKUP_1, 2100 * MS, 6 * S, 200);
    ask(BACKUP_1, 6 * S, 9 * S, 0);
    ask(BACKUP_1, 9 * S, 9001 * MS, 200);
    ask(PRIMARY, 10 * S, 10001 * MS, 200);
    builder_refuse(2 * S, 10 * S, 1 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    /* Dark from 5.951 s to 9.001 s; what ends at most 500 ms later is excused, too. */
    int64_t unavoidable = builder_due(5950 * MS, 9500 * MS + 1);
    ASSERT_VALUE(measured->metrics[METRIC_UNAVOIDABLE], unavoidable);
    ASSERT_VALUE(measured->metrics[METRIC_FAILED_REQUESTS],
                 builder_due(2 * S, 10 * S) - unavoidable);
}

/* Its port is open at 5 s, but it says 503 until 8 s. */
TEST(a_node_that_loads_is_unable)
{
    builder_init(200, 12 * S);
    end_program((struct ending){FAULT_KILL, PRIMARY, 3 * S, 3 * S, 5 * S});
    ask(PRIMARY, 4900 * MS, 8 * S, 503);
    ask(PRIMARY, 8 * S, 8001 * MS, 200);
    builder_answer(3 * S, 9 * S, BACKUP_1, 2 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    assert_states(measured, PRIMARY, 3 * S, 3 * S, 8001 * MS);
    assert_int_equal(measured->disturbances[0].end, 8001 * MS);
    ASSERT_VALUE(measured->disturbances[0].figures[METRIC_FAILBACK], 1001 * MS);
}

/* All nodes are killed at 3 s and serve again at 5 s; the client has locked itself out and asks
   nobody any more. It was not the nodes that failed its callers. */
TEST(who_never_asks_again_is_not_excused)
{
    builder_init(200, 10 * S);
    for (int i = 0; i < BUILDER_NODES; i++) {
        uint16_t node = (uint16_t)i;
        end_program((struct ending){FAULT_KILL, node, 3 * S, 3 * S, 5 * S});
        ask(node, 4900 * MS, 5 * S, 0);
        ask(node, 5 * S, 5001 * MS, 200);
    }
    builder_refuse(3 * S, 10 * S, 1 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    ASSERT_VALUE(measured->metrics[METRIC_UNAVOIDABLE], builder_due(3 * S, 5500 * MS + 1));
    ASSERT_VALUE(measured->metrics[METRIC_FAILED_REQUESTS], builder_due(5500 * MS + 1, 10 * S));
}

/* Between two questions it is a caller's request that tells first: one that begins after the signal
   by its start, one that was under way by its end. What a health check hears harms nobody. */
TEST(requests_tell_of_an_onset_too)
{
    static const struct {
        nanos start;
        nanos end;
        enum attempt_purpose purpose;
        enum outcome outcome;
        uint16_t status;
        nanos onset;
    } cases[] = {
        {3000 * MS, 3001 * MS, PURPOSE_REQUEST, OUTCOME_REFUSED, 0, 3000 * MS},
        {3000 * MS, 3501 * MS, PURPOSE_REQUEST, OUTCOME_ANSWER, 200, 3000 * MS},
        {1900 * MS, 2700 * MS, PURPOSE_REQUEST, OUTCOME_RESET, 0, 2700 * MS},
        {3000 * MS, 3001 * MS, PURPOSE_REQUEST, OUTCOME_ANSWER, 503, 3000 * MS},
        /* These are no sign: */
        {3000 * MS, 3500 * MS, PURPOSE_REQUEST, OUTCOME_ANSWER, 200, 6 * S},
        {3000 * MS, 3001 * MS, PURPOSE_REQUEST, OUTCOME_BEATEN, 0, 6 * S},
        {1900 * MS, 1999 * MS, PURPOSE_REQUEST, OUTCOME_RESET, 0, 6 * S},
        {3000 * MS, 3001 * MS, PURPOSE_PROBE, OUTCOME_ANSWER, 503, 6 * S},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        builder_init(200, 12 * S);
        end_program((struct ending){FAULT_TERMINATE, PRIMARY, 2 * S, 6 * S, 9 * S});
        ask(PRIMARY, 2 * S, 6 * S, 200);
        uint32_t request = cases[i].purpose == PURPOSE_PROBE ? REQUEST_NONE : 0;
        uint32_t attempt = builder_attempt(request, cases[i].purpose, PRIMARY, cases[i].start);
        builder_attempt_end(attempt, request, cases[i].end, cases[i].outcome, cases[i].status);
        builder_answer(6 * S, 12 * S, BACKUP_1, 2 * MS);
        builder_traffic();
        const struct measurement *measured = builder_measure();

        assert_int_equal(measured->faults[0].onset, cases[i].onset);
    }
}

/* A stream that the node ends, or loses, while it drains. One that its client closes tells
   nothing. */
TEST(a_lost_stream_is_an_onset)
{
    static const struct {
        enum outcome outcome;
        nanos onset;
    } cases[] = {{OUTCOME_ANSWER, 4 * S}, {OUTCOME_RESET, 4 * S}, {OUTCOME_MOVED, 6 * S}};

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        builder_init(200, 12 * S);
        end_program((struct ending){FAULT_TERMINATE, PRIMARY, 2 * S, 6 * S, 9 * S});
        ask(PRIMARY, 2 * S, 6 * S, 200);
        builder_event(
            (struct event){.at = 4 * S,
                           .node = PRIMARY,
                           .kind = EVENT_STREAM_END,
                           .stream = {.why = "ended", .outcome = (uint8_t)cases[i].outcome}});
        builder_traffic();
        assert_int_equal(builder_measure()->faults[0].onset, cases[i].onset);
    }
}

/* A question that gets 401 all the time does not suit: the node answers, and serves those who know
   how to ask. From a node that did answer right before, the same is wrong. */
TEST(a_question_that_does_not_suit_says_little)
{
    for (int suits = 0; suits < 2; suits++) {
        builder_init(200, 12 * S);
        end_program((struct ending){FAULT_TERMINATE, PRIMARY, 2 * S, 6 * S, 9 * S});
        ask(PRIMARY, 2 * S, 6 * S, suits ? 200 : 401);
        ask(PRIMARY, 6 * S, 9 * S, 0);
        ask(PRIMARY, 9 * S, 12 * S, 401);
        builder_answer(6 * S, 12 * S, BACKUP_1, 2 * MS);
        builder_traffic();
        const struct measurement *measured = builder_measure();

        assert_int_equal(measured->disturbances[0].onset, 6 * S);
        assert_states(measured, PRIMARY, 2 * S, 5951 * MS, suits ? NANOS_NEVER : 9001 * MS);
    }
}

/* It is told to end and serves on to the end of the run: nothing came of the fault. */
TEST(a_program_that_does_not_end_serves_on)
{
    builder_init(200, 12 * S);
    end_program((struct ending){FAULT_TERMINATE, PRIMARY, 2 * S, NANOS_NEVER, NANOS_NEVER});
    ask(PRIMARY, 2 * S, 12 * S, 200);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    assert_int_equal(measured->disturbance_count, 0);
    assert_states(measured, PRIMARY, 2 * S, NANOS_NEVER, NANOS_NEVER);
    assert_int_equal(measured->faults[0].effective, NANOS_NEVER); /* which the verdict doubts */
}

/* Stubs are asked nothing, nor was anybody by earlier releases: unable from the signal until
   ready. */
TEST(without_questions_the_signal_counts)
{
    builder_init(200, 12 * S);
    end_program((struct ending){FAULT_TERMINATE, PRIMARY, 2 * S, 6 * S, 9 * S});
    builder_answer(6 * S, 12 * S, BACKUP_1, 2 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    assert_int_equal(measured->disturbances[0].onset, 2 * S);
    assert_int_equal(measured->disturbances[0].end, 9 * S);
    assert_states(measured, PRIMARY, 2 * S, 2 * S, 9 * S);
    /* It served until it was gone, so that nobody else was needed. */
    ASSERT_RECOVERED(&measured->disturbances[0], 5 * MS);
}

/* The client gives the node up by its health checks, long before it ends, and is right. */
TEST(who_leaves_during_the_drain_has_detected_it)
{
    builder_init(200, 12 * S);
    end_program((struct ending){FAULT_TERMINATE, PRIMARY, 2 * S, 6 * S, 9 * S});
    ask(PRIMARY, 2 * S, 6 * S, 200);
    builder_belief(3 * S, 0, PRIMARY, BELIEF_FAILED);
    builder_answer(3 * S, 12 * S, BACKUP_1, 2 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    ASSERT_VALUE(measured->disturbances[0].figures[METRIC_DETECTION], 0);
    ASSERT_VALUE(measured->metrics[METRIC_WRONG_EJECTIONS], 0);
    ASSERT_RECOVERED(&measured->disturbances[0], 2 * MS);
}

/* All rush to the node in the instant in which it listens again; the next question comes 40 ms
   later. */
TEST(a_rush_begins_before_the_next_question)
{
    builder_init(200, 12 * S);
    end_program((struct ending){FAULT_KILL, PRIMARY, 3 * S, 3 * S, 9 * S});
    ask(PRIMARY, 8990 * MS, 9 * S, 0);
    ask(PRIMARY, 9040 * MS, 9041 * MS, 200);
    for (nanos i = 0; i < 80; i++) {
        nanos start = 9 * S + (i < 60 ? i * 100 * NANOS_PER_US : i * 10 * MS);
        uint32_t attempt = builder_attempt(0, PURPOSE_REQUEST, PRIMARY, start);
        builder_attempt_end(attempt, 0, start + 1 * MS, OUTCOME_ANSWER, 200);
    }
    builder_answer(3 * S, 12 * S, BACKUP_1, 2 * MS);
    builder_traffic();

    ASSERT_VALUE(builder_measure()->metrics[METRIC_HERD], 60 * RATIO_ONE / 80);
}

/* Its drain ends half a millisecond before the fault of another node, and makes it dark so long. */
TEST(the_end_of_a_drain_is_no_return)
{
    builder_init(200, 6 * S);
    builder_fault(FAULT_KILL, 1U << BACKUP_2, 1 * S, NANOS_NEVER);
    builder_fault(FAULT_HANG, 1U << BACKUP_1, 1 * S, 2951 * MS + MS / 2);
    end_program((struct ending){FAULT_TERMINATE, PRIMARY, 2 * S, 3 * S, NANOS_NEVER});
    ask(PRIMARY, 2 * S, 3 * S, 200);
    ask(PRIMARY, 2951 * MS + MS / 4, 6 * S, 0);
    builder_answer(2951 * MS, 6 * S, BACKUP_1, 2 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();
    size_t recoveries = 0;

    for (size_t i = 0; i < measured->disturbance_count; i++) {
        if (measured->disturbances[i].kind == DISTURBANCE_RECOVERY) {
            recoveries++;
            assert_int_equal(measured->disturbances[i].target_count, 1);
            assert_int_equal(measured->disturbances[i].targets[0], BACKUP_1);
        }
    }
    assert_int_equal(recoveries, 1);
}
