/* Why did requests fail that another node could have served, and why did callers get what they
   should not have got? */
#include "base/text.h"
#include "core/cause/parts.h"

/* So long a client may take to act on a failure. */
#define TIME_TO_LEARN (500 * NANOS_PER_MS)

/* ---- Failures ---- */

static bool ended_in_error(const struct trip *trip)
{
    const struct request_record *record = trip->record;

    return record->failed && record->outcome != OUTCOME_UNSENT &&
           record->outcome != OUTCOME_UNFINISHED &&
           (record->outcome != OUTCOME_ANSWER || record->status >= 500);
}

static bool met_dead_service(const struct inquest *q, const struct trip *trip)
{
    return trip->blow != nullptr && trip->blow->node >= q->scenario->node_count &&
           q->scenario->client.profile == PROFILE_DIRECT &&
           q->scenario->nodes[trip->blow->node].url.port == q->scenario->client.direct.port;
}

static bool asked_nobody(const struct inquest *q, const struct trip *trip)
{
    bool has_arrived = trip->record->place != NODE_NONE && q->scenario->node_count > 1;

    return ended_in_error(trip) && q->knows_attempts && trip->attempts == 0 && !has_arrived &&
           trip->visits == nullptr && trip->record->ended - trip->record->started < CAUSE_MOMENT;
}

/* Returns the last execution of the request that a node logged, nullptr if none did. */
static const struct visit *last_logged(const struct trip *trip)
{
    const struct visit *last = trip->logged;

    while (last != nullptr && last->next != nullptr) {
        last = last->next;
    }
    return last;
}

/* It failed right after a node without a fault had answered it well, too soon for any limit. */
static bool dropped_good_answer(const struct inquest *q, const struct trip *trip)
{
    const struct request_record *record = trip->record;
    const struct visit *last = last_logged(trip);

    return ended_in_error(trip) && last != nullptr && last->outcome == OUTCOME_ANSWER &&
           last->status / 100 == 2 && last->to <= record->ended &&
           record->ended - record->started < CAUSE_MOMENT &&
           q->scenario->client.profile == PROFILE_EXEC &&
           cause_blow_on(q, last->node, record->due, record->ended) == nullptr;
}

static bool met_closed_connection(const struct inquest *q, const struct trip *trip)
{
    return ended_in_error(trip) && q->measurement->servers_known && trip->blow != nullptr &&
           trip->blow->fault->kind == FAULT_SLOW_CLOSE && trip->logged == nullptr;
}

/* Returns the move of a name that held while the request was under way, nullptr if none did. */
static const struct fault_record *move_met(const struct inquest *q, const struct trip *trip)
{
    for (size_t i = 0; i < q->measurement->fault_count; i++) {
        const struct fault_record *move = &q->measurement->faults[i];
        if (q->scenario->faults[move->fault].kind == FAULT_NAME &&
            move->applied <= trip->record->ended && move->cleared >= trip->record->due) {
            return move;
        }
    }
    return nullptr;
}

static bool went_by_old_address(const struct inquest *q, const struct trip *trip)
{
    const struct fault_record *move = move_met(q, trip);

    return move != nullptr && move->hits == 0 &&
           q->scenario->faults[move->fault].parameters.to != NODE_NONE && trip->blow != nullptr &&
           move->target_count > 0 && trip->blow->node == move->targets[0] &&
           cause_nodes_hit(q, trip->record->due, trip->record->ended) == 1;
}

/* Is it certain that it went to the node that was hit, while there was another? */
static bool went_to_blow(const struct inquest *q, const struct trip *trip)
{
    const struct request_record *record = trip->record;

    if (trip->blow == nullptr || trip->blow->node >= q->scenario->node_count ||
        trip->entry->node != nullptr || move_met(q, trip) != nullptr) {
        return false;
    }
    size_t hit = cause_nodes_hit(q, record->due, record->ended);
    if (hit >= q->scenario->node_count ||
        (!q->sees_attempts && (hit > 1 || !q->measurement->servers_known))) {
        return false;
    }
    if (cause_visit_at(trip, trip->blow->node) != nullptr) {
        return true;
    }
    if (q->knows_attempts) {
        return trip->attempts > (trip->visits != nullptr);
    }
    return trip->blow->felt != FELT_ERRORS && q->scenario->client.profile == PROFILE_DIRECT;
}

static bool failed_at_one_node(const struct inquest *q, const struct trip *trip)
{
    if (!ended_in_error(trip) || !went_to_blow(q, trip) ||
        cause_visit_elsewhere(trip, trip->blow->node) != nullptr) {
        return false;
    }
    /* A client that holds another node for failed may have tried it without reaching it. */
    for (uint16_t node = 0; !q->sees_attempts && node < q->scenario->node_count; node++) {
        const struct event *belief =
            cause_belief_at(q, trip->record->client, node, trip->record->ended);
        if (node != trip->blow->node && belief != nullptr &&
            belief->belief.belief != BELIEF_HEALTHY) {
            return false;
        }
    }
    enum fault_kind kind = scenario_fault_acts_as(trip->blow->fault);
    return trip->entry->idempotent ||
           ((kind == FAULT_KILL || kind == FAULT_REFUSE) && trip->logged == nullptr &&
            trip->record->due > trip->blow->from + CAUSE_MOMENT);
}

static bool went_back(const struct inquest *q, const struct trip *trip)
{
    /* A second attempt may be the first one again, on a new connection. */
    return failed_at_one_node(q, trip) &&
           ((q->knows_attempts && trip->attempts > 2) ||
            (trip->logged != nullptr && trip->logged->next != nullptr));
}

static bool was_not_retried(const struct inquest *q, const struct trip *trip)
{
    return failed_at_one_node(q, trip) && !went_back(q, trip);
}

/* No fault held any more, so it is load that keeps the nodes from answering, and it added to it. */
static bool fed_overload(const struct inquest *q, const struct trip *trip)
{
    for (const struct visit *visit = trip->visits; visit != nullptr; visit = visit->next) {
        const struct event *belief =
            cause_belief_at(q, trip->record->client, visit->node, visit->to);
        if (belief != nullptr && text_equal(belief->belief.why, "probe")) {
            return false; /* Probes that take busy nodes out may have begun it. */
        }
    }
    return trip->record->failed && trip->visits != nullptr && trip->visits->next != nullptr &&
           cause_is_limited(q, trip->visits->node) &&
           cause_blow_on(q, NODE_NONE, trip->record->due, trip->record->ended) == nullptr;
}

void cause_of_failures(struct inquest *q)
{
    cause_tell_if_common(q, CAUSE_RETRY_STORM, fed_overload,
                         "failed more than once at nodes that had no fault, only too much to do");
    cause_tell_if_common(q, CAUSE_SINGLE_POINT, met_dead_service,
                         "had no other address than that of the service that was hit");
    cause_tell_if_common(
        q, CAUSE_OLD_ADDRESS, went_by_old_address,
        "came to harm after a name had moved to a node that was well; nobody looked it up");
    cause_tell_if_common(q, CAUSE_LOCKED_OUT, asked_nobody,
                         "failed without an attempt, although a node was well");
    cause_tell_if_common(q, CAUSE_ANSWER_DROPPED, dropped_good_answer,
                         "failed although a node had just answered them well, by its log");
    if (cause_tell_if_common(
            q, CAUSE_STALE_CONNECTION, met_closed_connection,
            "failed without reaching a node, while the close of a connection was on its way") ||
        cause_is_told(q, CAUSE_WRONG_BLAME)) {
        return;
    }
    cause_tell_if_common(q, CAUSE_SAME_NODE, went_back,
                         "failed several times at one node and reached no other");
    cause_tell_if_common(q, CAUSE_NO_RETRY, was_not_retried,
                         "failed at one node and reached no other, which would have been safe");
}

/* ---- A node that is kept ---- */

static bool should_have_known(const struct inquest *q, const struct trip *trip)
{
    const struct request_record *record = trip->record;

    if (!went_to_blow(q, trip) || record->due - TIME_TO_LEARN < trip->blow->first_failure) {
        return false;
    }
    const struct event *belief =
        cause_belief_at(q, record->client, trip->blow->node, record->ended);
    if (belief == nullptr || belief->at < trip->blow->from) {
        return !went_back(q, trip);
    }
    return belief->belief.belief == BELIEF_FAILED && belief->at < record->due - TIME_TO_LEARN &&
           failed_at_one_node(q, trip);
}

void cause_of_keeping(struct inquest *q)
{
    if (!cause_is_told(q, CAUSE_OWN_QUEUE) && !cause_is_told(q, CAUSE_ANSWER_DROPPED)) {
        cause_tell_if_common(
            q, CAUSE_NODE_KEPT, should_have_known,
            "went to a node that had let others down half a second or more before");
    }
}

/* ---- Answers ---- */

static bool ran_twice(const struct inquest *q, const struct trip *trip)
{
    size_t count = 0;

    (void)q;
    for (const struct visit *visit = trip->logged; visit != nullptr; visit = visit->next) {
        count += measure_is_execution_of(visit->event, trip->entry);
    }
    return !trip->entry->idempotent && count > 1;
}

static bool took_a_part(const struct inquest *q, const struct trip *trip)
{
    (void)q;
    return trip->record->success && trip->logged != nullptr && trip->logged->next == nullptr &&
           trip->logged->outcome == OUTCOME_TRUNCATED;
}

static bool got_4xx(const struct inquest *q, const struct trip *trip)
{
    (void)q;
    return trip->record->answered_4xx;
}

static bool came_empty(const struct inquest *q, const struct trip *trip)
{
    const struct visit *last = last_logged(trip);

    (void)q;
    return last != nullptr && trip->entry->body != nullptr && trip->entry->body[0] != '\0' &&
           last->event->executed.body_hash == HASH_OF_NOTHING;
}

static bool was_retried(const struct inquest *q, const struct trip *trip)
{
    (void)q;
    return trip->visits != nullptr && trip->visits->next != nullptr;
}

static bool was_hopeless(const struct inquest *q, const struct trip *trip)
{
    (void)q;
    return trip->record->unavoidable && trip->record->failed;
}

static bool heard_old_news(const struct inquest *q, const struct trip *trip)
{
    const struct visit *visit = trip->visits;
    bool was_given = false;

    (void)q;
    for (; visit != nullptr && visit->next != nullptr; visit = visit->next) {
        was_given |= visit->status == trip->record->status;
    }
    return was_given && trip->record->status >= 500 && visit->status != trip->record->status;
}

void cause_of_answers(struct inquest *q)
{
    static const struct {
        enum metric metric;
        enum cause_kind kind;
        cause_test *is_victim, *shows;
        const char *did;
    } rules[] = {
        {METRIC_DUPLICATES, CAUSE_WRITE_REPEATED, ran_twice, ran_twice,
         "that may not be repeated ran more than once, by the logs of the nodes"},
        {METRIC_CORRUPTED, CAUSE_CUT_ANSWER, took_a_part, took_a_part,
         "succeeded although the only answer was cut short"},
        {METRIC_ANSWERED_4XX, CAUSE_BODY_LOST, got_4xx, came_empty,
         "reached a node with an empty body"},
        {METRIC_ANSWERED_4XX, CAUSE_NODE_KEPT, got_4xx, should_have_known,
         "went to a node that had long been answering others with 5xx"},
        {METRIC_ATTEMPTS_PER_REQUEST, CAUSE_RETRY_STORM, was_retried, was_hopeless,
         "went from node to node while all of them failed"},
        {METRIC_WRONG_ERRORS, CAUSE_WRONG_ERROR, heard_old_news, heard_old_news,
         "ended with the status of an earlier attempt"},
    };

    for (size_t i = 0; i < sizeof rules / sizeof rules[0]; i++) {
        if (rules[i].metric != q->missed->metric) {
            continue;
        }
        q->victim_count = 0;
        for (size_t k = 0; k < q->measurement->request_count; k++) {
            if (rules[i].is_victim(q, &q->trips[k])) {
                q->victims[q->victim_count++] = &q->trips[k];
            }
        }
        if (cause_tell_if_common(q, rules[i].kind, rules[i].shows, rules[i].did)) {
            return;
        }
    }
}
