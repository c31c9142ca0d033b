/* Runs one seed and keeps of it what fits into a pipe: how it ended, and the worst figures. */
#include "cli/seeds/run.h"

#include "cli/run/simulation.h"
#include "core/verdict/verdict.h"
#include "engine/runner.h"
#include "report/text/terminal.h"

static enum seed_ending ending_of(const struct scenario_result *result)
{
    if (result->must_unmet) {
        return SEED_FAILED;
    }
    switch (result->verdict) {
    case VERDICT_FAIL:
        return SEED_FAILED;
    case VERDICT_KNOWN:
        return SEED_KNOWN;
    case VERDICT_PASS:
        return result->scenario->must == MUST_NOTHING && verdict_has_chance_missed(result)
                   ? SEED_IDLE
                   : SEED_PASSED;
    case VERDICT_INCONCLUSIVE:
    case VERDICT_SKIPPED:
        break;
    }
    return verdict_lacks_only_luck(result) ? SEED_IDLE : SEED_INCONCLUSIVE;
}

static int64_t plain(struct figure figure)
{
    switch (figure.state) {
    case FIGURE_VALUE:
        return figure.value;
    case FIGURE_UNRECOVERED:
        return SEED_FIGURE_NEVER;
    case FIGURE_ABSENT:
        break;
    }
    return SEED_FIGURE_ABSENT;
}

static void note(struct seed_outcome *outcome, struct arena *arena,
                 const struct scenario_result *result)
{
    struct document document;

    document_of_result(&document, arena, result, "");
    const struct headline headline = story_headline(arena, &document);
    outcome->ending = ending_of(result);
    outcome->figures[SEED_SWITCHOVER] = plain(headline.switchover);
    outcome->figures[SEED_OUTAGE] = plain(headline.outage);
    outcome->figures[SEED_WORST_LATENCY] = plain(headline.worst_latency);
    outcome->figures[SEED_FAILED_REQUESTS] = plain(headline.failed_requests);
    outcome->has_note = outcome->ending == SEED_PASSED && document.notes.count > 0;
    outcome->met_nobody = outcome->ending == SEED_PASSED;
    for (size_t i = 0; i < result->run_count; i++) {
        outcome->virtual_ns += simulation_span(&result->runs[i]);
        outcome->met_nobody &= result->runs[i].measurement.met_nobody;
    }
}

struct seed_outcome seed_run(const struct scenario *scenario, uint64_t seed, uint32_t repeat)
{
    const struct runner_options options = {
        .open = simulation_open,
        .virtual_time = true,
        .has_seed = true,
        .seed = seed,
        .repeat = repeat,
    };
    struct seed_outcome outcome = {.seed = seed, .ending = SEED_INCONCLUSIVE};
    struct error error = {.text = ""};
    struct scenario_result result;
    struct arena arena;
    int signal;

    for (unsigned i = 0; i < SEED_FIGURES; i++) {
        outcome.figures[i] = SEED_FIGURE_ABSENT;
    }
    arena_init(&arena, 0);
    if (runner_run(&arena, scenario, &options, &result, &signal, &error) == 0) {
        note(&outcome, &arena, &result);
    }
    arena_done(&arena);
    return outcome;
}
