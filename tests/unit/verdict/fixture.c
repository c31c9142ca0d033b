#include "unit/verdict/fixture.h"

#include "base/text.h"

struct fixture fixture;
struct series series;

static const struct disturbance healthy = {
    .kind = DISTURBANCE_FAULT,
    .onset = 3 * S,
    .end = 7 * S, /* before the last answer */
    .was_active = true,
    .recovered = true,
    .figures =
        {
            [METRIC_SWITCHOVER] = {FIGURE_VALUE, 20 * MS},
            [METRIC_FIRST_SUCCESS] = {FIGURE_VALUE, 15 * MS},
            [METRIC_DETECTION] = {FIGURE_VALUE, 5 * MS},
            [METRIC_OUTAGE] = {FIGURE_VALUE, 25 * MS},
            [METRIC_WORST_LATENCY] = {FIGURE_VALUE, 30 * MS},
            [METRIC_FAILED_REQUESTS] = {FIGURE_VALUE, 2},
            [METRIC_SLOW_REQUESTS] = {FIGURE_VALUE, 3},
            [METRIC_RELAPSES] = {FIGURE_VALUE, 0},
            [METRIC_FAILBACK] = {FIGURE_VALUE, 40 * MS},
        },
    .lateness_max = 2 * MS,
};

void fixture_event(struct event event)
{
    journal_append(&fixture.journal, event);
}

void fixture_problem(nanos at, enum reason reason, const char *text)
{
    fixture_event((struct event){.at = at,
                                 .node = NODE_NONE,
                                 .kind = EVENT_PROBLEM,
                                 .problem = {.text = text, .reason = (uint8_t)reason}});
}

static void add_faults(void)
{
    static const char *const ids[] = {"kill-1", "restart-2", "respond-3"};
    static const enum fault_kind kinds[] = {FAULT_KILL, FAULT_RESTART, FAULT_RESPOND};

    for (uint32_t i = 0; i < FIXTURE_FAULTS; i++) {
        nanos at = (3 + 3 * (nanos)i) * S;
        fixture.faults[i] =
            (struct fault){.id = ids[i], .kind = kinds[i], .at_from = at, .at_to = at};
        fixture.records[i] = (struct fault_record){
            .fault = i,
            .planned = at,
            .applied = at + MS,
            .effective = at + 2 * MS,
            .cleared = NANOS_NEVER,
            .was_active = true,
            .was_met = true,
            .disturbance = i == 0 ? 0 : DISTURBANCE_NONE,
        };
        fixture.disturbances[i] = healthy;
    }
}

static void add_requests(void)
{
    for (uint32_t i = 0; i < FIXTURE_REQUESTS; i++) {
        fixture.requests[i] = (struct request_record){
            .due = i * S,
            .started = i * S,
            .ended = i * S + MS,
            .request = i,
            .disturbance = DISTURBANCE_NONE,
            .outcome = OUTCOME_ANSWER,
            .status = 200,
            .success = true,
            .explained = true,
        };
    }
}

void fixture_init(void)
{
    arena_done(&fixture.arena);
    memset(&fixture, 0, sizeof(fixture));
    arena_init(&fixture.arena, 0);
    journal_init(&fixture.journal, &fixture.arena, 100);
    fixture_event((struct event){
        .node = NODE_NONE, .kind = EVENT_PHASE, .phase = {.phase = PHASE_TRAFFIC_BEGIN}});
    add_faults();
    add_requests();
    fixture.scenario = (struct scenario){
        .name = "by-hand",
        .duration = 14 * S,
        .faults = fixture.faults,
        .fault_count = 1,
        .traffic = {.max_in_flight = 10000},
        .expectations = fixture.expectations,
    };
    fixture.run.measurement = (struct measurement){
        .requests = fixture.requests,
        .request_count = FIXTURE_REQUESTS,
        .faults = fixture.records,
        .fault_count = 1,
        .disturbances = fixture.disturbances,
        .disturbance_count = 1,
        .share = fixture.share,
        .nodes = fixture.nodes,
        .start_lateness = {.p50 = 1000, .p99 = MS, .max = 3 * MS},
        .turn_lateness = {.p50 = 1000, .p99 = MS, .max = 4 * MS},
        .traffic_end = 14 * S,
        .drain_end = 14 * S,
        .baseline_requests = 300,
        .first_fault = 3 * S + MS,
    };
}

struct expectation *fixture_expect(enum metric metric, enum comparison comparison, int64_t limit)
{
    struct expectation *expectation = &fixture.expectations[fixture.scenario.expectation_count++];

    *expectation = (struct expectation){
        .metric = metric,
        .comparison = comparison,
        .limit = limit,
        .node = NODE_NONE,
        .fault = FAULT_NONE,
        .name = metric_word(metric),
        .limit_text = "< 5s",
    };
    return expectation;
}

enum verdict fixture_judge(void)
{
    verdict_run(&fixture.arena, &fixture.scenario, &fixture.journal, &fixture.run);
    return fixture.run.verdict;
}

const char *fixture_reason(const struct reason_list *list, const char *code)
{
    for (size_t i = 0; i < list->count; i++) {
        if (text_equal(list->items[i].code, code)) {
            return list->items[i].text;
        }
    }
    return nullptr;
}

void fixture_check_doubt(void (*spoil)(void), const char *code, const char *text, bool is_noise)
{
    fixture_init();
    fixture_expect(METRIC_SWITCHOVER, COMPARISON_LESS, 5 * S);
    spoil();
    assert_int_equal(fixture_judge(), VERDICT_INCONCLUSIVE);
    const char *told = fixture_reason(&fixture.run.reasons, code);
    assert_non_null(told);
    assert_non_null(strstr(told, text));
    assert_int_equal(verdict_wants_rerun(&fixture.run), is_noise);
}

void fixture_check_no_doubt(void (*change)(void))
{
    fixture_init();
    change();
    assert_int_equal(fixture_judge(), VERDICT_PASS);
    assert_int_equal(fixture.run.reasons.count, 0);
}

void series_init(size_t run_count)
{
    memset(&series, 0, sizeof(series));
    fixture_init();
    for (uint32_t i = 0; i < run_count; i++) {
        series.disturbances[i][0] = healthy;
        series.disturbances[i][1] = healthy;
        series.runs[i] = fixture.run;
        series.runs[i].index = i;
        series.runs[i].scenario = &fixture.scenario;
        series.runs[i].rerun_of = UINT32_MAX;
        series.runs[i].measurement.disturbances = series.disturbances[i];
    }
    series.result = (struct scenario_result){
        .scenario = &fixture.scenario, .runs = series.runs, .run_count = run_count};
}

void series_set_switchover(size_t run, nanos value)
{
    series.disturbances[run][0].figures[METRIC_SWITCHOVER] = figure_of(value);
}

void series_put_in_doubt(size_t run)
{
    series.runs[run].measurement.start_lateness.p99 = S;
}

enum verdict series_judge(void)
{
    for (size_t i = 0; i < series.result.run_count; i++) {
        verdict_run(&fixture.arena, &fixture.scenario, &fixture.journal, &series.runs[i]);
    }
    verdict_scenario(&fixture.arena, &series.result);
    return series.result.verdict;
}

const char *series_reason(const char *code)
{
    return fixture_reason(&series.result.reasons, code);
}
