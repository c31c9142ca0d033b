/* Do the nodes give the same answers? Of three servers one was never given the data, and every
   third caller is told that there is nothing:

     node a   200 200 200 200      node b   404 404 404 404      node c   200 200 200 200

   The share of 404s does not change with a fault, so that nothing else finds it. But which node a
   caller comes to has nothing to do with what is asked for: if nodes hold the same, unusual answers
   are dealt out among them by chance. That is asked of the time before the first fault, when all of
   them were well. It may be too short to tell, so refusals are compared once more in the time
   since. Each of many paths may be too rare to tell, so all that is added up over the mix, too. And
   a node that has nothing at all is looked for in all entries together; one that lacks a single
   path, in that entry over the whole run. */
#include "core/measure/answers/kinds.h"

#include "core/stats.h"

/* A node that differs by less may lag behind a little. */
#define LEAST_DIFFERENCE 0.1

struct hand {
    size_t answers;
    size_t unusual;
};

/* The last of the hands is that of all nodes. */
static void deal(struct hand *hands, size_t nodes, size_t node, bool is_unusual)
{
    hands[node].answers++;
    hands[node].unusual += is_unusual;
    hands[nodes].answers++;
    hands[nodes].unusual += is_unusual;
}

static bool is_odd(const struct hand *node, const struct hand *all, double level)
{
    size_t others = all->answers - node->answers;

    if (node->answers == 0 || others == 0) {
        return false;
    }
    double share = (double)node->unusual / (double)node->answers;
    double share_of_others = (double)(all->unusual - node->unusual) / (double)others;
    return share > share_of_others + LEAST_DIFFERENCE &&
           stats_draw_chance(all->answers, all->unusual, node->answers, node->unusual) <= level;
}

static const struct hand *deal_entry(const struct measure_state *m,
                                     const struct entry_answers *entry, bool since_fault)
{
    size_t nodes = m->scenario->node_count;
    struct hand *hands = ARENA_ARRAY(m->scratch, struct hand, nodes + 1);

    for (size_t i = since_fault ? entry->before : 0;
         i < (since_fault ? entry->ends.count : entry->before); i++) {
        uint16_t node = answer_server(m, entry->ends.events[i]);
        if (node < nodes) {
            bool is_unusual = since_fault ? !answer_is_2xx(entry->kinds[entry->numbers[i]].status)
                                          : entry->numbers[i] != entry->usual;
            deal(hands, nodes, node, is_unusual);
        }
    }
    return hands;
}

bool measure_answers_find_odd_node(const struct measure_state *m, const struct entry_answers *entry,
                                   bool since_fault, double level, struct answer_change *ret)
{
    size_t nodes = m->scenario->node_count;
    const struct hand *hands = deal_entry(m, entry, since_fault);

    for (size_t node = 0; node < nodes; node++) {
        if (is_odd(&hands[node], &hands[nodes], level)) {
            ret->only_node = m->scenario->nodes[node].name;
            ret->count = hands[node].unusual;
            ret->answers = hands[node].answers;
            return true;
        }
    }
    return false;
}

/* The hands of one node in many deals. Each entry is a deal of its own, before the fault and since,
   for a node may get more than its share of a path that has many honest 404s. */
struct hands_sum {
    struct answer_change own;
    size_t unusual;  /* of all nodes */
    double expected; /* of these, at this node by chance */
    double weight;   /* the excess over that, divided by this, is the difference of the shares */
    size_t most;     /* in the hand of the entry that stands for all */
};

static void add_hand(struct hands_sum *sum, const struct hand *node, const struct hand *all,
                     uint16_t mix)
{
    if (node->answers == 0 || node->answers == all->answers) {
        return;
    }
    double part = (double)node->answers / (double)all->answers;

    sum->unusual += all->unusual;
    sum->expected += part * (double)all->unusual;
    sum->weight += part * (double)(all->answers - node->answers);
    sum->own.count += node->unusual;
    sum->own.answers += node->answers;
    if (node->unusual > sum->most) {
        sum->most = node->unusual;
        sum->own.mix = mix;
    }
}

/* The unusual answers of such hands scatter no more than those of one binomial with the same mean.
   Source: Hoeffding, On the distribution of the number of successes in independent trials, 1956. */
static bool is_odd_in_sum(const struct hands_sum *sum, double level)
{
    const size_t endless = 1000;

    return (double)sum->own.count > sum->expected + 1 + LEAST_DIFFERENCE * sum->weight &&
           stats_draw_chance(sum->unusual * endless, (size_t)(sum->expected * (double)endless) + 1,
                             sum->unusual, sum->own.count) <= level;
}

bool measure_answers_find_odd_node_in_mix(const struct measure_state *m,
                                          const struct entry_answers *entries,
                                          struct answer_change *ret)
{
    size_t nodes = m->scenario->node_count;
    struct hands_sum *sums = ARENA_ARRAY(m->scratch, struct hands_sum, nodes + 1);

    for (uint16_t mix = 0; mix < m->scenario->traffic.request_count; mix++) {
        const struct hand *before = deal_entry(m, &entries[mix], false);
        const struct hand *since = deal_entry(m, &entries[mix], true);
        for (size_t node = 0; node < nodes; node++) {
            add_hand(&sums[node], &before[node], &before[nodes], mix);
            add_hand(&sums[node], &since[node], &since[nodes], mix);
            sums[node].own.others += before[node].unusual + since[node].unusual > 0;
        }
    }
    for (size_t node = 0; node < nodes; node++) {
        if (is_odd_in_sum(&sums[node], FALSE_DOUBT_LEVEL / 10 / (double)nodes)) {
            *ret = sums[node].own;
            ret->only_node = m->scenario->nodes[node].name;
            ret->others--;
            return true;
        }
    }
    return false;
}

/* Answers count from the entry's first with content, since a list may be empty at the start.
   Returns the kinds without content that the one node gave. */
static uint32_t deal_since_content(const struct measure_state *m, const struct entry_answers *entry,
                                   size_t one, struct hand *hands)
{
    size_t nodes = m->scenario->node_count;
    bool had_content = false;
    uint32_t kinds = 0;

    for (size_t i = 0; i < entry->ends.count; i++) {
        uint16_t node = answer_server(m, entry->ends.events[i]);
        bool is_poor = !answer_has_content(&entry->kinds[entry->numbers[i]]);
        had_content |= !is_poor;
        if (had_content && node < nodes) {
            deal(hands, nodes, node, is_poor);
            kinds |= (uint32_t)(node == one && is_poor) << entry->numbers[i];
        }
    }
    return kinds;
}

/* Looks at the entries from `first` to before `end` together. */
static uint32_t find_empty_among(const struct measure_state *m, const struct entry_answers *entries,
                                 size_t first, size_t end, double level, struct answer_change *ret)
{
    size_t nodes = m->scenario->node_count;
    struct hand *hands = ARENA_ARRAY(m->scratch, struct hand, nodes + 1);
    size_t node = 0;
    uint32_t found = 0;

    for (size_t mix = first; mix < end; mix++) {
        (void)deal_since_content(m, &entries[mix], nodes, hands);
    }
    while (node < nodes &&
           !(hands[node].answers >= QUIET_REQUESTS && hands[node].unusual == hands[node].answers &&
             is_odd(&hands[node], &hands[nodes], level))) {
        node++;
    }
    if (node == nodes) {
        return 0;
    }
    *ret = (struct answer_change){.only_node = m->scenario->nodes[node].name,
                                  .count = hands[node].answers,
                                  .answers = hands[node].answers};
    for (size_t mix = first; mix < end; mix++) {
        uint32_t kinds = deal_since_content(m, &entries[mix], node, hands) &
                         ~(UINT32_C(1) << entries[mix].usual);
        ret->others += kinds != 0 && found != 0;
        if (kinds != 0 && found == 0) {
            found = kinds;
            ret->mix = (uint16_t)mix;
        }
    }
    return found;
}

/* A list that is empty at the start is so at every node. So if the others only ever gave content,
   all answers of this one count, provided that one of them came after such content. */
static uint32_t find_only_one_to_lack(const struct measure_state *m,
                                      const struct entry_answers *entry, size_t one,
                                      struct answer_change *ret)
{
    bool had_content = false;
    bool lacked_since = false;
    uint32_t kinds = 0;
    size_t count = 0;

    for (size_t i = 0; i < entry->ends.count; i++) {
        uint16_t node = m->servers[entry->ends.events[i]->request_end.request];
        if (node >= m->scenario->node_count) {
            continue;
        }
        if (answer_has_content(&entry->kinds[entry->numbers[i]]) == (node == one)) {
            return 0;
        }
        had_content |= node != one;
        if (node == one) {
            lacked_since = had_content;
            kinds |= UINT32_C(1) << entry->numbers[i];
            count++;
        }
    }
    if (!lacked_since || count < QUIET_REQUESTS) {
        return 0;
    }
    *ret = (struct answer_change){.mix = m->replies[entry->ends.events[0]->request_end.request].mix,
                                  .only_node = m->scenario->nodes[one].name,
                                  .count = count,
                                  .answers = count};
    return kinds;
}

/* An entry by itself needs no share of the level: with a tenth of honest refusals, ten of ten are
   such once in ten billion runs. */
uint32_t measure_answers_find_empty_node(const struct measure_state *m,
                                         const struct entry_answers *entries,
                                         struct answer_change *ret)
{
    size_t mixes = m->scenario->traffic.request_count;
    uint32_t found = find_empty_among(m, entries, 0, mixes, FALSE_DOUBT_LEVEL / 100, ret);

    for (size_t mix = 0; mix < mixes && found == 0; mix++) {
        found = find_empty_among(m, entries, mix, mix + 1, FALSE_DOUBT_LEVEL, ret);
        for (size_t node = 0; node < m->scenario->node_count && found == 0; node++) {
            found = find_only_one_to_lack(m, &entries[mix], node, ret);
        }
    }
    return found;
}

bool measure_answers_has_flawed_node(const struct measure_state *m, const size_t *counts)
{
    bool any_flawed = false;
    bool any_sound = false;

    for (size_t node = 0; node < m->scenario->node_count; node++) {
        size_t sound = counts[2 * node];
        size_t flawed = counts[2 * node + 1];
        any_flawed |= flawed >= QUIET_REQUESTS && sound == 0;
        any_sound |= sound >= QUIET_REQUESTS && flawed == 0;
    }
    return any_flawed && any_sound;
}
