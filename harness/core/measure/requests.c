/* What became of each request, and which of them were disturbed? A request is disturbed if it
   failed or took longer than `slow`, and dark time does not excuse it (dark.c). */
#include "base/search.h"
#include "core/measure/streams/streams.h"
#include "core/stats.h"

#include <stdlib.h>
#include <string.h>

static uint16_t known_node(const struct measure_state *m, uint16_t node)
{
    return node < m->scenario->node_count ? node : NODE_NONE;
}

/* Ids are given out one by one, so an id above the number of events means that the journal is
   damaged. */
static bool is_plausible(const struct measure_state *m, uint32_t id)
{
    return id < m->journal->count;
}

static struct request_record *record_by_id(const struct measure_state *m, uint32_t request)
{
    if (request >= m->request_ids || m->record_of[request] == RECORD_NONE) {
        return nullptr;
    }
    return &m->ret->requests[m->record_of[request]];
}

static void read_starts(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_REQUEST];

    m->ret->requests = ARENA_ARRAY(m->arena, struct request_record, list->count + 1);
    for (size_t i = 0; i < list->count; i++) {
        uint32_t request = list->events[i]->request.request;
        if (is_plausible(m, request) && request >= m->request_ids) {
            m->request_ids = (size_t)request + 1;
        }
    }
    m->record_of = ARENA_ARRAY(m->scratch, uint32_t, m->request_ids + 1);
    memset(m->record_of, 0xff, (m->request_ids + 1) * sizeof(uint32_t));
    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        if (event->at < 0 || !is_plausible(m, event->request.request)) {
            continue;
        }
        bool is_sent = event->request.started != NANOS_NEVER;
        m->record_of[event->request.request] = (uint32_t)m->ret->request_count;
        m->ret->requests[m->ret->request_count++] = (struct request_record){
            .due = event->at,
            .started = event->request.started,
            .ended = m->ret->drain_end,
            .request = event->request.request,
            .disturbance = DISTURBANCE_NONE,
            .client = event->request.client,
            .mix = event->request.mix,
            .node = NODE_NONE,
            .outcome = is_sent ? OUTCOME_UNFINISHED : OUTCOME_UNSENT,
        };
    }
}

/* What callers got. A client with one URL tells the hash of a body with its attempt, a program with
   the request. */
static void read_replies(struct measure_state *m)
{
    const struct event_list *starts = &m->events[EVENT_REQUEST];
    const struct event_list *attempt_ends = &m->events[EVENT_ATTEMPT_END];
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];

    m->replies = ARENA_ARRAY(m->scratch, struct reply, m->request_ids + 1);
    for (size_t i = 0; i < m->request_ids; i++) {
        m->replies[i].ended = NANOS_NEVER;
    }
    for (size_t i = 0; i < starts->count; i++) {
        const struct event *event = starts->events[i];
        if (event->request.request < m->request_ids) {
            m->replies[event->request.request].due = event->at;
            m->replies[event->request.request].mix = event->request.mix;
            m->replies[event->request.request].client = event->request.client;
        }
    }
    for (size_t i = 0; i < attempt_ends->count; i++) {
        const struct event *event = attempt_ends->events[i];
        if (event->attempt_end.request < m->request_ids &&
            event->attempt_end.outcome == OUTCOME_ANSWER) {
            struct reply *reply = &m->replies[event->attempt_end.request];
            reply->body_hash = event->attempt_end.body_hash;
            reply->has_body_hash = true;
        }
    }
    for (size_t i = 0; i < ends->count; i++) {
        const struct event *event = ends->events[i];
        if (event->request_end.request < m->request_ids) {
            struct reply *reply = &m->replies[event->request_end.request];
            reply->ended = event->at;
            reply->body_hash =
                event->request_end.has_body_hash ? event->request_end.body_hash : reply->body_hash;
            reply->has_body_hash |= event->request_end.has_body_hash;
        }
    }
}

static void read_ends(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_REQUEST_END];

    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        struct request_record *record = record_by_id(m, event->request_end.request);
        enum outcome outcome = event->request_end.outcome;

        if (record == nullptr || record->outcome == OUTCOME_UNSENT || outcome == OUTCOME_UNSENT ||
            outcome == OUTCOME_UNFINISHED) {
            continue;
        }
        record->ended = event->at;
        record->outcome = (uint8_t)outcome;
        record->status = event->request_end.status;
        record->encoded = (event->request_end.answer.flags & ANSWER_ENCODED) != 0;
        if (scenario_client_is_seen(&m->scenario->client)) {
            record->node = known_node(m, event->node);
        }
        m->answer_attempt[record - m->ret->requests] = event->request_end.attempt;
    }
}

static void add_attempt(struct measure_state *m, const struct event *event)
{
    uint32_t id = event->attempt.attempt;
    struct request_record *record = record_by_id(m, event->attempt.request);
    uint32_t index = record == nullptr ? RECORD_NONE : (uint32_t)(record - m->ret->requests);

    m->attempts[id] = (struct attempt){
        .start = event->at,
        .end = NANOS_NEVER,
        .sequence = event->sequence,
        .record = index,
        .next = ATTEMPT_NONE,
        .node = known_node(m, event->node),
        .client = event->attempt.client,
        .purpose = event->attempt.purpose,
        .outcome = OUTCOME_UNFINISHED,
        .known = true,
    };
    if (record != nullptr && event->attempt.purpose != PURPOSE_PROBE) {
        m->attempts[id].next = m->first_attempt[index];
        m->first_attempt[index] = id;
        record->attempts = (uint16_t)(record->attempts + (record->attempts < UINT16_MAX));
    }
}

static void read_attempts(struct measure_state *m)
{
    const struct event_list *starts = &m->events[EVENT_ATTEMPT];
    const struct event_list *ends = &m->events[EVENT_ATTEMPT_END];

    for (size_t i = 0; i < starts->count; i++) {
        uint32_t id = starts->events[i]->attempt.attempt;
        if (is_plausible(m, id) && id >= m->attempt_count) {
            m->attempt_count = (size_t)id + 1;
        }
    }
    m->attempts = ARENA_ARRAY(m->scratch, struct attempt, m->attempt_count + 1);
    for (size_t i = 0; i < starts->count; i++) {
        if (is_plausible(m, starts->events[i]->attempt.attempt)) {
            add_attempt(m, starts->events[i]);
        }
    }
    for (size_t i = 0; i < ends->count; i++) {
        const struct event *event = ends->events[i];
        uint32_t id = event->attempt_end.attempt;
        if (id < m->attempt_count && m->attempts[id].known) {
            m->attempts[id].end = event->at;
            m->attempts[id].outcome = event->attempt_end.outcome;
            m->attempts[id].status = event->attempt_end.status;
            m->attempts[id].sent = event->attempt_end.sent;
            m->attempts[id].reused = event->attempt_end.reused;
            m->attempts[id].body_hash = event->attempt_end.body_hash;
            m->attempts[id].has_hash = event->attempt_end.outcome == OUTCOME_ANSWER;
        }
    }
}

static void write_sent_paths(struct measure_state *m)
{
    const struct traffic *traffic = &m->scenario->traffic;

    m->sent_paths = ARENA_ARRAY(m->scratch, const char *, traffic->request_count + 1);
    for (size_t mix = 0; mix < traffic->request_count; mix++) {
        m->sent_paths[mix] = arena_printf(m->scratch, "%s%s", scenario_direct_prefix(m->scenario),
                                          traffic->requests[mix].path);
    }
}

void measure_requests_read(struct measure_state *m)
{
    write_sent_paths(m);
    read_starts(m);
    read_replies(m);
    size_t count = m->ret->request_count;

    m->first_attempt = ARENA_ARRAY(m->scratch, uint32_t, count + 1);
    m->answer_attempt = ARENA_ARRAY(m->scratch, uint32_t, count + 1);
    memset(m->first_attempt, 0xff, (count + 1) * sizeof(uint32_t));
    memset(m->answer_attempt, 0xff, (count + 1) * sizeof(uint32_t));
    read_ends(m);
    if (scenario_client_is_seen(&m->scenario->client)) {
        read_attempts(m);
    }
    measure_arrivals_read(m);
}

/* Does dark time excuse it? One that was never sent, or never ended, must have been in the dark
   itself. */
static bool is_excused(const struct measure_state *m, const struct intervals *dark,
                       const struct request_record *record)
{
    bool is_unsent = record->outcome == OUTCOME_UNSENT;
    bool is_unfinished = record->outcome == OUTCOME_UNFINISHED;
    nanos end = is_unsent ? record->due : record->ended;
    nanos grace = is_unsent || is_unfinished ? 0 : m->scenario->traffic.slow;

    return measure_dark_excuses(dark, end, grace);
}

static void add_disturbed(struct measure_state *m, uint32_t index)
{
    const struct request_record *record = &m->ret->requests[index];
    nanos since = measure_dark_advance(measure_dark_of(m, record->mix), record->due,
                                       m->scenario->traffic.slow);

    if (record->outcome == OUTCOME_UNSENT) {
        since = record->due;
    } else if (record->failed) {
        since = nanos_min(since, record->ended);
    }
    m->disturbed[m->disturbed_count++] = (struct disturbed){
        .due = record->due,
        .ended = record->ended,
        .since = since,
        .record = index,
        .disturbance = DISTURBANCE_NONE,
    };
}

static void classify_request(struct measure_state *m, uint32_t index)
{
    struct request_record *record = &m->ret->requests[index];
    const struct intervals *dark = measure_dark_of(m, record->mix);
    nanos slow = m->scenario->traffic.slow;
    nanos life = record->ended - record->due;

    bool is_harmed = record->failed || life > slow;
    record->unavoidable = is_harmed && is_excused(m, dark, record);
    if (record->unavoidable && record->outcome != OUTCOME_UNSENT) {
        size_t first = measure_dark_after(dark, record->due);
        record->before_dark = first < dark->count && dark->items[first].from <= record->ended
                                  ? nanos_max(dark->items[first].from - record->due, 0)
                                  : 0;
    }
    /* Nobody knows what a caller who gave up would have met. */
    if (record->unavoidable || record->cancelled) {
        m->uncounted_dues[m->uncounted_count++] = record->due;
    }
    if (!is_harmed || record->unavoidable) {
        return;
    }
    /* If it was not excused it ended more than `slow` after any dark time in its life, and so it is
       slow even without that time. */
    record->disturbed = true;
    add_disturbed(m, index);
}

static int by_end(const void *left, const void *right)
{
    nanos a = ((const struct serving *)left)->ended;
    nanos b = ((const struct serving *)right)->ended;

    return (a > b) - (a < b);
}

/* Most requests end in the order in which they were due, and then insertion is fastest. */
static void sort_by_end(struct serving *servings, size_t count)
{
    size_t moves = 0;

    for (size_t i = 1; i < count; i++) {
        struct serving serving = servings[i];
        size_t place = i;
        for (; place > 0 && servings[place - 1].ended > serving.ended; place--) {
            servings[place] = servings[place - 1];
        }
        servings[place] = serving;
        moves += i - place;
        if (moves > 16 * count) {
            qsort(servings, count, sizeof(*servings), by_end);
            return;
        }
    }
}

static void collect_successes(struct measure_state *m)
{
    const struct measurement *ret = m->ret;
    size_t nodes = m->scenario->node_count;

    m->successes = ARENA_ARRAY(m->scratch, struct serving *, nodes + 1);
    m->success_counts = ARENA_ARRAY(m->scratch, size_t, nodes + 1);
    for (size_t i = 0; i < ret->request_count; i++) {
        if (ret->requests[i].success && ret->requests[i].node != NODE_NONE) {
            m->success_counts[ret->requests[i].node]++;
        }
    }
    for (size_t node = 0; node < nodes; node++) {
        m->successes[node] = ARENA_ARRAY(m->scratch, struct serving, m->success_counts[node] + 1);
        m->success_counts[node] = 0;
    }
    for (size_t i = 0; i < ret->request_count; i++) {
        struct request_record *record = &ret->requests[i];
        if (record->success && record->node != NODE_NONE) {
            uint32_t attempt = m->answer_attempt[i];
            record->was_trial =
                attempt < m->attempt_count && m->attempts[attempt].purpose == PURPOSE_TRIAL;
            m->successes[record->node][m->success_counts[record->node]++] = (struct serving){
                .started = record->started,
                .ended = record->ended,
                .is_unchosen =
                    record->was_trial || (attempt < m->attempt_count && record->attempts > 1),
            };
        }
    }
    for (size_t node = 0; node < nodes; node++) {
        sort_by_end(m->successes[node], m->success_counts[node]);
    }
}

/* They are in no figure, and a fault at the very start may meet them all the same. */
static void count_warmup_harmed(struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];

    for (size_t i = 0; m->ret->first_fault >= 0 && i < ends->count; i++) {
        const struct event *end = ends->events[i];
        uint32_t request = end->request_end.request;
        const struct traffic_request *entry = measure_entry_of(m, request);
        if (end->at >= m->ret->first_fault && entry != nullptr &&
            m->record_of[request] == RECORD_NONE) {
            bool is_repeated = end->request_end.attempts > 1 && !entry->idempotent;
            m->ret->warmup_harmed += is_repeated || m->replies[request].service == SERVICE_FAILED;
        }
    }
}

void measure_requests_classify(struct measure_state *m)
{
    size_t count = m->ret->request_count;

    m->disturbed = ARENA_ARRAY(m->scratch, struct disturbed, count + 1);
    m->uncounted_dues = ARENA_ARRAY(m->scratch, int64_t, count + 1);
    for (size_t i = 0; i < count; i++) {
        classify_request(m, (uint32_t)i);
    }
    collect_successes(m);
    count_warmup_harmed(m);
}

size_t measure_requests_first_due(const struct measurement *ret, nanos from)
{
    return COUNT_BEFORE(ret->requests, ret->request_count, due, from);
}

/* How many requests that were due before that time show whether callers were quiet? */
static size_t countable_before(const struct measure_state *m, nanos at)
{
    return measure_requests_first_due(m->ret, at) -
           stats_below(m->uncounted_dues, m->uncounted_count, at);
}

size_t measure_requests_countable(const struct measure_state *m, nanos from, nanos to)
{
    if (to <= from) {
        return 0;
    }
    return m->ret->request_count == 0 ? measure_streams_events(m, from, to)
                                      : countable_before(m, to) - countable_before(m, from);
}
