/* The changes of answers that no chance explains, however few came before the first fault. */
#include "core/measure/answers/survey.h"

#include "base/text.h"
#include "scenario/rate.h"

/* Were the last answers all 4xx, so many that it is no mishap? */
static bool ends_in_refusals(const struct event_list *ends)
{
    size_t row = 0;

    while (row < ends->count &&
           ends->events[ends->count - 1 - row]->request_end.status / 100 == 4) {
        row++;
    }
    return row >= NEVER_SERVED_FROM;
}

/* Where too few answers came before the fault, chance explains anything. It is no excuse if no
   request at all had ended by then or by an earlier rise of the rate, nor if every write was taken
   before and none since, or none of the last. Nor does a past of many refusals excuse that nobody
   is served since. */
bool measure_answers_are_plainly_refused(const struct answer_survey *survey, uint16_t mix)
{
    const struct measure_state *m = survey->m;
    const struct entry_answers *entry = &survey->entries[mix];
    bool is_write = answers_are_to_writes(m, mix) || mix > m->scenario->traffic.request_count;
    size_t since = entry->ends.count - entry->before;
    size_t refused = 0;
    size_t refused_before = 0;

    for (size_t i = 0; i < entry->kind_count; i++) {
        if (answer_is_2xx(entry->kinds[i].status)) {
            continue;
        }
        refused_before += entry->kinds[i].before;
        refused += entry->kinds[i].count - entry->kinds[i].before;
    }
    if (refused < NEVER_SERVED_FROM) {
        return false;
    }
    if (refused_before > 0) {
        return refused == since && refused_before * 2 >= entry->before;
    }
    bool has_no_past = m->events[EVENT_REQUEST_END].events[0]->at >=
                       nanos_min(m->ret->usual_until, rate_next_rise(&m->scenario->traffic, 0));
    return has_no_past ? refused * 100 > since
                       : is_write && (refused == since || ends_in_refusals(&entry->ends));
}

/* Nor does chance explain a status that nobody got before, and that a fault was told to give. */
bool measure_answers_is_injected(const struct measure_state *m, const struct answer_kind *kind)
{
    for (size_t i = 0; kind->before == 0 && i < m->ret->fault_count; i++) {
        const struct fault_record *record = &m->ret->faults[i];
        const struct fault_parameters *told = &m->scenario->faults[record->fault].parameters;
        for (size_t k = 0; record->hits > 0 && k < told->status_count; k++) {
            if (told->statuses[k] == kind->status) {
                return true;
            }
        }
    }
    return false;
}

/* Nor does it explain that one address gives a page for people where it has always given data. A
   type in which `corrupt` has flipped a bit is no new one. */
bool measure_answers_is_new_type(const struct measure_state *m, const struct entry_answers *entry,
                                 const struct answer_kind *kind)
{
    const struct answer_kind *usual = &entry->kinds[entry->usual];

    for (size_t i = 0; i < entry->kind_count; i++) {
        const struct answer_kind *other = &entry->kinds[i];
        if (other->before > 0 && answer_is_2xx(other->status) &&
            !text_equal(other->media_type, usual->media_type)) {
            return false;
        }
    }
    return !scenario_has_fault(m->scenario, FAULT_CORRUPT) && usual->before > 0 &&
           kind->status == usual->status && kind->media_type != nullptr &&
           usual->media_type != nullptr && !text_equal(kind->media_type, usual->media_type);
}
