/* Has the JSON of an entry become such as only a tolerant reader takes? bascule has one, and so has
   Python, but a browser has not:

     {"mean": 4.5}   {"mean": 4.5}   ┤ fault ├   {"mean": NaN}   {"mean": NaN}

   Other text has one such flaw: it is binary, as when its Content-Encoding is lost. And any body
   may come compressed for a caller who has not asked for that, as from a cache without Vary. JSON
   that reports an error, as GraphQL does with status 200, is counted in the same way.
   docs/metrics.md, "Right answers". */
#include "core/measure/answers/kinds.h"

#include "core/measure/answers/answers.h"

#include <string.h>

enum { KIND_STRICT, KIND_LAX, KINDS };

/* Each json_flaw is counted by itself, so that a usual stray comma excuses no NaN. Callers who cut
   a guard off cannot read an answer that has none, which makes one more. */
enum { FLAW_UNGUARDED = JSON_FLAWS, FLAW_COMPRESSED, FLAWS };

static bool is_json(const struct answer_facts *answer)
{
    return answer->media_type != nullptr && strstr(answer->media_type, "json") != nullptr;
}

/* Nobody knows what a client program has asked for. */
static bool bears_mark(const struct measure_state *m, const struct answer_facts *answer,
                       unsigned flaw)
{
    return flaw == FLAW_COMPRESSED ? (answer->flags & ANSWER_ENCODED) != 0 &&
                                         !scenario_client_is_external(&m->scenario->client)
                                   : answer_has_flaw(answer, flaw);
}

static bool has_flaw(const struct measure_state *m, const struct answer_facts *answer,
                     unsigned flaw)
{
    if (flaw == FLAW_UNGUARDED) {
        return !answer_has_flaw(answer, JSON_GUARDED);
    }
    if (flaw != JSON_LAX) {
        return bears_mark(m, answer, flaw);
    }
    if ((answer->flags & ANSWER_HOLLOW) != 0 && answer->length < strlen("[]") &&
        (answer->flags & ANSWER_TOLD) != 0) {
        return is_json(answer);
    }
    /* JSON that breaks off has failed or is `corrupted`, unless the route of a stub gives it so. */
    return answer_has_flaw(answer, JSON_LAX) ||
           (answer->is_unclosed && measure_arrivals_testify(m) &&
            scenario_client_is_seen(&m->scenario->client));
}

/* What the entries add up to for one flaw. A mix of a hundred paths has too few answers in each. */
struct flaw_tally {
    size_t *by_node;         /* answers to entries that had both kinds */
    size_t new_after_strict; /* flawed answers to entries that had only strict ones before ... */
    size_t new_without_past; /* ... and to those that had none at all */
    bool was_ever_usual;
    bool any_strict;
    const struct traffic_request *mixed, *spoiled; /* examples: with both kinds; with new flaws */
};

/* Unlike has_flaw this leaves empty bodies out, which may be honest 204s. */
static void tally_new_flaws(const struct measure_state *m, const struct event_list *served,
                            unsigned flaw, struct flaw_tally *tally)
{
    size_t past = measure_events_before(served, (struct moment){.at = m->ret->usual_until});
    size_t flawed = 0;

    for (size_t i = 0; i < served->count; i++) {
        bool is_flawed = bears_mark(m, &served->events[i]->request_end.answer, flaw);
        if (is_flawed && i < past) {
            tally->was_ever_usual = true;
            return;
        }
        flawed += is_flawed;
        tally->any_strict |= !is_flawed;
    }
    *(past > 0 ? &tally->new_after_strict : &tally->new_without_past) += flawed;
    if (flawed > 0 && (past > 0 || tally->spoiled == nullptr)) {
        uint16_t mix = m->replies[served->events[0]->request_end.request].mix;
        tally->spoiled = &m->scenario->traffic.requests[mix];
    }
}

/* A byte-order mark on all answers of a cold start may be the server's way. A warning is not. */
static bool is_flaw_new(const struct flaw_tally *tally, unsigned flaw)
{
    bool is_past_needed = tally->was_ever_usual || !(tally->any_strict || flaw == JSON_GARBLED);

    return tally->new_after_strict + (is_past_needed ? 0 : tally->new_without_past) >=
           NEW_FLAWS_FROM;
}

static bool has_become_lax(const struct measure_state *m, const struct event_list *served,
                           unsigned flaw, struct flaw_tally *tally)
{
    size_t counters = m->scenario->node_count * KINDS;
    uint8_t *kinds = ARENA_ARRAY(m->scratch, uint8_t, served->count + 1);
    size_t *by_node = ARENA_ARRAY(m->scratch, size_t, counters + 1);
    const struct series series = {
        .kinds = kinds,
        .count = served->count,
        .before = measure_events_before(served, (struct moment){.at = m->ret->usual_until})};

    for (size_t i = 0; i < served->count; i++) {
        const struct event *end = served->events[i];
        size_t node = m->servers[end->request_end.request];
        kinds[i] = has_flaw(m, &end->request_end.answer, flaw) ? KIND_LAX : KIND_STRICT;
        if (node < m->scenario->node_count) {
            by_node[node * KINDS + kinds[i]]++;
        }
    }
    /* An error that was there from the start, as of a typo in a query, serves nobody either. */
    if (flaw == JSON_COMPLAINS && series.count - series.before >= NEW_FLAWS_FROM &&
        memchr(kinds + series.before, KIND_STRICT, series.count - series.before) == nullptr) {
        return true;
    }
    if (memchr(kinds, KIND_LAX, series.count) == nullptr ||
        memchr(kinds, KIND_STRICT, series.before > 0 ? series.before : series.count) == nullptr) {
        return false;
    }
    tally->mixed =
        &m->scenario->traffic.requests[m->replies[served->events[0]->request_end.request].mix];
    for (size_t i = 0; i < counters; i++) {
        tally->by_node[i] += by_node[i];
    }
    return measure_answers_has_flawed_node(m, by_node) ||
           (series.before > 0 &&
            (measure_answers_have_grown(&series, 1U << KIND_LAX, FALSE_DOUBT_LEVEL / 2) ||
             measure_answers_are_new_and_many(&series, 1U << KIND_LAX, FALSE_DOUBT_LEVEL / 2)));
}

static const struct traffic_request *find_entry(const struct measure_state *m,
                                                const struct event_list *served, unsigned flaw)
{
    struct flaw_tally tally = {
        .by_node = ARENA_ARRAY(m->scratch, size_t, m->scenario->node_count *KINDS + 1)};

    for (size_t mix = 0; mix < m->scenario->traffic.request_count; mix++) {
        /* Beside the data that `field` asks for, an error may be of a part that nobody needs. */
        if (flaw == JSON_COMPLAINS && m->scenario->traffic.requests[mix].right.field != nullptr) {
            continue;
        }
        if (has_become_lax(m, &served[mix], flaw, &tally)) {
            return &m->scenario->traffic.requests[mix];
        }
        if (flaw != JSON_GUARDED && flaw != FLAW_UNGUARDED) {
            tally_new_flaws(m, &served[mix], flaw, &tally);
        }
    }
    if (measure_answers_has_flawed_node(m, tally.by_node)) {
        return tally.mixed;
    }
    return is_flaw_new(&tally, flaw) ? tally.spoiled : nullptr;
}

static bool has_binary_text(const struct event_list *served)
{
    for (size_t i = 0; i < served->count; i++) {
        const struct answer_facts *answer = &served->events[i]->request_end.answer;
        if (answer_has_flaw(answer, JSON_GARBLED) && !is_json(answer)) {
            return true;
        }
    }
    return false;
}

/* Where the scenario says what a body has to hold, that decides. */
static size_t entry_served(const struct measure_state *m, const struct event *end)
{
    const struct traffic *traffic = &m->scenario->traffic;
    size_t mix = measure_answers_served_entry(m, end);

    return mix < traffic->request_count && traffic->requests[mix].right.has == nullptr ? mix
                                                                                       : SIZE_MAX;
}

void measure_answers_find_lax(struct measure_state *m)
{
    const struct traffic *traffic = &m->scenario->traffic;

    /* What `corrupt` does to bodies has rules of its own. */
    if (scenario_has_fault(m->scenario, FAULT_CORRUPT)) {
        return;
    }
    const struct event_list *served =
        measure_group_events(m, m->events[EVENT_REQUEST_END], traffic->request_count, entry_served);
    for (unsigned flaw = 0; flaw < FLAWS && m->ret->lax_entry == nullptr; flaw++) {
        m->ret->lax_entry = find_entry(m, served, flaw);
        if (m->ret->lax_entry != nullptr && flaw == FLAW_COMPRESSED) {
            m->ret->laxness = LAX_COMPRESSED;
        } else if (m->ret->lax_entry != nullptr && flaw == JSON_COMPLAINS) {
            m->ret->laxness = LAX_COMPLAINT;
        } else if (m->ret->lax_entry != nullptr && flaw == JSON_GARBLED &&
                   has_binary_text(&served[m->ret->lax_entry - traffic->requests])) {
            m->ret->laxness = LAX_BINARY;
        }
    }
}
