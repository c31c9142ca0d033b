/* Which writes were acknowledged although no node took them? No cache explains that, so it matters
   neither when the node answered, nor whether it has always been so, nor what else it was asked
   under the same number:

     the node says     POST 500   GET 200
     the caller gets                        200

   Where `verify` or a register looks for the writes afterwards, that decides instead. */
#include "core/measure/presence/presence.h"

#include "base/request_form.h"
#include "base/status_line.h"

/* One arrival of a write at a node. */
struct attempt_seen {
    nanos at;
    uint32_t outline;
    uint16_t node;
    uint16_t status; /* 0: no answer yet */
    bool is_as_written;
};

/* What the nodes did with one write, without the questions that came beside it. */
struct delivery {
    struct attempt_seen last;
    uint64_t asked_aside; /* the nodes that got another question last, by bit_of() */
    uint32_t arrivals;
    uint32_t refusals;
    bool was_read; /* a GET came under its number */
    bool was_taken;
    bool may_be_done; /* a node said that it is there already */
};

struct deliveries {
    struct delivery *of;   /* by request */
    const bool *is_sequel; /* by outline */
    uint8_t *usual_codes;  /* by entry of the mix: its answers before the fault, by code_bit() */
    nanos longest_wait;    /* of a write for the answer of its node */
};

static bool is_unchecked_write(const struct measure_state *m, uint32_t request)
{
    const struct traffic_request *entry = measure_entry_of(m, request);

    return entry != nullptr && scenario_is_unchecked_write(m->scenario, entry);
}

/* These say that all may already be as the caller wanted it. */
static bool may_be_done_already(const struct measure_state *m, const struct event *replied)
{
    uint16_t status = replied->arrived.status;
    uint16_t mix = m->replies[replied->arrived.request].mix;

    return status == 409 || status == 412 ||
           ((status == 404 || status == 410) &&
            m->scenario->traffic.requests[mix].method == METHOD_DELETE);
}

/* Beyond 64 nodes several share one. */
static uint64_t bit_of(uint16_t node)
{
    return UINT64_C(1) << node % 64;
}

/* Where a node gets the write as it is written, or has just failed it, other forms are side
   questions. At another node such a form may be the write itself, unless it is a known sequel. */
static void note_arrival(const struct measure_state *m, const struct event *event,
                         struct deliveries *all)
{
    struct delivery *delivery = &all->of[event->arrived.request];
    uint32_t outline = event->arrived.form & REQUEST_FORM_OUTLINE;
    bool is_as_written = measure_forms_is_as_written(m, event->arrived.request, outline);
    bool is_another_form = delivery->arrivals > 0 && delivery->last.node == event->node &&
                           outline != REQUEST_FORM_UNKNOWN && outline != delivery->last.outline &&
                           !status_asks_to_resend(delivery->last.status);

    if (is_another_form && is_as_written) {
        *delivery = (struct delivery){.arrivals = 0};
    }
    if ((is_another_form && (delivery->last.is_as_written || delivery->last.status >= 500)) ||
        (all->is_sequel[outline] && !is_as_written)) {
        delivery->asked_aside |= bit_of(event->node);
    } else {
        delivery->asked_aside &= ~bit_of(event->node);
        delivery->arrivals++;
        delivery->last = (struct attempt_seen){.at = event->at,
                                               .outline = outline,
                                               .node = event->node,
                                               .is_as_written = is_as_written};
    }
}

/* The redirects that lead to a GET have a bit each, and the successes share one. */
static uint8_t code_bit(uint16_t status)
{
    return (uint8_t)(status < 300 ? 1 << 4 : status <= 303 ? 1 << (status - 300) : 0);
}

/* A redirect to a GET may follow the work, or be all that the node does. A new one proves nothing.
 */
static bool is_new_redirect(const struct measure_state *m, const struct event *event,
                            struct deliveries *all)
{
    uint8_t *usual = &all->usual_codes[m->replies[event->arrived.request].mix];
    uint16_t status = event->arrived.status;

    if (event->at < m->ret->usual_until) {
        *usual |= code_bit(status);
    }
    return status >= 300 && status <= 303 && *usual != 0 && (*usual & code_bit(status)) == 0;
}

/* Once a node has got a side question, nobody knows to which of the two its answer belongs. */
static void note_answer(const struct measure_state *m, const struct event *event,
                        struct deliveries *all)
{
    struct delivery *delivery = &all->of[event->arrived.request];
    uint16_t status = event->arrived.status;

    if ((delivery->asked_aside & bit_of(event->node)) != 0 || delivery->arrivals == 0) {
        return;
    }
    bool is_refusal =
        is_new_redirect(m, event, all) || status >= 400 || status_asks_to_resend(status);

    delivery->last.status = status;
    delivery->was_taken |= !is_refusal;
    delivery->refusals += is_refusal;
    delivery->may_be_done |= may_be_done_already(m, event);
    all->longest_wait = nanos_max(all->longest_wait, event->at - delivery->last.at);
}

static struct deliveries follow_writes(const struct measure_state *m)
{
    const struct event_list *arrived = &m->events[EVENT_ARRIVED];
    const struct event_list *replied = &m->events[EVENT_REPLIED];
    const struct event_list *executed = &m->events[EVENT_EXECUTED];
    struct deliveries all = {
        .of = ARENA_ARRAY(m->scratch, struct delivery, m->request_ids + 1),
        .is_sequel = measure_presence_find_sequels(m),
        .usual_codes = ARENA_ARRAY(m->scratch, uint8_t, m->scenario->traffic.request_count + 1)};
    size_t next_arrival = 0;
    size_t next_answer = 0;

    while (next_arrival < arrived->count || next_answer < replied->count) {
        bool is_arrival = next_answer == replied->count ||
                          (next_arrival < arrived->count &&
                           arrived->events[next_arrival]->at <= replied->events[next_answer]->at);
        const struct event *event =
            is_arrival ? arrived->events[next_arrival++] : replied->events[next_answer++];
        if (!is_unchecked_write(m, event->arrived.request)) {
            continue;
        }
        if (event->arrived.is_get) {
            all.of[event->arrived.request].was_read = true;
        } else if (is_arrival) {
            note_arrival(m, event, &all);
        } else {
            note_answer(m, event, &all);
        }
    }
    for (size_t i = 0; i < executed->count; i++) {
        if (executed->events[i]->executed.request < m->request_ids) {
            all.of[executed->events[i]->executed.request].was_taken |=
                executed->events[i]->executed.executed;
        }
    }
    return all;
}

static bool is_untaken(const struct delivery *delivery)
{
    return delivery->arrivals > 0 && !delivery->was_taken;
}

/* A client whose write got no answer may ask whether it has landed, and believe what it is told.
   That explains the few that were under way at a fault. */
static bool may_have_landed(const struct measure_state *m, const struct deliveries *all,
                            const bool *reached)
{
    size_t count = 0;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        count +=
            record->success && reached[record->request] && is_untaken(&all->of[record->request]);
    }
    return count < MADE_UP_MIN;
}

static enum write_fate fate_of(const struct delivery *delivery, bool is_vouched_for)
{
    if (delivery->arrivals == 0) {
        return delivery->was_read && !delivery->was_taken ? WRITE_ONLY_READ : WRITE_UNSEEN;
    }
    if (delivery->was_taken) {
        return WRITE_TAKEN;
    }
    bool is_refused = delivery->refusals > 0 && !delivery->may_be_done &&
                      (delivery->refusals >= delivery->arrivals || !is_vouched_for);

    return is_refused ? WRITE_REFUSED : WRITE_UNCONFIRMED;
}

const bool *measure_presence_mark_swallowed(struct measure_state *m, const bool *reached)
{
    const struct deliveries all = follow_writes(m);
    bool *may_be_taken = ARENA_ARRAY(m->scratch, bool, m->request_ids + 1);
    bool trusts_read_backs = may_have_landed(m, &all, reached);
    /* The answers to the last writes may come when nobody looks any more. */
    nanos awaited_since = m->ret->traffic_end - all.longest_wait - QUIET_NS;

    for (size_t i = 0; i < m->ret->request_count; i++) {
        struct request_record *record = &m->ret->requests[i];
        const struct delivery *delivery = &all.of[record->request];
        bool is_vouched_for = trusts_read_backs && reached[record->request];

        record->write_fate =
            (uint8_t)(record->success ? fate_of(delivery, is_vouched_for) : WRITE_UNSEEN);
        may_be_taken[record->request] =
            !is_untaken(delivery) || is_vouched_for || delivery->last.at > awaited_since;
    }
    return may_be_taken;
}
