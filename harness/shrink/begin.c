/* The first run, which tells what is to be shrunk, and the first scenarios that stand for it. */
#include "core/plan/chaos.h"
#include "shrink/parts.h"

#include <inttypes.h>
#include <string.h>

static const char *name_of(struct arena *arena, const struct scenario *scenario, uint64_t seed)
{
    const char *ending = arena_printf(arena, "-seed-%" PRIu64, seed);
    int room = SCENARIO_NAME_MAX - (int)strlen(ending);
    return arena_printf(arena, "%.*s%s", room, scenario->name, ending);
}

/* The name and description of the scenario do not fit the smallest one. */
static struct scenario *make_first(struct arena *arena, const struct scenario *scenario,
                                   uint64_t seed)
{
    struct scenario *first = ARENA_NEW(arena, struct scenario);
    *first = *chaos_resolve(arena, scenario, seed);
    first->name = name_of(arena, scenario, seed);
    first->description = arena_printf(
        arena, "The smallest schedule found that fails as seed %" PRIu64 " of %s does.", seed,
        scenario->name);
    first->tags = nullptr;
    first->tag_count = 0;
    first->known_why = nullptr;
    first->known_fails = nullptr;
    first->known_fails_count = 0;
    first->asks = nullptr;
    first->ask_count = 0;
    first->must = MUST_NOTHING;
    first->must_reason = nullptr;
    /* The program of alerts is left out, as the file will stand in another folder. */
    first->alerts = (struct alert_settings){.command = {.count = 0}};
    first->has_seed = true;
    first->seed = seed;
    first->repeat = 1;
    return first;
}

/* Faults that waited get the times and nodes that they had, so that each can be moved or left out
   by itself. Those that never came go. */
static void fix_cues(struct arena *arena, struct scenario *first,
                     const struct measurement *measurement)
{
    struct fault *faults = ARENA_ARRAY(arena, struct fault, first->fault_count + 1);
    struct expectation *expectations =
        ARENA_ARRAY(arena, struct expectation, first->expectation_count);
    bool *keep = ARENA_ARRAY(arena, bool, first->fault_count + 1);
    for (size_t i = 0; i < first->fault_count; i++) {
        faults[i] = first->faults[i];
        keep[i] = !fault_waits(&faults[i]);
    }
    first->faults = faults;
    first->expectations =
        memcpy(expectations, first->expectations, first->expectation_count * sizeof(*expectations));
    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        if (!keep[record->fault]) {
            keep[record->fault] = true;
            fault_set_time(&faults[record->fault], record->planned);
            if (faults[record->fault].target != TARGET_NODES) {
                edit_target(arena, first, &faults[record->fault], record->targets,
                            record->target_count);
            }
        }
    }
    edit_faults(first, keep);
}

/* Finds out which seed failed, and how. A figure pooled over several runs has no seed of its own:
   it must be seen in the first. */
static int look(struct shrinker *shrinker, struct arena *arena, const char **ret_names,
                struct error *reterr)
{
    struct scenario_result result;
    struct failure *failure = &shrinker->failure;
    if (shrink_simulate(&shrinker->draft, shrinker->scenario, shrinker->seed, &result, reterr) <
        0) {
        return -1;
    }
    const struct expectation_result *failed = failure_find(&result);
    if (failed == nullptr) {
        error_plain(reterr, "nothing to shrink: '%s' does not fail with seed %" PRIu64,
                    shrinker->scenario->name, shrinker->options->seed);
        return 1;
    }
    *failure = failure_of(&result, failed);
    failure->name = arena_copy(arena, failure->name, strlen(failure->name));
    failure->limit_text = arena_copy(arena, failure->limit_text, strlen(failure->limit_text));
    shrinker->excess_min = failure_least_excess(failed->expectation, failure->excess);
    shrinker->seed = failed->run != UINT32_MAX ? result.runs[failed->run].seed : shrinker->seed;
    *ret_names = failure_names(arena, &result);
    struct scenario *first = make_first(arena, shrinker->scenario, shrinker->seed);
    fix_cues(arena, first, &result.runs[failed->run != UINT32_MAX ? failed->run : 0].measurement);
    shrinker->smallest = first;
    return 0;
}

/* A fault that hits nothing may matter all the same, since it takes part in a disturbance. Then a
   kill of its node does as well. */
static struct scenario *kill_unhit(struct shrinker *shrinker)
{
    struct scenario *draft = shrink_draft(shrinker);
    for (uint32_t i = 0; i < draft->fault_count; i++) {
        const struct fault_record *record = shrink_record(shrinker, i);
        struct fault *fault = &draft->faults[i];
        if (record == nullptr || (record->hits == 0 && fault_kind_needs_hits(fault->kind))) {
            fault->kind = FAULT_KILL;
            fault->parameters = scenario_fault_defaults(FAULT_KILL);
        }
    }
    return draft;
}

bool shrink_be_strict(struct shrinker *shrinker)
{
    shrinker->lenient = false;
    memset(shrinker->seen, 0, shrinker->seen_capacity * sizeof(*shrinker->seen));
    if (shrink_test(shrinker, shrink_draft(shrinker))) {
        return true;
    }
    shrinker->failure.how = FAILING_UNRECOVERED;
    return shrink_test(shrinker, kill_unhit(shrinker));
}

int shrink_begin(struct shrinker *shrinker, struct arena *arena, const char **ret_names,
                 struct error *reterr)
{
    shrinker->seen_capacity = 4 * (size_t)shrinker->tries_max + 4;
    shrinker->seen = ARENA_ARRAY(arena, uint64_t, shrinker->seen_capacity);
    int status = look(shrinker, arena, ret_names, reterr);
    if (status != 0) {
        return status;
    }
    if (!shrink_test(shrinker, shrink_draft(shrinker))) {
        return error_plain(reterr,
                           "'%s' of seed %" PRIu64 " does not fail by itself with a plain schedule",
                           shrinker->failure.name, shrinker->seed);
    }
    return 0;
}
