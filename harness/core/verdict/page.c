/* Is it the page that was not well, or the browser? Does its pass prove anything, and if it failed,
   why? */
#include "core/verdict/page.h"

/* Every browser waits for a processor now and then; that makes no page show an error. */
static const nanos starved_min_ns = NANOS_PER_S;

/* Starving explains a wait that would have been short enough without it. It explains an error if it
   took half of the time until then, since the page's own time limits run on meanwhile. */
static bool is_starved(const struct review *review, size_t index)
{
    const struct request_record *record = &review->measurement->requests[index];
    const struct repetition *repetition = &review->measurement->page.repetitions[index];
    const struct scenario *scenario = review->scenario;
    nanos allowed = scenario_page_allowed_wait(&scenario->client.page, scenario->traffic.slow);
    bool was_dark = repetition->wait < record->ended - record->due;
    bool only_waited = repetition->error_at == NANOS_NEVER || was_dark;

    return (only_waited && repetition->wait - repetition->starved <= allowed) ||
           (repetition->starved_before_error >= starved_min_ns &&
            2 * repetition->starved_before_error >= repetition->error_at - record->due);
}

static void add_once(const struct review *review, enum reason reason, const char *text)
{
    if (text != NULL && !reason_list_has(review->reasons, reason)) {
        VERDICT_ADD_REASON(review, reason, "%s", text);
    }
}

void verdict_page_doubt(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    struct arena *arena = review->arena;

    add_once(review, REASON_PAGE_UNREACHED, measurement->page.first_told[REASON_PAGE_UNREACHED]);
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        const struct repetition *repetition = &measurement->page.repetitions[i];
        if (record->disturbed && is_starved(review, i)) {
            add_once(review, REASON_BROWSER_STARVED,
                     arena_printf(arena,
                                  "the browser could not run for %s of a wait of %s, which says "
                                  "nothing about the page",
                                  verdict_nanos_text(arena, repetition->starved),
                                  verdict_nanos_text(arena, record->ended - record->due)));
        } else if (repetition->unwell_from < measurement->first_fault &&
                   measurement->first_fault != NANOS_NEVER) {
            add_once(review, REASON_BASELINE_UNHEALTHY,
                     arena_printf(arena, "the page was not well before the first fault: %s",
                                  repetition->flaw_text != NULL ? repetition->flaw_text
                                                                : "it was slow"));
        }
    }
}

static bool add_if_unbounded(const struct review *review, enum metric metric, enum reason reason)
{
    const char *text = review->measurement->page.first_told[reason];

    if (text == NULL || review->scenario->expectation_count == 0 ||
        verdict_is_bounded(review, metric, DISTURBANCE_NONE)) {
        return false;
    }
    add_once(review, reason, text);
    return true;
}

/* A loop may starve the browser, but starving makes no loop. */
bool verdict_page_misbehaved(const struct review *review, bool is_in_doubt)
{
    bool loops = add_if_unbounded(review, METRIC_PAGE_LOOPS, REASON_PAGE_REQUEST_LOOP);
    bool invents =
        !is_in_doubt && add_if_unbounded(review, METRIC_PAGE_INVENTED, REASON_PAGE_INVENTS);

    return loops || invents;
}

static bool is_harm_bounded(const struct review *review, const struct request_record *record)
{
    uint32_t disturbance = verdict_judged_in(review->measurement, record);

    if (verdict_is_bounded(review, METRIC_PAGE_WELL, disturbance)) {
        return true;
    }
    if (record->failed) {
        return verdict_is_bounded(review, METRIC_FAILED_REQUESTS, disturbance) ||
               verdict_is_bounded(review, METRIC_PAGE_BROKEN, disturbance);
    }
    return verdict_is_bounded(review, METRIC_PAGE_WAIT, disturbance) ||
           verdict_is_bounded(review, METRIC_SWITCHOVER, disturbance) ||
           verdict_is_bounded(review, METRIC_WORST_LATENCY, disturbance);
}

/* No wait counts dark time, and people who get nothing for long are harmed all the same. */
static bool is_long_in_the_dark(const struct review *review, size_t index)
{
    const struct request_record *record = &review->measurement->requests[index];
    nanos dark = record->ended - nanos_max(record->due, 0) -
                 review->measurement->page.repetitions[index].wait;

    return dark > VERDICT_PATIENCE_NS &&
           !verdict_is_bounded(review, METRIC_PAGE_WELL, DISTURBANCE_NONE) &&
           !(verdict_is_bounded(review, METRIC_PAGE_BROKEN, DISTURBANCE_NONE) &&
             verdict_is_bounded(review, METRIC_PAGE_BLANK, DISTURBANCE_NONE));
}

/* The person lost patience just when the nodes were back, so the wait is as long as luck had it. */
static bool was_revived_by_a_reload(const struct review *review, size_t index)
{
    const struct request_record *record = &review->measurement->requests[index];
    const struct scenario *scenario = review->scenario;
    nanos reloaded_at = review->measurement->page.repetitions[index].reloaded_at;

    return record->unavoidable && reloaded_at != NANOS_NEVER &&
           record->ended - reloaded_at <=
               scenario_page_allowed_wait(&scenario->client.page, scenario->traffic.slow);
}

static const char *waiting_text(const struct review *review)
{
    nanos wait = review->measurement->metrics[METRIC_PAGE_WAIT].value;
    nanos bound = nanos_max(VERDICT_PATIENCE_NS, (wait / NANOS_PER_S + 1) * NANOS_PER_S);

    return arena_printf(review->arena,
                        "people waited for longer than 'slow', and nothing bounds that; if it is "
                        "allowed, add to expect: 'page_wait: under %s'",
                        verdict_nanos_text(review->arena, bound));
}

static bool is_open_wait_beyond_bound(const struct review *review)
{
    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if ((bound->metric == METRIC_PAGE_WAIT || bound->metric == METRIC_WORST_LATENCY) &&
            verdict_is_upper_bound(bound) && review->measurement->page.open_wait > bound->limit) {
            return true;
        }
    }
    return false;
}

/* Of a flap or an upgrade one turn is enough. What is over at once tries kept connections. */
static bool lies_between_calls(const struct measurement *measurement, uint32_t fault)
{
    bool any = false;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        if (record->fault == fault && record->was_active) {
            if (!record->is_between_calls) {
                return false;
            }
            any |= record->cleared >= nanos_add(record->applied, VERDICT_BLINK_NS);
        }
    }
    return any;
}

static void doubt_calls(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const struct scenario *scenario = review->scenario;
    const char *unasked = NULL;
    bool has_chance_hit = false;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        has_chance_hit |= record->was_active && !record->is_between_calls;
    }
    for (uint32_t i = 0; unasked == NULL && i < scenario->fault_count; i++) {
        if (!(scenario->faults[i].by_chance && has_chance_hit) &&
            lies_between_calls(measurement, i)) {
            unasked = arena_printf(review->arena,
                                   "the page asked for no data while fault '%s' held; hold it for "
                                   "longer than the page waits between two calls",
                                   scenario->faults[i].id);
        }
    }
    add_once(review, REASON_FAULT_UNCONFIRMED, unasked);
    if (measurement->page.answered_in_dark != NULL && scenario->expectation_count > 0) {
        add_once(review, REASON_UNBOUNDED_HARM,
                 arena_printf(review->arena,
                              "%s got a good answer while no node could give one; if a cache is "
                              "meant to, name a path that needs a node: 'from: /PATH'",
                              measurement->page.answered_in_dark));
    }
    if (measurement->page.emptied != NULL && scenario->expectation_count > 0) {
        add_once(review, REASON_UNBOUNDED_HARM,
                 arena_printf(
                     review->arena,
                     "the answers to %s have been empty since the fault, and never before; if "
                     "people do not need them, name the path of what they do need: 'from: /PATH'",
                     measurement->page.emptied));
    }
}

bool verdict_page_find_hollow(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    size_t before = review->reasons->count;

    for (size_t i = 0; review->scenario->expectation_count > 0 && i < measurement->request_count;
         i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->outcome == OUTCOME_UNFINISHED) {
            add_once(review, REASON_NOT_MEASURED,
                     "the page was not well when the run ended, and nobody knows for how much "
                     "longer; a longer 'duration' tells");
        } else if (record->disturbed && !is_harm_bounded(review, record)) {
            add_once(review, REASON_UNBOUNDED_HARM,
                     record->failed ? "people saw an error or had to reload, and nothing bounds "
                                      "that; add to expect: 'page_well: at least 95%'"
                                    : waiting_text(review));
        } else if (was_revived_by_a_reload(review, i)) {
            add_once(
                review, REASON_NOT_MEASURED,
                "the page was reloaded just when the nodes were back, and nobody knows whether "
                "it would have come back by itself; let 'patience' outlast the fault");
        } else if (is_long_in_the_dark(review, i)) {
            add_once(
                review, REASON_UNBOUNDED_HARM,
                arena_printf(
                    review->arena,
                    "people waited for over 5 s while no node could answer, and nothing bounds "
                    "that; if it is allowed, add to expect: 'page_well: at least %lld%%'",
                    (long long)(measurement->metrics[METRIC_PAGE_WELL].value * 90 / RATIO_ONE)));
        }
    }
    if (is_open_wait_beyond_bound(review)) {
        add_once(review, REASON_NOT_MEASURED,
                 arena_printf(review->arena,
                              "people had waited for %s when the run ended, and nobody knows for "
                              "how much longer; a longer 'duration' tells",
                              verdict_nanos_text(review->arena, measurement->page.open_wait)));
    }
    if (measurement->met_nobody) {
        add_once(review, REASON_FAULT_UNCONFIRMED,
                 "no fault met the page: each hit a node that it was not asking ('current' is the "
                 "one that it asks)");
    }
    doubt_calls(review);
    return review->reasons->count > before;
}

void verdict_page_explain(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct repetition *repetition = &measurement->page.repetitions[i];
        if (measurement->requests[i].disturbed) {
            add_once(review, repetition->flaw, repetition->flaw_text);
        }
    }
}
