/* The scenario of one row. It is written as text and read back, so the reader's own checks say
   which faults fit and which bounds can be shown, and its report can be replayed.

     0     1 s         1 s + cycle                                      duration
     |------|== it begins ==|............ hold ............|-- healed --|

   With checks every second and `switchover: < 5s`, a fault begins between 1 s and 2 s, holds for
   10 s, and traffic ends at 14 s. */
#include "cli/survey/parts.h"

#include "base/text.h"
#include "scenario/write/scenario_write.h"

#include <math.h>
#include <string.h>

#define LEAD_IN      NANOS_PER_S
#define MARGIN       (2 * NANOS_PER_S) /* beyond a bound, and after the heal */
#define CYCLE_USUAL  (2 * NANOS_PER_S)
#define TARGET_USUAL (5 * NANOS_PER_S)
#define USUAL_BOUNDS 6

static const char *time_text(struct arena *arena, nanos time)
{
    return nanos_text(time, arena_alloc(arena, NANOS_TEXT_MAX));
}

struct scenario *survey_read(const struct survey_command *survey, const char *text,
                             const char *client, const char **ret_why)
{
    const struct scenario_source source = {
        .file = survey->frame.file, .bytes = text, .length = strlen(text)};
    const struct scenario_overrides overrides = {.client = client};
    struct scenario *scenario = ARENA_NEW(survey->arena, struct scenario);
    struct diagnostics diagnostics;

    diagnostics_init(&diagnostics, survey->arena);
    if (scenario_read(survey->arena, &source, &overrides, &diagnostics, scenario) < 0) {
        *ret_why = diagnostics.items[0].text;
        return NULL;
    }
    return scenario;
}

/* Reads the draft with a fault, which is given as text. */
static struct scenario *read_with(const struct survey_command *survey, const struct scenario *draft,
                                  const char *fault, const char **ret_why)
{
    const char *text = arena_printf(survey->arena, "%s\nfaults:\n  - {%s}\n",
                                    scenario_write(survey->arena, draft, NULL, NULL), fault);

    return survey_read(survey, text, survey->command.overrides.client, ret_why);
}

/* ---- Expectations ---- */

const struct expectation *survey_bound(const struct scenario *scenario, enum metric metric)
{
    for (size_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].metric == metric) {
            return &scenario->expectations[i];
        }
    }
    return NULL;
}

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

/* Returns how many requests that must not be repeated are due in that time. */
static double writes_in(const struct traffic *traffic, nanos time)
{
    double share = 0;

    for (size_t i = 0; i < traffic->request_count; i++) {
        if (!traffic->requests[i].idempotent) {
            share += traffic->requests[i].weight / (double)traffic->weight_total;
        }
    }
    return ceil(share * (double)traffic->rate_micro / RATIO_ONE * (double)time / NANOS_PER_S);
}

static void add_bound(struct scenario *scenario, struct expectation bound)
{
    bound.fault = FAULT_NONE;
    bound.name = bound.name != NULL ? bound.name : metric_word(bound.metric);
    scenario->expectations[scenario->expectation_count++] = bound;
}

/* Adds the bound if the reader takes it beside that fault; else returns why it does not. */
static const char *try_bound(const struct survey_command *survey, struct scenario *draft,
                             const char *fault, struct expectation bound)
{
    const char *why = NULL;

    add_bound(draft, bound);
    draft->expectation_count -= read_with(survey, draft, fault, &why) == NULL;
    return why;
}

static void take_bounds(struct survey_command *survey, const struct scenario *given)
{
    struct scenario *frame = &survey->frame;

    frame->expectations =
        ARENA_ARRAY(survey->arena, struct expectation, given->expectation_count + USUAL_BOUNDS);
    frame->expectation_count = 0;
    for (size_t i = 0; i < given->expectation_count; i++) {
        const struct expectation *bound = &given->expectations[i];
        if (limits_harm(bound) &&
            (bound->fault == FAULT_NONE || survey_bound(frame, bound->metric) == NULL)) {
            add_bound(frame, *bound);
        } else {
            survey_note(&survey->table, "not judged, as it describes the scenario's own faults",
                        arena_printf(survey->arena, "%s %s", bound->name, bound->limit_text));
        }
    }
}

/* Bounds the harm of which the scenario says nothing. A write whose fate is unknown has to fail, or
   it might run twice: so as many requests may fail as writes are due during a switchover. */
static void add_usual_bounds(struct survey_command *survey, nanos target)
{
    struct scenario *frame = &survey->frame;
    struct arena *arena = survey->arena;
    double writes = writes_in(&frame->traffic, target);
    const char *in_time = arena_printf(arena, "< %s", time_text(arena, target));
    const char *failures = writes > 0 && !frame->client.idempotency_key
                               ? arena_printf(arena, "at most %.0f", writes)
                               : "== 0";
    const struct expectation usual[USUAL_BOUNDS] = {
        {METRIC_SWITCHOVER, .limit = target, .limit_text = in_time},
        {METRIC_FAILED_REQUESTS,
         .limit_text = survey_bound(frame, METRIC_SUCCESS_RATIO) == NULL ? failures : NULL},
        {METRIC_LOST, .limit_text = writes > 0 || frame->verify.enabled || frame->registers.enabled
                                        ? "== 0"
                                        : NULL},
        {METRIC_DUPLICATES, .limit_text = writes > 0 ? "== 0" : NULL},
        {METRIC_STALE_READS,
         .limit_text = frame->registers.enabled && survey_bound(frame, METRIC_STALENESS) == NULL
                           ? "== 0"
                           : NULL},
        {METRIC_STREAM_GAP, .limit = target, .limit_text = in_time},
    };
    /* The reader says what can be measured, beside a fault that any node can suffer. */
    const char *fault =
        arena_printf(arena, "at: 1s, for: %s, cut_off: current", time_text(arena, survey->hold));

    survey->has_own_budget = writes > 0 && !frame->client.idempotency_key &&
                             survey_bound(frame, METRIC_FAILED_REQUESTS) == NULL;
    for (size_t i = 0; i < USUAL_BOUNDS; i++) {
        if (usual[i].limit_text != NULL && survey_bound(frame, usual[i].metric) == NULL) {
            const char *why = try_bound(survey, frame, fault, usual[i]);
            if (why != NULL && usual[i].metric != METRIC_STREAM_GAP) {
                survey_note(&survey->table, why, "not judged");
            }
        }
    }
}

/* ---- The frame, and a row in it ---- */

void survey_frame(struct survey_command *survey, const struct scenario *given)
{
    const struct health_check_settings *checks = &given->client.health_check;
    struct scenario *frame = &survey->frame;
    struct arena *arena = survey->arena;

    *frame = *given;
    frame->fault_count = frame->tag_count = frame->ask_count = frame->known_fails_count = 0;
    frame->known_why = frame->must_reason = NULL;
    frame->must = MUST_NOTHING;
    frame->chaos.enabled = false;
    frame->alerts = (struct alert_settings){0}; /* Nobody wants a hundred alerts. */
    frame->seed = given->has_seed && !survey->command.has_seed ? given->seed : survey->command.seed;
    frame->has_seed = true;
    frame->repeat = survey->command.repeat;
    take_bounds(survey, given);

    const struct expectation *switchover = survey_bound(frame, METRIC_SWITCHOVER);
    const struct expectation *failback = survey_bound(frame, METRIC_FAILBACK);
    nanos target = switchover != NULL ? switchover->limit : TARGET_USUAL;
    survey->cycle = checks->enabled && !checks->failed_only ? checks->interval : CYCLE_USUAL;
    /* A fault that ended within a bound on time would keep it without the client's help. */
    nanos longest = target;
    for (size_t i = 0; i < frame->expectation_count; i++) {
        const struct expectation *bound = &frame->expectations[i];
        if (metric_unit(bound->metric) == UNIT_NANOS && bound != failback) {
            longest = nanos_max(longest, bound->limit);
        }
    }
    survey->hold = longest + nanos_max(MARGIN, survey->quick ? 0 : longest);
    frame->duration =
        LEAD_IN + survey->cycle + survey->hold + MARGIN + (failback != NULL ? failback->limit : 0);
    for (size_t i = 0; i < frame->traffic.change_count; i++) {
        const struct rate_change *change = &frame->traffic.changes[i];
        frame->duration = nanos_max(frame->duration, change->at + change->over + MARGIN);
    }

    add_usual_bounds(survey, target);
    const char *terms =
        arena_printf(arena, "Each fault held for %s. Expected:", time_text(arena, survey->hold));
    for (size_t i = 0; i < frame->expectation_count; i++) {
        terms = arena_printf(arena, "%s %s %s%s", terms, frame->expectations[i].name,
                             frame->expectations[i].limit_text,
                             i + 1 < frame->expectation_count ? "," : ".");
    }
    survey->table.terms = arena_printf(arena,
                                       "%s On a spare, and under flap and loss, the longest wait "
                                       "is judged instead of the switchover.",
                                       terms);
}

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

/* Either of these upper bounds may be NULL. */
static const struct expectation *tighter(const struct expectation *one,
                                         const struct expectation *other)
{
    return one == NULL || (other != NULL && other->limit < one->limit) ? other : one;
}

/* Returns the bound whose limit holds for `latency.max` in a row that judges no switchover. */
static const struct expectation *longest_wait(const struct scenario *frame,
                                              const struct survey_way *way)
{
    const struct expectation *own = survey_bound(frame, METRIC_LATENCY_MAX);

    return tighter(own != NULL ? own : survey_bound(frame, METRIC_SWITCHOVER),
                   way->is_spare ? survey_bound(frame, METRIC_WORST_LATENCY) : NULL);
}

struct scenario *survey_draft(struct survey_command *survey, const struct survey_way *way,
                              const char **ret_why)
{
    struct arena *arena = survey->arena;
    const struct scenario *frame = &survey->frame;
    struct scenario draft = *frame;
    const char *fault = arena_printf(
        arena, "at: %s..%s, for: %s, %s: \"%s\"%s%s", time_text(arena, LEAD_IN),
        time_text(arena, LEAD_IN + survey->cycle), time_text(arena, survey->hold),
        fault_kind_word(way->kind), way->target, way->keys[0] != '\0' ? ", " : "", way->keys);

    draft.name = way->name;
    draft.description = way->does;
    draft.expectations = ARENA_ARRAY(arena, struct expectation, frame->expectation_count + 1);
    draft.expectation_count = 0;
    if (way->kind == FAULT_DISK) { /* Many servers end when their disk fails, and rightly. */
        draft.nodes = ARENA_ARRAY(arena, struct scenario_node, frame->process_count);
        for (size_t i = 0; i < frame->process_count; i++) {
            draft.nodes[i] = frame->nodes[i];
            draft.nodes[i].may_end |= i < frame->node_count && frame->nodes[i].kind == NODE_COMMAND;
        }
    }
    if (read_with(survey, &draft, fault, ret_why) == NULL) {
        return NULL;
    }
    const struct expectation *wait = is_left(way) ? NULL : longest_wait(frame, way);
    for (size_t i = 0; i < frame->expectation_count; i++) {
        struct expectation bound = frame->expectations[i];
        /* The node is down for a third of the time. Who fails all writes then has no failover. */
        if (way->kind == FAULT_FLAP && bound.metric == METRIC_FAILED_REQUESTS &&
            survey->has_own_budget) {
            bound.limit_text =
                arena_printf(arena, "at most %.0f", writes_in(&frame->traffic, survey->hold / 6));
        }
        if (bound.metric == METRIC_STREAM_GAP && !is_left(way)) {
            bound.limit_text =
                tighter(&bound, survey_bound(frame, METRIC_STREAM_SWITCHOVER))->limit_text;
        }
        if (is_judged(way, bound.metric) && (bound.metric != METRIC_LATENCY_MAX || wait == NULL)) {
            const char *why = try_bound(survey, &draft, fault, bound);
            if (why != NULL) {
                survey_note(&survey->table, why, way->name);
            }
        }
    }
    if (wait != NULL) {
        (void)try_bound(
            survey, &draft, fault,
            (struct expectation){.metric = METRIC_LATENCY_MAX, .limit_text = wait->limit_text});
    }
    return read_with(survey, &draft, fault, ret_why);
}
