/* May a write have been executed twice, where no log shows it? Servers that keep no log do not tell
   what they executed, but one that must not be repeated may have come to them twice. */
#include "base/request_form.h"
#include "base/status_line.h"
#include "core/measure/presence/asked_forms.h"
#include "core/measure/presence/presence.h"

static bool is_single(const struct measure_state *m, const struct request_record *record)
{
    const struct traffic *traffic = &m->scenario->traffic;

    return record->mix < traffic->request_count && !traffic->requests[record->mix].idempotent;
}

/* Did a built-in client send the request twice? */
static bool was_attempted_twice(const struct measure_state *m, size_t record)
{
    unsigned count = 0;

    for (uint32_t id = m->first_attempt[record]; id != ATTEMPT_NONE; id = m->attempts[id].next) {
        const struct attempt *attempt = &m->attempts[id];
        count += attempt->sent && !status_turns_away(attempt->status);
    }
    return count > 1;
}

static uint64_t count_attempted_twice(const struct measure_state *m)
{
    uint64_t count = 0;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        count += is_single(m, &m->ret->requests[i]) && was_attempted_twice(m, i);
    }
    return count;
}

/* Did a built-in client send the request to a stub that was told to hang? */
static bool was_sent_into_hang(const struct measure_state *m, size_t record)
{
    for (uint32_t id = m->first_attempt[record]; id != ATTEMPT_NONE; id = m->attempts[id].next) {
        const struct attempt *attempt = &m->attempts[id];
        for (size_t i = 0; attempt->sent && attempt->status == 0 && i < m->ret->fault_count; i++) {
            const struct fault_record *fault = &m->ret->faults[i];
            if (m->scenario->faults[fault->fault].kind == FAULT_HANG &&
                fault->effective <= attempt->start && attempt->start < fault->cleared &&
                measure_is_among(fault->targets, fault->target_count, attempt->node)) {
                return true;
            }
        }
    }
    return false;
}

/* A stub that hangs drops what it has read, so its log can show no duplicate. A server that hangs
   has often done the work. */
static uint64_t count_hung_and_repeated(const struct measure_state *m)
{
    const struct client_settings *client = &m->scenario->client;
    uint64_t count = 0;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->attempts < 2 || !is_single(m, record)) {
            continue;
        }
        count +=
            scenario_client_is_seen(client)
                ? !client->idempotency_key && was_attempted_twice(m, i) && was_sent_into_hang(m, i)
                : record->has_hung;
    }
    return count;
}

/* A proxy may ask under the number of a write whether its caller may come in. */
static bool is_beside_a_write(const struct measure_state *m, const struct event *arrived)
{
    uint32_t request = arrived->arrived.request;

    return arrived->arrived.is_get && request < m->request_ids &&
           m->record_of[request] != RECORD_NONE &&
           method_is_write(m->scenario->traffic.requests[m->replies[request].mix].method);
}

/* Or it follows each write with another one, such as a line for an audit. */
static bool is_behind_a_write(const struct measure_state *m, const bool *is_sequel,
                              const struct event *arrived)
{
    uint32_t request = arrived->arrived.request;
    uint32_t outline = arrived->arrived.form & REQUEST_FORM_OUTLINE;

    return request < m->request_ids && is_sequel[outline] &&
           !measure_forms_is_as_written(m, request, outline);
}

/* By request: how often was a node seen to turn the request itself away? Once a sequel has come, an
   answer may be to that. */
static uint8_t *count_turned_away(const struct measure_state *m, const bool *is_sequel)
{
    const struct event_list *arrived = &m->events[EVENT_ARRIVED];
    const struct event_list *replied = &m->events[EVENT_REPLIED];
    uint8_t *counts = ARENA_ARRAY(m->scratch, uint8_t, m->request_ids + 1);
    bool *has_sequel = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);
    size_t next = 0;

    for (size_t i = 0; i < replied->count; i++) {
        const struct event *event = replied->events[i];
        uint32_t request = event->arrived.request;
        for (; next < arrived->count && arrived->events[next]->at < event->at; next++) {
            if (is_behind_a_write(m, is_sequel, arrived->events[next])) {
                has_sequel[arrived->events[next]->arrived.request] = true;
            }
        }
        if (request < m->request_ids && status_turns_away(event->arrived.status) &&
            !is_beside_a_write(m, event) && !has_sequel[request] && counts[request] < UINT8_MAX) {
            counts[request]++;
        }
    }
    return counts;
}

/* What came to servers of the user's, and what the stubs among the nodes have executed. */
static struct event_list collect_deliveries(const struct measure_state *m)
{
    const struct event_list *arrived = &m->events[EVENT_ARRIVED];
    const struct event_list *executed = &m->events[EVENT_EXECUTED];
    struct event_list all = {.events = ARENA_ARRAY(m->scratch, const struct event *,
                                                   arrived->count + executed->count + 1)};

    for (size_t i = 0; i < arrived->count; i++) {
        all.events[all.count++] = arrived->events[i];
    }
    for (size_t i = 0; i < executed->count; i++) {
        if (executed->events[i]->executed.executed) {
            all.events[all.count++] = executed->events[i];
        }
    }
    return all;
}

/* Did the request come twice in one form, and was not turned away? A second try may repeat its side
   questions, once for each time that a node turned it away as it is written before one took it. */
static bool has_copy(const struct measure_state *m, const bool *is_sequel, uint32_t request,
                     const struct asked_forms *forms)
{
    bool is_write = method_is_write(m->scenario->traffic.requests[m->replies[request].mix].method);
    unsigned tries = 1;
    unsigned most = 0;

    for (const struct asked_form *form = forms->first; form != nullptr; form = form->next) {
        if (form->not_turned_away > 0 && measure_forms_is_as_written(m, request, form->outline)) {
            if (form->not_turned_away > 1) {
                return true;
            }
            tries = form->arrivals;
        } else if (!(is_write && form->is_get) && !is_sequel[form->outline] &&
                   form->not_turned_away > most) {
            most = form->not_turned_away;
        }
    }
    return most > tries;
}

/* By request: did it come again, in whatever form? At the same node that counts unless it was usual
   before the first fault, and at another unless these very forms used to come to one: a fault may
   fall between them. */
static const bool *find_repeated(const struct measure_state *m, const bool *is_sequel,
                                 const struct event_list *deliveries)
{
    const struct event **firsts = ARENA_ARRAY(m->scratch, const struct event *, m->request_ids + 1);
    uint8_t *excuses = count_turned_away(m, is_sequel);
    bool *is_paired = ARENA_ARRAY(m->scratch, bool, (size_t)REQUEST_FORM_OUTLINE + 1);
    bool *is_repeated = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);
    /* The warm-up does not count here, so a rate that rises at once would leave no past. */
    nanos usual_until = nanos_min(m->ret->first_fault, nanos_max(m->ret->usual_until, QUIET_NS));
    bool is_usual = false;

    for (size_t i = 0; i < deliveries->count; i++) {
        const struct event *event = deliveries->events[i];
        uint32_t request = measure_arrived_request(event);
        if (request >= m->request_ids || m->record_of[request] == RECORD_NONE ||
            !is_single(m, &m->ret->requests[m->record_of[request]]) || is_repeated[request] ||
            (event->kind == EVENT_ARRIVED &&
             (is_beside_a_write(m, event) || is_behind_a_write(m, is_sequel, event)))) {
            continue;
        }
        if (excuses[request] > 0) {
            excuses[request]--;
            continue;
        }
        if (firsts[request] == nullptr) {
            firsts[request] = event;
            continue;
        }
        uint16_t first = measure_arrived_form(firsts[request]) & REQUEST_FORM_OUTLINE;
        uint16_t outline = measure_arrived_form(event) & REQUEST_FORM_OUTLINE;
        bool is_there = firsts[request]->node == event->node;
        if (is_there && event->at < usual_until) {
            is_usual = is_paired[first] = is_paired[outline] = true;
        }
        is_repeated[request] =
            is_there ? !is_usual : outline == first || !is_paired[first] || !is_paired[outline];
    }
    return is_repeated;
}

/* The same as of a built-in client, by what came to the nodes. */
static uint64_t count_arrived_twice(const struct measure_state *m)
{
    const bool *is_sequel = measure_presence_find_sequels(m);
    const struct event_list deliveries = collect_deliveries(m);
    const struct asked_forms *forms = measure_presence_follow_forms(m, &deliveries);
    const bool *is_repeated = find_repeated(m, is_sequel, &deliveries);
    uint64_t count = 0;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        uint32_t request = m->ret->requests[i].request;
        count += is_single(m, &m->ret->requests[i]) &&
                 (is_repeated[request] || has_copy(m, is_sequel, request, &forms[request]));
    }
    return count;
}

uint64_t measure_repeated_writes(const struct measure_state *m)
{
    if (measure_arrivals_testify(m)) {
        return count_hung_and_repeated(m);
    }
    return scenario_client_is_seen(&m->scenario->client) ? count_attempted_twice(m)
                                                         : count_arrived_twice(m);
}
