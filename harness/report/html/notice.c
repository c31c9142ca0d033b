/* Who noticed a disturbance: clients by what they believed, and the node that served next. */
#include "report/html/parts.h"

#include "base/text.h"
#include "report/words/glossary.h"
#include "report/words/texts.h"

#include <inttypes.h>

#define SAME_MS 0.0015 /* reports round to a microsecond */

static bool is_target(const struct document_disturbance *disturbance, const char *name)
{
    for (size_t i = 0; i < disturbance->targets.count; i++) {
        if (text_equal(disturbance->targets.items[i], name)) {
            return true;
        }
    }
    return false;
}

/* Clients that took a target out of rotation while the disturbance lasted. */
struct notice {
    size_t clients;
    size_t nodes;                                     /* that were taken out */
    const struct document_state_change *first, *last; /* the last client's first */
    const struct document_node *first_node;
};

/* Returns true if any client took the node out. firsts holds the first change of each client. */
static bool add_node(struct notice *notice, const struct document_node *node,
                     const struct document_disturbance *disturbance,
                     const struct document_state_change **firsts)
{
    bool out = false;

    for (size_t i = 0; i < node->believed_count; i++) {
        const struct document_state_change *change = &node->believed[i];
        const struct document_state_change **own = &firsts[change->client];
        if (change->at_ms < disturbance->onset_ms - SAME_MS ||
            change->at_ms >= disturbance->end_ms || !text_equal(change->state, "failed")) {
            continue;
        }
        out = true;
        notice->clients += *own == nullptr ? 1 : 0;
        *own = *own == nullptr || change->at_ms < (*own)->at_ms ? change : *own;
        if (notice->first == nullptr || change->at_ms < notice->first->at_ms) {
            notice->first = change;
            notice->first_node = node;
        }
    }
    return out;
}

static struct notice notice_of(const struct page *page, const struct document_run *run,
                               const struct document_disturbance *disturbance)
{
    int64_t clients = html_run_clients(page, run);
    const struct document_state_change **firsts =
        ARENA_ARRAY(page->arena, const struct document_state_change *, (size_t)clients + 1);
    struct notice notice = {.clients = 0};

    for (size_t i = 0; i < run->node_count; i++) {
        if (is_target(disturbance, run->nodes[i].name)) {
            bool out = add_node(&notice, &run->nodes[i], disturbance, firsts);
            notice.nodes += out ? 1 : 0;
        }
    }
    for (int64_t i = 0; i < clients; i++) {
        if (firsts[i] != nullptr &&
            (notice.last == nullptr || firsts[i]->at_ms > notice.last->at_ms)) {
            notice.last = firsts[i];
        }
    }
    return notice;
}

static const char *by_what(const struct page *page, const struct document_state_change *change)
{
    const char *suspicion = glossary_suspicion(change->why);

    return suspicion != nullptr
               ? suspicion
               : arena_printf(page->arena, "<code>%s</code>", html_text(page, change->why));
}

static void put_detection(const struct page *page, const struct document_run *run,
                          const struct document_disturbance *disturbance)
{
    struct notice notice = notice_of(page, run, disturbance);
    int64_t clients = html_run_clients(page, run);
    const char *after = html_ms(page, disturbance->detection_ms);

    if (notice.first == nullptr || notice.last == nullptr) {
        html_put(page, TEXT_TAKEN_OUT_AFTER, after);
        return;
    }
    const char *first_node =
        html_names(page, &(const struct document_texts){&notice.first_node->name, 1});
    const char *who = disturbance->targets.count == 1
                          ? first_node
                          : arena_printf(page->arena, TEXT_OF_HIT_NODES, notice.nodes,
                                         disturbance->targets.count);
    const char *which = disturbance->targets.count == 1
                            ? ""
                            : arena_printf(page->arena, TEXT_FIRST_OF_THEM, first_node);
    if (clients == 1) {
        html_put(page, TEXT_TAKEN_OUT_FOR, who, which, after, by_what(page, notice.last));
        return;
    }
    html_put(page, TEXT_FIRST_CLIENT, notice.clients, clients, who, notice.first->client,
             html_time(page, notice.first->at_ms - disturbance->onset_ms),
             by_what(page, notice.first));
    if (notice.clients > 1) {
        html_put(page, TEXT_LAST_CLIENT, notice.last->client, after, by_what(page, notice.last));
    }
    html_put(page, ". ");
}

static void put_no_detection(const struct page *page, const struct document_run *run)
{
    const char *profile = page->document->profile;

    if (html_run_is_told(run)) {
        html_put(page, TEXT_NO_CLIENT_NOTICED);
    } else if (profile != nullptr && text_equal(profile, "none")) {
        html_put(page, TEXT_NO_FAILOVER);
    } else {
        html_put(page, TEXT_BELIEFS_NOT_TOLD);
    }
}

/* The first node that served requests and was not hit. */
static const char *helper_of(const struct page *page,
                             const struct document_disturbance *disturbance)
{
    for (size_t i = 0; i < disturbance->served_by.count; i++) {
        const struct document_texts name = {&disturbance->served_by.items[i], 1};
        if (!is_target(disturbance, name.items[0])) {
            return html_names(page, &name);
        }
    }
    return TEXT_ANOTHER_NODE;
}

void html_story_notice(const struct page *page, const struct document_run *run,
                       const struct document_disturbance *disturbance)
{
    if (disturbance->detection_ms.state == DOCUMENT_VALUE) {
        put_detection(page, run, disturbance);
    } else if (disturbance->kind[0] != 'r') {
        put_no_detection(page, run);
    }
    if (disturbance->first_success_ms.state == DOCUMENT_VALUE) {
        html_put(page, TEXT_SERVED_AFTER, helper_of(page, disturbance),
                 html_ms(page, disturbance->first_success_ms));
    } else if (disturbance->served_by.count == 0 && html_run_is_told(run)) {
        html_put(page, TEXT_NOBODY_SERVED);
    }
}
