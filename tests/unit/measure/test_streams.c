/* Streams are callers: their silences disturb, their numbers tell what was lost. */
#include "unit/measure/figure_asserts.h"
#include "unit/measure/journal_builder.h"

#define INTERVAL (100 * MS)

static const struct traffic_stream two = {
    .kind = STREAM_SSE, .path = "/events", .count = 2, .interval = INTERVAL};

static void begin(nanos duration)
{
    builder_init(100, duration);
    builder.scenario.traffic.streams = &two;
    builder.scenario.traffic.stream_count = 1;
}

static void tell(enum event_kind kind, nanos at, uint16_t node, struct event event)
{
    event.at = at;
    event.kind = (uint8_t)kind;
    event.node = node;
    event.stream.why = "";
    builder_event(event);
}

static void opens(uint32_t stream, nanos at, uint16_t node)
{
    tell(EVENT_STREAM_OPEN, at, node, (struct event){.stream = {.stream = stream}});
}

static void ends(uint32_t stream, nanos at, uint16_t node)
{
    tell(EVENT_STREAM_END, at, node, (struct event){.stream = {.stream = stream}});
}

static void comes(uint32_t stream, nanos at, uint16_t node)
{
    tell(EVENT_STREAM_EVENT, at, node,
         (struct event){.stream = {.stream = stream, .number = (uint64_t)(at / INTERVAL) + 50}});
}

/* An event each interval in [from, to), the first at from. */
static void flows(uint32_t stream, nanos from, nanos to, uint16_t node)
{
    for (nanos at = from; at < to; at += INTERVAL) {
        comes(stream, at, node);
    }
}

TEST(without_streams_there_is_no_figure)
{
    builder_init(100, 2 * S);
    builder_traffic();
    const struct measurement *measured = builder_measure();
    ASSERT_ABSENT(measured->metrics[METRIC_STREAM_GAP]);
    ASSERT_ABSENT(measured->metrics[METRIC_STREAM_LOST]);
    ASSERT_ABSENT(measured->metrics[METRIC_STREAM_DUPLICATED]);
}

TEST(streams_without_events_are_silent_from_the_start)
{
    begin(3 * S);
    builder_traffic();
    const struct measurement *measured = builder_measure();
    ASSERT_VALUE(measured->metrics[METRIC_STREAM_GAP], 3 * S);
    assert_int_equal(measured->silent_at_end, 3 * S);
    ASSERT_ABSENT(measured->metrics[METRIC_STREAM_LOST]);
}

/* Numbers 50 to 69, of stream 0 without 55 and 56, and 60 twice. What was dropped never
   happened. */
TEST(numbers_tell_what_is_missing)
{
    begin(2 * S);
    flows(0, 0, 500 * MS, PRIMARY);
    flows(0, 700 * MS, 2 * S, PRIMARY);
    comes(0, 1000 * MS + 1, PRIMARY);
    flows(1, 0, 2 * S, PRIMARY);
    tell(EVENT_STREAM_EVENT, 1 * S, PRIMARY,
         (struct event){.stream = {.stream = 1, .number = 51, .dropped = true}});
    builder_traffic();
    const struct measurement *measured = builder_measure();
    ASSERT_VALUE(measured->metrics[METRIC_STREAM_LOST], 2);
    ASSERT_VALUE(measured->metrics[METRIC_STREAM_DUPLICATED], 1);
    ASSERT_VALUE(measured->metrics[METRIC_STREAM_GAP], 300 * MS);
    assert_int_equal(measured->silent_at_end, 0);
}

TEST(a_closed_stream_of_rare_events_is_silent_unless_that_is_its_habit)
{
    static const struct traffic_stream rare = {
        .kind = STREAM_SSE, .path = "/events", .count = 1, .interval = 15 * S};

    begin(9 * S);
    builder.scenario.traffic.streams = &rare;
    builder_traffic();
    opens(0, 0, PRIMARY);
    comes(0, 1 * S, PRIMARY);
    assert_int_equal(builder_measure()->silent_at_end, 0);
    ends(0, 2 * S, PRIMARY);
    assert_int_equal(builder_measure()->silent_at_end, 8 * S);
    opens(0, 3 * S, PRIMARY);
    comes(0, 4 * S, PRIMARY);
    ends(0, 5 * S, PRIMARY);
    assert_int_equal(builder_measure()->silent_at_end, 0);
    opens(0, 6 * S, PRIMARY);
    ends(0, 7 * S, PRIMARY);
    assert_int_equal(builder_measure()->silent_at_end, 5 * S);
}

/* The last event of the warm-up is where the first silence begins. */
TEST(silence_begins_in_the_warm_up)
{
    begin(1 * S);
    for (uint32_t stream = 0; stream < 2; stream++) {
        comes(stream, -40 * MS, PRIMARY);
        flows(stream, 360 * MS, 1 * S, PRIMARY);
    }
    builder_traffic();
    ASSERT_VALUE(builder_measure()->metrics[METRIC_STREAM_GAP], 400 * MS);
}

/* Requests recover at once; stream 1 hears nothing from 3 s to 4.2 s, stream 0 goes on. */
static void silent_at_a_kill(nanos back)
{
    begin(12 * S);
    builder_fault(FAULT_KILL, 1 << PRIMARY, 3 * S, 10 * S);
    builder_answer(3 * S, 12 * S, BACKUP_1, 2 * MS);
    for (uint32_t stream = 0; stream < 2; stream++) {
        opens(stream, -1 * S, PRIMARY);
        flows(stream, 0, 3 * S, PRIMARY);
        ends(stream, 3 * S, PRIMARY);
        opens(stream, 3 * S, BACKUP_1);
    }
    flows(0, 3 * S, 12 * S, BACKUP_1);
    flows(1, back, 12 * S, BACKUP_1);
    builder_traffic();
}

TEST(a_silent_stream_has_not_switched)
{
    silent_at_a_kill(4200 * MS);
    const struct measurement *measured = builder_measure();
    assert_int_equal(measured->disturbance_count, 1);
    ASSERT_RECOVERED(&measured->disturbances[0], 1200 * MS);
    ASSERT_VALUE(measured->disturbances[0].figures[METRIC_STREAM_SWITCHOVER], 1200 * MS);
    ASSERT_VALUE(measured->disturbances[0].figures[METRIC_SLOW_REQUESTS], 0);
    ASSERT_VALUE(measured->metrics[METRIC_STREAM_GAP], 1300 * MS);
}

/* 600 ms, slow and one interval, is not yet too long. */
TEST(a_short_silence_disturbs_nobody)
{
    silent_at_a_kill(3500 * MS);
    const struct measurement *measured = builder_measure();
    ASSERT_RECOVERED(&measured->disturbances[0], 2 * MS);
    ASSERT_VALUE(measured->disturbances[0].figures[METRIC_STREAM_SWITCHOVER], 500 * MS);
}

TEST(a_stream_that_stays_away_keeps_callers_disturbed)
{
    silent_at_a_kill(12 * S);
    const struct measurement *measured = builder_measure();
    ASSERT_UNRECOVERED(&measured->disturbances[0], "no quiet second before the end");
    ASSERT_NEVER(measured->disturbances[0].figures[METRIC_STREAM_SWITCHOVER]);
}

/* Quiet since 3 s, silent again from 5 s to 6 s. */
TEST(a_later_silence_is_a_relapse)
{
    begin(12 * S);
    builder_fault(FAULT_KILL, 1 << PRIMARY, 3 * S, 10 * S);
    builder_answer(3 * S, 12 * S, BACKUP_1, 2 * MS);
    flows(0, 0, 12 * S, BACKUP_1);
    flows(1, 0, 5 * S, BACKUP_1);
    flows(1, 6 * S, 12 * S, BACKUP_1);
    builder_traffic();
    const struct measurement *measured = builder_measure();
    ASSERT_RECOVERED(&measured->disturbances[0], 2 * MS);
    ASSERT_VALUE(measured->disturbances[0].figures[METRIC_RELAPSES], 1);
}

/* Stream 1 hears nothing from 2.3 s on, the fault comes at 3 s: no stretch before it hears
   again. */
TEST(a_silence_from_before_lets_no_stretch_begin)
{
    begin(12 * S);
    builder_fault(FAULT_KILL, 1 << PRIMARY, 3 * S, 6 * S);
    builder_answer(3 * S, 12 * S, BACKUP_1, 2 * MS);
    flows(0, 0, 12 * S, BACKUP_1);
    flows(1, 0, 2300 * MS, BACKUP_1);
    flows(1, 5500 * MS, 12 * S, BACKUP_1);
    builder_traffic();
    ASSERT_UNRECOVERED(&builder_measure()->disturbances[0], "no quiet second before the end");
}

/* Stream 1 was on backup-1 once, and on the target when the fault came. */
TEST(events_from_before_are_no_switchover)
{
    begin(12 * S);
    builder_fault(FAULT_KILL, 1 << PRIMARY, 3 * S, 10 * S);
    builder_answer(3 * S, 12 * S, BACKUP_1, 2 * MS);
    flows(0, 0, 12 * S, BACKUP_1);
    opens(1, -1 * S, BACKUP_1);
    flows(1, 0, 1 * S, BACKUP_1);
    ends(1, 1 * S, BACKUP_1);
    opens(1, 1 * S, PRIMARY);
    flows(1, 1 * S, 3 * S, PRIMARY);
    flows(1, 3700 * MS, 12 * S, BACKUP_2);
    builder_traffic();
    ASSERT_VALUE(builder_measure()->disturbances[0].figures[METRIC_STREAM_SWITCHOVER], 700 * MS);
}

/* On backup-1 all the time, or on the target, but never silent: nothing to switch. */
TEST(streams_that_notice_nothing_do_not_count)
{
    begin(12 * S);
    builder_fault(FAULT_SLOW, 1 << PRIMARY, 3 * S, 10 * S);
    opens(0, -1 * S, BACKUP_1);
    opens(1, -1 * S, PRIMARY);
    flows(0, 0, 12 * S, BACKUP_1);
    flows(1, 0, 12 * S, PRIMARY);
    builder_traffic();
    ASSERT_ABSENT(builder_measure()->disturbances[0].figures[METRIC_STREAM_SWITCHOVER]);
}

/* All nodes are paused from 3 s to 6 s: what comes back within `slow` and an interval is
   excused. */
TEST(dark_time_excuses_silence)
{
    static const nanos backs[] = {6500 * MS, 6700 * MS};

    for (size_t i = 0; i < 2; i++) {
        begin(12 * S);
        builder_fault(FAULT_PAUSE, 7, 3 * S, 6 * S);
        builder_rule(builder_held(3 * S, 6 * S, PRIMARY, 6002 * MS));
        for (uint32_t stream = 0; stream < 2; stream++) {
            flows(stream, 0, 3 * S, PRIMARY);
            flows(stream, backs[i], 12 * S, PRIMARY);
        }
        builder_traffic();
        const struct measurement *measured = builder_measure();
        const struct disturbance *recovery =
            &measured->disturbances[measured->disturbance_count - 1];
        assert_int_equal(recovery->kind, DISTURBANCE_RECOVERY);
        ASSERT_RECOVERED(recovery, i == 0 ? 0 : 700 * MS);
    }
}

TEST(streams_alone_can_be_measured)
{
    begin(12 * S);
    builder.scenario.traffic.rate_micro = 0;
    builder_fault(FAULT_KILL, 1 << PRIMARY, 3 * S, 10 * S);
    for (uint32_t stream = 0; stream < 2; stream++) {
        opens(stream, -1 * S, PRIMARY);
        flows(stream, 0, 3 * S, PRIMARY);
        flows(stream, 4 * S, 12 * S, BACKUP_2);
    }
    const struct measurement *measured = builder_measure();
    assert_true(measured->disturbances[0].was_active);
    ASSERT_RECOVERED(&measured->disturbances[0], 1 * S);
    ASSERT_VALUE(measured->disturbances[0].figures[METRIC_STREAM_SWITCHOVER], 1 * S);
    assert_int_equal(measured->baseline_silences, 0);
    assert_int_equal(measured->disturbances[0].figures[METRIC_OUTAGE].state, FIGURE_ABSENT);
    assert_int_equal(measured->disturbances[0].figures[METRIC_FAILBACK].state, FIGURE_ABSENT);
}

/* Silent from 1 s to 2 s, the fault comes at 3 s. */
TEST(silence_before_the_first_fault_is_told)
{
    begin(12 * S);
    builder_fault(FAULT_KILL, 1 << PRIMARY, 3 * S, 10 * S);
    flows(0, 0, 12 * S, BACKUP_1);
    flows(1, 0, 1 * S, BACKUP_1);
    flows(1, 2 * S, 12 * S, BACKUP_1);
    builder_traffic();
    assert_int_equal(builder_measure()->baseline_silences, 1);
}

/* Silent from 6 s to 8 s, the fault was over at 4 s: a relapse, but no lack of a switchover. */
TEST(silence_in_the_aftermath_is_a_relapse)
{
    begin(12 * S);
    builder_fault(FAULT_PAUSE, 1 << PRIMARY, 3 * S, 4 * S + 1);
    for (uint32_t stream = 0; stream < 2; stream++) {
        opens(stream, -1 * S, PRIMARY);
        flows(stream, 0, 6 * S, PRIMARY);
        flows(stream, 8 * S, 12 * S, PRIMARY);
    }
    builder_answer(3 * S, 4100 * MS, BACKUP_1, 2 * MS);
    builder_traffic();
    const struct disturbance *disturbance = &builder_measure()->disturbances[0];

    ASSERT_RECOVERED(disturbance, 2 * MS);
    ASSERT_VALUE(disturbance->figures[METRIC_RELAPSES], 1);
    ASSERT_VALUE(disturbance->figures[METRIC_SLOW_REQUESTS], 0);
    ASSERT_ABSENT(disturbance->figures[METRIC_STREAM_SWITCHOVER]);
}

/* Event 55 is left out at 500 ms, and comes at the given time instead. */
static const struct stream_oddities *after_overtaking(nanos comes_at, nanos first_fault)
{
    begin(3 * S);
    builder_fault(FAULT_KILL, 1U << BACKUP_2, first_fault, 3 * S);
    flows(0, 0, 500 * MS, PRIMARY);
    flows(0, 600 * MS, 3 * S, PRIMARY);
    flows(1, 0, 3 * S, PRIMARY);
    for (nanos again = 0; again <= S; again += S) {
        tell(EVENT_STREAM_EVENT, comes_at + again, PRIMARY,
             (struct event){.stream = {.stream = 0, .number = 55}});
    }
    builder_traffic();
    return &builder_measure()->streams;
}

TEST(an_overtaken_event_is_late_since_the_next_came_and_its_copy_is_not)
{
    const struct stream_oddities *streams = after_overtaking(1450 * MS, 450 * MS);

    assert_int_equal(streams->overtaken_for, 850 * MS);
    assert_int_equal(streams->out_of_order, 1);
}

TEST(disorder_before_the_first_fault_is_usual)
{
    const struct stream_oddities *streams = after_overtaking(650 * MS, 1 * S);

    assert_int_equal(streams->overtaken_for, 50 * MS);
    assert_int_equal(streams->out_of_order, 0);
}

/* Since a fault at 1 s, stream 0 has five events and then a silence of 1 s, four times over. The
   function gives the number of the nth event since then. */
static nanos lag_of_stalls(uint64_t (*number_of)(uint64_t))
{
    begin(8 * S);
    builder_fault(FAULT_KILL, 1U << BACKUP_2, 1 * S, 8 * S);
    flows(0, 0, 1 * S, PRIMARY);
    flows(1, 0, 8 * S, PRIMARY);
    for (int64_t n = 0; n < 25; n++) {
        tell(EVENT_STREAM_EVENT, 1 * S + n * INTERVAL + n / 5 * 900 * MS, PRIMARY,
             (struct event){.stream = {.number = 60 + number_of((uint64_t)n)}});
    }
    builder_traffic();
    return builder_measure()->streams.lag.most;
}

static uint64_t in_order(uint64_t n)
{
    return n;
}

static uint64_t each_five_reversed(uint64_t n)
{
    return n / 5 * 5 + 4 - n % 5;
}

static uint64_t skipping_two(uint64_t n)
{
    return n + n / 5 * 2;
}

static uint64_t skipping_all(uint64_t n)
{
    return n + n / 5 * 9;
}

/* The first silence is an outage. Each other adds 875 ms, and the events between take off 100. */
TEST(stalls_are_a_lag_but_for_the_numbers_that_they_skip)
{
    assert_int_equal(lag_of_stalls(in_order), 2425 * MS);
    assert_int_equal(lag_of_stalls(each_five_reversed), 2425 * MS);
    assert_int_equal(lag_of_stalls(skipping_two), 1825 * MS);
    assert_int_equal(lag_of_stalls(skipping_all), 0);
}
