/* Did something before the nodes answer in their place, or ask them for something else? A cache may
   do so for reads, if the scenario says what their answers hold.

   docs/metrics.md, "Clients that the harness cannot look into". */
#include "core/verdict/proof/proof.h"

static bool is_of_no_node(const struct measurement *measurement,
                          const struct request_record *record)
{
    bool is_unreached = record->disturbance != DISTURBANCE_NONE &&
                        measurement->disturbances[record->disturbance].unreached;

    return record->success && (is_unreached || record->made_up);
}

/* How else may requests have come to a node without being seen? */
static const char *other_way(const struct review *review)
{
    const struct scenario *scenario = review->scenario;

    if (review->measurement->has_overdue_copies) {
        return " (a cache went without a new answer for longer than it used to)";
    }
    if (review->measurement->has_standing_answers) {
        return " (answers that used to change stayed the same, as an old copy or an excuse does)";
    }
    if (review->measurement->has_incomplete_answers) {
        return " (each used to take more answers of nodes than it got, so a part may be missing)";
    }
    if (!scenario_client_is_external(&scenario->client) &&
        review->measurement->requests[0].ended >= review->measurement->usual_until) {
        return " (the warm-up does not show that this is usual; a later first fault may)";
    }
    if (scenario_holds_bytes_back(scenario)) {
        return " (or they went past the fault, to a port that a node has told)";
    }
    return scenario_has_node(scenario, NODE_COMMAND)
               ? " (or they came to another address than '$(address)', where nobody watches)"
               : "";
}

/* Callers were told of a success, but no request reached a node. It may have come from a cache, or
   from a queue whose writes nobody will ever see. A program is told to ask the nodes, whatever
   services stand beside them. */
static const char *unreached_text(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic_request *entries = review->scenario->traffic.requests;
    bool is_program = review->scenario->client.profile == PROFILE_EXEC;
    unsigned long long count = 0;
    unsigned long long taken = 0;

    for (size_t i = 0; i < measurement->request_count; i++) {
        const struct request_record *record = &measurement->requests[i];
        if (is_of_no_node(measurement, record) &&
            (is_program || !scenario_right_reads_body(&entries[record->mix].right))) {
            count++;
            taken += record->write_fate == WRITE_TAKEN;
        }
    }
    if (count == 0) {
        return nullptr;
    }
    const char *how =
        taken * 2 > count
            ? arena_printf(review->arena,
                           "without the answer of a node, although nodes seem to have taken %llu "
                           "of these writes",
                           taken)
            : arena_printf(review->arena,
                           "while no request reached a node that could answer, or none gave that "
                           "answer%s",
                           other_way(review));

    return arena_printf(
        review->arena, "%llu %s told of a success %s; %s", count,
        count == 1 ? "caller was" : "callers were", how,
        is_program ? "the client has to tell what the nodes said"
                   : "if a cache or a queue may do that, say at the request how its answer ends, "
                     "and no other: 'right: {has: \"TEXT\"}' (a write needs 'verify' too)");
}

/* The right words do not make a write that no node took, unless somebody looks for it afterwards.
 */
static const char *untaken_write_text(const struct review *review)
{
    const struct scenario *scenario = review->scenario;

    for (size_t i = 0; i < review->measurement->request_count; i++) {
        const struct request_record *record = &review->measurement->requests[i];
        if (!is_of_no_node(review->measurement, record)) {
            continue;
        }
        const struct traffic_request *entry = &scenario->traffic.requests[record->mix];
        if (scenario_is_unchecked_write(scenario, entry)) {
            return arena_printf(
                review->arena,
                "callers of '%s %s' got a right answer that no node gave; if something keeps these "
                "writes for later, let 'verify' look for them",
                http_method_word(entry->method), entry->path);
        }
    }
    return nullptr;
}

static const char *swallowed_text(const struct review *review, enum write_fate fate,
                                  const char *how)
{
    const struct traffic_request *entry = nullptr;
    unsigned long long count = 0;

    for (size_t i = 0; i < review->measurement->request_count; i++) {
        const struct request_record *record = &review->measurement->requests[i];
        const struct traffic_request *own = &review->scenario->traffic.requests[record->mix];
        if (record->write_fate == fate && (entry == nullptr || entry == own)) {
            entry = own;
            count++;
        }
    }
    return entry == nullptr
               ? nullptr
               : arena_printf(review->arena,
                              "%llu %s of '%s %s' %s told of a success while %s; if it is "
                              "kept all the same, let 'verify' look for it",
                              count, count == 1 ? "caller" : "callers",
                              http_method_word(entry->method), entry->path,
                              count == 1 ? "was" : "were", how);
}

/* No line of the scenario makes these right. */
static const char *garbled_text(const struct review *review)
{
    unsigned long long spliced = review->measurement->spliced_answers;
    unsigned long long crossed = review->measurement->crossed_answers;

    if (spliced > 0) {
        return arena_printf(
            review->arena,
            "%llu %s longer than a whole one, or like none, after two nodes had begun to give "
            "it; who has passed on a part must break off, and not ask again",
            spliced, spliced == 1 ? "answer was" : "answers were each");
    }
    return crossed == 0
               ? nullptr
               : arena_printf(
                     review->arena,
                     "%llu %s the answer that a node gave for another path or user; look for a "
                     "connection that is used again after a timeout, or at the keys of a "
                     "cache",
                     crossed, crossed == 1 ? "caller got" : "callers got");
}

const char *verdict_refused_writes(const struct review *review)
{
    return swallowed_text(review, WRITE_REFUSED,
                          "the nodes gave that write nothing but errors or redirects, whatever "
                          "they said to other requests under its number");
}

const char *verdict_made_up_answers(const struct review *review)
{
    const char *text = garbled_text(review);

    text = text != nullptr ? text : verdict_refused_writes(review);
    text = text != nullptr ? text
                           : swallowed_text(review, WRITE_ONLY_READ,
                                            "only a GET came to the nodes in place of that write");
    text = text != nullptr ? text : unreached_text(review);
    return text != nullptr ? text : untaken_write_text(review);
}

/* A register judges its own answers, and its paths hold ids that each node chooses. A `field` is
   there whatever was asked, so only `has` can vouch for an answer. */
static unsigned long long count_altered(const struct review *review, bool with_has)
{
    unsigned long long count = 0;

    for (size_t i = 0; i < review->measurement->request_count; i++) {
        const struct request_record *record = &review->measurement->requests[i];
        const struct traffic_request *entry = &review->scenario->traffic.requests[record->mix];
        count += record->success && record->altered && entry->role == REGISTER_NO_ROLE &&
                 (entry->right.has != nullptr) == with_has;
    }
    return count;
}

const char *verdict_altered_requests(const struct review *review)
{
    unsigned long long count = count_altered(review, false);

    return count == 0
               ? nullptr
               : arena_printf(
                     review->arena,
                     "%llu %s node otherwise than before the fault: "
                     "by method, path, query, body or 'Authorization'; if that is right, "
                     "say at the request what only its own answer holds: 'right: {has: \"TEXT\"}'",
                     count, count == 1 ? "request reached its" : "requests reached their");
}

const char *verdict_vouched_for_by_right(const struct review *review)
{
    unsigned long long altered = count_altered(review, true);
    unsigned long long unreached = 0;

    for (size_t i = 0; i < review->measurement->request_count; i++) {
        const struct request_record *record = &review->measurement->requests[i];
        bool is_looked_for =
            review->scenario->verify.enabled &&
            scenario_request_is_numbered_write(&review->scenario->traffic.requests[record->mix]);
        unreached += is_of_no_node(review->measurement, record) && !is_looked_for;
    }
    if (altered + unreached == 0) {
        return nullptr;
    }
    return arena_printf(review->arena,
                        "%llu of the successes %s, and only 'right' vouches for these; see that "
                        "no wrong answer would meet it",
                        altered > 0 ? altered : unreached,
                        altered > 0 ? "reached their node otherwise than before the fault"
                                    : "were not the answer of a node");
}
