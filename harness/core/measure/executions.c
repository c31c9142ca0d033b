/* Was anything executed twice, lost or corrupted? What the nodes executed, by their logs, is held
   against what callers were told. A figure is only measured if there was something to confirm: 400
   writes that were all answered 404 lost nothing, and prove nothing. docs/metrics.md, "The run". */
#include "base/request_form.h"
#include "core/measure/answers/answers.h"
#include "core/stats.h"

/* Which request does an entry of an execution log belong to? */
static size_t record_of(const struct measure_state *m, const struct event *executed)
{
    uint32_t request = executed->executed.request;

    return request < m->request_ids ? m->record_of[request] : SIZE_MAX;
}

/* A write that came as a read was not executed: an error page or a redirect makes a GET of it. */
bool measure_is_execution_of(const struct event *logged, const struct traffic_request *sent)
{
    return logged->executed.executed &&
           (!method_is_write(sent->method) || method_is_write(logged->executed.method));
}

static uint32_t executed_count(const struct event_list *entries, const struct traffic_request *sent)
{
    uint32_t count = 0;

    for (size_t i = 0; i < entries->count; i++) {
        count += measure_is_execution_of(entries->events[i], sent);
    }
    return count;
}

static bool is_duplicate(const struct event_list *entries, const struct traffic_request *sent)
{
    return !sent->idempotent && executed_count(entries, sent) > 1;
}

/* Has each execution an outline of its own? */
static bool are_all_unlike(const struct event_list *entries, const struct traffic_request *sent)
{
    for (size_t i = 0; i < entries->count; i++) {
        const struct event *one = entries->events[i];
        for (size_t k = 0; k < i && measure_is_execution_of(one, sent); k++) {
            const struct event *other = entries->events[k];
            if (measure_is_execution_of(other, sent) &&
                ((one->executed.form ^ other->executed.form) & REQUEST_FORM_OUTLINE) == 0) {
                return false;
            }
        }
    }
    return true;
}

/* Did each node that executed a write get it without the body that it was sent with? */
static bool was_emptied(const struct event_list *entries, const struct traffic_request *sent)
{
    for (size_t i = 0; i < entries->count; i++) {
        const struct event *event = entries->events[i];
        if (event->executed.executed && event->executed.body_hash != HASH_OF_NOTHING) {
            return false;
        }
    }
    return method_is_write(sent->method) && sent->body != nullptr && sent->body[0] != '\0';
}

/* Can the body that the caller got be compared with that of the node? One that a proxy compressed
   on the way is another body, and as good. */
static bool has_own_body(const struct measure_state *m, size_t index)
{
    const struct request_record *record = &m->ret->requests[index];
    uint32_t attempt = m->answer_attempt[index];

    return record->outcome == OUTCOME_ANSWER && !record->encoded && attempt < m->attempt_count &&
           m->attempts[attempt].known && m->attempts[attempt].has_hash;
}

/* By record: is its body one that no stub ever sent, since `corrupt` began, although all of its
   entry had been before? A cache gives a damaged one to many whose requests reach no node. */
static const bool *find_damaged_copies(const struct measure_state *m)
{
    const struct event_list *logged = &m->events[EVENT_EXECUTED];
    const size_t mixes = m->scenario->traffic.request_count;
    int64_t *sent = ARENA_ARRAY(m->scratch, int64_t, logged->count + 1);
    bool *is_damaged = ARENA_ARRAY(m->scratch, bool, m->ret->request_count + 1);
    bool *had_sent = ARENA_ARRAY(m->scratch, bool, mixes + 1);
    bool *had_other = ARENA_ARRAY(m->scratch, bool, mixes + 1);
    const nanos since = measure_answers_first_corruption(m);

    if (since == NANOS_NEVER) {
        return is_damaged;
    }
    for (size_t i = 0; i < logged->count; i++) {
        sent[i] = (int64_t)logged->events[i]->executed.answer_hash;
    }
    stats_sort(sent, logged->count);
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const struct reply *reply = &m->replies[record->request];
        if (record->success && reply->has_body_hash && !record->encoded &&
            m->scenario->traffic.requests[record->mix].method != METHOD_HEAD) {
            is_damaged[i] = !stats_contains(sent, logged->count, (int64_t)reply->body_hash);
            (is_damaged[i] ? had_other : had_sent)[record->mix] |= record->ended < since;
        }
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        is_damaged[i] &= had_sent[m->ret->requests[i].mix] && !had_other[m->ret->requests[i].mix];
    }
    return is_damaged;
}

/* The answer to HEAD vouches for no body. That of an error is no good one where the status is of
   another answer. */
static bool is_corrupted(const struct measure_state *m, const struct event_list *entries,
                         size_t index)
{
    const struct request_record *record = &m->ret->requests[index];
    bool has_entry = false;
    bool has_status = false;

    for (size_t i = 0; i < entries->count; i++) {
        has_status |= entries->events[i]->executed.status == record->status;
    }
    for (size_t i = 0; i < entries->count; i++) {
        const struct event *event = entries->events[i];
        if (event->node != record->node || event->executed.method == METHOD_HEAD) {
            continue;
        }
        bool is_superseded =
            has_status && event->executed.status >= 400 && event->executed.status != record->status;
        if (!is_superseded &&
            event->executed.answer_hash == m->attempts[m->answer_attempt[index]].body_hash) {
            return false;
        }
        has_entry = true;
    }
    return has_entry;
}

static const struct traffic_request *entry_of(const struct measure_state *m,
                                              const struct request_record *record)
{
    static const struct traffic_request unknown = {.idempotent = true};
    const struct traffic *traffic = &m->scenario->traffic;

    return record->mix < traffic->request_count ? &traffic->requests[record->mix] : &unknown;
}

bool measure_has_writes(const struct traffic *traffic)
{
    for (size_t i = 0; i < traffic->request_count; i++) {
        if (method_is_write(traffic->requests[i].method)) {
            return true;
        }
    }
    return false;
}

bool measure_has_single_writes(const struct traffic *traffic)
{
    for (size_t i = 0; i < traffic->request_count; i++) {
        if (!traffic->requests[i].idempotent) {
            return true;
        }
    }
    return false;
}

/* Counts acknowledged writes that were not found after the run. If one write cannot be checked, the
   result as a whole is unknown. One question is about a write that never was: if that is found as
   well, finding the others proves nothing. */
static struct figure count_unverified(const struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_VERIFIED];
    bool *is_lost = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);
    int64_t lost = 0;
    size_t asked = 0;

    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        if (event->verified.request >= m->request_ids) {
            m->ret->verify_finds_anything |= event->verified.found;
            continue;
        }
        m->ret->verify_found_before_nodes |= event->verified.is_on_no_node;
        /* The load balancer had found it, so it may know where to look. */
        if (m->scenario->client.profile == PROFILE_DIRECT && event->node != NODE_NONE) {
            m->ret->verify_found_elsewhere = true;
            continue;
        }
        if (event->verified.status == 0) {
            m->ret->verify_is_unanswered = true;
            m->ret->verify_found_elsewhere |= event->verified.found;
            return (struct figure){.state = FIGURE_ABSENT};
        }
        asked++;
        lost += !event->verified.found;
        is_lost[event->verified.request] = !event->verified.found;
    }
    measure_recurrence_of_losses(m, is_lost);
    return asked == 0 ||
                   (lost == 0 && (m->ret->verify_finds_anything || m->ret->verify_found_elsewhere))
               ? (struct figure){.state = FIGURE_ABSENT}
               : figure_of(lost);
}

static void find_first_stakes(struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    size_t processes = m->scenario->process_count;

    m->ret->first_stake = NANOS_NEVER;
    m->ret->first_stake_by_node = ARENA_ARRAY(m->arena, nanos, processes);
    for (size_t i = 0; i < processes; i++) {
        m->ret->first_stake_by_node[i] = NANOS_NEVER;
    }
    for (size_t i = ends->count; i > 0; i--) {
        const struct event *end = ends->events[i - 1];
        uint32_t request = end->request_end.request;
        if (!measure_answers_served(m, end)) {
            continue;
        }
        const struct traffic_request *entry =
            &m->scenario->traffic.requests[m->replies[request].mix];
        if (!scenario_request_is_numbered_write(entry) ||
            !scenario_status_acknowledges(entry, end->request_end.status)) {
            continue;
        }
        uint16_t node =
            scenario_client_is_seen(&m->scenario->client) ? end->node : m->servers[request];
        m->ret->first_stake = end->at;
        if (node < processes) {
            m->ret->first_stake_by_node[node] = end->at;
        }
    }
}

struct counts {
    int64_t duplicates, lost, corrupted;
    uint64_t confirmable; /* successes that a log could confirm */
    uint64_t accepted;    /* writes among them */
    uint64_t exposed;     /* writes that ended since the first fault, in whatever way */
    uint64_t comparable;  /* answers whose body can be compared */
    uint64_t accompanied; /* writes that were executed beside another one with their number */
};

/* A gateway may send a write of its own under the caller's number, such as a line for an audit. If
   that began before the first fault, no log tells it from a copy that was translated. */
static bool has_usual_company(const struct measure_state *m, const struct event_list *entries)
{
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const struct traffic_request *entry = entry_of(m, record);
        if (record->ended < m->ret->first_fault && is_duplicate(&entries[i], entry) &&
            are_all_unlike(&entries[i], entry)) {
            return true;
        }
    }
    return false;
}

static struct counts count_all(const struct measure_state *m)
{
    const bool *is_damaged_copy = find_damaged_copies(m);
    const struct event_list *entries =
        measure_group_events(m, m->events[EVENT_EXECUTED], m->ret->request_count, record_of);
    struct counts counts = {.duplicates = 0};
    struct recurrence doubled = {.count = 0};
    bool is_company_usual = has_usual_company(m, entries);

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const struct traffic_request *entry = entry_of(m, record);
        uint32_t count = executed_count(&entries[i], entry);
        bool has_body = entry->method != METHOD_HEAD && has_own_body(m, i);

        if (is_duplicate(&entries[i], entry)) {
            if (is_company_usual && are_all_unlike(&entries[i], entry)) {
                counts.accompanied++;
            } else {
                counts.duplicates++;
                measure_recurrence_add(m, &doubled, record->ended);
            }
        }
        counts.exposed += method_is_write(entry->method) && record->ended >= m->ret->first_fault;
        if (!record->success) {
            continue;
        }
        counts.comparable += has_body || is_damaged_copy[i];
        counts.corrupted += is_damaged_copy[i] || (has_body && is_corrupted(m, &entries[i], i));
        /* Only a 2xx says that something was done. A node that answers 304 had nothing to
           execute. */
        if (record->status >= 200 && record->status < 300 && !record->maybe_cached) {
            counts.confirmable++;
            counts.accepted += method_is_write(entry->method);
            counts.lost += count == 0 || was_emptied(&entries[i], entry);
        }
    }
    m->ret->goes_on[METRIC_DUPLICATES] = measure_recurrence_goes_on(m, &doubled);
    return counts;
}

/* A client program may tell the hash of a body only on its usual way. */
static uint64_t count_unhashed(const struct measure_state *m)
{
    size_t mixes = m->scenario->traffic.request_count;
    bool *is_usual = ARENA_ARRAY(m->scratch, bool, mixes + 1);
    uint64_t count = 0;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->success && record->status < 300 && !record->encoded && record->mix < mixes) {
            bool has_hash = m->replies[record->request].has_body_hash;
            is_usual[record->mix] |= has_hash;
            count += !has_hash && is_usual[record->mix] && record->ended >= m->ret->first_fault;
        }
    }
    return count;
}

static bool is_read_back(const struct scenario *scenario, const struct traffic_request *write)
{
    return write->role != REGISTER_NO_ROLE ||
           (scenario->verify.enabled && scenario_request_is_numbered_write(write));
}

/* Beside servers without a log the figures are unknown, but what stubs have seen is so. */
static uint64_t count_damage_at_stubs(const struct measure_state *m)
{
    const struct event_list *entries =
        measure_group_events(m, m->events[EVENT_EXECUTED], m->ret->request_count, record_of);
    uint64_t damaged = 0;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const struct traffic_request *entry = entry_of(m, record);
        uint32_t count = executed_count(&entries[i], entry);
        bool was_acknowledged = false;
        for (size_t k = 0; k < entries[i].count; k++) {
            was_acknowledged |= record->success && record->status / 100 == 2 &&
                                entries[i].events[k]->executed.status == record->status;
        }
        damaged += is_duplicate(&entries[i], entry) ||
                   (count == 0 && was_acknowledged && method_is_write(entry->method) &&
                    !is_read_back(m->scenario, entry));
    }
    return damaged;
}

void measure_executions_fill(struct measure_state *m)
{
    struct figure *metrics = m->ret->metrics;

    if (m->scenario->verify.enabled) {
        metrics[METRIC_LOST] = count_unverified(m);
        find_first_stakes(m);
    }
    m->ret->writes_sent_twice = measure_repeated_writes(m);
    if (!measure_arrivals_testify(m)) {
        m->ret->damaged_at_stubs = count_damage_at_stubs(m);
        return;
    }
    struct counts counts = count_all(m);
    bool is_tested = counts.exposed > 0 || m->ret->first_fault == NANOS_NEVER;
    bool is_proof =
        !measure_has_writes(&m->scenario->traffic) || (counts.accepted > 0 && is_tested);

    m->ret->accompanied_writes = counts.accompanied;
    measure_set_count(m, METRIC_DUPLICATES, counts.duplicates, is_proof && counts.accompanied == 0);
    if (!m->scenario->verify.enabled) {
        measure_set_count(m, METRIC_LOST, counts.lost, is_proof && counts.confirmable > 0);
    } else if (counts.lost > 0 && metrics[METRIC_LOST].state == FIGURE_VALUE &&
               metrics[METRIC_LOST].value == 0) {
        /* What no stub has executed can have been shown only by something before them. */
        m->ret->verify_found_before_nodes = true;
        metrics[METRIC_LOST] = (struct figure){.state = FIGURE_ABSENT};
    }
    if (counts.comparable > 0) {
        metrics[METRIC_CORRUPTED] = figure_of(counts.corrupted);
        m->ret->unhashed =
            scenario_client_is_external(&m->scenario->client) ? count_unhashed(m) : 0;
    }
}
