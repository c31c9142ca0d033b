/* What is expected of a row: the bounds of the user's scenario that limit harm, and the usual ones
   where it has none. docs/survey.md, "What is expected". */
#include "cli/survey/parts.h"

#include "base/text.h"
#include "scenario/rate.h"

#include <math.h>

#define USUAL_BOUNDS 6

/* ---- Of all rows ---- */

/* A limit to harm holds under any fault. `switches: == 1` or `share.backup-1: > 50%` describe what
   the scenario's own faults bring about. */
static bool limits_harm(const struct expectation *bound)
{
    bool is_upper = bound->comparison <= COMPARISON_AT_MOST ||
                    (bound->comparison == COMPARISON_EQUAL && bound->limit == 0);

    if (bound->metric == METRIC_SUCCESS_RATIO || bound->metric == METRIC_PAGE_WELL) {
        return !is_upper;
    }
    return is_upper && bound->metric != METRIC_SHARE && bound->metric != METRIC_SWITCHES &&
           bound->metric != METRIC_SWITCH_TIME && bound->metric != METRIC_REQUESTS &&
           bound->metric != METRIC_SUCCESSES;
}

/* Returns how many requests that must not be repeated are due in that time, from the latest
   moment on at which a fault begins. */
static double writes_in(const struct survey_command *survey, nanos time)
{
    const struct traffic *traffic = &survey->frame.traffic;
    nanos from = SURVEY_LEAD_IN + survey->cycle;
    double share = 0;

    for (size_t i = 0; i < traffic->request_count; i++) {
        if (!traffic->requests[i].idempotent) {
            share += traffic->requests[i].weight / (double)traffic->weight_total;
        }
    }
    int64_t due = rate_first_from(traffic, from + time) - rate_first_from(traffic, from);
    /* A rate that rises later must not widen the budget. */
    double unrisen = (double)time / (double)nanos_max(1, rate_span(traffic, from, 1));
    return traffic->rate_micro > 0 ? ceil(share * fmax(1, fmin((double)due, round(unrisen)))) : 0;
}

static const char *budget_text(const struct survey_command *survey, double failures)
{
    return arena_printf(survey->arena, "at most %.0f",
                        fmin(failures, survey_room_of_successes(survey->given)));
}

static void add_bound(struct scenario *scenario, struct expectation bound)
{
    bound.fault = FAULT_NONE;
    bound.name = bound.name != nullptr ? bound.name : metric_word(bound.metric);
    scenario->expectations[scenario->expectation_count++] = bound;
}

/* Adds the bound if the reader takes it beside that fault; else returns why it does not. */
static const char *try_bound(const struct survey_command *survey, struct scenario *draft,
                             const char *fault, struct expectation bound)
{
    const char *why = nullptr;

    add_bound(draft, bound);
    draft->expectation_count -= survey_read_with(survey, draft, fault, &why) == nullptr;
    return why;
}

/* Either of these upper bounds may be nullptr. */
static const struct expectation *tighter(const struct expectation *one,
                                         const struct expectation *other)
{
    return one == nullptr || (other != nullptr && other->limit < one->limit) ? other : one;
}

/* Returns the user's bound of that name for rows of that kind, or nullptr. One at the top speaks
   for all. Where nothing speaks for a kind, as for FAULT_KINDS, the tightest of any fault holds. */
static const struct expectation *bound_for(const struct scenario *given, const char *name,
                                           enum fault_kind kind)
{
    const struct expectation *own = nullptr;
    const struct expectation *any = nullptr;

    for (size_t i = 0; i < given->expectation_count; i++) {
        const struct expectation *bound = &given->expectations[i];
        if (text_equal(bound->name, name) && limits_harm(bound)) {
            any = tighter(any, bound);
            if (bound->fault == FAULT_NONE || given->faults[bound->fault].kind == kind) {
                own = tighter(own, bound);
            }
        }
    }
    return own != nullptr ? own : any;
}

/* Says what becomes of the bound of a fault that differs from that of the other rows. */
static const char *fate_of(const struct survey_command *survey, const struct expectation *bound)
{
    enum fault_kind kind = survey->given->faults[bound->fault].kind;

    if (bound_for(survey->given, bound->name, kind)->limit < bound->limit) {
        return "a tighter bound holds instead";
    }
    return arena_printf(survey->arena,
                        survey_has_rows_of(kind) ? "judged only in rows of '%s'"
                                                 : "not judged, as a survey tries no '%s'",
                        fault_kind_word(kind));
}

void survey_take_bounds(struct survey_command *survey, const struct scenario *given)
{
    struct scenario *frame = &survey->frame;

    frame->expectations =
        ARENA_ARRAY(survey->arena, struct expectation, given->expectation_count + USUAL_BOUNDS);
    frame->expectation_count = 0;
    for (size_t i = 0; i < given->expectation_count; i++) {
        const struct expectation *bound = &given->expectations[i];
        const char *text = arena_printf(survey->arena, "%s %s", bound->name, bound->limit_text);
        const struct expectation *common = bound_for(given, bound->name, FAULT_KINDS);
        if (bound->metric == METRIC_SUCCESSES && isfinite(survey_room_of_successes(given))) {
            survey_note(&survey->table, "judged by the failures that it leaves room for", text);
        } else if (!limits_harm(bound)) {
            survey_note(&survey->table, "not judged, as it describes the scenario's own faults",
                        text);
        } else if (bound == common) {
            add_bound(frame, *bound);
        } else if (bound->limit != common->limit) {
            survey_note(&survey->table, fate_of(survey, bound), text);
        }
    }
}

/* Bounds the harm of which the scenario says nothing. A write whose fate is unknown has to fail, or
   it might run twice: so as many requests may fail as writes are due during a switchover. */
void survey_add_usual_bounds(struct survey_command *survey, nanos target)
{
    struct scenario *frame = &survey->frame;
    struct arena *arena = survey->arena;
    char time[NANOS_TEXT_MAX];
    double writes = writes_in(survey, target);
    const char *in_time = arena_printf(arena, "< %s", nanos_text(target, time));
    const char *failures =
        writes > 0 && !frame->client.idempotency_key ? budget_text(survey, writes) : "== 0";
    const struct expectation usual[USUAL_BOUNDS] = {
        {METRIC_SWITCHOVER, .limit = target, .limit_text = in_time},
        {METRIC_FAILED_REQUESTS,
         .limit_text = scenario_bound(frame, METRIC_SUCCESS_RATIO) == nullptr ? failures : nullptr},
        {METRIC_LOST, .limit_text = writes > 0 || frame->verify.enabled || frame->registers.enabled
                                        ? "== 0"
                                        : nullptr},
        {METRIC_DUPLICATES, .limit_text = writes > 0 ? "== 0" : nullptr},
        {METRIC_STALE_READS,
         .limit_text =
             frame->registers.enabled && scenario_bound(frame, METRIC_STALENESS) == nullptr
                 ? "== 0"
                 : nullptr},
        {METRIC_STREAM_GAP, .limit = target, .limit_text = in_time},
    };
    /* The reader says what can be measured, beside a fault that any node can suffer. */
    const char *fault =
        arena_printf(arena, "at: 1s, for: %s, cut_off: current", nanos_text(survey->hold, time));

    survey->has_own_budget = writes > 0 && !frame->client.idempotency_key &&
                             scenario_bound(frame, METRIC_FAILED_REQUESTS) == nullptr;
    for (size_t i = 0; i < USUAL_BOUNDS; i++) {
        if (usual[i].limit_text != nullptr && scenario_bound(frame, usual[i].metric) == nullptr) {
            const char *why = try_bound(survey, frame, fault, usual[i]);
            if (why != nullptr && usual[i].metric != METRIC_STREAM_GAP) {
                survey_note(&survey->table, why, "not judged");
            }
        }
    }
}

/* ---- Of one row ---- */

/* Nobody has to leave a spare node, nor one whose harm comes and goes. */
static bool is_left(const struct survey_way *way)
{
    return !way->is_spare && !survey_comes_and_goes(way->kind);
}

static bool is_judged(const struct survey_way *way, enum metric metric)
{
    if (metric == METRIC_SWITCHOVER || metric == METRIC_STREAM_SWITCHOVER) {
        return is_left(way);
    }
    return !way->is_spare || metric_scope(metric) == METRIC_SCOPE_RUN;
}

/* Returns the bound whose limit holds for `latency.max` in a row that judges no switchover. */
static const struct expectation *longest_wait(const struct survey_command *survey,
                                              const struct scenario *frame,
                                              const struct survey_way *way)
{
    const struct expectation *wait = scenario_bound(frame, METRIC_LATENCY_MAX);

    /* Only the switchover that the survey has added gives way to a wider bound of the scenario. */
    if (wait == nullptr || scenario_bound(survey->given, METRIC_SWITCHOVER) != nullptr) {
        wait = tighter(wait, scenario_bound(frame, METRIC_SWITCHOVER));
    }
    return tighter(wait, way->is_spare ? scenario_bound(frame, METRIC_WORST_LATENCY) : nullptr);
}

const struct scenario *survey_frame_of(const struct survey_command *survey, enum fault_kind kind)
{
    struct scenario *frame = ARENA_NEW(survey->arena, struct scenario);

    *frame = survey->frame;
    frame->expectations = ARENA_ARRAY(survey->arena, struct expectation, frame->expectation_count);
    frame->expectation_count = 0;
    for (size_t i = 0; i < survey->frame.expectation_count; i++) {
        const struct expectation *bound = &survey->frame.expectations[i];
        const struct expectation *own = bound_for(survey->given, bound->name, kind);
        add_bound(frame, own != nullptr ? *own : *bound);
    }
    return frame;
}

void survey_bound_row(struct survey_command *survey, const struct survey_way *way,
                      const char *fault, struct scenario *draft)
{
    const struct scenario *frame = survey_frame_of(survey, way->kind);
    const struct expectation *wait = is_left(way) ? nullptr : longest_wait(survey, frame, way);
    double room = survey_comes_and_goes(way->kind) ? survey_room_of_successes(survey->given)
                                                   : survey_room_for_failures(survey);

    draft->expectations =
        ARENA_ARRAY(survey->arena, struct expectation, frame->expectation_count + 3);
    for (size_t i = 0; i < frame->expectation_count; i++) {
        struct expectation bound = frame->expectations[i];
        /* The node is down for a third of the time. Who fails all writes then has no failover. */
        if (way->kind == FAULT_FLAP && bound.metric == METRIC_FAILED_REQUESTS &&
            survey->has_own_budget) {
            bound.limit_text = budget_text(survey, ceil(writes_in(survey, survey->hold) / 6));
        }
        if (bound.metric == METRIC_FAILED_REQUESTS && room < (double)bound.limit) {
            bound.limit_text = budget_text(survey, room);
        }
        if (bound.metric == METRIC_SUCCESS_RATIO && !survey_comes_and_goes(way->kind)) {
            bound.limit_text = survey_ratio_text(survey, &bound);
        }
        if (bound.metric == METRIC_STREAM_GAP && !is_left(way)) {
            bound.limit_text =
                tighter(&bound, scenario_bound(frame, METRIC_STREAM_SWITCHOVER))->limit_text;
        }
        if (is_judged(way, bound.metric) &&
            (bound.metric != METRIC_LATENCY_MAX || wait == nullptr)) {
            const char *why = try_bound(survey, draft, fault, bound);
            if (why != nullptr) {
                survey_note(&survey->table, why, way->name);
            }
        }
    }
    if (isfinite(room) && scenario_bound(frame, METRIC_FAILED_REQUESTS) == nullptr) {
        (void)try_bound(survey, draft, fault,
                        (struct expectation){.metric = METRIC_FAILED_REQUESTS,
                                             .limit_text = budget_text(survey, room)});
    }
    const struct expectation successes = {METRIC_SUCCESSES,
                                          .limit_text = survey_successes_text(survey)};
    if (successes.limit_text != nullptr) {
        (void)try_bound(survey, draft, fault, successes);
    }
    if (wait != nullptr) {
        (void)try_bound(
            survey, draft, fault,
            (struct expectation){.metric = METRIC_LATENCY_MAX, .limit_text = wait->limit_text});
    }
}
