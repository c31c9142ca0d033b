/* Was anybody harmed in a way that no expectation bounds?

   A scenario that says only `worst_latency: < 1s` has not asked whether anybody was served. Kill
   every node, and 1,600 of 2,000 requests are refused within 2 ms: the bound is kept, and yet this
   must be no pass. So each way to harm callers has metrics that bound it (bounds.c). If callers
   were harmed and none of these stands in `expect`, the run is no pass, and the reason names the
   line that is missing:

     harm                                                     bounded by
     another body than the node sent, lost or double writes   corrupted, lost, duplicates
     failures: avoidable ones, and those in dark time         failed_requests, unavoidable
     callers who gave up unserved                             cancelled
     one caller waited for more than 5 s, or one in ten did   latency.max and its like
     a stream that said nothing for more than 5 s             stream_gap

   Where the scenario expects nothing at all, nothing is judged. docs/metrics.md, "When a run may
   pass", has the whole table. */
#include "core/stats.h"
#include "core/verdict/proof/proof.h"
#include "core/verdict/register.h"
#include "scenario/rate.h"

#include <string.h>

/* Proposes a limit: what was seen and a tenth more, rounded up to two digits. */
static unsigned long long budget_for(uint64_t seen)
{
    unsigned long long budget = seen + seen / 10;
    unsigned long long grain = 1;

    while (budget / grain >= 100) {
        grain *= 10;
    }
    return (budget + grain - 1) / grain * grain;
}

static const char *budget_line(struct arena *arena, enum metric metric, uint64_t seen)
{
    return arena_printf(arena, "'%s: at most %llu'", metric_word(metric), budget_for(seen));
}

const char *verdict_offer_for_all_runs(struct arena *arena, const struct scenario_result *result,
                                       const struct run_result *run, const char *text)
{
    static const enum metric counts[] = {METRIC_FAILED_REQUESTS, METRIC_UNAVOIDABLE,
                                         METRIC_CANCELLED};

    for (size_t i = 0; i < sizeof counts / sizeof counts[0]; i++) {
        int64_t most = run->measurement.metrics[counts[i]].value;
        const char *line = strstr(text, budget_line(arena, counts[i], (uint64_t)most));
        if (line == nullptr) {
            continue;
        }
        for (size_t k = 0; k < result->run_count; k++) {
            int64_t seen = result->runs[k].measurement.metrics[counts[i]].value;
            most = verdict_run_counts(&result->runs[k]) && seen > most ? seen : most;
        }
        return arena_printf(arena, "%.*s%s", (int)(line - text), text,
                            budget_line(arena, counts[i], (uint64_t)most));
    }
    return text;
}

static const char *count_text(const struct review *review, uint64_t count, const char *what,
                              enum metric metric)
{
    /* The figure may count more than those whom nothing bounds, and the limit has to hold. */
    uint64_t all = (uint64_t)review->measurement->metrics[metric].value;

    return arena_printf(review->arena,
                        "%llu of %zu requests %s, and nothing bounds that; if it is allowed, add "
                        "to expect: %s",
                        (unsigned long long)count, review->measurement->request_count, what,
                        budget_line(review->arena, metric, all > count ? all : count));
}

/* ---- Failures ---- */

/* Is that moment part of the gap, and does the scenario bound that as an outage? A node that ends
   or starts may fail a few requests just before the gap, or just after it. That margin is not for
   the gaps that chance leaves in the midst of a fault that fails a share. */
static bool is_bounded_by(const struct review *review, struct gap gap, nanos margin, nanos at)
{
    for (uint32_t k = 0; k < review->measurement->disturbance_count; k++) {
        const struct disturbance *disturbance = &review->measurement->disturbances[k];
        bool is_at_onset =
            disturbance->onset >= gap.from - margin && disturbance->onset <= gap.to + margin;
        if (disturbance->was_active && (is_at_onset || (gap.from <= at && at <= gap.to)) &&
            disturbance->onset <= gap.to + review->scenario->traffic.slow &&
            disturbance->end >= gap.from && verdict_is_bounded(review, METRIC_OUTAGE, k)) {
            return true;
        }
    }
    return false;
}

/* Patience with slow answers is none with errors, so a long `slow` does not widen the margin. */
static bool is_in_bounded_outage(const struct review *review, const struct gaps *gaps, nanos at)
{
    nanos margin = nanos_min(review->scenario->traffic.slow, 500 * NANOS_PER_MS);

    for (size_t i = 0; i < gaps->count && gaps->items[i].from - margin <= at; i++) {
        if (gaps->items[i].to + margin >= at && is_bounded_by(review, gaps->items[i], margin, at)) {
            return true;
        }
    }
    return false;
}

static bool was_any_served(const struct measurement *measurement, nanos from, nanos to)
{
    for (size_t i = 0; i < measurement->request_count && measurement->requests[i].due < to; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->success && record->due > from && record->ended < to) {
            return true;
        }
    }
    return false;
}

/* A quick restart fails too few callers for a gap. Is that moment in a dark time that is shorter
   than a gap, and than the bound on `outage`? Reads that were served meanwhile would keep that
   short; only at the very end may callers be served before our own question is. */
static bool is_in_brief_outage(const struct review *review, nanos at)
{
    const struct disturbance *all = review->measurement->disturbances;

    for (uint32_t k = 1; k < review->measurement->disturbance_count; k++) {
        if (all[k].kind != DISTURBANCE_RECOVERY || at < all[k - 1].onset || at > all[k].onset) {
            continue;
        }
        const struct expectation *bound = verdict_tightest_bound(review, METRIC_OUTAGE, k);
        nanos length = all[k].onset - all[k - 1].onset;
        return bound != nullptr && length <= bound->limit &&
               verdict_is_bounded(review, METRIC_OUTAGE, k) &&
               length <=
                   rate_span(&review->scenario->traffic, at, QUIET_REQUESTS) + VERDICT_BLINK_NS &&
               !was_any_served(review->measurement, all[k - 1].onset,
                               all[k].onset - VERDICT_BLINK_NS);
    }
    return false;
}

static const char *avoidable_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    uint64_t count = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        count += record->failed && !record->unavoidable &&
                 !verdict_is_bounded(review, METRIC_FAILED_REQUESTS,
                                     verdict_judged_in(measurement, record));
    }
    return count == 0 ? nullptr : count_text(review, count, "failed", METRIC_FAILED_REQUESTS);
}

static const char *unavoidable_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    struct gaps gaps = {.items = nullptr};
    uint64_t count = 0;

    if (verdict_is_bounded(review, METRIC_UNAVOIDABLE, DISTURBANCE_NONE)) {
        return nullptr;
    }
    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (!record->failed || !record->unavoidable) {
            continue;
        }
        if (gaps.items == nullptr) {
            gaps = verdict_find_gaps(review);
        }
        count += !is_in_bounded_outage(review, &gaps, record->ended) &&
                 !is_in_brief_outage(review, record->ended);
    }
    return count == 0
               ? nullptr
               : count_text(review, count, "failed while no node could answer them, or just after",
                            METRIC_UNAVOIDABLE);
}

static bool are_all_unserved_bounded(const struct review *review)
{
    return verdict_is_bounded(review, METRIC_DOWNTIME, DISTURBANCE_NONE) ||
           verdict_is_bounded(review, METRIC_SUCCESSES, DISTURBANCE_NONE) ||
           verdict_is_bounded(review, METRIC_SUCCESS_RATIO, DISTURBANCE_NONE);
}

static const char *failures_text(const struct review *review)
{
    if (are_all_unserved_bounded(review)) {
        return nullptr;
    }
    const char *text = avoidable_text(review);
    return text != nullptr ? text : unavoidable_text(review);
}

/* ---- The other ways ---- */

/* A caller who gives up soon, while nothing is wrong, has changed their mind. One who had waited
   for longer than `slow` was not served, and neither was one who gave up in a disturbance. */
static bool has_given_up(const struct measurement *measurement, const struct request_record *record)
{
    bool is_in_disturbance = verdict_judged_in(measurement, record) != DISTURBANCE_NONE;

    return record->cancelled && record->ended >= measurement->usual_until &&
           (record->disturbed || record->unavoidable || is_in_disturbance);
}

/* Did all callers of an entry of the mix give up, so that nobody knows whether it is served? */
static bool is_an_entry_given_up(const struct review *review)
{
    for (size_t mix = 0; mix < review->scenario->traffic.request_count; mix++) {
        size_t count = 0;
        bool has_any_stayed = false;
        for (size_t i = 0; !has_any_stayed && i < review->measurement->request_count; i++) {
            const struct request_record *record = &review->measurement->requests[i];
            count += record->mix == mix;
            has_any_stayed = record->mix == mix && !record->cancelled;
        }
        if (!has_any_stayed && count >= QUIET_REQUESTS) {
            return true;
        }
    }
    return false;
}

static const char *giving_up_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    uint64_t all = 0;
    uint64_t count = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        all += measurement->requests[i].cancelled;
        count += has_given_up(measurement, &measurement->requests[i]);
    }
    if (all > measurement->request_count / 2 || is_an_entry_given_up(review)) {
        count = all; /* most callers do not just change their mind */
    } else if (count == 0) {
        /* More load or an order to the client opens no disturbance. */
        count = verdict_gave_up_more(review, 0, NANOS_NEVER);
        count = count > 0 ? count : verdict_gave_up_in_a_burst(review);
    }
    return count == 0 || verdict_is_bounded(review, METRIC_CANCELLED, DISTURBANCE_NONE)
               ? nullptr
               : count_text(review, count, "were given up by callers who were not served",
                            METRIC_CANCELLED);
}

static bool are_4xx_bounded(const struct review *review)
{
    return are_all_unserved_bounded(review) ||
           verdict_is_bounded(review, METRIC_ANSWERED_4XX, DISTURBANCE_NONE);
}

/* A kill makes for a single retry, which is too few to show among the kinds of answers. */
static const char *spoiled_retry_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    bool *is_usual = ARENA_ARRAY(review->arena, bool, review->scenario->traffic.request_count + 1);

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->answered_4xx && record->ended < measurement->first_fault) {
            is_usual[record->mix] = true;
        } else if (record->answered_4xx && record->altered && !is_usual[record->mix] &&
                   !are_4xx_bounded(review)) {
            return arena_printf(
                review->arena,
                "a request reached its node otherwise than before the fault, and got %u; see what "
                "a retry does to its method, path, query, body or 'Authorization', or, if that is "
                "allowed, add to expect: 'answered_4xx: at most %lld'",
                (unsigned)record->status,
                (long long)measurement->metrics[METRIC_ANSWERED_4XX].value);
        }
    }
    return nullptr;
}

/* Where no request reached a node, even a usual 4xx stands in for one. */
static const char *disguised_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    unsigned long long count = 0;
    unsigned status = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->disguised || (record->answered_4xx && record->disturbance != DISTURBANCE_NONE &&
                                  measurement->disturbances[record->disturbance].unreached)) {
            status = count++ == 0 ? record->status : status;
        }
    }
    if (count == 0 || are_4xx_bounded(review)) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "%llu %s a 4xx (%u) that no node gave; to count that as failed, say at the "
                        "request: 'right: {status: 200}'; if it is allowed, add to expect: "
                        "'answered_4xx: at most %lld'",
                        count, count == 1 ? "caller got" : "callers got", status,
                        (long long)measurement->metrics[METRIC_ANSWERED_4XX].value);
}

/* A fault changed bytes of answers, and nobody can compare the bodies with what the node had sent.
   `right` does not help: it looks at a few bytes of each. */
static const char *damage_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    if (measurement->streams.unproven > 0) {
        return arena_printf(
            review->arena,
            "streams took %llu events for good while 'corrupt' changed bytes, and nobody knows "
            "whether these were whole; try streams with another fault, such as 'reset'",
            (unsigned long long)measurement->streams.unproven);
    }
    return measurement->unproven_bodies == 0 ||
                   measurement->metrics[METRIC_CORRUPTED].state != FIGURE_ABSENT
               ? nullptr
               : arena_printf(
                     review->arena,
                     "%llu caller%s took a body for good while 'corrupt' changed bytes, and "
                     "nobody got the same before; if these were whole, show it "
                     "with answers that never change (a client program tells 'body_sha256')",
                     (unsigned long long)measurement->unproven_bodies,
                     measurement->unproven_bodies == 1 ? "" : "s");
}

static const char *accompanied_text(const struct review *review)
{
    unsigned long long count = review->measurement->accompanied_writes;

    return count == 0 ? nullptr
                      : arena_printf(review->arena,
                                     "under the number of %llu write%s stubs executed another one, "
                                     "which may be a copy; if it is an audit or the like, send it "
                                     "without X-Request-Id and Bascule-Request-Id",
                                     count, count == 1 ? "" : "s");
}

static const char *sent_twice_text(const struct review *review)
{
    unsigned long long count = review->measurement->writes_sent_twice;

    return count == 0 ? accompanied_text(review)
                      : arena_printf(review->arena,
                                     "%llu write%s reached the nodes twice, and may have been "
                                     "executed twice; if that does no harm, say so at the request: "
                                     "'idempotent: true'; a node that passes writes on, or a "
                                     "gateway with writes of its own, has to drop "
                                     "X-Request-Id and Bascule-Request-Id",
                                     count, count == 1 ? "" : "s");
}

static const char *unnumbered_text(const struct review *review)
{
    unsigned long long count = review->measurement->unnumbered_writes;

    return count == 0
               ? nullptr
               : arena_printf(review->arena,
                              "at least %llu writes reached a node without their number, and may "
                              "have been executed twice; pass X-Request-Id or Bascule-Request-Id "
                              "on with each attempt",
                              count);
}

const char *verdict_uncounted_duplicates(const struct review *review)
{
    const char *text = sent_twice_text(review);

    return text != nullptr ? text : unnumbered_text(review);
}

/* Returns the earlier text, if there is one, or else one for a count that nothing bounds. */
static const char *or_count_text(const char *earlier, const struct review *review,
                                 enum metric metric, const char *what)
{
    struct figure figure = review->measurement->metrics[metric];

    if (earlier != nullptr || figure.state != FIGURE_VALUE || figure.value <= 0 ||
        verdict_is_bounded(review, metric, DISTURBANCE_NONE)) {
        return earlier;
    }
    return arena_printf(review->arena, "%lld %s; add to expect: '%s: 0'", (long long)figure.value,
                        what, metric_word(metric));
}

const char *verdict_hidden_damage(const struct review *review)
{
    const char *text = verdict_register_harm(review);

    text = or_count_text(text, review, METRIC_CORRUPTED,
                         "callers got another body than the node had sent");
    text =
        or_count_text(text, review, METRIC_LOST, "callers were told of a success that no node has");
    text = or_count_text(text, review, METRIC_DUPLICATES,
                         "callers had their write executed more than once");
    text = text != nullptr ? text : sent_twice_text(review);
    if (text == nullptr && review->measurement->damaged_at_stubs > 0) {
        text = arena_printf(
            review->arena,
            "stubs executed %llu of the writes twice, or acknowledged them without executing "
            "them; 'duplicates' and 'lost' can bound that where all nodes are stubs",
            (unsigned long long)review->measurement->damaged_at_stubs);
    }
    return text;
}

/* The few callers whom a relay has reset may have been given an excuse for that, or sent on in
   another form. No reset explains the success of a write that the nodes have refused. */
const char *verdict_seen_by_relays(const struct review *review)
{
    const char *text = sent_twice_text(review);
    bool has_refused_write = false;
    size_t misled = review->measurement->crossed_answers + review->measurement->spliced_answers;

    for (size_t i = 0; i < review->measurement->request_count; i++) {
        const struct request_record *record = &review->measurement->requests[i];
        misled += record->made_up || record->altered || record->write_fate == WRITE_ONLY_READ;
        has_refused_write |= record->write_fate == WRITE_REFUSED;
    }
    if (text != nullptr || (misled < QUIET_REQUESTS && !has_refused_write)) {
        return text;
    }
    text = verdict_made_up_answers(review);
    return text != nullptr ? text : verdict_altered_requests(review);
}

static const char *events_text(const struct review *review)
{
    const char *text =
        or_count_text(nullptr, review, METRIC_STREAM_LOST, "events of streams were lost");

    return or_count_text(text, review, METRIC_STREAM_DUPLICATED,
                         "events of streams came more than once");
}

const char *verdict_hidden_harm(const struct review *review)
{
    static const char *(*const ways[])(const struct review *) = {
        verdict_hidden_damage,    events_text,         disguised_text,
        verdict_made_up_answers,  damage_text,         failures_text,
        giving_up_text,           verdict_hidden_wait, unnumbered_text,
        verdict_altered_requests, verdict_left_out,    verdict_diluted_downtime,
        verdict_hidden_outage,    spoiled_retry_text,
    };
    const char *text = nullptr;

    for (size_t i = 0; review->scenario->expectation_count > 0 && text == nullptr &&
                       i < sizeof(ways) / sizeof(ways[0]);
         i++) {
        text = ways[i](review);
    }
    return text;
}
