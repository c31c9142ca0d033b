/* Are callers answered differently since the first fault?

   A standby without data answers every caller: with a 404, with an empty list, or with a page for
   people. No bound is missed, and yet nobody was served. If the scenario does not say what is
   right, the time before the first fault does:

     GET /seats    200 200 200 200 200 ┤ fault ├ 404 404 404 404 404 404 404    no seats any more
                   200 200 404 200 200 ┤ fault ├ 200 200 200 404 200 200 200    fine

   The answers to each entry of the mix are sorted into kinds (kinds.c). The usual kind is, as a
   rule, the 2xx that callers got most often before the first fault. Of all others it is
   asked whether they became more frequent than chance explains (chance.c). The measurements only
   tell so; the verdict looks whether the scenario allows it.

   If another node answers since the fault, both may be honest and still differ in their share of
   404s. A difference of up to 1 % is let pass. More is just what callers of a standby that lags
   behind would suffer, and only the scenario can say that it is meant. docs/metrics.md, "Kinds of
   answers". */
#include "core/measure/answers/survey.h"

#include "base/text.h"
#include "core/measure/answers/answers.h"

/* If the scenario names several 2xx, any of them may come. But that says nothing about bodies, so
   these are compared within one status: the lowest that callers used to get, or without a past the
   first that they got. */
static void choose_compared_statuses(struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    size_t mixes = m->scenario->traffic.request_count;

    m->compared_statuses = ARENA_ARRAY(m->scratch, uint16_t, mixes + 1);
    for (size_t i = 0; i < ends->count; i++) {
        const struct event *end = ends->events[i];
        if (measure_answers_served(m, end) && m->replies[end->request_end.request].mix < mixes) {
            uint16_t *lowest = &m->compared_statuses[m->replies[end->request_end.request].mix];
            if (*lowest == 0 ||
                (end->at < m->ret->usual_until && end->request_end.status < *lowest)) {
                *lowest = end->request_end.status;
            }
        }
    }
}

/* Does the scenario leave open whether such an answer was right? If it names only statuses, it has
   said nothing about the body. */
static bool is_left_to_us(const struct measure_state *m, uint16_t mix, uint16_t status)
{
    const struct right_answer *right = &m->scenario->traffic.requests[mix].right;
    size_t served = 0;

    if (!right->given) {
        return true;
    }
    for (uint8_t i = 0; i < right->status_count; i++) {
        served += answer_is_2xx(right->statuses[i]);
    }
    return !scenario_right_reads_body(right) && answer_is_2xx(status) &&
           (served <= 1 || status == m->compared_statuses[mix]);
}

/* Answers are compared unless they failed, or the scenario has judged them. */
static bool is_compared(const struct measure_state *m, const struct event *end)
{
    uint32_t request = end->request_end.request;

    if (request >= m->request_ids) {
        return false;
    }
    const struct reply *reply = &m->replies[request];
    bool was_answered = reply->service == SERVICE_RIGHT || reply->service == SERVICE_ANSWERED;

    return was_answered && reply->mix < m->scenario->traffic.request_count &&
           is_left_to_us(m, reply->mix, end->request_end.status);
}

/* How many questions may be asked about the entry? Each kind of 2xx might have been the usual
   one. */
static size_t count_questions(const struct entry_answers *entry)
{
    size_t served = 0;

    for (size_t i = 0; i < entry->kind_count; i++) {
        served += answer_is_2xx(entry->kinds[i].status);
    }
    size_t refusals = entry->kind_count - served;
    size_t others = served == 0 ? 0 : served - 1;

    return served * (refusals + (refusals > 1) + others + (others > 1));
}

/* The entry of the mix that was answered. */
static size_t mix_of(const struct measure_state *m, const struct event *end)
{
    return is_compared(m, end) ? m->replies[end->request_end.request].mix : SIZE_MAX;
}

static size_t compared_group(const struct measure_state *m, const struct event *end)
{
    return is_compared(m, end) ? 0 : SIZE_MAX;
}

static size_t write_group(const struct measure_state *m, const struct event *end)
{
    return answers_are_to_writes(m, mix_of(m, end)) ? 0 : SIZE_MAX;
}

static void read_entry(struct answer_survey *survey, size_t mix, struct event_list ends)
{
    struct entry_answers *entry = &survey->entries[mix];

    *entry = (struct entry_answers){
        .ends = ends,
        .before = measure_events_before(&ends, (struct moment){.at = survey->m->ret->usual_until}),
        .warm = measure_events_before(&ends, (struct moment){.at = 0}),
        .is_told = true,
    };
    for (size_t i = 0; i < ends.count; i++) {
        entry->is_told &= (ends.events[i]->request_end.answer.flags & ANSWER_TOLD) != 0;
    }
    measure_answers_sort(survey->m, entry);
    survey->questions += count_questions(entry);
}

static void add_change(struct answer_survey *survey, uint16_t mix, uint32_t kinds)
{
    measure_answers_describe(survey, mix, kinds, &survey->changes[survey->change_count++]);
}

/* What nobody got before the fault is worth a word, even if chance can explain it. */
static void suspect_if_new(const struct answer_survey *survey, uint16_t mix, uint32_t kinds)
{
    const struct entry_answers *entry = &survey->entries[mix];
    struct answer_change *suspected = &survey->m->ret->suspected_change;
    size_t count = 0;

    for (size_t i = 0; i < entry->kind_count; i++) {
        kinds &= ~((uint32_t)(entry->kinds[i].before > 0) << i);
        count += (kinds >> i & 1) * entry->kinds[i].count;
    }
    if (count >= NEVER_SERVED_FROM && count > suspected->count) {
        measure_answers_describe(survey, mix, kinds, suspected);
    }
}

/* All requests of these entries in a row, by their ends. A fault may fail one entry more than
   another, and with its answers gone the kinds of the others would seem to have become more. So
   those who got no answer that is compared keep their places, as if they had got the usual one. */
static struct series keep_places(const struct answer_survey *survey, size_t mix)
{
    const struct measure_state *m = survey->m;
    const struct entry_answers *entry = &survey->entries[mix];
    const struct event_list *all = &m->events[EVENT_REQUEST_END];
    bool has_reads = mix == m->scenario->traffic.request_count;
    uint8_t *kinds = ARENA_ARRAY(m->scratch, uint8_t, all->count + 1);
    struct series series = {.kinds = kinds};
    size_t next = 0;

    for (size_t i = 0; i < all->count; i++) {
        const struct event *end = all->events[i];
        uint32_t request = end->request_end.request;
        bool is_compared_one = next < entry->ends.count && entry->ends.events[next] == end;
        if (is_compared_one || (request < m->request_ids &&
                                (has_reads || answers_are_to_writes(m, m->replies[request].mix)))) {
            kinds[series.count++] = is_compared_one ? entry->numbers[next] : (uint8_t)entry->usual;
            series.before += end->at < m->ret->usual_until;
            next += is_compared_one;
        }
    }
    return series;
}

/* Asks about all of these kinds together, then about each by itself, until one has become more
   frequent. */
static void ask_about(struct answer_survey *survey, uint16_t mix, uint32_t kinds)
{
    const struct entry_answers *entry = &survey->entries[mix];
    const struct series series = mix < survey->m->scenario->traffic.request_count
                                     ? answers_series(entry)
                                     : keep_places(survey, mix);
    double level = FALSE_DOUBT_LEVEL / (double)survey->questions;

    if (kinds == 0) {
        return;
    }
    if (measure_answers_have_grown(&series, kinds, level) ||
        (mix < survey->m->scenario->traffic.request_count &&
         measure_answers_are_new_and_many(&series, kinds, level))) {
        add_change(survey, mix, kinds);
        return;
    }
    for (size_t i = 0; i < entry->kind_count && (kinds & (kinds - 1)) != 0; i++) {
        uint32_t one = kinds & UINT32_C(1) << i;
        if (one != 0 && measure_answers_have_grown(&series, one, level)) {
            add_change(survey, mix, one);
            return;
        }
    }
    suspect_if_new(survey, mix, kinds);
}

/* It harms nobody if a list that was empty before has got its first items. */
static bool is_fuller(const struct answer_kind *kind, const struct answer_kind *usual)
{
    return usual->is_hollow && !kind->is_hollow && kind->status == usual->status &&
           text_equal(kind->media_type, usual->media_type);
}

/* Among several entries a kind says nothing that one of them always had: a POST is answered 201
   where a GET is answered 200, and when which of them are answered depends on the fault. A
   rare write may have had no answer before it, but 201 says that it was taken. */
static bool is_usual_somewhere(const struct answer_survey *survey, const struct answer_kind *kind)
{
    for (size_t mix = 0; mix < survey->m->scenario->traffic.request_count; mix++) {
        const struct entry_answers *entry = &survey->entries[mix];
        const struct answer_kind *usual = &entry->kinds[entry->usual];
        if (entry->kind_count > 0 && (usual->before > 0 || usual->status == 201) &&
            usual->status == kind->status &&
            (usual->is_hollow == kind->is_hollow ||
             (usual->is_hollow && !answers_are_to_writes(survey->m, mix))) &&
            text_equal(usual->media_type, kind->media_type)) {
            return true;
        }
    }
    return false;
}

static void compare_entry(struct answer_survey *survey, uint16_t mix)
{
    const struct entry_answers *entry = &survey->entries[mix];
    uint32_t refusals = 0;
    uint32_t others = 0;
    bool is_one_entry = mix < survey->m->scenario->traffic.request_count;
    /* Words in place of `{}` are no fuller list where they answer a write: they tell of an
       error. */
    bool is_write =
        answers_are_to_writes(survey->m, mix) || mix > survey->m->scenario->traffic.request_count;
    bool any_injected = false;
    bool any_new_type = false;

    for (size_t i = 0; i < entry->kind_count; i++) {
        if (!answer_is_2xx(entry->kinds[i].status)) {
            refusals |= UINT32_C(1) << i;
            any_injected |= measure_answers_is_injected(survey->m, &entry->kinds[i]);
        } else if (i != entry->usual &&
                   (is_write || !is_fuller(&entry->kinds[i], &entry->kinds[entry->usual])) &&
                   (is_one_entry || !is_usual_somewhere(survey, &entry->kinds[i]))) {
            others |= UINT32_C(1) << i;
            any_new_type |=
                is_one_entry && measure_answers_is_new_type(survey->m, entry, &entry->kinds[i]);
        }
    }
    if (any_injected || measure_answers_are_plainly_refused(survey, mix)) {
        add_change(survey, mix, refusals);
    } else {
        ask_about(survey, mix, refusals);
    }
    if (any_new_type) {
        add_change(survey, mix, others);
    } else {
        ask_about(survey, mix, others);
    }
}

static void add_odd_node(struct answer_survey *survey, uint32_t kinds,
                         const struct answer_change *odd)
{
    struct answer_change *change = &survey->changes[survey->change_count];

    add_change(survey, odd->mix, kinds);
    change->only_node = odd->only_node;
    change->count = odd->count;
    change->answers = odd->answers;
    change->others = odd->others;
}

static uint32_t unusual_kinds(const struct entry_answers *entry)
{
    return (UINT32_MAX >> (ANSWER_KINDS_MAX - entry->kind_count)) & ~(UINT32_C(1) << entry->usual);
}

static void compare_nodes(struct answer_survey *survey, uint16_t mix)
{
    const struct entry_answers *entry = &survey->entries[mix];
    size_t questions = survey->m->scenario->node_count * survey->m->scenario->traffic.request_count;
    double level = FALSE_DOUBT_LEVEL / (double)questions;
    struct answer_change odd = {.mix = mix};

    if (entry->kind_count > 1 &&
        (measure_answers_find_odd_node(survey->m, entry, false, level, &odd) ||
         (survey->change_count == 0 &&
          measure_answers_find_odd_node(survey->m, entry, true, level / 100, &odd)))) {
        add_odd_node(survey, unusual_kinds(entry), &odd);
    }
}

static void compare_nodes_over_mix(struct answer_survey *survey)
{
    struct answer_change odd;

    if (survey->change_count == 0 &&
        measure_answers_find_odd_node_in_mix(survey->m, survey->entries, &odd) &&
        survey->entries[odd.mix].kind_count > 1) {
        add_odd_node(survey, unusual_kinds(&survey->entries[odd.mix]), &odd);
    }
}

/* Looks for a node or standby without data. A change to 4xx does not end the search, since the
   scenario may have a budget for it. */
static void add_lack_of_data(struct answer_survey *survey)
{
    struct answer_change node;

    for (size_t i = 0; i < survey->change_count; i++) {
        if (survey->changes[i].status < 400) {
            return;
        }
    }
    uint32_t kinds = measure_answers_find_empty_node(survey->m, survey->entries, &node);
    bool has_hollow = false;
    for (size_t i = 0; kinds != 0 && i < survey->entries[node.mix].kind_count; i++) {
        has_hollow |= (kinds >> i & 1) != 0 && survey->entries[node.mix].kinds[i].is_hollow;
    }
    if (has_hollow || (kinds != 0 && survey->change_count == 0)) {
        add_odd_node(survey, kinds, &node);
    } else if (measure_answers_find_emptied(survey, &survey->changes[survey->change_count])) {
        survey->change_count++;
    } else {
        kinds = measure_answers_find_foreign_node(survey->m, survey->entries, &node);
        if (kinds != 0) {
            add_odd_node(survey, kinds, &node);
        }
    }
}

void measure_answers_compare(struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];
    size_t mixes = m->scenario->traffic.request_count;
    struct answer_survey survey = {
        .m = m,
        .entries = ARENA_ARRAY(m->scratch, struct entry_answers, mixes + 2),
        .changes = ARENA_ARRAY(m->arena, struct answer_change, 3 * mixes + 4),
    };

    choose_compared_statuses(m);
    const struct event_list *by_mix = measure_group_events(m, *ends, mixes, mix_of);
    for (size_t mix = 0; mix < mixes; mix++) {
        read_entry(&survey, mix, by_mix[mix]);
    }
    /* A mix that comes from an access log has a hundred paths, each of which is asked now and then.
       None of them has enough answers to tell anything, and yet every caller gets a 404, or an
       empty list. So all answers are compared once more as if they were those of one entry: which
       paths are asked does not change with a fault, and so neither may the share of each kind. So
       are all writes: what a standby that may only read refuses is hidden by a hundred reads. */
    if (mixes > 1) {
        read_entry(&survey, mixes, measure_group_events(m, *ends, 1, compared_group)[0]);
        read_entry(&survey, mixes + 1, measure_group_events(m, *ends, 1, write_group)[0]);
    }
    for (size_t mix = 0; mix < mixes; mix++) {
        if (answers_are_all_refusals(&survey.entries[mix])) {
            measure_answers_add_unserved(&survey, (uint16_t)mix);
        } else if (survey.questions > 0) {
            survey.entries[mix].usual = measure_answers_find_displaced(
                &survey.entries[mix], FALSE_DOUBT_LEVEL / (double)survey.questions);
            compare_entry(&survey, (uint16_t)mix);
            compare_nodes(&survey, (uint16_t)mix);
        }
        measure_answers_add_ever_hollow(&survey, (uint16_t)mix);
    }
    for (size_t all = mixes; mixes > 1 && all <= mixes + 1 && survey.change_count == 0; all++) {
        if (!answers_are_all_refusals(&survey.entries[all])) {
            compare_entry(&survey, (uint16_t)all);
        }
    }
    measure_answers_add_unserved_writes(&survey, (uint16_t)(mixes + 1));
    add_lack_of_data(&survey);
    if (mixes > 1) {
        compare_nodes_over_mix(&survey);
        measure_answers_compare_twins(&survey);
    }
    m->ret->answer_changes = survey.changes;
    m->ret->answer_change_count = survey.change_count;
}
