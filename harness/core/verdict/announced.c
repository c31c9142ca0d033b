/* Did it come out as the scenario had announced? With `known_issue` it names the expectations that
   are missed for a known reason: it is "known" if these fail and nothing else does. With `must` a
   canary says that it has to fail, or to be inconclusive: any other outcome is a failure of bascule
   itself. */
#include "base/text.h"
#include "core/verdict/parts.h"

static const char code_must[] = "must";
static const char code_known_issue[] = "known_issue";

/* ---- known_issue ---- */

static bool is_announced(const struct scenario *scenario, const char *name)
{
    for (size_t i = 0; i < scenario->known_fails_count; i++) {
        if (text_equal(scenario->known_fails[i], name)) {
            return true;
        }
    }
    return false;
}

bool verdict_is_known_to_fail(const struct review *review, const struct expectation *bound)
{
    const struct scenario *scenario = review->scenario;
    size_t namesakes = 0;

    if (!is_announced(scenario, bound->name)) {
        return false;
    }
    for (size_t i = 0; i < scenario->expectation_count; i++) {
        namesakes += text_equal(scenario->expectations[i].name, bound->name);
    }
    return namesakes == 1 || verdict_judge_in_run(review, bound).verdict != VERDICT_PASS;
}

/* The result of an expectation is that of its worst run, so that a fail in any run is seen here. */
static bool has_come_out(const struct scenario_result *result, const char *name,
                         enum verdict verdict)
{
    for (size_t i = 0; i < result->result_count; i++) {
        if (result->results[i].verdict == verdict &&
            text_equal(result->results[i].expectation->name, name)) {
            return true;
        }
    }
    return false;
}

/* Did something go wrong that neither the announcement nor any bound is about? */
static bool has_other_trouble(const struct scenario_result *result)
{
    for (size_t i = 0; i < result->run_count; i++) {
        const struct run_result *run = &result->runs[i];
        if (verdict_run_counts(run) && (run->hollow || run->went_wrong)) {
            return true;
        }
    }
    return false;
}

/* True if nobody knows whether an expectation was kept, announced or not, or if there is more harm
   than was announced. */
static bool is_in_doubt(const struct scenario_result *result)
{
    for (size_t i = 0; i < result->result_count; i++) {
        const struct expectation_result *own = &result->results[i];
        const char *name = own->expectation->name;
        bool is_known_to_fail =
            is_announced(result->scenario, name) && has_come_out(result, name, VERDICT_FAIL);
        if (own->verdict == VERDICT_INCONCLUSIVE && !is_known_to_fail) {
            return true;
        }
    }
    return has_other_trouble(result);
}

static bool has_client_failure(const struct scenario_result *result)
{
    for (size_t i = 0; i < result->run_count; i++) {
        const struct run_result *run = &result->runs[i];
        if (verdict_run_counts(run) && run->verdict == VERDICT_FAIL &&
            (reason_list_has(&run->reasons, REASON_CLIENT_DIED) ||
             reason_list_has(&run->reasons, REASON_CLIENT_PROTOCOL))) {
            return true;
        }
    }
    return false;
}

/* A growing list of words in an arena: "a, b, c". */
static void append_word(struct arena *arena, const char **list, const char *word)
{
    *list = *list == nullptr ? word : arena_printf(arena, "%s, %s", *list, word);
}

/* Tells what differs from the announcement; nullptr if nothing does. */
static const char *known_difference(struct arena *arena, const struct scenario_result *result)
{
    const struct scenario *scenario = result->scenario;
    const char *unannounced = nullptr;
    const char *missing = nullptr;

    for (size_t i = 0; i < result->result_count; i++) {
        const struct expectation_result *own = &result->results[i];
        if (own->verdict == VERDICT_FAIL && !is_announced(scenario, own->expectation->name)) {
            append_word(arena, &unannounced, own->expectation->name);
        }
    }
    for (size_t i = 0; i < scenario->known_fails_count; i++) {
        if (!has_come_out(result, scenario->known_fails[i], VERDICT_FAIL) &&
            !has_come_out(result, scenario->known_fails[i], VERDICT_INCONCLUSIVE)) {
            append_word(arena, &missing, scenario->known_fails[i]);
        }
    }
    if (has_client_failure(result)) {
        append_word(arena, &unannounced, "the client itself");
    }
    if (unannounced == nullptr && missing == nullptr) {
        return nullptr;
    }
    if (unannounced == nullptr) {
        return arena_printf(arena, "announced as failing but did not fail: %s", missing);
    }
    if (missing == nullptr) {
        return arena_printf(arena, "failed without being announced: %s", unannounced);
    }
    return arena_printf(arena, "failed without being announced: %s; announced but did not fail: %s",
                        unannounced, missing);
}

void verdict_apply_known_issue(struct arena *arena, struct scenario_result *result)
{
    if (result->verdict == VERDICT_INCONCLUSIVE) {
        return;
    }
    const char *difference = known_difference(arena, result);
    if (result->verdict == VERDICT_FAIL && difference == nullptr) {
        result->verdict = is_in_doubt(result) ? VERDICT_INCONCLUSIVE : VERDICT_KNOWN;
        return;
    }
    const char *text =
        result->verdict == VERDICT_PASS
            ? arena_printf(arena, "a known issue that passes: remove known_issue (%s)",
                           result->scenario->known_why)
            : difference;
    result->verdict = VERDICT_FAIL;
    result->must_unmet = true;
    reason_list_add(&result->reasons, arena, REASONS, code_known_issue, text);
}

/* ---- must ---- */

static bool list_has_code(const struct reason_list *list, const char *code)
{
    for (size_t i = 0; i < list->count; i++) {
        if (text_equal(list->items[i].code, code)) {
            return true;
        }
    }
    return false;
}

static bool all_inconclusive(const struct scenario_result *result, const char *code)
{
    for (size_t i = 0; i < result->run_count; i++) {
        const struct run_result *run = &result->runs[i];
        if (verdict_run_counts(run) && (run->verdict != VERDICT_INCONCLUSIVE ||
                                        (code != nullptr && !list_has_code(&run->reasons, code)))) {
            return false;
        }
    }
    return verdict_counted_runs(result) > 0;
}

/* A canary that sees its bug only now and then cannot be relied on. Returns "run 2 passed, run 5
   was inconclusive"; nullptr if all runs that count failed, each by itself or in a pooled
   expectation. */
static const char *not_failed_text(struct arena *arena, const struct scenario_result *result)
{
    const char *list = nullptr;

    for (size_t i = 0; i < result->result_count; i++) {
        if (result->results[i].expectation->pooled != POOLED_NONE &&
            result->results[i].verdict == VERDICT_FAIL) {
            return nullptr;
        }
    }
    for (size_t i = 0; i < result->run_count; i++) {
        const struct run_result *run = &result->runs[i];
        if (verdict_run_counts(run) && run->verdict != VERDICT_FAIL) {
            append_word(arena, &list,
                        arena_printf(arena, "run %u %s", (unsigned)run->index,
                                     run->verdict == VERDICT_PASS ? "passed" : "was inconclusive"));
        }
    }
    return list;
}

/* "switchover was unrecovered (limit < 5s), ..." */
static const char *failures_text(struct arena *arena, const struct scenario_result *result)
{
    const char *list = nullptr;

    for (size_t i = 0; i < result->result_count; i++) {
        const struct expectation_result *own = &result->results[i];
        if (own->verdict == VERDICT_FAIL) {
            const struct expectation *expectation = own->expectation;
            append_word(arena, &list,
                        arena_printf(arena, "%s was %s (limit %s%s%s)", expectation->name,
                                     verdict_figure_text(arena, expectation->metric, own->actual),
                                     expectation->limit_text, own->why != nullptr ? "; " : "",
                                     own->why != nullptr ? own->why : ""));
        }
    }
    if (has_client_failure(result)) {
        append_word(arena, &list, "the client broke");
    }
    return list != nullptr ? list : "a run failed";
}

static const char *outcome_text(struct arena *arena, const struct scenario_result *result)
{
    if (result->verdict == VERDICT_PASS) {
        return "it passed";
    }
    if (result->verdict == VERDICT_FAIL) {
        return arena_printf(arena, "it failed: %s", failures_text(arena, result));
    }
    const char *codes = nullptr;
    for (size_t i = 0; i < result->reasons.count; i++) {
        append_word(arena, &codes, result->reasons.items[i].code);
    }
    return arena_printf(arena, "it was inconclusive: %s", codes != nullptr ? codes : "no reason");
}

void verdict_apply_must(struct arena *arena, struct scenario_result *result)
{
    const struct scenario *scenario = result->scenario;
    const char *code = scenario->must_reason;
    const char *text = nullptr;
    bool met = false;

    if (scenario->must == MUST_FAIL) {
        const char *exceptions = not_failed_text(arena, result);
        met = result->verdict == VERDICT_FAIL && exceptions == nullptr;
        if (met) {
            text = arena_printf(arena, "failed, as it must: %s", failures_text(arena, result));
        } else if (result->verdict == VERDICT_FAIL) {
            text = arena_printf(arena, "it had to fail in every run, but %s", exceptions);
        } else {
            text = arena_printf(arena, "it had to fail, but %s", outcome_text(arena, result));
        }
    } else {
        met = result->verdict == VERDICT_INCONCLUSIVE && all_inconclusive(result, code);
        const char *tail = code == nullptr ? "" : arena_printf(arena, " for '%s'", code);
        text = met ? arena_printf(arena, "inconclusive%s, as it must", tail)
                   : arena_printf(arena, "it had to be inconclusive%s, but %s", tail,
                                  outcome_text(arena, result));
    }
    result->verdict = met ? VERDICT_PASS : VERDICT_FAIL;
    result->must_unmet = !met;
    reason_list_add(&result->reasons, arena, REASONS, code_must, text);
}
