/* Which old events still bear on the present? All of faults and processes, which are few; the last
   word of each client on each node; and where each stream stands. */
#include "core/measure/running/window.h"

#include "base/id_map.h"

/* Returns where the event names its request, or nullptr if it is of none. */
static uint32_t *request_in(struct event *event)
{
    uint32_t *request = nullptr;

    if (event->kind == EVENT_REQUEST) {
        request = &event->request.request;
    } else if (event->kind == EVENT_ATTEMPT) {
        request = &event->attempt.request;
    } else if (event->kind == EVENT_ATTEMPT_END) {
        request = &event->attempt_end.request;
    } else if (event->kind == EVENT_REQUEST_END) {
        request = &event->request_end.request;
    } else if (event->kind == EVENT_EXECUTED) {
        request = &event->executed.request;
    } else if (event->kind == EVENT_ARRIVED) {
        request = &event->arrived.request;
    }
    return request != nullptr && *request != REQUEST_NONE ? request : nullptr;
}

static uint32_t first_request_from(const struct journal *journal, nanos due)
{
    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->kind == EVENT_REQUEST && event->at >= due) {
            return event->request.request;
        }
    }
    return REQUEST_NONE;
}

/* ---- The copy ---- */

static void renumber_attempt(struct id_map *numbers, struct event *event)
{
    uint32_t *attempt = nullptr;

    if (event->kind == EVENT_ATTEMPT) {
        uint32_t *number = ARENA_NEW(numbers->arena, uint32_t);
        *number = (uint32_t)numbers->count;
        attempt = &event->attempt.attempt;
        id_map_add(numbers, *attempt, number);
    } else if (event->kind == EVENT_ATTEMPT_END) {
        attempt = &event->attempt_end.attempt;
    } else if (event->kind == EVENT_REQUEST_END) {
        attempt = &event->request_end.attempt;
    } else {
        return;
    }
    const uint32_t *number = id_map_find(numbers, *attempt);
    *attempt = number != nullptr ? *number : ATTEMPT_NONE;
}

const bool *window_copy(struct journal *ret, struct arena *arena, const struct journal *journal,
                        nanos now)
{
    uint32_t first = first_request_from(journal, INT64_MIN);
    bool *waits = ARENA_ARRAY(arena, bool, journal->count + 1);
    struct id_map attempts;

    id_map_init(&attempts, arena);
    journal_init(ret, arena, SIZE_MAX);
    for (size_t i = 0; i < journal->count; i++) {
        struct event event = *journal_at(journal, i);
        uint32_t *request = request_in(&event);
        if (request != nullptr) {
            if (*request < first) {
                continue; /* This is late news of a request that was dropped. */
            }
            *request -= first;
            if (event.kind == EVENT_REQUEST || event.kind == EVENT_REQUEST_END) {
                waits[*request] = event.kind == EVENT_REQUEST;
            }
        }
        renumber_attempt(&attempts, &event);
        journal_append(ret, event);
    }
    for (uint32_t request = 0; request < journal->count; request++) {
        if (waits[request]) {
            journal_append(ret, (struct event){.at = now,
                                               .node = NODE_NONE,
                                               .kind = EVENT_REQUEST_END,
                                               .request_end = {.request = request,
                                                               .attempt = ATTEMPT_NONE,
                                                               .outcome = OUTCOME_CANCELLED}});
        }
    }
    journal_append(ret, (struct event){.at = now,
                                       .node = NODE_NONE,
                                       .kind = EVENT_PHASE,
                                       .phase = {.phase = PHASE_TRAFFIC_END}});
    return waits;
}

/* ---- Dropping ---- */

/* Events are gone through from the latest to the earliest. Is this the first on its subject? */
static bool is_last_word(struct id_map *subjects, enum event_kind kind, uint32_t who, uint16_t node)
{
    uint64_t subject = (uint64_t)who << 24 | (uint64_t)node << 8 | kind;

    if (id_map_find(subjects, subject) != nullptr) {
        return false;
    }
    id_map_add(subjects, subject, subjects);
    return true;
}

static bool still_bears(struct id_map *subjects, const struct event *event)
{
    enum event_kind kind = event->kind;

    if (kind == EVENT_BELIEF) {
        return is_last_word(subjects, kind, event->belief.client, event->node);
    }
    if (kind == EVENT_ACTIVE) {
        return is_last_word(subjects, kind, event->client.client, NODE_NONE);
    }
    if (kind == EVENT_STREAM_EVENT) {
        return !event->stream.dropped &&
               is_last_word(subjects, kind, event->stream.stream, NODE_NONE);
    }
    if (kind == EVENT_STREAM_OPEN || kind == EVENT_STREAM_END) { /* An opening goes with its end. */
        return is_last_word(subjects, EVENT_STREAM_OPEN, event->stream.stream, NODE_NONE) &&
               kind == EVENT_STREAM_OPEN;
    }
    return (kind >= EVENT_FAULT_PLANNED && kind <= EVENT_FAULT_FAILED) || kind == EVENT_NODE ||
           kind == EVENT_COMMAND || kind == EVENT_CLIENT;
}

void window_drop_before(struct journal *journal, struct arena *scratch, nanos until)
{
    uint32_t first = first_request_from(journal, until);
    bool *keeps = ARENA_ARRAY(scratch, bool, journal->count + 1);
    struct id_map subjects;

    id_map_init(&subjects, scratch);
    for (size_t i = journal->count; i-- > 0;) {
        struct event event = *journal_at(journal, i);
        const uint32_t *request = request_in(&event);
        keeps[i] = request != nullptr ? *request >= first
                                      : event.at >= until || still_bears(&subjects, &event);
    }
    journal_thin(journal, keeps);
}
