/* Does one node answer with media types of its own? Of three servers one still has the page that
   came with its web server, and every third caller gets that instead of data:

     node a   json json json      node b   html html html      node c   json json json

   All of these are a 200 with content, and their share does not change with a fault. Each of many
   paths may be too rare to tell, so the entries of the mix are added up. */
#include "core/measure/answers/kinds.h"

#include "base/text.h"

/* Returns the kinds with content that the one node gave, or else those of all others. */
static uint32_t kinds_with_content(const struct measure_state *m, const struct entry_answers *entry,
                                   size_t one, bool of_one)
{
    uint32_t kinds = 0;

    for (size_t i = 0; i < entry->ends.count; i++) {
        uint16_t node = answer_server(m, entry->ends.events[i]);
        if (node < m->scenario->node_count && (node == one) == of_one &&
            answer_has_content(&entry->kinds[entry->numbers[i]])) {
            kinds |= UINT32_C(1) << entry->numbers[i];
        }
    }
    return kinds;
}

/* Returns those of the node's kinds whose media type none of the others has. */
static uint32_t foreign_kinds(const struct entry_answers *entry, uint32_t own, uint32_t others)
{
    for (size_t i = 0; i < entry->kind_count; i++) {
        for (size_t k = 0; (others >> i & 1) != 0 && k < entry->kind_count; k++) {
            own &= ~((uint32_t)text_equal(entry->kinds[i].media_type, entry->kinds[k].media_type)
                     << k);
        }
    }
    return others == 0 ? 0 : own;
}

/* Sums up the entries in which the node had types of its own. Returns those of the first. */
static uint32_t count_foreign(const struct measure_state *m, const struct entry_answers *entries,
                              size_t node, struct answer_change *ret, size_t *ret_usual)
{
    uint32_t found = 0;

    *ret = (struct answer_change){.only_node = m->scenario->nodes[node].name};
    for (size_t mix = 0; mix < m->scenario->traffic.request_count; mix++) {
        const struct entry_answers *entry = &entries[mix];
        if (entry->kind_count < 2) {
            continue;
        }
        uint32_t others = kinds_with_content(m, entry, node, false);
        uint32_t kinds = foreign_kinds(entry, kinds_with_content(m, entry, node, true), others);
        for (size_t i = 0; kinds != 0 && i < entry->ends.count; i++) {
            ret->answers += answer_server(m, entry->ends.events[i]) == node;
            ret->count += answer_server(m, entry->ends.events[i]) == node &&
                          (kinds >> entry->numbers[i] & 1) != 0;
        }
        ret->others += kinds != 0 && found != 0;
        if (kinds != 0 && found == 0) {
            found = kinds;
            ret->mix = (uint16_t)mix;
            *ret_usual = (size_t)__builtin_ctz(others);
        }
    }
    return found;
}

uint32_t measure_answers_find_foreign_node(const struct measure_state *m,
                                           struct entry_answers *entries, struct answer_change *ret)
{
    for (size_t node = 0; node < m->scenario->node_count; node++) {
        size_t usual = 0;
        uint32_t kinds = count_foreign(m, entries, node, ret, &usual);
        if (ret->count >= QUIET_REQUESTS && 2 * ret->count > ret->answers) {
            entries[ret->mix].usual = usual;
            return kinds;
        }
    }
    return 0;
}
