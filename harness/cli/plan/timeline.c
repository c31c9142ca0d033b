/* The second half of a plan: each fault with its time and target. */
#include "base/utf8.h"
#include "cli/plan/parts.h"
#include "cli/plan/words.h"
#include "core/plan/plan.h"
#include "core/trace/trace.h"

#include <inttypes.h>
#include <stdio.h>

enum { TIME_WIDTH = 12, WHAT_WIDTH_MAX = 44, PHASES_SHOWN = 3, NOTE_BYTES_MAX = 2500 };

static void print_moment(struct arena *arena, nanos at, const char *what)
{
    (void)printf("%*s  %s\n", TIME_WIDTH, plan_time(arena, at), what);
}

static const char *note_of(struct arena *arena, const struct fault *fault)
{
    const char *note = fault->id;
    char buffer[NOTE_BYTES_MAX];
    struct text words;

    if (fault->at_from != fault->at_to) {
        note = arena_printf(arena, "%s, drawn from %s..%s", note, plan_time(arena, fault->at_from),
                            plan_time(arena, fault->at_to));
    }
    if (plan_target_is_drawn(fault->target)) {
        note = arena_printf(arena, "%s, nodes drawn when it is due", note);
    }
    text_init(&words, buffer, sizeof(buffer));
    trace_fault_words(&words, fault);
    return arena_printf(arena, "%s%s", note, words.data);
}

static const char *note_of_step(struct arena *arena, const struct scenario *scenario,
                                const struct plan *plan, const struct plan_step *step)
{
    const struct fault *fault = &scenario->faults[step->fault];
    const char *note = note_of(arena, fault);
    uint64_t phases = scenario_fault_applications(scenario, fault, plan->fault_at[step->fault]);

    if (phases == 1 || (fault->kind == FAULT_UPGRADE && step->phase == 0)) {
        return note;
    }
    if (step->phase > 0) {
        return arena_printf(arena, "%s, %" PRIu32 " of %" PRIu64, fault->id, step->phase + 1,
                            phases);
    }
    return arena_printf(arena, "%s, %" PRIu64 " times, every %s", note, phases,
                        plan_time(arena, fault->parameters.every));
}

static const char *hold_of(struct arena *arena, const struct fault *fault)
{
    return fault->hold == NANOS_NEVER
               ? ""
               : arena_printf(arena, " for %s", plan_time(arena, fault->hold));
}

static const char *step_text(struct arena *arena, const struct scenario *scenario,
                             const struct plan_step *step)
{
    const struct fault *fault = &scenario->faults[step->fault];
    const char *kind = fault_kind_word(fault->kind);

    if (step->undo) {
        return arena_printf(arena, "end of %s", fault->id);
    }
    if (fault->kind == FAULT_RESET_FAILED) {
        return kind;
    }
    if (fault->kind == FAULT_RUN) {
        return arena_printf(arena, "%s %s", kind,
                            utf8_printable(arena, fault->operation.command.words[0]));
    }
    if (fault->kind == FAULT_NAME) {
        return arena_printf(arena, "%s %s to %s%s", kind, fault->parameters.host->name,
                            scenario_moved_to(scenario, fault), hold_of(arena, fault));
    }
    if (fault->kind == FAULT_UPGRADE) {
        size_t count = scenario_fault_target_count(scenario, fault);
        size_t place = step->phase % count;
        bool is_known = fault->target == TARGET_NODES || fault->target == TARGET_ALL;
        place = fault->target == TARGET_NODES ? fault->nodes[place] : place;
        return arena_printf(arena, "%s %s%s", kind,
                            is_known ? scenario->nodes[place].name
                                     : plan_target(arena, scenario, fault),
                            step->phase < count ? "" : " back");
    }
    if (fault->kind == FAULT_FLAP) {
        nanos down = nanos_min(fault->parameters.down, fault->hold);
        return arena_printf(arena, "%s: %s %s for %s", kind,
                            fault_kind_word(scenario_fault_acts_as(fault)),
                            plan_target(arena, scenario, fault), plan_time(arena, down));
    }
    return arena_printf(arena, "%s %s%s", kind, plan_target(arena, scenario, fault),
                        hold_of(arena, fault));
}

/* Of a long flap only the first phases are shown. */
static bool is_shown(const struct plan_step *step)
{
    return step->phase < PHASES_SHOWN;
}

static size_t widest_step(struct arena *arena, const struct scenario *scenario,
                          const struct plan *plan)
{
    size_t widest = 0;

    for (size_t i = 0; i < plan->step_count; i++) {
        if (!is_shown(&plan->steps[i])) {
            continue;
        }
        size_t width = utf8_width(step_text(arena, scenario, &plan->steps[i]));
        widest = width > widest && width <= WHAT_WIDTH_MAX ? width : widest;
    }
    return widest;
}

/* Tells how many phases are not shown. */
static void print_rest(struct arena *arena, const struct scenario *scenario,
                       const struct plan *plan, const struct plan_step *step)
{
    const struct fault *fault = &scenario->faults[step->fault];
    nanos first = plan->fault_at[step->fault];
    uint64_t phases = scenario_fault_applications(scenario, fault, first);
    nanos last = first + (nanos)(phases - 1) * fault->parameters.every;

    if (step->phase == PHASES_SHOWN && !step->undo) {
        print_moment(arena, step->at,
                     arena_printf(arena, "and %" PRIu64 " more of %s, the last at %s",
                                  phases - PHASES_SHOWN, fault->id, plan_time(arena, last)));
    }
}

/* Faults that wait have no time. They stand below those that have one. */
static void print_waiting(struct arena *arena, const struct scenario *scenario, size_t width)
{
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct fault *fault = &scenario->faults[i];
        const struct cue *cue = &fault->cue;
        if (fault_waits(fault)) {
            (void)printf("%*s  %-*s  %s, after %s%s%s\n", TIME_WIDTH, cue_words[cue->when],
                         (int)width, step_text(arena, scenario, &(struct plan_step){.fault = i}),
                         note_of(arena, fault), cue->after, cue->within > 0 ? ", within " : "",
                         cue->within > 0 ? plan_time(arena, cue->within) : "");
        }
    }
}

void plan_timeline_print(struct arena *arena, const struct scenario *scenario, uint64_t seed)
{
    struct plan plan;

    plan_make(&plan, arena, scenario, seed);
    size_t width = widest_step(arena, scenario, &plan);
    (void)fputs("\n", stdout);
    if (scenario->warmup > 0) {
        print_moment(arena, -scenario->warmup, "warm-up begins");
    }
    print_moment(arena, 0, "traffic begins");
    for (size_t i = 0; i < plan.step_count; i++) {
        const struct plan_step *step = &plan.steps[i];
        if (!is_shown(step)) {
            print_rest(arena, scenario, &plan, step);
            continue;
        }
        const char *what = step_text(arena, scenario, step);
        const char *note = note_of_step(arena, scenario, &plan, step);
        print_moment(arena, step->at,
                     step->undo ? what : arena_printf(arena, "%-*s  %s", (int)width, what, note));
    }
    print_waiting(arena, scenario, width);
    print_moment(arena, scenario->duration,
                 scenario_longest(scenario) > scenario->duration
                     ? "traffic ends, or goes on until each operation is over"
                     : "traffic ends");
    if (scenario_request_count(scenario) > 0) {
        print_moment(arena, nanos_add(scenario_longest(scenario), plan_drain(scenario)),
                     "the last request is over, at the latest");
    }
}
