/* Whose answer did a caller get? That of the last node to which the request came, unless a gateway
   asks several in different forms. Then it may be that of any, or be put together from all:

     GET /orders at a, again at b          a second try: the answer is that of b
     GET /orders at a, GET /seen at b      it may be that of a, too
 */
#include "core/measure/parts.h"

#include "base/request_form.h"

struct node_visit {
    const struct event *arrived;
    const struct node_visit *earlier;
};

/* What is posted behind a read, such as an audit, does not tell whose answer the caller got. */
static uint16_t last_node(const struct measure_state *m, uint32_t request)
{
    const struct traffic_request *entry = measure_entry_of(m, request);
    const bool is_get = entry != nullptr && entry->method == METHOD_GET;

    for (const struct node_visit *visit = m->visits[request]; is_get && visit != nullptr;
         visit = visit->earlier) {
        if (visit->arrived->arrived.is_get) {
            return visit->arrived->node;
        }
    }
    return m->visits[request]->arrived->node;
}

void measure_servers_find(struct measure_state *m)
{
    const struct event_list *arrived = &m->events[EVENT_ARRIVED];
    struct node_visit *visits = ARENA_ARRAY(m->scratch, struct node_visit, arrived->count + 1);

    m->visits = ARENA_ARRAY(m->scratch, const struct node_visit *, m->request_ids + 1);
    m->servers = ARENA_ARRAY(m->scratch, uint16_t, m->request_ids + 1);
    for (size_t i = 0; i < arrived->count; i++) {
        const uint32_t request = arrived->events[i]->arrived.request;
        if (request < m->request_ids) {
            visits[i] = (struct node_visit){arrived->events[i], m->visits[request]};
            m->visits[request] = &visits[i];
        }
    }
    for (uint32_t request = 0; request < m->request_ids; request++) {
        const uint32_t record = m->record_of[request];
        const uint16_t told = record == RECORD_NONE ? NODE_NONE : m->ret->requests[record].node;
        m->servers[request] = m->visits[request] != nullptr  ? last_node(m, request)
                              : m->scenario->node_count == 1 ? 0
                                                             : told;
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        m->ret->requests[i].place = m->servers[m->ret->requests[i].request];
    }
}

bool measure_servers_saw_several_forms(const struct measure_state *m, uint32_t request)
{
    uint64_t known = REQUEST_FORM_UNKNOWN;

    for (const struct node_visit *visit = m->visits[request]; visit != nullptr;
         visit = visit->earlier) {
        const uint64_t outline = visit->arrived->arrived.form & REQUEST_FORM_OUTLINE;
        if (outline != REQUEST_FORM_UNKNOWN && known != REQUEST_FORM_UNKNOWN && outline != known) {
            return true;
        }
        known = outline != REQUEST_FORM_UNKNOWN ? outline : known;
    }
    return false;
}

bool measure_servers_include(const struct measure_state *m, uint32_t request, uint16_t node)
{
    if (node == m->servers[request]) {
        return true;
    }
    for (const struct node_visit *visit = m->visits[request]; visit != nullptr;
         visit = visit->earlier) {
        if (visit->arrived->node == node) {
            return measure_servers_saw_several_forms(m, request);
        }
    }
    return false;
}
