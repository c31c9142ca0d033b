/* What a pass leaves open about the entries of the mix: answers that are no failure and yet served
   nobody. */
#include "base/status_line.h"
#include "core/verdict/proof/proof.h"

/* The honest share of 404 that the rules reckon with is half of that. */
enum { REFUSED_PERCENT = 20 };

struct entry_tally {
    size_t answers;
    size_t refused;
    size_t served_since; /* the first fault */
    size_t sent_on_since;
    size_t unconfirmed;
    size_t taken;
    size_t unseen_since;
};

static struct entry_tally count_answers(const struct measurement *measurement, size_t mix)
{
    struct entry_tally tally = {.answers = 0};

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (record->mix == mix) {
            bool is_served_since = record->success && record->due > measurement->first_fault;
            tally.answers += record->success || record->answered_4xx;
            tally.refused += record->answered_4xx;
            tally.unconfirmed += record->write_fate == WRITE_UNCONFIRMED;
            tally.taken += record->write_fate == WRITE_TAKEN;
            tally.unseen_since += is_served_since && record->write_fate == WRITE_UNSEEN;
            tally.served_since += is_served_since;
            tally.sent_on_since += is_served_since && status_asks_to_resend(record->status);
        }
    }
    return tally;
}

static void note_refusals(const struct review *review, struct run_result *run,
                          struct entry_tally tally, const char *whom)
{
    if (!verdict_is_bounded(review, METRIC_ANSWERED_4XX, DISTURBANCE_NONE)) {
        reason_list_add(&run->notes, review->arena, REASONS, "mix",
                        arena_printf(review->arena,
                                     "%zu of %zu answers to %s were 4xx, which fail nobody "
                                     "unless the request says what is 'right'",
                                     tally.refused, tally.answers, whom));
    }
}

static bool is_often_refused(struct entry_tally tally)
{
    return tally.refused >= QUIET_REQUESTS && tally.refused * 100 > tally.answers * REFUSED_PERCENT;
}

void verdict_note_entries(const struct review *review, struct run_result *run)
{
    const struct traffic *traffic = &review->scenario->traffic;
    struct entry_tally others = {.answers = 0};

    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        const struct traffic_request *entry = &traffic->requests[mix];
        const char *method = http_method_word(entry->method);
        struct entry_tally tally = count_answers(review->measurement, mix);
        if (is_often_refused(tally)) {
            note_refusals(review, run, tally,
                          arena_printf(review->arena, "%s %s", method, entry->path));
        } else {
            others.answers += tally.answers;
            others.refused += tally.refused;
        }
        /* What stubs take is in their logs, and counts in `lost`. */
        if (tally.taken > 0 && !scenario_has_node(review->scenario, NODE_STUB)) {
            tally.unconfirmed += tally.unseen_since;
        }
        if (tally.unconfirmed > 0) {
            reason_list_add(&run->notes, review->arena, REASONS, "mix",
                            arena_printf(review->arena,
                                         "no node was seen to take %zu of the acknowledged %s %s; "
                                         "'verify' can tell whether they were kept",
                                         tally.unconfirmed, method, entry->path));
        }
        if (method_is_write(entry->method) && tally.served_since > 0 &&
            tally.sent_on_since == tally.served_since) {
            reason_list_add(
                &run->notes, review->arena, REASONS, "mix",
                arena_printf(review->arena,
                             "since the first fault each %s %s was redirected, and none followed; "
                             "a client program that follows shows whether any node takes them",
                             method, entry->path));
        }
    }
    if (is_often_refused(others)) {
        note_refusals(review, run, others, "several entries together");
    }
}
