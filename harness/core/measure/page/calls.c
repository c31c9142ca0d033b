/* What do the page's own calls tell? Whether any came while a fault held, and whether they got data
   that no node can have sent, or that a fault may have changed. */
#include "base/search.h"
#include "base/text.h"
#include "core/measure/page/parts.h"
#include "core/measure/presence/presence.h"

#include <string.h>

bool measure_page_may_be_at_target(const struct fault_record *fault, const struct event *event)
{
    return event->node == NODE_NONE ||
           measure_is_among(fault->targets, fault->target_count, event->node);
}

size_t measure_page_find_call(const struct call_names *names, const char *call)
{
    size_t i = 0;

    while (i < names->count && !text_equal(names->items[i], call)) {
        i++;
    }
    return i;
}

/* Did the page itself, or a proxy, send one call now to this node and now to that one, while all
   were well? */
static bool spreads_calls(const struct measure_state *m, bool is_relayed)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    struct call_names names = {.count = 0};
    uint16_t nodes[PAGE_CALLS_MAX];

    for (size_t i = 0; i < list->count && list->events[i]->at < m->ret->first_fault; i++) {
        const struct event *event = list->events[i];
        const struct page_facts *told = &event->program.page;
        size_t k = told->sign == PAGE_DATA && told->is_relayed == is_relayed
                       ? measure_page_find_call(&names, told->text)
                       : PAGE_CALLS_MAX;
        if (k < names.count && nodes[k] != event->node) {
            return true;
        }
        if (k == names.count && k < PAGE_CALLS_MAX) {
            names.items[names.count++] = told->text;
            nodes[k] = event->node;
        }
    }
    return false;
}

/* A stream that was open all along shows nothing by events that came before their cut, or that were
   not due until the fault was over. */
static bool has_passed_by(const struct measure_state *m, const struct fault_record *fault,
                          const struct event *event, nanos last_data)
{
    const struct page_facts *told = &event->program.page;
    const struct page_settings *page = &m->scenario->client.page;

    if (page->changes == nullptr || told->sign != PAGE_DATA || told->bytes >= 0 ||
        event->at - told->span >= fault->applied) {
        return false;
    }
    return scenario_fault_cuts_late(&m->scenario->faults[fault->fault]) ||
           nanos_min(nanos_add(last_data, page->every), event->at - DARK_EDGE_NS) > fault->cleared;
}

/* A call that always goes to another node does not try the fault, nor one that goes there by turns.
   A page that spreads its calls may learn of the fault by a health check, which fails without
   the name of a node. A proxy that spreads them may pass over a node unseen, once it has been its
   turn. */
bool measure_page_has_felt(const struct measure_state *m, const struct fault_record *fault)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    struct call_names theirs = {.count = 0}; /* those that its targets have answered */
    bool is_spread = spreads_calls(m, false);
    size_t turns_of_others = spreads_calls(m, true) ? m->scenario->node_count - 1 : 0;
    nanos last_data = 0;

    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        const struct page_facts *told = &event->program.page;
        bool is_failed_check = is_spread && !told->is_relayed;
        if (told->sign != PAGE_DATA &&
            (told->sign != PAGE_FAILED || (event->node == NODE_NONE && !is_failed_check))) {
            continue;
        }
        bool is_theirs = measure_page_find_call(&theirs, told->text) < theirs.count;
        if (event->at >= fault->applied && event->at - told->span < fault->cleared &&
            !has_passed_by(m, fault, event, last_data) &&
            (measure_page_may_be_at_target(fault, event) ||
             (!is_spread && (is_theirs || theirs.count == 0) && turns_of_others-- == 0))) {
            return true;
        }
        last_data = told->sign == PAGE_DATA && measure_page_may_be_at_target(fault, event)
                        ? event->at
                        : last_data;
        if (told->sign == PAGE_DATA && !is_theirs && theirs.count < PAGE_CALLS_MAX &&
            measure_page_may_be_at_target(fault, event)) {
            theirs.items[theirs.count++] = told->text;
        }
    }
    for (size_t i = 0; i < m->ret->request_count; i++) {
        const struct request_record *record = &m->ret->requests[i];
        if ((record->disturbed || record->unavoidable) && record->ended >= fault->applied &&
            record->due < fault->cleared) {
            return true;
        }
    }
    return false;
}

bool measure_page_is_write(const char *call)
{
    for (enum http_method method = 0; method < HTTP_METHODS; method++) {
        if (method_is_write(method) && text_has_prefix(call, http_method_word(method))) {
            return true;
        }
    }
    return false;
}

/* A page that stays open may write only once, to log in. In dark time no task gets as far as its
   write. */
bool measure_page_has_spared_writes(const struct measure_state *m, const struct fault_record *fault)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    const struct page_settings *page = &m->scenario->client.page;
    const struct interval held = {nanos_min(fault->onset, m->ret->traffic_end),
                                  nanos_min(fault->cleared, m->ret->traffic_end)};
    size_t writes = 0;

    if (m->scenario->faults[fault->fault].parameters.path != nullptr ||
        2 * measure_page_light_time(m, held) < held.to - held.from) {
        return false;
    }
    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        const struct page_facts *told = &event->program.page;
        if ((told->sign != PAGE_DATA && told->sign != PAGE_FAILED) ||
            !measure_page_is_write(told->text)) {
            continue;
        }
        if (event->at >= fault->onset && event->at - told->span < fault->cleared) {
            return false;
        }
        writes += measure_page_may_be_at_target(fault, event) &&
                  (page->changes == nullptr || event->at > 0);
    }
    return writes > (page->changes != nullptr ? page->tabs : 0);
}

/* A new version or an emptied node is tried by data from it, which behind a proxy any may be; a
   disk by a write. */
bool measure_page_has_shunned(const struct measure_state *m, struct fault_record *fault)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    const struct fault *written = &m->scenario->faults[fault->fault];
    bool is_renewed = written->kind == FAULT_UPGRADE || written->parameters.data == DATA_LOST;
    const nanos until = written->kind == FAULT_UPGRADE && fault->target_count > 0
                            ? measure_presence_time_of_version(m, fault).to
                            : NANOS_NEVER;

    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        const struct page_facts *told = &event->program.page;
        nanos begun = event->at - told->span;
        bool tries_node = told->sign == PAGE_DATA && event->at >= fault->cleared && begun < until &&
                          measure_page_may_be_at_target(fault, event);
        bool tries_disk = (told->sign == PAGE_DATA || told->sign == PAGE_FAILED) &&
                          event->at >= fault->applied && begun < fault->cleared &&
                          measure_page_is_write(told->text);
        if (is_renewed ? tries_node : tries_disk) {
            return false;
        }
    }
    return is_renewed || written->kind == FAULT_DISK;
}

static bool was_unable(const struct measure_state *m, uint16_t node, struct interval time)
{
    const struct node_measurement *measured = &m->ret->nodes[node];
    size_t next = COUNT_UP_TO(measured->states, measured->state_count, at, time.from);

    return next > 0 && measured->states[next - 1].state == ABILITY_UNABLE &&
           (next == measured->state_count || measured->states[next].at > time.to);
}

/* A fault may leave its node able, but not for that call, or not so soon. */
static bool was_ruled_out(const struct measure_state *m, const struct event *event,
                          struct interval time)
{
    const char *path = strchr(event->program.page.text, '/');

    for (size_t i = 0; path != nullptr && i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        const struct fault *written = &m->scenario->faults[fault->fault];
        if (fault->effective < time.from && fault->cleared > time.to &&
            measure_is_among(fault->targets, fault->target_count, event->node) &&
            scenario_fault_covers_path(&written->parameters, path) &&
            !scenario_fault_is_slight(m->scenario, written) &&
            measure_harm_rules_out(written, path, event->program.page.span)) {
            return true;
        }
    }
    return false;
}

/* A service may answer by itself, also under a node's name if it has a cache. The edges of the time
   are left out, since a program may serve a moment before it counts as able. */
static bool is_from_no_node(const struct measure_state *m, const struct event *event)
{
    const struct page_facts *told = &event->program.page;
    struct interval time = {event->at - told->span - DARK_EDGE_NS, event->at + DARK_EDGE_NS};
    size_t k = measure_dark_after(&m->dark_all, time.to);

    return told->is_relayed && told->bytes > 0 && time.from >= m->ret->first_fault &&
           (event->node != NODE_NONE
                ? was_unable(m, event->node, time) || was_ruled_out(m, event, time)
                : k < m->dark_all.count && m->dark_all.items[k].from < time.from);
}

static bool may_be_damaged(const struct measure_state *m, const struct event *event)
{
    for (size_t i = 0; i < m->ret->fault_count; i++) {
        const struct fault_record *fault = &m->ret->faults[i];
        if (m->scenario->faults[fault->fault].kind == FAULT_CORRUPT &&
            event->at >= fault->applied && event->at - event->program.page.span < fault->cleared &&
            measure_page_may_be_at_target(fault, event)) {
            return true;
        }
    }
    return false;
}

void measure_page_find_sources(struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    struct page_measurement *page = &m->ret->page;

    for (size_t i = 0; i < list->count && list->events[i]->at < m->ret->traffic_end; i++) {
        const struct event *event = list->events[i];
        const char *call = event->program.page.text;
        if (event->program.page.sign != PAGE_DATA) {
            continue;
        }
        page->has_seen_a_node |= event->node != NODE_NONE;
        if (page->answered_by_no_node == nullptr && is_from_no_node(m, event)) {
            page->answered_by_no_node = arena_copy(m->arena, call, strlen(call));
        }
        if (page->maybe_damaged == nullptr && may_be_damaged(m, event)) {
            page->maybe_damaged = arena_copy(m->arena, call, strlen(call));
        }
    }
}

/* The driver lets the last repetition go on past the end, until it is done or overdue. A page that
   stays open may draw its last data after the failure, which does not make that good. */
bool measure_page_ends_in_failure(const struct measure_state *m)
{
    const struct event_list *list = &m->events[EVENT_CLIENT];
    uint32_t waiting = 0; /* a bit for each tab */
    uint32_t failed = 0;
    uint32_t unfed = 0; /* it has had no data since */

    for (size_t i = 0; i < list->count; i++) {
        const struct event *event = list->events[i];
        enum page_sign sign = event->program.page.sign;
        uint32_t tab = 1U << event->program.client;
        if (sign == PAGE_DATA || (sign == PAGE_DONE && event->at >= m->ret->traffic_end)) {
            unfed &= ~tab;
        }
        if (sign == PAGE_BEGAN) {
            waiting |= tab;
        } else if (sign == PAGE_DONE) {
            waiting &= ~tab;
            failed &= ~tab;
        } else if (sign == PAGE_FAILED && event->node != NODE_NONE &&
                   event->at < m->ret->traffic_end) {
            failed |= tab & waiting;
            unfed |= tab;
        }
    }
    return failed != 0 || (unfed != 0 && m->scenario->client.page.changes != nullptr);
}
