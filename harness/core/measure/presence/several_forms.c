/* Where a request comes in several forms (side_questions.c), the answer to one must not stand for
   that to another. Unless it is answered as it is written, nobody knows which form does the work.
   So it needs a good answer to each that used to get one:

     the nodes say   /auth 200  /v1/orders 201  /audit 200 ┤ fault ├ /auth 200  /audit 200
 */
#include "core/measure/presence/asked_forms.h"
#include "core/measure/presence/presence.h"

/* Whose body the caller has, by the logs of stubs. */
enum { GOT_ASIDE = 1, GOT_OWN = 2 };

struct answered_form {
    uint16_t outline;
    size_t good;
    bool may_be_late;
};

/* The successes of an entry that reached a node before the fault. */
struct usual_answers {
    struct answered_form forms[ASKED_FORMS_MAX];
    size_t form_count;
    size_t count;
    size_t manifold; /* came in several forms */
    uint8_t got;
};

static const uint8_t *find_bodies(const struct measure_state *m)
{
    const bool *is_aside = measure_presence_find_side_arrivals(m);
    uint8_t *got = ARENA_ARRAY(m->scratch, uint8_t, m->request_ids + 1);

    for (size_t i = 0; i < m->arrivals.count; i++) {
        const struct event *logged = m->arrivals.events[i];
        const uint32_t request = measure_arrived_request(logged);
        if (logged->kind == EVENT_EXECUTED && m->replies[request].has_body_hash &&
            m->replies[request].body_hash == logged->executed.answer_hash) {
            got[request] |= is_aside[i] ? GOT_ASIDE : GOT_OWN;
        }
    }
    return got;
}

static void learn(struct usual_answers *habit, const struct asked_forms *forms)
{
    habit->count++;
    habit->manifold += forms->first != nullptr && forms->first->next != nullptr;
    for (const struct asked_form *form = forms->first; form != nullptr; form = form->next) {
        for (size_t i = 0; form->was_good && i < ASKED_FORMS_MAX; i++) {
            if (i == habit->form_count) {
                habit->forms[habit->form_count++].outline = form->outline;
            }
            if (habit->forms[i].outline == form->outline) {
                habit->forms[i].good++;
                habit->forms[i].may_be_late |= !form->was_in_time;
                break;
            }
        }
    }
}

static bool is_nine_in_ten(const struct usual_answers *habit, size_t count)
{
    return count * 10 >= habit->count * 9;
}

static bool has_answer(const struct asked_forms *forms, const struct answered_form *usual)
{
    for (const struct asked_form *form = forms->first; form != nullptr; form = form->next) {
        if (form->outline == usual->outline) {
            return usual->may_be_late ? form->was_good : form->was_in_time;
        }
    }
    return false;
}

static bool has_usual_answers(const struct measure_state *m, const struct usual_answers *habit,
                              uint32_t request, const struct asked_forms *forms)
{
    for (const struct asked_form *form = forms->first; form != nullptr; form = form->next) {
        if (form->was_good && measure_forms_is_as_written(m, request, form->outline)) {
            return true;
        }
    }
    for (size_t i = 0; is_nine_in_ten(habit, habit->manifold) && i < habit->form_count; i++) {
        /* reach.c looks after the form that is as written, for which a read-back may answer. */
        if (is_nine_in_ten(habit, habit->forms[i].good) && !has_answer(forms, &habit->forms[i]) &&
            !measure_forms_is_as_written(m, request, habit->forms[i].outline)) {
            return false;
        }
    }
    return true;
}

void measure_presence_drop_half_answered(const struct measure_state *m, bool *reached)
{
    const struct asked_forms *all = measure_presence_follow_forms(m, &m->arrivals);
    const uint8_t *got = find_bodies(m);
    struct usual_answers *habits =
        ARENA_ARRAY(m->scratch, struct usual_answers, m->scenario->traffic.request_count + 1);

    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if (record->success && reached[record->request] && record->ended < m->ret->usual_until) {
            learn(&habits[record->mix], &all[record->request]);
            habits[record->mix].got |= got[record->request];
        }
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        const struct usual_answers *habit = &habits[record->mix];
        const uint32_t request = record->request;
        if (record->success && reached[request]) {
            reached[request] =
                has_usual_answers(m, habit, request, &all[request]) &&
                (habit->got == 0 || got[request] == 0 || (got[request] & habit->got) != 0);
        }
    }
}
