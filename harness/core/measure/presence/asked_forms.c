/* Follows each form of a request to its own answer, so that one cannot vouch for another. */
#include "core/measure/presence/asked_forms.h"

#include "base/request_form.h"
#include "base/status_line.h"
#include "core/measure/presence/presence.h"

/* Returns nullptr where the form is unknown, or one too many. */
static struct asked_form *find_form(struct arena *arena, struct asked_forms *forms,
                                    const struct event *arrival)
{
    const uint16_t outline = measure_arrived_form(arrival) & REQUEST_FORM_OUTLINE;
    struct asked_form **place = &forms->first;

    for (size_t i = 0; outline != REQUEST_FORM_UNKNOWN && i < ASKED_FORMS_MAX; i++) {
        if (*place == nullptr) {
            *place = ARENA_NEW(arena, struct asked_form);
            (*place)->outline = outline;
        }
        if ((*place)->outline == outline) {
            return *place;
        }
        place = &(*place)->next;
    }
    return nullptr;
}

static void note_answer(const struct measure_state *m, struct asked_form *form,
                        const struct event *arrival, uint16_t status, nanos at)
{
    const bool is_good = status < 300 || status == 304;

    form->was_good |= is_good;
    form->was_in_time |= is_good && at <= m->replies[measure_arrived_request(arrival)].ended &&
                         !measure_presence_was_withheld(m, arrival);
}

static void note_arrival(const struct measure_state *m, struct asked_form *form,
                         const struct event *arrival)
{
    if (form == nullptr) {
        return;
    }
    form->arrivals++;
    if (arrival->kind == EVENT_ARRIVED) {
        form->open = arrival;
        form->is_get = arrival->arrived.is_get;
        form->not_turned_away++;
    } else if (arrival->executed.executed) {
        form->is_get = arrival->executed.method == METHOD_GET;
        form->not_turned_away++;
        note_answer(m, form, arrival, arrival->executed.status, arrival->at);
    }
}

/* A reply is taken for that to the latest question that is open at its node. */
static void note_reply(const struct measure_state *m, struct asked_forms *forms,
                       const struct event *reply)
{
    struct asked_form *latest = nullptr;

    for (struct asked_form *form = forms->first; form != nullptr; form = form->next) {
        if (form->open != nullptr && form->open->node == reply->node &&
            (latest == nullptr || form->open->at >= latest->open->at)) {
            latest = form;
        }
    }
    if (latest != nullptr) {
        note_answer(m, latest, latest->open, reply->arrived.status, reply->at);
        latest->open = nullptr;
        latest->not_turned_away -= status_turns_away(reply->arrived.status);
    }
}

const struct asked_forms *measure_presence_follow_forms(const struct measure_state *m,
                                                        const struct event_list *arrivals)
{
    const struct event_list *replies = &m->events[EVENT_REPLIED];
    struct asked_forms *all = ARENA_ARRAY(m->scratch, struct asked_forms, m->request_ids + 1);

    for (size_t next = 0, reply = 0; next < arrivals->count || reply < replies->count;) {
        const bool is_reply =
            next == arrivals->count ||
            (reply < replies->count && replies->events[reply]->at < arrivals->events[next]->at);
        const struct event *event = is_reply ? replies->events[reply++] : arrivals->events[next++];
        const uint32_t request = is_reply ? event->arrived.request : measure_arrived_request(event);
        if (request >= m->request_ids) {
            continue;
        }
        if (is_reply) {
            note_reply(m, &all[request], event);
        } else {
            note_arrival(m, find_form(m->scratch, &all[request], event), event);
        }
    }
    return all;
}
