/* Events that come, but late or of another sort, keep every bound on silence. Did a stream have
   such? docs/metrics.md, "Streams". */
#include "core/verdict/proof/proof.h"

bool verdict_is_lag_long(struct lag lag)
{
    return lag.most > VERDICT_PATIENCE_NS || lag.at_end > 2 * NANOS_PER_S;
}

const char *verdict_lag(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    if (!verdict_is_lag_long(measurement->streams.lag)) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "%s fell at least %s behind its pace, which no bound "
                        "on silence or waiting shows; if it may be so slow, %s",
                        review->scenario->client.page.given ? "the figure" : "a stream",
                        verdict_nanos_text(review->arena, measurement->streams.lag.most),
                        review->scenario->client.page.given
                            ? "lengthen 'every'"
                            : "give it that 'interval', and 'messages: any'");
}

/* Returns the bound that was kept only by that padding, or nullptr. Sets the wait that misses it.
 */
static const struct expectation *kept_by(const struct review *review, struct padding padding,
                                         nanos *ret_wait)
{
    /* A silence of that length would have moved `switchover`. */
    bool would_disturb =
        padding.gap > review->scenario->traffic.slow + verdict_longest_interval(review->scenario) &&
        !verdict_is_bounded(review, METRIC_STREAM_GAP, DISTURBANCE_NONE);

    for (size_t i = 0; i < review->scenario->expectation_count; i++) {
        const struct expectation *bound = &review->scenario->expectations[i];
        bool is_gap = bound->metric == METRIC_STREAM_GAP;
        bool is_of_all =
            (verdict_speaks_for_all_faults(review, bound) || review->scenario->fault_count == 1) &&
            (bound->pooled == POOLED_NONE || bound->pooled == POOLED_MAX);
        nanos wait = is_gap ? padding.gap : padding.put_off;
        bool is_switchover = bound->metric == METRIC_STREAM_SWITCHOVER ||
                             (bound->metric == METRIC_SWITCHOVER && would_disturb);
        if ((is_gap || is_switchover) && is_of_all && verdict_is_upper_bound(bound) &&
            wait > bound->limit && verdict_judge_in_run(review, bound).verdict == VERDICT_PASS) {
            *ret_wait = wait;
            return bound;
        }
    }
    return nullptr;
}

static const char *padded_text(const struct review *review)
{
    const struct stream_oddities *streams = &review->measurement->streams;
    nanos wait = 0;
    const struct expectation *bound = kept_by(review, streams->by_other_kinds, &wait);

    if (bound != nullptr) {
        return arena_printf(review->arena,
                            "a stream had none of its usual events for %s, and kept '%s' only "
                            "by messages of another kind; if these are no greetings or signs "
                            "of life, add to the stream: 'messages: any'",
                            verdict_nanos_text(review->arena, wait), bound->name);
    }
    bound = kept_by(review, streams->by_repeats, &wait);
    return bound == nullptr
               ? nullptr
               : arena_printf(
                     review->arena,
                     "a stream had no new event for %s, and kept '%s' only by numbers that it "
                     "had had; if each node counts for itself, add to the stream: 'messages: any'",
                     verdict_nanos_text(review->arena, wait), bound->name);
}

static const char *errors_text(const struct review *review)
{
    const struct stream_oddities *streams = &review->measurement->streams;

    if (streams->has_only_erred) {
        return "a stream brought errors from its start, and never a true event; see the log of its "
               "node, or if errors are what it is for, add to it: 'messages: any'";
    }
    if (streams->lost_to_errors > 0) {
        return arena_printf(review->arena,
                            "since the fault, errors have come under the numbers of %llu events, "
                            "which 'stream_lost' does not count; if errors are what the stream is "
                            "for, add to it: 'messages: any'",
                            (unsigned long long)streams->lost_to_errors);
    }
    return streams->keeps_erring ? "a stream tells more errors than before the fault, "
                                   "up to the end; if it may, add to it: 'messages: any'"
                                 : nullptr;
}

/* Names lost events that `stream_lost` does not count, unless its budget has room for them. */
static const char *uncounted_loss_text(const struct review *review)
{
    const struct stream_oddities *streams = &review->measurement->streams;
    const struct expectation *bound =
        verdict_tightest_bound(review, METRIC_STREAM_LOST, DISTURBANCE_NONE);
    const int64_t uncounted = streams->lost_to_other_kinds + streams->outstanding;
    const struct figure lost =
        figure_of(review->measurement->metrics[METRIC_STREAM_LOST].value + uncounted);

    if (uncounted == 0 ||
        (bound != nullptr && verdict_shortfall(lost, bound->comparison, bound->limit) <= 0)) {
        return nullptr;
    }
    if (streams->outstanding > 0) {
        return arena_printf(
            review->arena,
            "heartbeats told the numbers of %lld events that had not come by the end, "
            "which 'stream_lost' does not count; a longer 'duration' tells whether they do",
            (long long)streams->outstanding);
    }
    return arena_printf(
        review->arena,
        "with a fault, messages of a new kind came under the numbers of %lld events, "
        "which 'stream_lost' does not count; if these are events, and no markers "
        "of a gap, add to the stream: 'messages: any'",
        (long long)streams->lost_to_other_kinds);
}

static const char *unsurvived_text(const struct review *review)
{
    const struct fault_record *record = review->measurement->streams.unsurvived;

    return record == nullptr
               ? nullptr
               : arena_printf(review->arena,
                              "a stream had events up to fault '%s', and only heartbeats or a "
                              "greeting since; a longer 'duration' tells whether they come again, "
                              "or if they need not, add to the stream: 'messages: any'",
                              review->scenario->faults[record->fault].id);
}

/* The wait for an event that was overtaken is in no figure, since others came meanwhile. */
static const char *order_text(const struct review *review)
{
    const struct stream_oddities *streams = &review->measurement->streams;
    const struct expectation *bound =
        verdict_tightest_bound(review, METRIC_STREAM_GAP, DISTURBANCE_NONE);

    if (streams->overtaken_for > (bound != nullptr ? bound->limit : VERDICT_PATIENCE_NS)) {
        return arena_printf(review->arena,
                            "an event of a stream came %s after a later one; a node has to send "
                            "what was missed before what is new, or else 'stream_gap' has to allow "
                            "that wait",
                            verdict_nanos_text(review->arena, streams->overtaken_for));
    }
    return streams->out_of_order == 0
               ? nullptr
               : arena_printf(review->arena,
                              "since the fault %llu of the events of streams came after later "
                              "ones; if callers sort them, add to the stream: 'order: any'",
                              (unsigned long long)streams->out_of_order);
}

/* Only numbers on both sides of a fault tell what it did to the events between them. */
static const char *unspanned_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    bool is_first = true;

    if (!verdict_is_bounded(review, METRIC_STREAM_LOST, DISTURBANCE_NONE) &&
        !verdict_is_bounded(review, METRIC_STREAM_DUPLICATED, DISTURBANCE_NONE)) {
        return nullptr;
    }
    for (size_t i = 0; measurement->streams.has_numbers && i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        const struct fault *fault = &review->scenario->faults[record->fault];
        if (!record->was_active || scenario_fault_is_slight(review->scenario, fault)) {
            continue;
        }
        bool is_early = record->applied < measurement->streams.numbered_from;
        bool needs_sequel = is_first || (record->met_stream &&
                                         record->applied < measurement->traffic_end - QUIET_NS);
        is_first = false;
        if (is_early || (needs_sequel && record->applied > measurement->streams.numbered_until)) {
            return arena_printf(review->arena,
                                "a stream had no event with a number %s fault '%s', so nobody "
                                "knows whether that lost or repeated any; lengthen '%s'",
                                is_early ? "before" : "after", fault->id,
                                is_early ? "warmup" : "duration");
        }
    }
    return nullptr;
}

static const char *other_messages_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    if (measurement->streams.ends_unnumbered ||
        measurement->streams.unnumbered > VERDICT_PATIENCE_NS) {
        return "the events of a stream had numbers, and then for long they had none; if "
               "these are no errors or signs of life, add to the stream: 'messages: any'";
    }
    if (measurement->streams.ends_strange || measurement->streams.strange > VERDICT_PATIENCE_NS) {
        return arena_printf(
            review->arena,
            "for %s a stream brought little but messages of a kind that was not usual before; if "
            "these are no errors or signs of life, add to the stream: 'messages: any'",
            verdict_nanos_text(review->arena, measurement->streams.strange));
    }
    if (measurement->opened_other_feed) {
        return "since the fault the client has opened a stream at another path than was ordered, "
               "or "
               "without its query; see how it builds the address of the next node";
    }
    if (measurement->streams.has_lost_a_kind) {
        return "a kind of message that a stream had often has not come since a fault, and what "
               "goes on may be only signs of life; if that is meant, add to the stream: 'messages: "
               "any'";
    }
    if (measurement->streams.is_crowded_out) {
        return "since a fault, messages of a new kind stand in for half of a stream's events, or "
               "more; if these are no errors or signs of life, add to the stream: 'messages: any'";
    }
    if (measurement->streams.of_the_gone > 0) {
        return arena_printf(review->arena,
                            "the client told %llu events of streams from nodes that were killed or "
                            "frozen; it has to tell only what came, and in 'node' from where",
                            (unsigned long long)measurement->streams.of_the_gone);
    }
    if (measurement->streams.has_gone_past_the_wire) {
        return "events went on while the port of their node was cut off, so the stream lies on "
               "another one, which that fault spares; try it with 'pause' or 'kill'";
    }
    if (measurement->streams.has_run_dry) {
        return "a stream had events up to the first fault, and only heartbeats since; a longer "
               "'warmup' tells whether that is usual";
    }
    if (measurement->streams.is_only_greeted) {
        return "a stream was opened again and again, and brought events only at first; "
               "see whether the node sends nothing but a greeting";
    }
    if (measurement->streams.has_stand_ins) {
        return "since the fault, errors or heartbeats in a row have taken the numbers of a "
               "stream's events, which may be lost; if they count as events, add to the stream: "
               "'messages: any'";
    }
    return nullptr;
}

static const char *siblings_text(const struct review *review)
{
    const struct traffic_stream *entry = review->measurement->streams.unlike_each_other;

    return entry == nullptr
               ? nullptr
               : arena_printf(review->arena,
                              "one stream of %s never had a message like those of another; "
                              "see whether each node has its source, or if they may differ, "
                              "add to the stream: 'messages: any'",
                              entry->path);
}

const char *verdict_poor_events(const struct review *review)
{
    static const char *(*const ways[])(const struct review *) = {
        other_messages_text, padded_text,     errors_text, uncounted_loss_text, order_text,
        unspanned_text,      unsurvived_text, verdict_lag, siblings_text,
    };
    const char *text = nullptr;

    for (size_t i = 0; text == nullptr && i < sizeof(ways) / sizeof(ways[0]); i++) {
        text = ways[i](review);
    }
    return text;
}
