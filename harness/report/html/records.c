/* Tables of what happened in a run, for those who want to look it up. */
#include "report/html/parts.h"

#include "base/text.h"
#include "report/words/glossary.h"

#include <inttypes.h>
#include <stdlib.h>

#define NAMES_MAX 50

/* Begins a fold with a table. */
static void begin_fold(const struct page *page, const struct document_run *run, const char *what,
                       size_t count, const char *columns)
{
    const char *title = arena_printf(page->arena, "%s of run %" PRId64, what, run->index);

    html_put(page, "<details class=\"more\"><summary>%s (%zu)</summary>\n", title, count);
    html_table_begin(page, "", title, columns);
}

static void end_fold(const struct page *page, size_t shown, size_t count)
{
    html_table_end(page, shown, count, "rows");
    html_put(page, "</details>\n");
}

/* ---- Faults ---- */

static void put_fault(const struct page *page, const struct document_fault *fault)
{
    const char *held =
        fault->confirmed_by == nullptr ? nullptr : glossary_confirmation(fault->confirmed_by);

    html_put(page, "<tr><th scope=\"row\"><bdi>%s</bdi></th><td>%s</td><td>%s</td>",
             html_text(page, fault->id), html_text(page, fault->kind),
             html_names_up_to(page, &fault->targets, NAMES_MAX));
    html_cells(page, html_time(page, fault->planned_ms), html_ms(page, fault->applied_ms),
               html_ms(page, fault->effective_ms), html_ms(page, fault->cleared_ms), nullptr);
    html_put(page, "<td>%s%s%s</td><td class=\"n\">%s</td><td>%s%s%s</td></tr>\n",
             fault->confirmed_by == nullptr ? "nothing" : html_text(page, fault->confirmed_by),
             held == nullptr ? "" : ": ", held == nullptr ? "" : held,
             html_figure(page, "requests", fault->hits), html_text(page, fault->params),
             fault->refused == nullptr ? "" : " refused: ",
             fault->refused == nullptr ? "" : html_text(page, fault->refused));
}

static void put_faults(const struct page *page, const struct document_run *run)
{
    size_t shown = run->fault_count < page->rows ? run->fault_count : page->rows;

    begin_fold(page, run, "Faults", run->fault_count,
               "Fault|kind|targets|planned#|applied#|effective#|cleared#|confirmed by|hits#|"
               "parameters");
    for (size_t i = 0; i < shown; i++) {
        put_fault(page, &run->faults[i]);
    }
    end_fold(page, shown, run->fault_count);
}

/* ---- Alerts ---- */

static void put_alerts(const struct page *page, const struct document_run *run)
{
    size_t shown = run->alert_count < page->rows ? run->alert_count : page->rows;

    begin_fold(page, run, "Alerts", run->alert_count, "Node|raised#|cleared#|why");
    for (size_t i = 0; i < shown; i++) {
        const struct document_alert *alert = &run->alerts[i];
        html_put(page,
                 "<tr><th scope=\"row\"><bdi>%s</bdi></th><td class=\"n\">%s</td>"
                 "<td class=\"n\">%s</td><td>%s</td></tr>\n",
                 html_text(page, alert->node), html_time(page, alert->raised_ms),
                 html_ms(page, alert->cleared_ms), html_text(page, alert->why));
    }
    end_fold(page, shown, run->alert_count);
}

/* ---- What nodes could do and clients believed ---- */

struct change {
    const struct document_node *node;
    const struct document_state_change *change;
};

static int compare_changes(const void *left, const void *right)
{
    const struct change *a = left;
    const struct change *b = right;

    if (a->change->at_ms != b->change->at_ms) {
        return a->change->at_ms < b->change->at_ms ? -1 : 1;
    }
    if (a->node != b->node) {
        return a->node < b->node ? -1 : 1;
    }
    if (a->change->client != b->change->client) {
        return a->change->client < b->change->client ? -1 : 1;
    }
    return a->change < b->change ? -1 : a->change > b->change;
}

static void put_change(const struct page *page, const struct change *change, bool many)
{
    const struct document_state_change *new = change->change;
    const char *suspicion = new->client < 0 ? nullptr : glossary_suspicion(new->why);
    const char *who = new->client < 0 ? "harness"
                      : !many         ? "client"
                                      : arena_printf(page->arena, "client %" PRId64, new->client);

    html_put(page,
             "<tr><td class=\"n\">%s</td><th scope=\"row\"><bdi>%s</bdi></th><td>%s</td>"
             "<td>%s</td><td>%s</td></tr>\n",
             html_time(page, new->at_ms), html_text(page, change->node->name), who,
             html_text(page, new->state),
             suspicion != nullptr ? suspicion : html_text(page, new->why));
}

/* That a node is able at first goes without saying. */
static void put_changes(const struct page *page, const struct document_run *run)
{
    bool many = html_run_clients(page, run) > 1;
    size_t count = 0;

    for (size_t i = 0; i < run->node_count; i++) {
        count += run->nodes[i].state_count + run->nodes[i].believed_count;
    }
    struct change *changes = ARENA_ARRAY(page->arena, struct change, count + 1);
    count = 0;
    for (size_t i = 0; i < run->node_count; i++) {
        const struct document_node *node = &run->nodes[i];
        for (size_t k = 0; k < node->state_count; k++) {
            if (k > 0 || !text_equal(node->states[k].state, "able")) {
                changes[count++] = (struct change){node, &node->states[k]};
            }
        }
        for (size_t k = 0; k < node->believed_count; k++) {
            changes[count++] = (struct change){node, &node->believed[k]};
        }
    }
    if (count == 0) {
        return;
    }
    qsort(changes, count, sizeof(changes[0]), compare_changes);
    size_t shown = count < page->rows ? count : page->rows;
    begin_fold(page, run, "What nodes could do and clients believed", count,
               "from#|Node|according to|state|why");
    for (size_t i = 0; i < shown; i++) {
        put_change(page, &changes[i], many);
    }
    end_fold(page, shown, count);
}

void html_records(const struct page *page, const struct document_run *run)
{
    if (run->fault_count > 0) {
        put_faults(page, run);
    }
    put_changes(page, run);
    if (run->alert_count > 0) {
        put_alerts(page, run);
    }
}
