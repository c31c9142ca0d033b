/* Do the nodes give the same answers? Of three servers one was never given the data, and every
   third caller is told that there is nothing:

     node a   200 200 200 200      node b   404 404 404 404      node c   200 200 200 200

   The share of 404s does not change with a fault, so that nothing else finds it. But which node a
   caller comes to has nothing to do with what is asked for: if nodes hold the same, unusual answers
   are dealt out among them by chance. That is asked of the time before the first fault, when all of
   them were well. It may be too short to tell, so refusals are compared once more in the time
   since. */
#include "core/measure/answers/kinds.h"

#include "core/stats.h"

/* A node that differs by less may lag behind a little. */
#define LEAST_DIFFERENCE 0.1

struct hand {
    size_t answers;
    size_t unusual;
};

static uint16_t server_of(const struct measure_state *m, const struct event *end)
{
    uint32_t record = m->record_of[end->request_end.request];

    return record == RECORD_NONE ? NODE_NONE : m->ret->requests[record].place;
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

bool measure_answers_find_odd_node(const struct measure_state *m, const struct entry_answers *entry,
                                   bool since_fault, double level, struct answer_change *ret)
{
    size_t nodes = m->scenario->node_count;
    struct hand *hands = ARENA_ARRAY(m->scratch, struct hand, nodes + 1); /* and of all nodes */

    for (size_t i = since_fault ? entry->before : 0;
         i < (since_fault ? entry->ends.count : entry->before); i++) {
        uint16_t node = server_of(m, entry->ends.events[i]);
        if (node < nodes) {
            bool is_unusual = since_fault ? !answer_is_2xx(entry->kinds[entry->numbers[i]].status)
                                          : entry->numbers[i] != entry->usual;
            hands[node].answers++;
            hands[node].unusual += is_unusual;
            hands[nodes].answers++;
            hands[nodes].unusual += is_unusual;
        }
    }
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
