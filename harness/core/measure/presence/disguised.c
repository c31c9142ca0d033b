/* Which 4xx were given in place of a node? A few may be chance, but not those that no node said.
   nginx says 404 for a 502 whose error page it lacks, also where a node had begun a 200.

     callers get   200  404  200 ┤ fault ├ 404  200  404
     nodes said    200  404  200 │          -   200  404      the first since the fault is one */
#include "core/measure/presence/presence.h"

#include "core/measure/node_answers.h"

enum { STATUSES = 100 };

/* What nodes were seen to say to a request, a bit for each. */
enum { SAID_4XX = 1, SAID_OTHERWISE = 2 };

static const uint8_t *find_said(const struct measure_state *m)
{
    const struct node_answers answers = measure_node_answers(m);
    uint8_t *said = ARENA_ARRAY(m->scratch, uint8_t, m->request_ids + 1);

    for (size_t i = 0; i < answers.count; i++) {
        const struct node_answer *answer = &answers.items[i];
        if (answer->status >= 200) {
            said[answer->request] |= answer->status / 100 == 4 ? SAID_4XX : SAID_OTHERWISE;
        }
    }
    return said;
}

void measure_presence_mark_disguised(struct measure_state *m, const bool *reached)
{
    const uint8_t *said = find_said(m);
    /* By entry and status: something before the nodes has always said that, as a rate limit does.
     */
    bool *is_usual =
        ARENA_ARRAY(m->scratch, bool, (m->scenario->traffic.request_count + 1) * STATUSES);

    for (size_t i = 0; reached != nullptr && i < m->ret->request_count; i++) {
        struct request_record *record = &m->ret->requests[i];
        if (record->answered_4xx &&
            (!reached[record->request] || said[record->request] == SAID_OTHERWISE)) {
            bool *usual = &is_usual[record->mix * STATUSES + record->status % STATUSES];
            *usual |= record->ended < m->ret->first_fault;
            record->disguised = !*usual;
        }
    }
}
