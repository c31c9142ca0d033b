/* Is it the page that was not well, or the browser? And if it failed, why? */
#include "core/verdict/page.h"
#include "core/verdict/proof/proof.h"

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

    return (repetition->is_error_excused && repetition->wait - repetition->starved <= allowed) ||
           (repetition->starved_before_error >= starved_min_ns &&
            2 * repetition->starved_before_error >= repetition->error_at - record->due);
}

void verdict_page_add_once(const struct review *review, enum reason reason, const char *text)
{
    if (text != nullptr && !reason_list_has(review->reasons, reason)) {
        VERDICT_ADD_REASON(review, reason, "%s", text);
    }
}

/* Many rules ask for a sign twice or three times, and a browser that starves makes fewer tries.
   Those of the first tab set the pace for the pages that lie open, which may need several clicks to
   use up their retries. A third of the tries for which there was room will do. */
static bool has_starving_cost_tries(const struct review *review)
{
    enum { TRIES_MIN = 3, CLICKS_ENOUGH = 6, STARVED_PART = 3, ROOM_PART = 3 };
    const struct measurement *measurement = review->measurement;
    const nanos span = measurement->traffic_end - measurement->first_fault;
    int64_t tries = 0;
    size_t early = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        if (measurement->requests[i].client == 0 &&
            measurement->requests[i].due >= measurement->first_fault) {
            early += measurement->page.repetitions[i].is_early;
            tries += !measurement->page.repetitions[i].is_early;
        }
    }
    const bool lacks_clicks = early > 1 && tries < CLICKS_ENOUGH &&
                              (tries + 1) * ROOM_PART * review->scenario->client.page.every <= span;

    return (tries < TRIES_MIN || lacks_clicks) &&
           measurement->page.starved_since_fault >= starved_min_ns &&
           STARVED_PART * measurement->page.starved_since_fault >= span;
}

static void doubt_few_tries(const struct review *review)
{
    if (has_starving_cost_tries(review)) {
        verdict_page_add_once(
            review, REASON_BROWSER_STARVED,
            arena_printf(
                review->arena,
                "the browser could not run for %s since the fault, and got to try the page only "
                "a few times",
                verdict_nanos_text(review->arena, review->measurement->page.starved_since_fault)));
    }
}

void verdict_page_doubt(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    struct arena *arena = review->arena;

    verdict_page_add_once(review, REASON_PAGE_UNREACHED,
                          measurement->page.first_told[REASON_PAGE_UNREACHED]);
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        const struct repetition *repetition = &measurement->page.repetitions[i];
        if (record->disturbed && is_starved(review, i)) {
            verdict_page_add_once(
                review, REASON_BROWSER_STARVED,
                arena_printf(arena,
                             "the browser could not run for %s of a wait of %s, which says "
                             "nothing about the page",
                             verdict_nanos_text(arena, repetition->starved),
                             verdict_nanos_text(arena, record->ended - record->due)));
        } else if (repetition->unwell_from < measurement->first_fault &&
                   measurement->first_fault != NANOS_NEVER) {
            verdict_page_add_once(
                review, REASON_BASELINE_UNHEALTHY,
                arena_printf(arena, "the page was not well before the first fault: %s",
                             repetition->flaw_text != nullptr ? repetition->flaw_text
                                                              : "it was slow"));
        }
    }
    if (reason_list_has(review->reasons, REASON_FAULT_UNCONFIRMED)) {
        doubt_few_tries(review); /* Then the fault may have been long enough. */
    }
}

void verdict_page_doubt_unclicked(const struct review *review, bool is_no_pass)
{
    const struct page_measurement *page = &review->measurement->page;

    if (is_no_pass || !page->has_unclicked || review->scenario->expectation_count == 0) {
        return;
    }
    if (page->starved_unclicked >= starved_min_ns) {
        verdict_page_add_once(
            review, REASON_BROWSER_STARVED,
            arena_printf(review->arena,
                         "the browser could not run for %s since the last fault, and did not get "
                         "to click a page that was open before it",
                         verdict_nanos_text(review->arena, page->starved_unclicked)));
    } else {
        verdict_page_add_once(review, REASON_NOT_MEASURED,
                              "the run ended before anybody had tried a page that was open before "
                              "the last fault, and had perhaps chosen its node by then; lengthen "
                              "'duration', or shorten 'every'");
    }
}

/* Names what would keep the page from passing if starving excused nothing, or returns nullptr. */
static const char *excused_by_starving(const struct review *review)
{
    const struct page_measurement *page = &review->measurement->page;

    if (page->unexcused.unanswered != nullptr) {
        return arena_printf(review->arena,
                            "%s has failed or hung since the fault, and before it only",
                            page->unexcused.unanswered);
    }
    if (verdict_is_lag_long(page->unexcused.lag)) {
        return "the figure fell behind its pace";
    }
    return page->unexcused.is_queued ? "the page got ever slower" : nullptr;
}

void verdict_page_doubt_starved_pass(const struct review *review)
{
    for (uint32_t i = 0; i < review->measurement->disturbance_count; i++) {
        if (verdict_page_later_harm(review, i, STARVING_COUNTS) != nullptr) {
            verdict_page_add_once(review, REASON_BROWSER_STARVED,
                                  "people waited for longer than a bound allows while the browser "
                                  "could hardly run, so nobody knows whether the page keeps it");
        }
    }
    if (review->scenario->expectation_count == 0) {
        return;
    }
    const char *excused = excused_by_starving(review);
    if (excused != nullptr) {
        verdict_page_add_once(review, REASON_BROWSER_STARVED,
                              arena_printf(review->arena,
                                           "%s while the browser could hardly run, so nobody knows "
                                           "whether the page is to blame",
                                           excused));
    }
    doubt_few_tries(review);
}

static bool add_if_unbounded(const struct review *review, enum metric metric, enum reason reason)
{
    const char *text = review->measurement->page.first_told[reason];

    if (text == nullptr || review->scenario->expectation_count == 0 ||
        verdict_is_bounded(review, metric, DISTURBANCE_NONE)) {
        return false;
    }
    verdict_page_add_once(review, reason, text);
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

void verdict_page_explain(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct repetition *repetition = &measurement->page.repetitions[i];
        if (measurement->requests[i].disturbed) {
            verdict_page_add_once(review, repetition->flaw, repetition->flaw_text);
        }
    }
}
