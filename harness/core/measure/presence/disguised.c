/* Which 4xx were given in place of a node? A few may be chance, but not those that no node said.
   nginx says 404 for a 502 whose error page it lacks.

     callers get   200  404  200 ┤ fault ├ 404  200  404
     nodes said    200  404  200 │          -   200  404      the first since the fault is one */
#include "core/measure/presence/presence.h"

enum { STATUSES = 100 };

void measure_presence_mark_disguised(struct measure_state *m, const bool *reached)
{
    /* By entry and status: something before the nodes has always said that, as a rate limit does.
     */
    bool *is_usual =
        ARENA_ARRAY(m->scratch, bool, (m->scenario->traffic.request_count + 1) * STATUSES);

    for (size_t i = 0; reached != nullptr && i < m->ret->request_count; i++) {
        struct request_record *record = &m->ret->requests[i];
        if (record->answered_4xx && !reached[record->request]) {
            bool *usual = &is_usual[record->mix * STATUSES + record->status % STATUSES];
            *usual |= record->ended < m->ret->first_fault;
            record->disguised = !*usual;
        }
    }
}
