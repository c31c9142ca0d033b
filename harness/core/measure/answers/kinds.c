/* Which answers are of the same kind? Those with the same status and media type, if both hold
   something or both hold next to nothing: no byte, JSON without content, or less than a tenth of
   the shortest body before the first fault. (A body may well become a little shorter, as when
   `api-10` is followed by `api-9`.) If a client tells only the status, only that is compared.

   It may be chance that no body was so short before the fault. That makes no test wrong: that the k
   shortest of all answers came after the fault is as improbable as that k marked ones did. */
#include "core/measure/answers/kinds.h"

#include "base/text.h"
#include "core/measure/answers/answers.h"
#include "core/stats.h"

enum { LATE_PAST_MIN = 10 /* answers */ };

/* Compressed bodies are compared only with each other. */
struct shortest {
    uint32_t plain;
    uint32_t encoded;
};

static bool is_encoded(const struct answer_facts *answer)
{
    return (answer->flags & ANSWER_ENCODED) != 0;
}

static struct shortest shortest_from(const struct entry_answers *entry, size_t first)
{
    struct shortest shortest = {.plain = 0, .encoded = 0};

    for (size_t i = first; i < entry->before; i++) {
        const struct answer_facts *answer = &entry->ends.events[i]->request_end.answer;
        uint32_t *length = is_encoded(answer) ? &shortest.encoded : &shortest.plain;

        if (answer_is_2xx(entry->ends.events[i]->request_end.status) &&
            (answer->flags & ANSWER_HOLLOW) == 0 && answer->length > 0 &&
            (*length == 0 || answer->length < *length)) {
            *length = answer->length;
        }
    }
    return shortest;
}

static uint32_t unless_outgrown(uint32_t ever, uint32_t lately)
{
    return (uint64_t)ever * HOLLOW_PART < lately ? lately : ever;
}

/* What a server gave only until it had its data is no measure for later. */
static struct shortest find_shortest(const struct entry_answers *entry)
{
    const struct shortest ever = shortest_from(entry, 0);

    if (entry->before < LATE_PAST_MIN) {
        return ever;
    }
    size_t first = entry->warm > entry->before / 2 ? entry->warm : entry->before / 2;
    first = first + LATE_PAST_MIN > entry->before ? entry->before - LATE_PAST_MIN : first;
    const struct shortest lately = shortest_from(entry, first);

    return (struct shortest){.plain = unless_outgrown(ever.plain, lately.plain),
                             .encoded = unless_outgrown(ever.encoded, lately.encoded)};
}

/* Gives the sorted lengths of the 2xx that a node gave before the first fault. */
static size_t collect_lengths(const struct measure_state *m, const struct entry_answers *entry,
                              size_t node, bool encoded, int64_t *lengths)
{
    size_t count = 0;

    for (size_t i = 0; i < entry->before; i++) {
        const struct event *end = entry->ends.events[i];
        if (m->replies[end->request_end.request].mix !=
            m->replies[entry->ends.events[0]->request_end.request].mix) {
            return 0; /* Each path may have a node of its own. */
        }
        if (m->servers[end->request_end.request] == node &&
            answer_is_2xx(end->request_end.status) &&
            is_encoded(&end->request_end.answer) == encoded) {
            lengths[count++] = end->request_end.answer.length;
        }
    }
    stats_sort(lengths, count);
    return count;
}

/* A node that never had its data is no measure either. If four in five answers of one node were
   ten times as long as any of another, this returns the shortest of those, and otherwise `least`.
 */
static uint32_t shortest_of_full_node(const struct measure_state *m,
                                      const struct entry_answers *entry, bool encoded,
                                      uint32_t least)
{
    int64_t *lengths = ARENA_ARRAY(m->scratch, int64_t, entry->before + 1);
    int64_t emptiest = UINT32_MAX;
    int64_t fullest = 0;

    for (size_t node = 0; node < m->scenario->node_count; node++) {
        size_t count = collect_lengths(m, entry, node, encoded, lengths);
        if (count >= LATE_PAST_MIN) {
            emptiest = lengths[count - 1] < emptiest ? lengths[count - 1] : emptiest;
            fullest = lengths[count / 5] > fullest ? lengths[count / 5] : fullest;
        }
    }
    return emptiest * HOLLOW_PART < fullest ? (uint32_t)fullest : least;
}

static struct answer_kind kind_of(const struct event *end, bool is_told, struct shortest shortest)
{
    const struct answer_facts *answer = &end->request_end.answer;
    uint32_t least = is_encoded(answer) ? shortest.encoded : shortest.plain;
    /* Without any byte it is flagged as hollow, unless it can have none, as after HEAD. */
    bool is_short = is_told && answer->length > 0 && (uint64_t)answer->length * HOLLOW_PART < least;
    struct answer_kind kind = {.status = end->request_end.status};

    kind.is_hollow =
        answer_is_2xx(kind.status) && (is_short || (answer->flags & ANSWER_HOLLOW) != 0);
    if (is_told) {
        kind.media_type = answer->media_type;
    }
    return kind;
}

static bool is_same(const struct answer_kind *a, const struct answer_kind *b)
{
    return a->status == b->status && a->is_hollow == b->is_hollow &&
           (a->media_type == b->media_type || text_equal(a->media_type, b->media_type));
}

/* If there are more kinds than numbers, the last ones share a number. */
static size_t number_of(struct entry_answers *entry, const struct answer_kind *kind)
{
    for (size_t i = 0; i < entry->kind_count; i++) {
        if (is_same(&entry->kinds[i], kind)) {
            return i;
        }
    }
    if (entry->kind_count == ANSWER_KINDS_MAX) {
        return ANSWER_KINDS_MAX - 1;
    }
    entry->kinds[entry->kind_count] = *kind;
    return entry->kind_count++;
}

/* A server that is starting may ask for patience, by a 202. A page with 200 may as well be the last
   right answer of a server that has gone bad. */
static bool was_interim(const struct entry_answers *entry, const struct answer_kind *kind)
{
    return entry->before >= entry->warm + LATE_PAST_MIN && kind->before == kind->warm &&
           kind->status == 202;
}

/* The usual kind is a 2xx that came before the first fault, that holds something, that was not
   interim, and that came most often, in this order. */
static bool is_more_usual(const struct entry_answers *entry, const struct answer_kind *a,
                          const struct answer_kind *b)
{
    if (answer_is_2xx(a->status) != answer_is_2xx(b->status)) {
        return answer_is_2xx(a->status);
    }
    if ((a->before > 0) != (b->before > 0)) {
        return a->before > 0;
    }
    if (a->is_hollow != b->is_hollow) {
        return b->is_hollow;
    }
    if (was_interim(entry, a) != was_interim(entry, b)) {
        return was_interim(entry, b);
    }
    return a->before != b->before ? a->before > b->before : a->count > b->count;
}

void measure_answers_sort(struct measure_state *m, struct entry_answers *entry)
{
    struct shortest shortest = find_shortest(entry);

    shortest.plain = shortest_of_full_node(m, entry, false, shortest.plain);
    shortest.encoded = shortest_of_full_node(m, entry, true, shortest.encoded);
    entry->numbers = ARENA_ARRAY(m->scratch, uint8_t, entry->ends.count + 1);
    for (size_t i = 0; i < entry->ends.count; i++) {
        struct answer_kind kind = kind_of(entry->ends.events[i], entry->is_told, shortest);
        size_t number = number_of(entry, &kind);

        entry->numbers[i] = (uint8_t)number;
        entry->kinds[number].count++;
        entry->kinds[number].before += i < entry->before;
        entry->kinds[number].warm += i < entry->warm;
    }
    for (size_t i = 1; i < entry->kind_count; i++) {
        if (is_more_usual(entry, &entry->kinds[i], &entry->kinds[entry->usual])) {
            entry->usual = i;
        }
    }
}

size_t measure_answers_find_displaced(const struct entry_answers *entry, double level)
{
    const struct series series = answers_series(entry);
    const uint32_t usual = UINT32_C(1) << entry->usual;

    for (size_t i = 0; i < entry->kind_count; i++) {
        const struct answer_kind *kind = &entry->kinds[i];
        if (i == entry->usual || kind->before == 0 || !answer_has_content(kind)) {
            continue;
        }
        if (entry->kinds[entry->usual].status == 204 && kind->status == 200
                ? measure_answers_have_grown(&series, usual, level)
                : i == entry->numbers[entry->before - 1] &&
                      measure_answers_have_returned(&series, usual, level)) {
            return i;
        }
    }
    return entry->usual;
}

const char *measure_answers_name(const struct measure_state *m, const struct answer_kind *kind,
                                 const struct answer_kind *other)
{
    if (kind->status != other->status) {
        return arena_printf(m->arena, "%u", kind->status);
    }
    if (!text_equal(kind->media_type, other->media_type)) {
        return arena_printf(m->arena, "%u %s", kind->status,
                            kind->media_type == nullptr ? "without a type" : kind->media_type);
    }
    return arena_printf(m->arena, kind->is_hollow ? "%u with next to nothing in it" : "%u",
                        kind->status);
}
