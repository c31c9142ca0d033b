/* Harm that comes when a fault is over: it belongs to the disturbance that ended last. 200 requests
   a second, the fault from 3 s to 6 s, callers recovered on a backup in no time. */
#include "unit/measure/figure_asserts.h"
#include "unit/measure/journal_builder.h"

static void begin(nanos duration)
{
    builder_init(200, duration);
    builder_fault(FAULT_KILL, 1 << PRIMARY, 3 * S, 6 * S);
}

TEST(harm_after_the_end_is_a_relapse)
{
    begin(12 * S);
    builder_refuse(6100 * MS, 6200 * MS, 1 * MS); /* one stretch with the next */
    builder_answer(6500 * MS, 6505 * MS, PRIMARY, 700 * MS);
    builder_refuse(9 * S, 9010 * MS, 1 * MS); /* after another quiet second */
    builder_answer(3 * S, 6 * S, BACKUP_1, 2 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();
    const struct disturbance *disturbance = &measured->disturbances[0];

    assert_int_equal(measured->disturbance_count, 1);
    ASSERT_VALUE(disturbance->figures[METRIC_RELAPSES], 2);
    ASSERT_VALUE(disturbance->figures[METRIC_FAILED_REQUESTS], 20 + 2);
    ASSERT_VALUE(disturbance->figures[METRIC_SLOW_REQUESTS], 1);
    ASSERT_VALUE(disturbance->figures[METRIC_WORST_LATENCY], 700 * MS);
    assert_int_equal(disturbance->end, 6 * S);
    assert_int_equal(disturbance->aftermath_end, 9005 * MS + 1 * MS);
    /* What was measured before the end stands. */
    ASSERT_RECOVERED(disturbance, 2 * MS);
    ASSERT_VALUE(disturbance->figures[METRIC_OUTAGE], 5 * MS);
    assert_int_equal(disturbance->served_by_count, 1);
    assert_int_equal(disturbance->served_by[0], BACKUP_1);
    assert_false(disturbance->untouched);
}

/* Callers who had not recovered by the end do so later, on the node itself; only then can they
   relapse. */
TEST(no_relapse_before_quiet)
{
    begin(12 * S);
    builder_refuse(3 * S, 7 * S, 1 * MS);
    builder_refuse(9 * S, 9005 * MS, 1 * MS);
    builder_traffic();
    const struct disturbance *disturbance = &builder_measure()->disturbances[0];

    ASSERT_UNRECOVERED(disturbance, "no quiet second before the end");
    ASSERT_VALUE(disturbance->figures[METRIC_RELAPSES], 1);
    ASSERT_VALUE(disturbance->figures[METRIC_FAILED_REQUESTS], 801);
}

/* A quiet second may lie on both sides of the end: 5.5 s to 6.6 s. */
TEST(quiet_may_span_the_end)
{
    begin(12 * S);
    builder_refuse(3 * S, 5500 * MS, 1 * MS);
    builder_refuse(6600 * MS, 6605 * MS, 1 * MS);
    builder_traffic();
    const struct disturbance *disturbance = &builder_measure()->disturbances[0];

    ASSERT_UNRECOVERED(disturbance, "no quiet second before the end");
    ASSERT_VALUE(disturbance->figures[METRIC_RELAPSES], 1);
}

/* Between two disturbances it is the former's, during the latter the latter's, and so is what the
   latter's onset finds on its way. */
TEST(the_latest_that_ended_takes_it)
{
    begin(14 * S);
    builder_fault(FAULT_KILL, 1 << BACKUP_1, 9 * S, 11 * S);
    builder_refuse(7500 * MS, 7510 * MS, 1 * MS);
    builder_answer(8500 * MS, 8505 * MS, PRIMARY, 600 * MS); /* until 9.1 s */
    builder_refuse(13 * S, 13015 * MS, 1 * MS);
    builder_answer(3 * S, 9 * S, BACKUP_1, 2 * MS);
    builder_answer(9 * S, 14 * S, BACKUP_2, 2 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    assert_int_equal(measured->disturbance_count, 2);
    ASSERT_VALUE(measured->disturbances[0].figures[METRIC_FAILED_REQUESTS], 2);
    ASSERT_VALUE(measured->disturbances[0].figures[METRIC_SLOW_REQUESTS], 0);
    ASSERT_VALUE(measured->disturbances[0].figures[METRIC_RELAPSES], 1);
    ASSERT_VALUE(measured->disturbances[1].figures[METRIC_FAILED_REQUESTS], 3);
    ASSERT_VALUE(measured->disturbances[1].figures[METRIC_SLOW_REQUESTS], 1);
    ASSERT_VALUE(measured->disturbances[1].figures[METRIC_RELAPSES], 1);
}

TEST(before_the_first_fault_it_is_nobodys)
{
    begin(12 * S);
    builder_refuse(1 * S, 1010 * MS, 1 * MS);
    builder_answer(3 * S, 12 * S, BACKUP_1, 2 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    ASSERT_VALUE(measured->disturbances[0].figures[METRIC_FAILED_REQUESTS], 0);
    ASSERT_VALUE(measured->disturbances[0].figures[METRIC_RELAPSES], 0);
    assert_int_equal(measured->disturbances[0].aftermath_end, 6 * S);
}

/* The harness stands still for 200 ms at 8 s: the error of the figures only if they are about
   then. */
TEST(lateness_in_the_aftermath_is_an_error)
{
    for (int harmed = 0; harmed < 2; harmed++) {
        begin(12 * S);
        if (harmed == 1) {
            builder_answer(7700 * MS, 7705 * MS, PRIMARY, 600 * MS);
        }
        builder_event((struct event){
            .at = 8 * S, .kind = EVENT_TURN, .node = NODE_NONE, .turn = {.lateness = 200 * MS}});
        builder_answer(3 * S, 6 * S, BACKUP_1, 2 * MS);
        builder_traffic();
        const struct disturbance *disturbance = &builder_measure()->disturbances[0];

        assert_int_equal(disturbance->lateness_max, harmed == 1 ? 200 * MS : 0);
    }
}

/* No request was due while the fault held for 3 ms. */
TEST(an_aftermath_alone_is_no_touch)
{
    builder_init(200, 12 * S);
    builder_fault(FAULT_KILL, 1 << PRIMARY, 3 * S + 3 * MS, 3 * S + 4 * MS);
    builder_refuse(8 * S, 8005 * MS, 1 * MS);
    builder_traffic();
    const struct disturbance *disturbance = &builder_measure()->disturbances[0];

    ASSERT_VALUE(disturbance->figures[METRIC_WORST_LATENCY], 1 * MS);
    assert_true(disturbance->untouched);
}

/* A partition holds from 1 s to 4 s. Callers fail for 4 s, from within it or from after it on. */
TEST(a_relapse_that_begins_under_the_fault_counts_with_all_its_length)
{
    static const struct {
        nanos from;
        nanos length;
    } cases[] = {{2500 * MS, 3997 * MS}, {4500 * MS, 0}};

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        builder_init(200, 12 * S);
        builder_fault(FAULT_PARTITION, 1 << PRIMARY, 1 * S, 4 * S);
        builder_refuse(cases[i].from, cases[i].from + 4 * S, 2 * MS);
        builder_traffic();
        const struct disturbance *disturbance = &builder_measure()->disturbances[0];

        ASSERT_VALUE(disturbance->figures[METRIC_RELAPSES], 1);
        assert_int_equal(disturbance->longest_relapse.length, cases[i].length);
    }
}

/* The old leader is killed amid the 4 s of failures that follow its lease. */
TEST(the_next_fault_does_not_end_a_relapse)
{
    builder_init(200, 12 * S);
    builder_fault(FAULT_PARTITION, 1 << PRIMARY, 1 * S, NANOS_NEVER);
    builder_fault(FAULT_KILL, 1 << PRIMARY, 4 * S, NANOS_NEVER);
    builder_refuse(2500 * MS, 6500 * MS, 2 * MS);
    builder_answer(6500 * MS, 12 * S, BACKUP_1, 2 * MS);
    builder_traffic();
    const struct measurement *measured = builder_measure();

    assert_int_equal(measured->disturbance_count, 2);
    assert_int_equal(measured->disturbances[0].longest_relapse.length, 3997 * MS);
}
