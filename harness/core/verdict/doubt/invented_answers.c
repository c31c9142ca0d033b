/* Did a client program make up answers, or events of streams? The nodes' logs know what they
   answered. */
#include "core/verdict/parts.h"

/* Answers that the client made up, of one sort. */
struct invention {
    uint64_t count;
    const struct request_record *first; /* by its end */
};

static void count_invention(struct invention *invention, const struct request_record *record)
{
    if (invention->count++ == 0 || record->ended < invention->first->ended) {
        invention->first = record;
    }
}

/* True if every node keeps a log, and none ran full. */
static bool logs_testify(const struct review *review)
{
    return scenario_has_only_stubs(review->scenario) &&
           !reason_list_has(review->reasons, REASON_LOG_FULL);
}

/* The status of an answer proves nothing if a service may have answered by itself, or if a fault
   changed bytes. */
static bool statuses_testify(const struct scenario *scenario)
{
    return !scenario_has_fault(scenario, FAULT_CORRUPT) &&
           scenario->process_count == scenario->node_count;
}

/* A client may say by a 5xx of its own that it failed. That counts as a failure in any case. */
static bool needs_explanation(const struct request_record *record)
{
    return record->outcome == OUTCOME_ANSWER && record->status < 500 && !record->explained;
}

static bool is_after_fault(const struct measurement *measurement, const struct invention *invention)
{
    return invention->count == 0 || measurement->first_fault <= invention->first->ended;
}

static bool invented_events(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    if (measurement->sourceless_events == 0) {
        if (measurement->unasked_source != nullptr) {
            VERDICT_ADD_REASON(
                review, REASON_CLIENT_PROTOCOL,
                "the client told events of streams as those of '%s', which had seen none "
                "opened; 'node' has to name where each came from",
                measurement->unasked_source);
        }
        return false;
    }
    VERDICT_ADD_REASON(
        review, REASON_CLIENT_PROTOCOL,
        "the client told %llu events of streams while no node that could send any had seen one "
        "opened",
        (unsigned long long)measurement->sourceless_events);
    /* Events bear the time at which they were read, so they may have lain in the pipe. */
    return measurement->first_fault <= measurement->first_sourceless_event &&
           measurement->turn_lateness.max < QUIET_NS / 2;
}

/* A program may ask through a service, which may answer by itself. If nothing did so before the
   first fault, then what comes from nowhere since is made up, though nobody knows by whom. */
static void doubt_beside_service(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    struct invention answers = {.count = 0};
    size_t before = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        before += record->ended < measurement->first_fault;
        if (record->success && needs_explanation(record)) {
            count_invention(&answers, record);
        }
    }
    bool has_answers = answers.count > 0 && before >= VERDICT_CALLERS_MIN &&
                       is_after_fault(measurement, &answers) &&
                       !scenario_has_fault(review->scenario, FAULT_CORRUPT);
    bool has_events = measurement->sourceless_events > 0
                          ? measurement->first_fault <= measurement->first_sourceless_event
                          : measurement->unasked_source != nullptr;

    if ((has_answers || has_events) && !reason_list_has(review->reasons, REASON_CLIENT_PROTOCOL)) {
        VERDICT_ADD_REASON(review, REASON_CLIENT_PROTOCOL,
                           "callers got %s that no node, or not the one named, had sent; see "
                           "whether the client or a service makes them up",
                           has_answers ? "answers" : "events");
    }
}

bool verdict_doubt_answers(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    struct invention unseen = {.count = 0};
    struct invention unexplained = {.count = 0};

    if (!scenario_client_is_external(&review->scenario->client) || !logs_testify(review)) {
        return false;
    }
    bool by_status = statuses_testify(review->scenario);
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->maybe_cached) {
            continue;
        }
        if (record->success && record->attempts == 0) {
            count_invention(&unseen, record);
        } else if (by_status && needs_explanation(record)) {
            count_invention(&unexplained, record);
        }
    }
    if (unseen.count > 0) {
        VERDICT_ADD_REASON(review, REASON_CLIENT_PROTOCOL,
                           "the client answered %llu requests that no node has seen (does it pass "
                           "X-Request-Id on?)",
                           (unsigned long long)unseen.count);
    }
    if (unexplained.count > 0) {
        VERDICT_ADD_REASON(review, REASON_CLIENT_PROTOCOL,
                           "the client answered %llu requests with a status that no node gave in "
                           "a whole answer, the first of them request %u with %u",
                           (unsigned long long)unexplained.count, unexplained.first->request,
                           unexplained.first->status);
    }
    bool has_service = review->scenario->process_count > review->scenario->node_count;
    if (has_service && !review->scenario->client.page.given) {
        doubt_beside_service(review);
    }
    bool invents_events = !has_service && invented_events(review);
    return invents_events ||
           (unseen.count + unexplained.count > 0 && is_after_fault(measurement, &unseen) &&
            is_after_fault(measurement, &unexplained));
}
