/* What cannot be asked of a client from the command line? The scenarios were not written for it,
   and some of their figures need a client that tells more than it does: `known_bad` needs every
   attempt, `wrong_ejections` what it believes of the nodes. Such an expectation is set aside. If it
   is the very question of its scenario (`asks`), the scenario has shown nothing of this client,
   good or bad, and says what the client would have to tell. docs/your-client.md, "The whole gate
   against your client". */
#include "base/text.h"
#include "core/verdict/parts.h"

/* A client that ejects a node repeats all requests under way at once, without having hedged any.
   It may eject a slow node two or three times, so it takes more occasions than that. */
#define ONE_OCCASION (200 * NANOS_PER_MS)
enum { SLOW_OCCASIONS_MIN = 5 };

static bool asks_by_name(const struct scenario *scenario, const char *name)
{
    for (size_t i = 0; i < scenario->ask_count; i++) {
        if (text_equal(scenario->asks[i], name)) {
            return true;
        }
    }
    return false;
}

/* What the client would have to tell for that figure. nullptr if it tells enough, and only had no
   occasion to. */
static const char *missing_word(enum metric metric)
{
    static const struct {
        enum metric metric;
        const char *text;
    } words[] = {
        {METRIC_KNOWN_BAD, "each attempt on a node (the protocol has no word for it)"},
        {METRIC_DETECTION, "which nodes it gives up (feature 'telemetry')"},
        {METRIC_WRONG_EJECTIONS, "which nodes it gives up (feature 'telemetry')"},
        {METRIC_STATUS_STALE, "its status (feature 'status')"},
        {METRIC_CORRUPTED, "the hash of each body ('body_sha256')"},
        {METRIC_SWITCH_TIME, "that it switched (feature 'switch')"},
        {METRIC_STREAM_GAP, "the events of streams (feature 'streams')"},
        {METRIC_STREAM_LOST, "the events of streams (feature 'streams')"},
        {METRIC_STREAM_DUPLICATED, "the events of streams (feature 'streams')"},
        {METRIC_STREAM_SWITCHOVER, "the events of streams (feature 'streams')"},
    };

    for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
        if (words[i].metric == metric) {
            return words[i].text;
        }
    }
    return nullptr;
}

bool verdict_is_visitor(const struct scenario *scenario)
{
    return scenario_client_is_external(&scenario->client) && scenario->client.exec_here;
}

/* Any client shows how long callers were hurt. Such a bound must not vanish while they may have
   been hurt for longer. */
static bool may_be_missed(nanos downtime, nanos slow, const struct expectation *bound)
{
    bool is_time_of_harm = bound->metric == METRIC_SWITCHOVER || bound->metric == METRIC_OUTAGE ||
                           bound->metric == METRIC_WORST_LATENCY;

    /* Downtime lacks the callers at the end of a freeze, who were not yet slow. */
    return is_time_of_harm && verdict_is_upper_bound(bound) && downtime > 0 &&
           downtime + slow > bound->limit;
}

const char *verdict_set_aside(struct arena *arena, const struct scenario *scenario, nanos downtime,
                              struct expectation_result *result)
{
    if (!verdict_is_visitor(scenario) || result->verdict != VERDICT_INCONCLUSIVE ||
        result->reason != REASON_NOT_MEASURED || result->is_unearned ||
        may_be_missed(downtime, scenario->traffic.slow, result->expectation)) {
        return nullptr;
    }
    if (result->expectation->metric == METRIC_LOST && scenario->verify.enabled) {
        return nullptr; /* The nodes are asked for that, not the client. */
    }
    const struct expectation *expectation = result->expectation;
    const char *word = missing_word(expectation->metric);

    result->verdict = VERDICT_SKIPPED;
    result->reason = REASONS;
    /* Whoever writes a register asks for its figures. */
    bool is_of_register =
        scenario->registers.enabled &&
        (expectation->metric == METRIC_LOST || metric_is_of_register(expectation->metric));
    if (!is_of_register && scenario->ask_count > 0 && !asks_by_name(scenario, expectation->name)) {
        return nullptr;
    }
    return word == nullptr
               ? arena_printf(arena, "it asks for '%s': %s", expectation->name, result->why)
               : arena_printf(arena, "it asks for '%s', for which the client would have to tell %s",
                              expectation->name, word);
}

static bool hears_of_cancels(const struct journal *journal)
{
    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->kind == EVENT_CLIENT) {
            return (event->program.features & CLIENT_FEATURE_CANCEL) != 0;
        }
    }
    return false;
}

/* On how many occasions has the client failed or repeated requests that this fault met? */
static size_t count_impatience(const struct measurement *measurement,
                               const struct fault_record *fault)
{
    size_t count = 0;
    nanos last = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *request = &measurement->requests[i];
        if (request->due < fault->cleared && request->ended > fault->applied &&
            (request->failed || request->attempts > 1) &&
            (count == 0 || request->ended - last > ONE_OCCASION)) {
            count++;
            last = request->ended;
        }
    }
    return count;
}

/* Whether a client doubles writes when it has waited long enough shows only if it has. The faults
   of a scenario are made for the limits that it passes as options. */
static const char *why_too_patient(const struct review *review)
{
    const struct scenario *scenario = review->scenario;
    bool asks_for_duplicates = asks_by_name(scenario, "duplicates");

    for (size_t i = 0; asks_for_duplicates && i < review->measurement->fault_count; i++) {
        const struct fault_record *record = &review->measurement->faults[i];
        const struct fault *fault = &scenario->faults[record->fault];
        bool is_wait = fault->kind == FAULT_PAUSE || fault->kind == FAULT_SLOW;
        if (is_wait && record->met_request) {
            size_t needed = fault->kind == FAULT_SLOW ? SLOW_OCCASIONS_MIN : 1;
            return count_impatience(review->measurement, record) >= needed
                       ? nullptr
                       : arena_printf(review->arena,
                                      "the client sat out '%s': it would have to give up or hedge "
                                      "as soon as its options say",
                                      fault->id);
        }
    }
    return nullptr;
}

/* Where events name no node, a stream shows that it was met by moving or waiting. */
static bool asks_for_streams_unmet(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    bool asks = false;

    for (size_t i = 0; i < review->scenario->ask_count; i++) {
        asks |= text_has_prefix(review->scenario->asks[i], "stream_");
    }
    for (size_t i = 0; asks && i < measurement->fault_count; i++) {
        if (measurement->faults[i].met_stream ||
            (!measurement->are_feeders_known &&
             measurement->faults[i].stream_hold_up >= VERDICT_BLINK_NS)) {
            return false;
        }
    }
    return asks && measurement->fault_count > 0;
}

const char *verdict_why_visitor_is_untried(const struct review *review)
{
    const struct scenario *scenario = review->scenario;

    if (!verdict_is_visitor(scenario)) {
        return nullptr;
    }
    if (scenario->traffic.cancel_ppm > 0 && scenario->fault_count == 0 &&
        !hears_of_cancels(review->journal)) {
        return "its callers give up, which the client would have to hear of (feature 'cancel')";
    }
    if (asks_by_name(scenario, "herd")) {
        return "it asks for 'herd', and nobody sees the health checks of a program";
    }
    /* A scenario of the gate aims at where the built-in client is. This one may be elsewhere. */
    if (!review->measurement->met_nobody && asks_for_streams_unmet(review)) {
        return "no fault met a stream of this client, which would have to open it at the first "
               "node";
    }
    return scenario->ask_count > 0 && review->measurement->met_nobody
               ? "no fault met a caller of this client, which would have to begin with the first "
                 "node, or to take turns"
               : why_too_patient(review);
}

void verdict_set_all_aside(struct run_result *run)
{
    for (size_t i = 0; i < run->result_count; i++) {
        run->results[i].verdict = VERDICT_SKIPPED;
        run->results[i].reason = REASONS;
        run->results[i].why = nullptr;
    }
    run->verdict = VERDICT_SKIPPED;
}
