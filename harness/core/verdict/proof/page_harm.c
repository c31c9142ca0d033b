/* Does the pass of a page prove anything, and hide nothing? docs/metrics.md, "Pages". */
#include "core/verdict/page.h"
#include "core/verdict/proof/proof.h"

static bool is_failure_unbounded(const struct review *review, const struct request_record *record)
{
    uint32_t disturbance = verdict_judged_in(review->measurement, record);

    /* `failed_requests` leaves out what was unavoidable. */
    return (record->disturbed || record->unavoidable) && record->failed &&
           !verdict_is_bounded(review, METRIC_PAGE_WELL, disturbance) &&
           (record->unavoidable ||
            !verdict_is_bounded(review, METRIC_FAILED_REQUESTS, disturbance)) &&
           !verdict_is_bounded(review, METRIC_PAGE_BROKEN, disturbance);
}

/* `page_broken` is a bound on time, but leaves out that in which the page showed nothing. */
static bool does_broken_time_tell(const struct review *review, uint32_t disturbance)
{
    const struct measurement *measurement = review->measurement;
    nanos blank =
        measurement->traffic_end / RATIO_ONE * measurement->metrics[METRIC_PAGE_BLANK].value;

    return verdict_is_bounded(review, METRIC_PAGE_BROKEN, disturbance) &&
           (blank <= VERDICT_PATIENCE_NS / 2 ||
            verdict_is_bounded(review, METRIC_PAGE_BLANK, disturbance));
}

/* A repetition is one failure however long it lasts, so a long one is a wait as well. */
static bool is_wait_unbounded(const struct review *review, size_t index)
{
    const struct request_record *record = &review->measurement->requests[index];
    uint32_t disturbance = verdict_judged_in(review->measurement, record);

    if (!record->disturbed ||
        (record->failed &&
         (review->measurement->page.repetitions[index].wait <= VERDICT_PATIENCE_NS ||
          does_broken_time_tell(review, disturbance)))) {
        return false;
    }
    return !verdict_is_bounded(review, METRIC_PAGE_WELL, disturbance) &&
           !verdict_is_bounded(review, METRIC_PAGE_WAIT, disturbance) &&
           !verdict_is_bounded(review, METRIC_SWITCHOVER, disturbance) &&
           !verdict_is_bounded(review, METRIC_WORST_LATENCY, disturbance);
}

/* No wait counts dark time, and people who get nothing for long are harmed all the same, also
   if that comes in parts. */
static bool is_long_in_the_dark(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    nanos *of_tab = ARENA_ARRAY(review->arena, nanos, review->scenario->client.page.tabs);
    nanos dark = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        of_tab[record->client] +=
            record->ended - nanos_max(record->due, 0) - measurement->page.repetitions[i].wait;
        dark = nanos_max(dark, of_tab[record->client]);
    }
    return dark > VERDICT_PATIENCE_NS &&
           !verdict_is_bounded(review, METRIC_PAGE_WELL, DISTURBANCE_NONE) &&
           !(verdict_is_bounded(review, METRIC_PAGE_BROKEN, DISTURBANCE_NONE) &&
             verdict_is_bounded(review, METRIC_PAGE_BLANK, DISTURBANCE_NONE));
}

/* A page that stays open has to come back by itself. A task begins with a new load anyway: there
   only a reload just when the nodes were back makes the wait as short as luck had it. */
static bool was_revived_by_a_reload(const struct review *review, size_t index)
{
    const struct request_record *record = &review->measurement->requests[index];
    const struct scenario *scenario = review->scenario;
    nanos reloaded_at = review->measurement->page.repetitions[index].reloaded_at;

    return record->unavoidable && reloaded_at != NANOS_NEVER &&
           (scenario->client.page.changes != nullptr ||
            record->ended - reloaded_at <=
                scenario_page_allowed_wait(&scenario->client.page, scenario->traffic.slow));
}

const char *verdict_page_well_floor(const struct review *review, int64_t less)
{
    int64_t well = nanos_max(review->measurement->metrics[METRIC_PAGE_WELL].value - less, 0);

    return arena_printf(review->arena, "at least %lld%%", (long long)(well * 90 / RATIO_ONE));
}

static const char *unwell_text(const struct review *review, const char *what)
{
    return arena_printf(review->arena,
                        "people %s, and nothing bounds that; if it is allowed, add to expect: "
                        "'page_well: %s'",
                        what, verdict_page_well_floor(review, 0));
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

/* A wait that is unlike any other of the run, and never ended, might have lasted for ever. */
static bool is_open_wait_in_doubt(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    if (review->scenario->expectation_count > 0 &&
        page_wait_stands_out(measurement->page.unended_wait,
                             measurement->metrics[METRIC_PAGE_WAIT].value)) {
        return true;
    }
    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if ((bound->metric == METRIC_PAGE_WAIT || bound->metric == METRIC_WORST_LATENCY) &&
            verdict_is_upper_bound(bound) && measurement->page.open_wait > bound->limit) {
            return true;
        }
    }
    return false;
}

/* The good time before a fault pays for any share of harm, if only the run ends soon enough. */
static const char *diluted_text(const struct review *review)
{
    const struct page_shares *lately = &review->measurement->page.since_settled;

    for (size_t i = 0;
         review->measurement->goes_on[METRIC_PAGE_WELL] && i < review->scenario->expectation_count;
         i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        bool is_upper = verdict_is_upper_bound(bound);
        if (((bound->metric == METRIC_PAGE_WELL && !is_upper && lately->well < bound->limit) ||
             (bound->metric == METRIC_PAGE_BROKEN && is_upper && lately->broken > bound->limit) ||
             (bound->metric == METRIC_PAGE_BLANK && is_upper && lately->blank > bound->limit)) &&
            verdict_judge_in_run(review, bound).verdict == VERDICT_PASS) {
            return arena_printf(
                review->arena,
                "people were disturbed up to the end, more than '%s' "
                "allows but for the time before the fault; a longer 'duration' tells",
                bound->name);
        }
    }
    return nullptr;
}

/* What lies of an outage before anybody tries is in no figure. */
static const char *late_try_text(const struct review *review, uint32_t index)
{
    const struct disturbance *disturbance = &review->measurement->disturbances[index];

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        if (bound->metric != METRIC_SWITCHOVER ||
            !verdict_is_upper_bound_on(review, bound, index) ||
            disturbance->kind != DISTURBANCE_FAULT || !disturbance->was_active ||
            !disturbance->recovered) {
            continue;
        }
        if (disturbance->held_for > bound->limit) {
            return arena_printf(review->arena,
                                "whoever tried the page first was kept waiting until %s after the "
                                "fault, so '%s %s' is not proved; shorten 'every'",
                                verdict_nanos_text(review->arena, disturbance->held_for),
                                bound->name, bound->limit_text);
        }
        if (disturbance->untried_for > bound->limit) {
            return arena_printf(review->arena,
                                "nobody tried the page for %s after the fault, so '%s %s' is not "
                                "proved; shorten 'every'",
                                verdict_nanos_text(review->arena, disturbance->untried_for),
                                bound->name, bound->limit_text);
        }
    }
    return nullptr;
}

/* Would a wait have been too long with the dark time that was none? */
static const char *false_dark_text(const struct review *review)
{
    const struct scenario *scenario = review->scenario;
    const struct page_measurement *page = &review->measurement->page;
    nanos limit = NANOS_NEVER;

    for (size_t i = 0; i < scenario->expectation_count; i++) {
        const struct expectation *bound = &scenario->expectations[i];
        if (verdict_is_upper_bound(bound) &&
            (bound->metric == METRIC_PAGE_WAIT || bound->metric == METRIC_WORST_LATENCY ||
             bound->metric == METRIC_SWITCHOVER)) {
            limit = nanos_min(limit, bound->limit);
        }
    }
    if (limit == NANOS_NEVER && !verdict_is_bounded(review, METRIC_PAGE_WELL, DISTURBANCE_NONE)) {
        limit = scenario_page_allowed_wait(&scenario->client.page, scenario->traffic.slow);
    }
    if (page->wait_in_false_dark <= limit) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "a wait of %s is excused as if no node could answer, although '%s' gave "
                        "the page data before it was ready; let its 'ready' ask for what the page "
                        "needs, or the other fault come later",
                        verdict_nanos_text(review->arena, page->wait_in_false_dark),
                        scenario->nodes[page->early_node].name);
}

static const char *queue_text(const struct review *review)
{
    const char *what = review->measurement->page.queued;

    if (what == nullptr || review->scenario->expectation_count == 0) {
        return nullptr;
    }
    return arena_printf(
        review->arena,
        "%s was still getting slower when the run ended; a longer 'duration' tells where that ends",
        what);
}

static const char *bystander_text(const struct review *review)
{
    const char *fault = review->measurement->page.missed_open_page;

    if (fault == nullptr || review->scenario->expectation_count == 0) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "each load of the page draws a node and keeps to it, and the one that lay "
                        "open for fault '%s' had drawn another, so no open page was seen to fail "
                        "over; run it again, or let the page begin with the node that is hit",
                        fault);
}

/* Would the wait of an open page have been too long, had it been clicked at the onset? */
static const char *sat_out_text(const struct review *review)
{
    const struct scenario *scenario = review->scenario;
    const struct sitting_out *sat_out = &review->measurement->page.sat_out;
    static const enum metric waits[] = {METRIC_SWITCHOVER, METRIC_PAGE_WAIT, METRIC_WORST_LATENCY};
    nanos limit = NANOS_NEVER;

    if (sat_out->wait == 0 || scenario->expectation_count == 0) {
        return nullptr;
    }
    for (size_t i = 0; i < sizeof waits / sizeof waits[0]; i++) {
        const struct expectation *bound =
            verdict_tightest_bound(review, waits[i], sat_out->disturbance);
        limit = bound != nullptr ? nanos_min(limit, bound->limit) : limit;
    }
    if (limit == NANOS_NEVER) {
        limit = scenario_page_allowed_wait(&scenario->client.page, scenario->traffic.slow);
    }
    if (sat_out->wait <= limit) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "the page that lay open was clicked late, and waited at its node until the "
                        "fault was over, %s after its onset; hold the fault longer to see whether "
                        "it ever fails over",
                        verdict_nanos_text(review->arena, sat_out->wait));
}

/* Did the program that a fault was to take away serve on, or serve again too soon? */
static const char *hardly_away_text(const struct review *review)
{
    const char *text = verdict_kept_by_drain(review);

    return text != nullptr ? text : verdict_early_return(review);
}

/* Finds the repetitions whose end nobody knows, and the harm that no expectation bounds. */
static void doubt_repetitions(const struct review *review, bool has_failed)
{
    const struct measurement *measurement = review->measurement;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->outcome == OUTCOME_UNFINISHED && !has_failed) {
            verdict_page_add_once(
                review, REASON_NOT_MEASURED,
                "the page was not well when the run ended, and nobody knows for how much "
                "longer; a longer 'duration' tells");
        } else if (was_revived_by_a_reload(review, i)) {
            verdict_page_add_once(
                review, REASON_NOT_MEASURED,
                "the page was reloaded while the nodes were away or hardly back, and nobody knows "
                "whether it would have come back by itself; let 'patience' outlast the fault");
        } else if (is_failure_unbounded(review, record)) {
            verdict_page_add_once(review, REASON_UNBOUNDED_HARM,
                                  unwell_text(review, "saw an error or had to reload"));
        } else if (is_wait_unbounded(review, i)) {
            verdict_page_add_once(review, REASON_UNBOUNDED_HARM, waiting_text(review));
        }
    }
    if (is_long_in_the_dark(review)) {
        verdict_page_add_once(
            review, REASON_UNBOUNDED_HARM,
            unwell_text(review, "waited for over 5 s in all while no node could answer"));
    }
}

bool verdict_page_find_hollow(const struct review *review, bool has_failed)
{
    const struct measurement *measurement = review->measurement;
    size_t before = review->reasons->count;

    /* This says more than that the last repetition happened to be one of those that fail. */
    if (!verdict_is_bounded(review, METRIC_PAGE_WELL, DISTURBANCE_NONE)) {
        verdict_page_add_once(review, REASON_NOT_MEASURED, verdict_growing_count(review));
    }
    verdict_page_add_once(review, REASON_NOT_MEASURED, diluted_text(review));
    verdict_page_add_once(review, REASON_NOT_MEASURED,
                          has_failed ? nullptr : hardly_away_text(review));
    if (review->scenario->expectation_count > 0) {
        doubt_repetitions(review, has_failed);
    }
    if (!has_failed && is_open_wait_in_doubt(review)) {
        verdict_page_add_once(
            review, REASON_NOT_MEASURED,
            arena_printf(review->arena,
                         "people had waited for %s when the run ended, and nobody knows for "
                         "how much longer; a longer 'duration' tells",
                         verdict_nanos_text(review->arena, measurement->page.open_wait)));
    }
    if (!has_failed && measurement->page.ends_in_failure) {
        verdict_page_add_once(review, REASON_NOT_MEASURED,
                              "a call of the page had failed when the run ended, and people had "
                              "nothing since; a longer 'duration' tells whether it comes back");
    } else if (measurement->met_nobody) {
        verdict_page_add_once(
            review, REASON_FAULT_UNCONFIRMED,
            "no fault met the page: each hit a node that it was not asking ('current' is the "
            "one that it asks), or a service whose path 'from' does not name");
    }
    for (uint32_t i = 0; !has_failed && i < measurement->disturbance_count; i++) {
        verdict_page_add_once(review, REASON_NOT_MEASURED, late_try_text(review, i));
        verdict_page_add_once(review, REASON_UNBOUNDED_HARM,
                              verdict_page_later_harm(review, i, STARVING_EXCUSES));
    }
    if (!has_failed && review->scenario->expectation_count > 0) {
        verdict_page_add_once(review, REASON_UNBOUNDED_HARM, false_dark_text(review));
        verdict_page_add_once(review, REASON_UNBOUNDED_HARM, verdict_harm_of_newcomers(review));
    }
    verdict_page_doubt_calls(review, has_failed);
    verdict_page_doubt_answers(review);
    verdict_page_add_once(review, REASON_NOT_MEASURED, has_failed ? nullptr : queue_text(review));
    verdict_page_add_once(review, REASON_NOT_MEASURED, verdict_minutes_by_mistake(review));
    verdict_page_add_once(review, REASON_FAULT_UNCONFIRMED, verdict_unfelt_fault(review));
    verdict_page_add_once(review, REASON_FAULT_UNCONFIRMED,
                          has_failed ? nullptr : bystander_text(review));
    verdict_page_add_once(review, REASON_NOT_MEASURED, has_failed ? nullptr : sat_out_text(review));
    if (!has_failed && review->reasons->count == before) {
        verdict_page_doubt_spared(review);
    }
    if (!has_failed && review->reasons->count == before) {
        verdict_page_doubt_starved_pass(review);
    }
    verdict_page_doubt_unclicked(review, has_failed || review->reasons->count > before);
    return review->reasons->count > before;
}
