/* What speaks against trusting the run at all? Some reasons stand in the journal, where the harness
   complained; others show in the figures: no traffic, requests that began late, or too many at
   once. */
#include "core/verdict/parts.h"

static const nanos starts_late_max_ns = 50 * NANOS_PER_MS;

/* Returns why a stream ended, as the end of a sentence; "" if nothing is known. */
static const char *stream_end_text(const struct review *review)
{
    for (size_t i = 0; i < review->journal->count; i++) {
        const struct event *event = journal_at(review->journal, i);
        if (event->kind == EVENT_STREAM_END && event->stream.why[0] != '\0') {
            return arena_printf(review->arena, " (one ended so: %s)", event->stream.why);
        }
    }
    return "";
}

static void find_no_traffic(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    if (measurement->stream_events > 0) {
        return;
    }
    for (size_t i = 0; i < measurement->request_count; i++) {
        if (measurement->requests[i].started != NANOS_NEVER) {
            return;
        }
    }
    if (measurement->page.open_wait > 0) {
        VERDICT_ADD_REASON(review, REASON_NOT_MEASURED,
                           "the page's task was neither done nor overdue when the run ended; raise "
                           "'duration', or lower 'traffic.slow'");
        return;
    }
    if (review->scenario->traffic.stream_count > 0 && measurement->request_count == 0) {
        VERDICT_ADD_REASON(review, REASON_NO_TRAFFIC,
                           "no stream had an event%s; a run without traffic proves nothing",
                           stream_end_text(review));
        return;
    }
    VERDICT_ADD_REASON(
        review, REASON_NO_TRAFFIC, "%s",
        measurement->request_count == 0
            ? "no request was due after the warm-up; a run without traffic proves nothing"
            : "not one request was sent; a run without traffic proves nothing");
}

static void find_late_starts(const struct review *review)
{
    nanos p99 = review->measurement->start_lateness.p99;

    if (p99 > starts_late_max_ns) {
        VERDICT_ADD_REASON(review, REASON_STARTS_LATE,
                           "1 %% of the requests started %s late or more; more than %s means "
                           "that the machine could not keep up",
                           verdict_nanos_text(review->arena, p99),
                           verdict_nanos_text(review->arena, starts_late_max_ns));
    }
}

static void find_overload(const struct review *review)
{
    if (review->measurement->overload_before_fault) {
        VERDICT_ADD_REASON(review, REASON_OVERLOAD,
                           "requests were not sent before the first fault, with %u in flight "
                           "already (max_in_flight); lower the rate%s",
                           (unsigned)review->scenario->traffic.max_in_flight,
                           verdict_backlog_text(review, review->measurement->first_fault));
    }
}

/* A machine that held bascule up has held up the client too, which then has a backlog to work off
   and may not end in time. */
static bool may_have_starved(const struct measurement *measurement, const struct event *problem)
{
    return problem->problem.reason == REASON_CLIENT_PROTOCOL &&
           problem->at >= measurement->drain_end &&
           measurement->start_lateness.p99 > starts_late_max_ns;
}

static void read_problem(const struct review *review, const struct journal *journal,
                         const struct event *event, struct breakage *breakage)
{
    enum death death = verdict_judge_death(review, journal, event);
    bool is_client = event->problem.reason == REASON_CLIENT_DIED ||
                     event->problem.reason == REASON_CLIENT_PROTOCOL;

    breakage->node |= death == DEATH_OWN;
    breakage->outsider |= death == DEATH_FROM_ELSEWHERE;
    breakage->client |= is_client && review->measurement->first_fault <= event->at &&
                        !may_have_starved(review->measurement, event);
    if (death != DEATH_ALLOWED) {
        VERDICT_ADD_REASON(review, (enum reason)event->problem.reason, "%s",
                           verdict_death_text(review, journal, event, death));
    }
}

/* Sets *ret_began to whether there was any traffic. */
static struct breakage read_problems(const struct review *review, const struct journal *journal,
                                     bool *ret_began)
{
    struct breakage breakage = {.client = false};

    *ret_began = false;
    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->kind == EVENT_PHASE && event->phase.phase == PHASE_TRAFFIC_BEGIN) {
            *ret_began = true;
        }
        if (event->kind == EVENT_PROBLEM) {
            read_problem(review, journal, event, &breakage);
        }
    }
    return breakage;
}

struct breakage verdict_find_doubts(const struct review *review, const struct journal *journal)
{
    bool began = false;
    struct breakage breakage = read_problems(review, journal, &began);

    if (journal->full && !reason_list_has(review->reasons, REASON_LOG_FULL)) {
        VERDICT_ADD_REASON(review, REASON_LOG_FULL, "the journal was full after %llu events",
                           (unsigned long long)journal->count);
    }
    /* Why a run never came to its traffic is told; everything else would only follow from that. */
    if (!began && review->reasons->count > 0) {
        return breakage;
    }
    verdict_doubt_checks(review, journal);
    bool client_gone = reason_list_has(review->reasons, REASON_CLIENT_DIED) ||
                       reason_list_has(review->reasons, REASON_CLIENT_PROTOCOL);
    breakage.client |= verdict_doubt_answers(review);
    /* If the client died, it is plain why it did too little before. */
    if (!client_gone) {
        find_no_traffic(review);
        verdict_doubt_baseline(review);
    }
    verdict_doubt_faults(review);
    find_late_starts(review);
    find_overload(review);
    return breakage;
}
