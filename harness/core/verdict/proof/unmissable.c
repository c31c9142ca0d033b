/* Could anything have raised the counts that are bounded? docs/metrics.md, "When a run may
   pass". */
#include "core/verdict/proof/proof.h"

static bool has_any_failed(const struct measurement *measurement)
{
    for (size_t i = 0; i < measurement->request_count; i++) {
        if (measurement->requests[i].failed) {
            return true;
        }
    }
    return false;
}

static bool was_any_given_up(const struct review *review)
{
    for (size_t node = 0; node < review->scenario->node_count; node++) {
        const struct node_measurement *seen = &review->measurement->nodes[node];
        for (size_t i = 0; i < seen->believed_count; i++) {
            if (seen->believed[i].state == BELIEF_FAILED) {
                return true;
            }
        }
    }
    return false;
}

const char *verdict_why_unmissable(const struct review *review, enum metric metric)
{
    if (metric == METRIC_DUPLICATES && !measure_has_single_writes(&review->scenario->traffic)) {
        return "every request may be repeated, so 'duplicates' says nothing; add a POST to "
               "'traffic.requests'";
    }
    if (metric == METRIC_WRONG_ERRORS && !has_any_failed(review->measurement)) {
        return "no caller was told any error, so 'wrong_errors' says nothing; let all nodes fail, "
               "each in another way";
    }
    if (metric == METRIC_KNOWN_BAD && !was_any_given_up(review)) {
        return "the client gave up no node, so 'known_bad' says nothing; add a fault that it "
               "notices, such as 'hang'";
    }
    return nullptr;
}

const char *verdict_only_unmissable(const struct review *review)
{
    const struct scenario *scenario = review->scenario;
    const char *text = nullptr;

    for (size_t i = 0; i < scenario->expectation_count; i++) {
        enum metric metric = scenario->expectations[i].metric;
        const char *why = verdict_why_unmissable(review, metric);
        if (metric == METRIC_FAILED_REQUESTS && review->measurement->request_count == 0) {
            text = "no request could have failed, as there are only streams; add to expect: "
                   "'stream_gap: < 5s'";
        } else if (why != nullptr) {
            text = why;
        } else if (metric != METRIC_REQUESTS &&
                   (metric != METRIC_LOST || measure_has_writes(&scenario->traffic))) {
            return nullptr;
        }
    }
    return text;
}
