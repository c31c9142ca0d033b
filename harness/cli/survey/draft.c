/* The scenario of one row. It is written as text and read back, so the reader's own checks say
   which faults fit and which bounds can be shown, and its report can be replayed.

     0     1 s         1 s + cycle                                      duration
     |------|== it begins ==|............ hold ............|-- healed --|

   With checks every second and `switchover: < 5s`, a fault begins between 1 s and 2 s, holds for
   10 s, and traffic ends at 14 s. */
#include "cli/survey/parts.h"

#include "scenario/write/scenario_write.h"

#include <math.h>
#include <string.h>

#define MARGIN       (2 * NANOS_PER_S) /* beyond a bound, and after the heal */
#define CYCLE_USUAL  (2 * NANOS_PER_S)
#define TARGET_USUAL (5 * NANOS_PER_S)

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
        return nullptr;
    }
    return scenario;
}

struct scenario *survey_read_with(const struct survey_command *survey, const struct scenario *draft,
                                  const char *fault, const char **ret_why)
{
    const char *text = arena_printf(survey->arena, "%s\nfaults:\n  - {%s}\n",
                                    scenario_write(survey->arena, draft, nullptr, nullptr), fault);

    return survey_read(survey, text, survey->command.overrides.client, ret_why);
}

/* `verify` asks the node that serves last, so it waits for callers to be back, and only then does
   a `slow_start` begin. Ejections double while a fault holds, and the last one may last as long as
   all before it. */
static nanos last_ejection(const struct scenario *given, nanos hold)
{
    const struct client_settings *client = &given->client;
    bool returns = client->profile == PROFILE_RESILIENT && client->failback != FAILBACK_STICKY;

    return (given->verify.enabled || client->slow_start > 0) && returns
               ? nanos_min(hold + client->eject_for, client->eject_for_max)
               : 0;
}

void survey_frame(struct survey_command *survey, const struct scenario *given)
{
    const struct health_check_settings *checks = &given->client.health_check;
    struct scenario *frame = &survey->frame;
    struct arena *arena = survey->arena;

    survey->given = given;
    *frame = *given;
    frame->fault_count = frame->tag_count = frame->ask_count = frame->known_fails_count = 0;
    frame->known_why = frame->must_reason = nullptr;
    frame->must = MUST_NOTHING;
    frame->chaos.enabled = false;
    frame->alerts = (struct alert_settings){}; /* Nobody wants a hundred alerts. */
    frame->seed = given->has_seed && !survey->command.has_seed ? given->seed : survey->command.seed;
    frame->has_seed = true;
    frame->repeat = survey->command.repeat;
    survey_take_bounds(survey, given);

    const struct expectation *switchover = scenario_bound(frame, METRIC_SWITCHOVER);
    nanos target = switchover != nullptr ? switchover->limit : TARGET_USUAL;
    survey->cycle = checks->enabled && !checks->failed_only ? checks->interval : CYCLE_USUAL;
    /* A fault that ended within a bound on time would keep it without the client's help. */
    nanos longest = target;
    /* Callers may be hurt on their way back, if the scenario itself lasts long enough for that. */
    bool waits =
        given->client.failback == FAILBACK_AFTER && given->client.failback_after < given->duration;
    nanos failback = waits ? given->client.failback_after + survey->cycle : 0;
    for (enum fault_kind kind = 0; kind < FAULT_KINDS; kind++) {
        const struct scenario *own = survey_frame_of(survey, kind);
        for (size_t i = 0; survey_has_rows_of(kind) && i < own->expectation_count; i++) {
            const struct expectation *bound = &own->expectations[i];
            if (bound->metric == METRIC_FAILBACK) {
                failback = nanos_max(failback, bound->limit);
            } else if (metric_unit(bound->metric) == UNIT_NANOS) {
                longest = nanos_max(longest, bound->limit);
            }
        }
    }
    survey->hold = longest + nanos_max(MARGIN, survey->quick ? 0 : longest);
    failback +=
        last_ejection(given, survey->hold) + nanos_min(given->client.slow_start, given->duration);
    nanos start = 0;
    for (size_t i = 0; i < frame->node_count; i++) {
        start = nanos_max(start, frame->nodes[i].stub.start_delay);
    }
    frame->duration = SURVEY_LEAD_IN + survey->cycle + survey->hold + start + MARGIN + failback;
    for (size_t i = 0; i < frame->traffic.change_count; i++) {
        const struct rate_change *change = &frame->traffic.changes[i];
        frame->duration = nanos_max(frame->duration, change->at + change->over + MARGIN);
    }

    survey_add_usual_bounds(survey, target);
    const char *terms =
        arena_printf(arena, "Each fault held for %s%s. Expected:", time_text(arena, survey->hold),
                     survey->hold < SURVEY_FLAP_HOLD ? ", a flap for three phases" : "");
    for (size_t i = 0; i < frame->expectation_count; i++) {
        terms = arena_printf(arena, "%s %s %s%s", terms, frame->expectations[i].name,
                             frame->expectations[i].limit_text,
                             i + 1 < frame->expectation_count ? "," : ".");
    }
    double room = survey_room_for_failures(survey);
    if (isfinite(room)) {
        terms = arena_printf(arena,
                             "%s The scenario's bound on successes leaves room for %.0f failures.",
                             terms, room);
    }
    survey->table.terms = arena_printf(arena,
                                       "%s On a spare%s, and under flap and loss, the longest wait "
                                       "is judged instead of the switchover.",
                                       terms, frame->host_count > 0 ? " or a name" : "");
}

struct scenario *survey_draft(struct survey_command *survey, const struct survey_way *way,
                              const char **ret_why)
{
    struct survey_command longer = *survey;

    if (way->kind == FAULT_FLAP && survey->hold < SURVEY_FLAP_HOLD) {
        longer.frame.duration += SURVEY_FLAP_HOLD - survey->hold;
        longer.hold = SURVEY_FLAP_HOLD;
        survey = &longer;
    }
    struct arena *arena = survey->arena;
    const struct scenario *frame = &survey->frame;
    struct scenario draft = *frame;
    const char *fault = arena_printf(
        arena, "at: %s..%s, for: %s, %s: \"%s\"%s%s", time_text(arena, SURVEY_LEAD_IN),
        time_text(arena, SURVEY_LEAD_IN + survey->cycle), time_text(arena, survey->hold),
        fault_kind_word(way->kind), way->target, way->keys[0] != '\0' ? ", " : "", way->keys);

    draft.name = way->name;
    draft.description = way->does;
    draft.expectation_count = 0;
    if (way->kind == FAULT_DISK) { /* Many servers end when their disk fails, and rightly. */
        draft.nodes = ARENA_ARRAY(arena, struct scenario_node, frame->process_count);
        for (size_t i = 0; i < frame->process_count; i++) {
            draft.nodes[i] = frame->nodes[i];
            draft.nodes[i].may_end |= i < frame->node_count && frame->nodes[i].kind == NODE_COMMAND;
        }
    }
    if (survey_read_with(survey, &draft, fault, ret_why) == nullptr) {
        return nullptr;
    }
    survey_bound_row(survey, way, fault, &draft);
    return survey_read_with(survey, &draft, fault, ret_why);
}
