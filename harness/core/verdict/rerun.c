/* May another run take the place of one that noise has spoiled? Noise is a column of
   scenario/reasons.def. A race may show in one run only, so what that run has found must not vanish
   with it: damage to data stands, and other harm is named. */
#include "core/verdict/proof/proof.h"

#include "base/text.h"

/* A harness that is held up may miss the leader's answer, or all the time for which a fault was to
   hold. That leaves bounds without a figure. Any other want of one is no matter of time. */
static bool follows_from_lateness(const struct run_result *run, const struct reason_text *doubt)
{
    if (!reason_list_has(&run->reasons, REASON_STARTS_LATE) &&
        !reason_list_has(&run->reasons, REASON_FAULT_LATE)) {
        return false;
    }
    for (size_t i = 0; doubt->reason == REASON_NOT_MEASURED && i < run->result_count; i++) {
        if (run->results[i].why != nullptr && text_equal(run->results[i].why, doubt->text)) {
            return reason_list_has(&run->reasons, REASON_FAULT_UNCONFIRMED);
        }
    }
    return doubt->reason == REASON_FAULT_UNCONFIRMED || doubt->reason == REASON_HANDSHAKES_LATE;
}

/* A busy machine makes callers wait, but it does not make nodes refuse them, or answer wrong. */
static bool may_be_noise(const struct run_result *run, enum reason reason)
{
    return reason != REASONS && reason_is_noise(reason) &&
           !(reason == REASON_BASELINE_UNHEALTHY && run->measurement.baseline_rejected > 0);
}

bool verdict_wants_rerun(const struct run_result *run)
{
    for (size_t i = 0; i < run->reasons.count; i++) {
        const struct reason_text *doubt = &run->reasons.items[i];
        if (!may_be_noise(run, doubt->reason) && !follows_from_lateness(run, doubt)) {
            return false;
        }
    }
    return !run->has_damage && run->verdict == VERDICT_INCONCLUSIVE && run->reasons.count > 0;
}

/* A reset in place of a refusal may hurt callers, or spare them. It loses no write, ends no node,
   and explains no doubt where nobody was hurt. */
bool verdict_may_be_due_to_relay(const struct run_result *run)
{
    const struct measurement *measurement = &run->measurement;
    bool is_doubted_unhurt =
        run->verdict == VERDICT_INCONCLUSIVE && measurement->metrics[METRIC_DOWNTIME].value == 0;
    bool has_damage = run->verdict != VERDICT_PASS &&
                      (run->has_damage || reason_list_has(&run->reasons, REASON_NODE_DIED) ||
                       measurement->metrics[METRIC_LOST].value > 0);

    return run->was_changed_by_relay && !is_doubted_unhurt && !has_damage;
}

void verdict_recall_doubt(struct arena *arena, struct run_result *run,
                          const struct run_result *replaced)
{
    const char *harm = replaced->seen_by_relays;
    const char *text = harm != nullptr ? harm : replaced->unfelt_at_relays;
    const enum reason reason = harm != nullptr ? REASON_UNBOUNDED_HARM : REASON_FAULT_UNCONFIRMED;

    if (text == nullptr || run->scenario->expectation_count == 0) {
        return;
    }
    reason_list_add(&run->reasons, arena, reason, reason_code(reason),
                    arena_printf(arena, "in the try with relays %s", text));
    run->verdict = run->verdict == VERDICT_FAIL ? VERDICT_FAIL : VERDICT_INCONCLUSIVE;
    run->hollow = true;
    run->idle = false;
}

static bool has_spoiled_a_pool(const struct review *review)
{
    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        struct expectation_result result =
            verdict_judge_in_run(review, &review->scenario->expectations[i]);
        if (result.verdict == VERDICT_FAIL && verdict_is_noise_proof(&result, review->reasons)) {
            return true;
        }
    }
    return false;
}

/* Returns the harm that would have kept the run from passing without the noise, or nullptr. */
static const char *unbounded_harm_of(const struct review *review, const struct run_result *run)
{
    struct run_result quiet = *run;
    struct review aside = *review;

    quiet.reasons = (struct reason_list){.count = 0};
    aside.reasons = &quiet.reasons;
    return !review->scenario->client.page.given && verdict_find_hollow(&aside, &quiet) &&
                   quiet.reasons.items[0].reason == REASON_UNBOUNDED_HARM
               ? quiet.reasons.items[0].text
               : nullptr;
}

void verdict_keep_damage(const struct review *review, struct run_result *run)
{
    if (run->was_changed_by_relay) {
        run->seen_by_relays = verdict_seen_by_relays(review);
        run->unfelt_at_relays = verdict_unfelt_fault(review);
    }
    if (review->scenario->expectation_count == 0 || !verdict_wants_rerun(run)) {
        return;
    }
    const char *hidden = verdict_hidden_damage(review);
    hidden = hidden != nullptr ? hidden : verdict_refused_writes(review);
    if (hidden != nullptr) {
        VERDICT_ADD_REASON(review, REASON_UNBOUNDED_HARM, "%s", hidden);
    }
    run->has_damage = hidden != nullptr || has_spoiled_a_pool(review);
    run->harm_beside_noise = unbounded_harm_of(review, run);
}

static void note_finding(struct arena *arena, struct run_result *run, const char *text)
{
    reason_list_add(&run->notes, arena, REASONS, "rerun",
                    arena_printf(arena, "run %u was made again, and had shown this: %s",
                                 (unsigned)run->index, text));
}

void verdict_replace_run(struct arena *arena, struct run_result *run)
{
    const struct review review = {
        .arena = arena, .scenario = run->scenario, .measurement = &run->measurement};

    run->superseded = true;
    if (verdict_may_be_due_to_relay(run)) {
        reason_list_add(
            &run->notes, arena, REASONS, "rerun",
            arena_printf(arena,
                         "run %u was made again without relays, as one had accepted a connection "
                         "for a node that listened no more; as root none is needed",
                         (unsigned)run->index));
    }
    const char *harm =
        run->harm_beside_noise != nullptr ? run->harm_beside_noise : run->false_successes;
    if (harm != nullptr) {
        note_finding(arena, run, harm);
    }
    for (size_t i = 0; i < run->reasons.count; i++) {
        if (run->reasons.items[i].reason == REASON_FAULT_UNCONFIRMED) {
            note_finding(arena, run, run->reasons.items[i].text);
        }
    }
    for (size_t i = 0; i < run->scenario->expectation_count; i++) {
        const struct expectation *bound = &run->scenario->expectations[i];
        struct expectation_result result = verdict_judge_in_run(&review, bound);
        /* Reports tell of the failed requests of such a run by themselves. */
        if (result.verdict == VERDICT_FAIL && bound->metric != METRIC_FAILED_REQUESTS) {
            reason_list_add(
                &run->notes, arena, REASONS, "rerun",
                arena_printf(
                    arena,
                    "run %u was made again, and had missed '%s' with %s; if noise does not "
                    "explain that, look for it with --repeat",
                    (unsigned)run->index, bound->name,
                    verdict_figure_text(arena, bound->metric, result.actual)));
        }
    }
}
