/* A remedy is a cure if the whole `expect` then holds in three runs of three, and no other scenario
   of the command that has the same client gets worse. Where it brings another cause to light, the
   settings against that one are added, and it is tried again. */
#include "cli/run/cures.h"

#include "base/text.h"
#include "cli/run/jobs.h"
#include "cli/run/remedy.h"
#include "cli/run/simulation.h"
#include "report/json/report_causes.h"
#include "report/words/human.h"

enum { RUNS = 3, ROUNDS = 3 };
/* All simulated trials of a command together make so many requests at most: some seconds. */
#define SIMULATED_REQUESTS_MAX 2000000

/* One scenario under one remedy. Many scenarios ask for the same. */
struct trial {
    struct trial *next;
    struct remedy remedy;
    uint32_t runs;
    struct scenario_ending ending;
};

struct clinic {
    struct run_command *command;
    struct trial **trials; /* a list for each scenario */
    uint64_t requests_left;
    bool is_cut_short; /* a trial for this scenario was not made, so nothing is said of it */
};

/* ---- Trials ---- */

static bool is_simulated(const struct scenario *scenario)
{
    return simulation_cannot(scenario) == nullptr;
}

/* Servers that are not ours are never hit again unasked, and a balancer has no settings of ours. */
static bool may_try(const struct run_command *command, const struct scenario *scenario)
{
    return scenario->must == MUST_NOTHING &&
           (is_simulated(scenario) ||
            (command->cures == CURES_REAL && !command->simulated &&
             !scenario_needs_host(scenario) && !scenario_has_fault(scenario, FAULT_RUN) &&
             scenario->client.profile != PROFILE_DIRECT));
}

static struct document_texts settings_of(const struct remedy *remedy)
{
    return (struct document_texts){remedy->settings, remedy->count};
}

static void run_trial(struct run_command *command, struct scenario *scenario, struct trial *trial)
{
    struct run_command aside = *command;

    aside.simulated = is_simulated(scenario);
    aside.isolated &= !aside.simulated;
    aside.inputs = (struct inputs){.scenarios = &scenario, .count = 1};
    aside.endings = (struct ending_list){.items = &trial->ending};
    aside.repeat = trial->runs;
    aside.schedules = nullptr;
    aside.lacks_runs = false;
    aside.report = aside.journal = aside.trace = false;
    aside.view.quiet = true;
    if (!aside.simulated) { /* Its logs must not take the place of those of the report. */
        run_view_complain(&command->view,
                          arena_printf(command->arena, "trying a cure on %s", scenario->name));
        scenario->name = arena_printf(command->arena, "%s.cure", scenario->name);
    }
    run_jobs(&aside);
    progress_clear(&aside.view.line);
    command->endings.signal = aside.endings.signal;
}

/* Returns nullptr if the client does not take the settings, or the search is cut short. */
static const struct scenario_ending *outcome(struct clinic *clinic, size_t row,
                                             const struct remedy *remedy, uint32_t runs)
{
    struct run_command *command = clinic->command;
    const struct document_texts wanted = settings_of(remedy);

    for (const struct trial *trial = clinic->trials[row]; trial != nullptr; trial = trial->next) {
        const struct document_texts tried = settings_of(&trial->remedy);
        if (trial->runs == runs && document_same_texts(&tried, &wanted)) {
            return &trial->ending;
        }
    }
    struct scenario *scenario = remedy_apply(remedy, command, command->inputs.scenarios[row]);
    uint64_t cost =
        scenario != nullptr && is_simulated(scenario) ? runs * scenario_request_count(scenario) : 0;
    clinic->is_cut_short |= cost > clinic->requests_left || command->endings.signal != 0;
    if (scenario == nullptr || clinic->is_cut_short) {
        return nullptr;
    }
    clinic->requests_left -= cost;
    struct trial *trial = ARENA_NEW(command->arena, struct trial);
    *trial = (struct trial){
        clinic->trials[row], *remedy, runs, {.verdict = VERDICT_INCONCLUSIVE, .brief = ""}};
    clinic->trials[row] = trial;
    run_trial(command, scenario, trial);
    return &trial->ending;
}

/* As often as the scenario itself ran, so that the seed that failed is among them. */
static uint32_t runs_of(const struct run_command *command, size_t row, uint32_t least)
{
    uint32_t runs = command->repeat > 0 ? command->repeat : command->inputs.scenarios[row]->repeat;

    return runs > least ? runs : least;
}

/* How it ends without a remedy, in the world in which remedies are tried. */
static const struct scenario_ending *untreated(struct clinic *clinic, size_t row)
{
    return is_simulated(clinic->command->inputs.scenarios[row])
               ? outcome(clinic, row, &(struct remedy){.count = 0},
                         runs_of(clinic->command, row, 1))
               : &clinic->command->endings.items[row];
}

/* ---- The other scenarios ---- */

static bool have_one_client(const struct client_settings *a, const struct client_settings *b)
{
    return a->profile == b->profile &&
           document_same_texts(&(struct document_texts){a->exec.words, a->exec.count},
                               &(struct document_texts){b->exec.words, b->exec.count});
}

static bool grew(struct figure before, struct figure after, int64_t noise)
{
    return before.state == FIGURE_VALUE && (after.state == FIGURE_UNRECOVERED ||
                                            after.value > before.value + before.value / 10 + noise);
}

static bool is_worse(const struct scenario_ending *before, const struct scenario_ending *after)
{
    return after->headline.told != TOLD_PASSED &&
           (before->headline.told == TOLD_PASSED || (after->missed & ~before->missed) != 0 ||
            grew(before->headline.failed_requests, after->headline.failed_requests, 0) ||
            grew(before->headline.switchover, after->headline.switchover, 100 * NANOS_PER_MS));
}

/* Returns which one gets worse, and how; nullptr: none. */
static const char *harm_to_others(struct clinic *clinic, size_t row, const struct remedy *remedy)
{
    struct run_command *command = clinic->command;

    for (size_t i = 0; i < command->endings.count; i++) {
        const struct scenario *other = command->inputs.scenarios[i];
        if (i == row || !may_try(command, other) ||
            command->endings.items[i].verdict == VERDICT_SKIPPED ||
            !have_one_client(&other->client, &command->inputs.scenarios[row]->client)) {
            continue;
        }
        const struct scenario_ending *before = untreated(clinic, i);
        const struct scenario_ending *after = outcome(clinic, i, remedy, runs_of(command, i, 1));
        if (before != nullptr && after != nullptr && is_worse(before, after)) {
            return arena_printf(command->arena, "%s gets worse (%s)", other->name,
                                after->brief[0] != '\0' ? after->brief : "by its figures");
        }
    }
    return nullptr;
}

/* ---- The search ---- */

static bool passes(const struct scenario_ending *ending)
{
    return ending != nullptr && ending->verdict == VERDICT_PASS;
}

/* Takes out the settings without which it passes as well. */
static void slim(struct clinic *clinic, size_t row, struct remedy *remedy, uint32_t runs)
{
    for (size_t i = remedy->count; i-- > 0 && remedy->count > 1;) {
        struct remedy less = *remedy;
        less.settings[i] = less.settings[--less.count];
        if (passes(outcome(clinic, row, &less, runs))) {
            *remedy = less;
        }
    }
}

static struct document_cure judge(struct clinic *clinic, size_t row, const struct remedy *remedy,
                                  uint32_t runs)
{
    struct arena *arena = clinic->command->arena;
    const struct scenario_ending *after =
        remedy->count > 0 ? outcome(clinic, row, remedy, runs) : nullptr;
    struct remedy *kept = ARENA_NEW(arena, struct remedy);
    char time[HUMAN_MAX];

    if (after == nullptr) {
        return (struct document_cure){.holds = false};
    }
    *kept = *remedy;
    const char *text = "with";
    const char *objection = passes(after)
                                ? harm_to_others(clinic, row, remedy)
                                : arena_printf(arena, "it does not pass (%s)", after->brief);
    if (objection != nullptr) {
        for (size_t i = 0; i < remedy->count; i++) {
            text = arena_printf(arena, "%s%s %s", text, i == 0 ? "" : " and", remedy->settings[i]);
        }
        return (struct document_cure){settings_of(kept), false,
                                      arena_printf(arena, "%s %s", text, objection)};
    }
    const struct scenario *scenario = clinic->command->inputs.scenarios[row];
    text = arena_printf(arena, "%s passes %u of %u %s runs", scenario->name, runs, runs,
                        is_simulated(scenario) ? "simulated" : "real");
    if (after->headline.switchover.state == FIGURE_VALUE) {
        text = arena_printf(arena, "%s (switchover %s)", text,
                            human_time(after->headline.switchover.value, time));
    }
    return (struct document_cure){settings_of(kept), true, text};
}

static struct document_cure try_settings(struct clinic *clinic, size_t row, unsigned fifths)
{
    struct run_command *command = clinic->command;
    const struct scenario *scenario = command->inputs.scenarios[row];
    const struct scenario_ending *ending = &command->endings.items[row];
    uint32_t runs = runs_of(command, row, RUNS);
    struct remedy remedy = {.fifths = fifths};

    for (size_t round = 0; round < ROUNDS && ending != nullptr &&
                           remedy_extend(&remedy, command, scenario, &ending->diagnosis);
         round++) {
        ending = outcome(clinic, row, &remedy, runs);
    }
    if (passes(ending) && is_simulated(scenario)) {
        slim(clinic, row, &remedy, runs);
    }
    return judge(clinic, row, &remedy, runs);
}

/* A fifth of the target leaves time for two silent nodes; two fifths spare nodes that are slow by
   nature. */
static struct document_cure search(struct clinic *clinic, size_t row)
{
    static const struct remedy other_design = {.settings = {"client.profile=resilient"},
                                               .count = 1};
    struct run_command *command = clinic->command;
    const struct client_settings *client = &command->inputs.scenarios[row]->client;
    const struct scenario_ending *before = untreated(clinic, row);

    /* A simulation that does not miss the same would pass with any remedy. */
    if (before == nullptr || (command->endings.items[row].missed & ~before->missed) != 0) {
        return (struct document_cure){.holds = false};
    }
    struct document_cure first = try_settings(clinic, row, 1);
    struct document_cure cure = first.holds ? first : try_settings(clinic, row, 2);
    if (!cure.holds && scenario_client_is_seen(client) && client->profile != PROFILE_RESILIENT) {
        cure = judge(clinic, row, &other_design, runs_of(command, row, RUNS));
        if (cure.holds) {
            cure.text = arena_printf(
                command->arena, "no setting was enough; with the design of the reference client %s",
                cure.text);
        }
    }
    return cure.holds ? cure : first;
}

static void write_down(struct run_command *command, const struct scenario_ending *ending,
                       const char *name)
{
    const struct document_cure *cure = &ending->diagnosis.cure;
    const char *path = arena_printf(command->arena, "%s/%s", command->folder, ending->report);
    struct error error = {.text = ""};

    if (report_cure_add(path, cure->settings.items, cure->settings.count, cure->holds, cure->text,
                        &error) < 0 ||
        formats_render(command->formats, command->folder, name, &error) < 0) {
        run_scenario_unwritten(command, &error);
        command->endings.write_failed = true;
    }
}

void cures_try(struct run_command *command)
{
    struct clinic clinic = {
        .command = command,
        .trials = ARENA_ARRAY(command->arena, struct trial *, command->endings.count + 1),
        .requests_left = SIMULATED_REQUESTS_MAX,
    };

    for (size_t row = 0; row < command->endings.count && command->cures != CURES_NONE; row++) {
        struct scenario_ending *ending = &command->endings.items[row];
        const struct scenario *scenario = command->inputs.scenarios[row];
        if (ending->diagnosis.cause_count == 0 || ending->verdict == VERDICT_INCONCLUSIVE ||
            !may_try(command, scenario)) {
            continue;
        }
        clinic.is_cut_short = false;
        struct document_cure cure = search(&clinic, row);
        if (cure.settings.count > 0 && !clinic.is_cut_short && command->endings.signal == 0) {
            ending->diagnosis.cure = cure;
            if (ending->report != nullptr) {
                write_down(command, ending, scenario->name);
            }
        }
    }
}
