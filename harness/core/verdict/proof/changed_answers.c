/* Are callers answered differently since the first fault? A standby without data answers every
   caller, with a 404 or an empty list, and no bound is missed. If the scenario does not say which
   answers are right, the measurements tell which kinds of answers became more frequent since the
   fault, and which entries never got a 2xx (measure/answers/compare.c). Such a run is no pass,
   unless the scenario bounds that kind of answer. The reason names the line that settles it.
   docs/metrics.md, "Right answers". */
#include "core/verdict/proof/proof.h"
#include "scenario/rate.h"

static bool asks_for_switchover(const struct scenario *scenario)
{
    for (size_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].metric == METRIC_SWITCHOVER) {
            return true;
        }
    }
    return false;
}

/* A 404 is no success, so a bound on successes bounds it as well. That does not help an entry whose
   callers were never served: other entries may bring all the successes. Nor does it help beside a
   bound on `switchover`, to which a 404 is a caller who was served. */
static bool is_allowed(const struct review *review, const struct answer_change *change)
{
    if (change->status < 400) {
        return false;
    }
    return verdict_is_bounded(review, METRIC_ANSWERED_4XX, DISTURBANCE_NONE) ||
           (change->usual != nullptr && !asks_for_switchover(review->scenario) &&
            (verdict_is_bounded(review, METRIC_DOWNTIME, DISTURBANCE_NONE) ||
             verdict_allows_lasting_harm(review) ||
             verdict_is_bounded(review, METRIC_SUCCESS_RATIO, DISTURBANCE_NONE)));
}

static const char *entry_name(const struct review *review, uint16_t mix)
{
    const struct traffic_request *entry = &review->scenario->traffic.requests[mix];

    return arena_printf(review->arena, "%s %s", http_method_word(entry->method), entry->path);
}

/* Room for all answers with 4xx that came, and a tenth more. */
static unsigned long long budget_for(const struct review *review)
{
    struct figure answered = review->measurement->metrics[METRIC_ANSWERED_4XX];
    unsigned long long budget = answered.state == FIGURE_VALUE ? (uint64_t)answered.value : 0;

    return (budget + budget / 10 + 9) / 10 * 10;
}

/* The requests of a register take no `right`. */
static const char register_advice[] = "see in the nodes' logs why they answer 'register' so";

static bool is_of_register(const struct review *review, const struct answer_change *change)
{
    return review->scenario->traffic.requests[change->mix].role != REGISTER_NO_ROLE;
}

/* The line of the scenario that settles whether the answers are right. */
static const char *remedy_for(const struct review *review, const struct answer_change *change)
{
    if (is_of_register(review, change)) {
        return change->status < 400
                   ? register_advice
                   : arena_printf(review->arena,
                                  "add 'answered_4xx: 0' to expect, or, if it is allowed, "
                                  "'answered_4xx: at most %llu'",
                                  budget_for(review));
    }
    if (change->status >= 400) {
        return arena_printf(
            review->arena,
            "add 'right: {status: %u}' to that request, or, if it is allowed, 'answered_4xx: at "
            "most %llu' to expect",
            change->usual_status, budget_for(review));
    }
    if (change->status != change->usual_status) {
        return arena_printf(
            review->arena,
            "add 'right: {status: %u}' to that request, or, if %u is right as well, "
            "'right: {status: [%u, %u]}'",
            change->usual_status, change->status, change->usual_status, change->status);
    }
    if (review->scenario->traffic.requests[change->mix].method == METHOD_HEAD) {
        return "nothing else tells of the answer to a HEAD, so make it a GET with 'right: {has: "
               "TEXT}'";
    }
    return review->scenario->traffic.requests[change->mix].right.given
               ? "add 'has: TEXT' to its 'right', with a text that every right answer holds"
               : "add 'right: {has: TEXT}' to that request, with a text that every right answer "
                 "holds";
}

static const char *since_when(const struct review *review)
{
    nanos first_fault = review->measurement->first_fault;

    if (first_fault == NANOS_NEVER) {
        return "the first seconds";
    }
    return rate_next_rise(&review->scenario->traffic, 0) <= first_fault ? "the rate rose"
                                                                        : "the first fault";
}

static const char *change_text(const struct review *review, const struct answer_change *change)
{
    const char *name = entry_name(review, change->mix);
    const char *others =
        change->others == 0
            ? ""
            : arena_printf(review->arena, " and %zu other requests", change->others);

    if (change->has_no_past) {
        return arena_printf(review->arena,
                            "all %llu answers to '%s' were empty, and none had come before the "
                            "first fault; lengthen 'warmup', or %s",
                            (unsigned long long)change->count, name, remedy_for(review, change));
    }
    if (change->usual == nullptr) {
        return arena_printf(
            review->arena,
            "'%s'%s never got a 2xx: %llu callers were answered %s, and served by nobody; mend the "
            "request%s",
            name, others, (unsigned long long)change->count, change->found,
            is_of_register(review, change)
                ? " in 'register'; what can be written only once is a 'create'"
                : arena_printf(review->arena,
                               ", or, if that is right, add 'right: {status: %u}' to it",
                               change->status));
    }
    if (change->only_node != nullptr) {
        return arena_printf(review->arena,
                            "%llu of %llu answers of node '%s' to '%s'%s were %s, "
                            "where the other nodes said %s; mend the one that is wrong; or %s",
                            (unsigned long long)change->count, (unsigned long long)change->answers,
                            change->only_node, name, others, change->found, change->usual,
                            remedy_for(review, change));
    }
    return arena_printf(
        review->arena,
        "%llu of %llu answers to '%s'%s since %s were %s instead of "
        "%s%s%s",
        (unsigned long long)change->count, (unsigned long long)change->answers, name, others,
        since_when(review), change->found, change->usual,
        change->lacks_own_past
            ? ", as others had got; it had no answer before, so lengthen 'warmup', or "
            : "; ",
        remedy_for(review, change));
}

const char *verdict_suspected_answers(const struct review *review)
{
    const struct answer_change *change = &review->measurement->suspected_change;

    return change->count == 0 || is_allowed(review, change)
               ? nullptr
               : arena_printf(review->arena, "%s: %s",
                              change->only_node != nullptr ? "if these nodes are meant to be alike"
                                                           : "it may be chance, but it is new",
                              change_text(review, change));
}

static const char *const astray_texts[ASTRAY_WAYS] = {
    [ASTRAY_BACK] = "the address that they have asked, perhaps in a circle; to count that as a "
                    "failure, take the status out of 'right'",
    [ASTRAY_AWAY] = "no address, or one that is no node's or service's, or by the wrong "
                    "scheme, and nobody knows whether it answers; let the servers name the address "
                    "that the scenario has, or list that one as an 'external' service",
    [ASTRAY_INWARD] = "an invalid address, loopback or a name without a dot, in place of another "
                      "site; see from which setting the node makes its 'Location'",
    [ASTRAY_CIRCLE] = "the very path that they asked, in a circle; see from which setting the node "
                      "makes its 'Location'",
    [ASTRAY_NOWHERE] = "no address at all; see why the node leaves 'Location' out",
    [ASTRAY_ASIDE] = "another path of the node that they asked, perhaps a login or a circle; to "
                     "count that as a failure, take the status out of 'right'",
};

static const char *const lax_texts[] = {
    [LAX_JSON] = ("hold what JSON does not allow, such as NaN, a warning, a byte-order mark, a "
                  "second value or none, or gain or lose a guard like while(1)"),
    [LAX_BINARY] = "are binary although their type is text, as when Content-Encoding is lost",
    [LAX_COMPRESSED] = "come compressed in a way that the request has not asked for",
    [LAX_SHORT] = "are more often far shorter than usual, and may have been cut",
    [LAX_COMPLAINT] = "report an error in their JSON, although their status is that of a success",
};

static const char *lax_remedy(const struct measurement *measurement)
{
    if (measurement->laxness == LAX_COMPRESSED) {
        return "if your callers unpack that, name it among the 'headers', as in 'Accept-Encoding: "
               "gzip'";
    }
    if (measurement->lax_entry->role != REGISTER_NO_ROLE) {
        return register_advice;
    }
    if (measurement->laxness == LAX_SHORT) {
        return "let the nodes send a length, or say how they end: 'right: {has: TEXT}'";
    }
    return measurement->laxness == LAX_COMPLAINT
               ? "say at the request what callers need, as in 'right: {field: data.id}'"
               : "if your callers read that, say at the request what they need: 'right: {has: "
                 "\"TEXT\"}'";
}

const char *verdict_why_unjudged(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    return arena_printf(
        review->arena, "whether %llu %s to '%s': %s",
        (unsigned long long)measurement->unjudged_answers,
        measurement->unjudged_answers == 1
            ? "answer was right was not to be seen, one of those"
            : "answers were right was not to be seen, the first of them",
        entry_name(review, measurement->unjudged_mix),
        !measurement->may_have_parts
            ? "nobody told what their bodies hold, or they came compressed unasked"
        : scenario_client_is_external(&review->scenario->client)
            ? "they are too short, or came in chunks, compressed or without a length, and the "
              "client may have taken a part for all; say how they end: 'right: {has: TEXT}'"
            : "they tell no length or are too short, and may have been cut; "
              "let the nodes send a length, or say "
              "how they end: 'right: {has: TEXT}'");
}

bool verdict_find_wrong_answers(const struct review *review)
{
    const struct measurement *measurement = review->measurement;

    if (measurement->unjudged_answers > 0) {
        VERDICT_ADD_REASON(review, REASON_NOT_MEASURED, "%s", verdict_why_unjudged(review));
        return true;
    }
    if (measurement->ailing_destination != nullptr) {
        VERDICT_ADD_REASON(review, REASON_NOT_MEASURED,
                           "callers were redirected to '%s' while it was impaired, or failed "
                           "bascule's own questions, and what they got there is in no figure; see "
                           "its log, and to measure that, use a client that follows redirects",
                           measurement->ailing_destination);
        return true;
    }
    if (measurement->led_astray != nullptr) {
        VERDICT_ADD_REASON(
            review, REASON_NOT_MEASURED,
            "since the first fault, or at one node, callers of '%s %s' are redirected to %s",
            http_method_word(measurement->led_astray->method), measurement->led_astray->path,
            astray_texts[measurement->led_where]);
        return true;
    }
    for (size_t i = 0; i < measurement->answer_change_count; i++) {
        const struct answer_change *change = &measurement->answer_changes[i];
        if (!is_allowed(review, change)) {
            VERDICT_ADD_REASON(review, REASON_UNBOUNDED_HARM, "%s", change_text(review, change));
            return true;
        }
    }
    if (measurement->lax_entry != nullptr) {
        VERDICT_ADD_REASON(review, REASON_UNBOUNDED_HARM,
                           "since the first fault, or at one node, answers to '%s %s' %s; %s",
                           http_method_word(measurement->lax_entry->method),
                           measurement->lax_entry->path, lax_texts[measurement->laxness],
                           lax_remedy(measurement));
    }
    return measurement->lax_entry != nullptr;
}
