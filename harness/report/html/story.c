/* A disturbance in sentences: what hit whom, for how long callers noticed, and how much it hurt. */
#include "report/html/parts.h"

#include "base/text.h"
#include "core/measure/unrecovered.h"
#include "report/words/glossary.h"
#include "report/words/texts.h"

#include <math.h>

#define FAULTS_TOLD 5

/* ---- What was hit ---- */

/* Phases of one fault share its id. */
static bool is_next_phase(const struct document_fault *a, const struct document_fault *b)
{
    return text_equal(a->id, b->id) && text_equal(a->kind, b->kind) &&
           document_same_texts(&a->targets, &b->targets);
}

bool html_is_order(const struct document_fault *fault)
{
    return text_equal(fault->kind, "switch_to") || text_equal(fault->kind, "reset_failed");
}

static void put_when(const struct page *page, const struct document_fault *first,
                     const struct document_fault *last, size_t phases)
{
    if (first->applied_ms.state != DOCUMENT_VALUE) {
        html_put(page, TEXT_NEVER_APPLIED, html_time(page, first->planned_ms));
        return;
    }
    html_put(page, " at <b>%s</b>", html_ms(page, first->applied_ms));
    if (phases > 1) {
        html_put(page, TEXT_MORE_TIMES, phases - 1, html_ms(page, last->applied_ms));
    }
    if (text_equal(first->kind, "restart") || text_equal(first->kind, "upgrade")) {
        html_put(page, last->cleared_ms.state == DOCUMENT_VALUE ? TEXT_READY_AT : TEXT_NEVER_READY,
                 html_ms(page, last->cleared_ms));
    } else if (last->cleared_ms.state != DOCUMENT_VALUE && !html_is_order(last)) {
        html_put(page, TEXT_TO_THE_END);
    } else if (last->cleared_ms.value > last->applied_ms.value + 1) {
        html_put(page, TEXT_UNTIL, html_ms(page, last->cleared_ms));
    }
}

static void put_fault(const struct page *page, const struct document_fault *first,
                      const struct document_fault *last, size_t phases)
{
    const char *meaning = glossary_fault(first->kind);
    const char *held =
        first->confirmed_by == nullptr ? nullptr : glossary_confirmation(first->confirmed_by);

    html_put(page, "<li><b>%s %s</b>", html_text(page, first->kind),
             html_names(page, &first->targets));
    put_when(page, first, last, phases);
    html_put(page, "%s%s", meaning == nullptr ? "" : ": ", meaning == nullptr ? "" : meaning);
    if (first->params[0] != '\0') {
        html_put(page, " (%s)", html_text(page, first->params));
    }
    if (first->refused != nullptr) {
        html_put(page, TEXT_REFUSED, html_text(page, first->refused));
    } else if (first->confirmed_by == nullptr) {
        html_put(page, TEXT_UNCONFIRMED);
    } else {
        html_put(page, TEXT_CONFIRMED,
                 held == nullptr ? html_text(page, first->confirmed_by) : held);
    }
    if (first->caveat != nullptr) {
        html_put(page, ". %s", html_text(page, first->caveat));
    }
    html_put(page, "</li>\n");
}

void html_story_faults(const struct page *page, const struct document_run *run)
{
    size_t told = 0;
    size_t left = 0;

    if (run->fault_count == 0) {
        html_put(page, TEXT_NO_FAULT);
        return;
    }
    html_put(page, "<ul class=\"hits\">\n");
    for (size_t i = 0, next = 0; i < run->fault_count; i = next) {
        const struct document_fault *first = &run->faults[i];
        next = i + 1;
        while (next < run->fault_count && is_next_phase(first, &run->faults[next])) {
            next++;
        }
        if (told++ < FAULTS_TOLD) {
            put_fault(page, first, &run->faults[next - 1], next - i);
        } else {
            left++;
        }
    }
    if (left > 0) {
        html_put(page, "<li>and %zu more, <a href=\"#timeline\">below</a></li>\n", left);
    }
    html_put(page, "</ul>\n");
}

const struct document_fault *html_fault_of(const struct document_run *run,
                                           const struct document_disturbance *disturbance)
{
    const struct document_fault *nearest = nullptr;
    double best = INFINITY;

    for (size_t i = 0; i < run->fault_count && disturbance->faults.count > 0; i++) {
        const struct document_fault *fault = &run->faults[i];
        double distance = fabs(fault->applied_ms.value - disturbance->onset_ms);
        if (text_equal(fault->id, disturbance->faults.items[0]) && distance < best) {
            best = distance;
            nearest = fault;
        }
    }
    return nearest;
}

static void put_cause(const struct page *page, const struct document_run *run,
                      const struct document_disturbance *disturbance)
{
    const struct document_fault *fault = html_fault_of(run, disturbance);

    if (disturbance->kind[0] == 'r') {
        html_put(page, TEXT_RECOVERY_BEGAN, html_time(page, disturbance->onset_ms),
                 html_names(page, &disturbance->targets));
        return;
    }
    if (fault != nullptr && fault->caveat != nullptr) {
        html_put(page, TEXT_OPERATION_BEGAN " ", html_time(page, disturbance->onset_ms));
        return;
    }
    html_put(page, TEXT_FAULT_HIT, html_time(page, disturbance->onset_ms),
             fault == nullptr ? TEXT_A_FAULT : html_text(page, fault->kind),
             html_names(page, &disturbance->targets));
    if (disturbance->faults.count > 1) {
        html_put(page, TEXT_WITH_FAULTS, html_names(page, &disturbance->faults));
    }
    if (fault == nullptr || fault->confirmed_by == nullptr) {
        html_put(page, TEXT_NOTHING_CONFIRMED);
    } else {
        html_put(page, TEXT_CONFIRMED_BY, html_text(page, fault->confirmed_by));
    }
}

/* ---- For how long ---- */

/* "No request failed, 3 were slow (over 500 ms)". */
static const char *harm_text(const struct page *page,
                             const struct document_disturbance *disturbance)
{
    double failed = disturbance->failed_requests.value;
    double slow = disturbance->slow_requests.value;
    const char *count = html_figure(page, "failed_requests", disturbance->failed_requests);
    const char *failures = failed == 0   ? TEXT_NO_REQUEST_FAILED
                           : failed == 1 ? TEXT_ONE_REQUEST_FAILED
                                         : arena_printf(page->arena, TEXT_REQUESTS_FAILED, count);

    if (slow == 0) {
        return arena_printf(page->arena, TEXT_NONE_SLOW, failures);
    }
    return arena_printf(page->arena, TEXT_SOME_SLOW, failures,
                        html_figure(page, "slow_requests", disturbance->slow_requests),
                        slow == 1 ? "was" : "were", html_time(page, page->document->slow_ms));
}

static void put_length(const struct page *page, const struct document_disturbance *disturbance)
{
    bool unharmed = disturbance->failed_requests.state == DOCUMENT_VALUE &&
                    disturbance->failed_requests.value + disturbance->slow_requests.value == 0;
    const char *length = html_ms(page, disturbance->switchover_ms);

    if (disturbance->switchover_ms.state == DOCUMENT_NEVER && unharmed && disturbance->was_active) {
        html_put(page, TEXT_NOT_SEEN_TO_RECOVER,
                 disturbance->unrecovered_why == nullptr
                     ? TEXT_NOTHING_SAYS_WHY
                     : html_text(page, disturbance->unrecovered_why));
    } else if (disturbance->switchover_ms.state == DOCUMENT_NEVER) {
        html_put(page, TEXT_NEVER_RECOVERED, disturbance->unrecovered_why == nullptr ? "" : ": ",
                 html_text(page, disturbance->unrecovered_why));
    } else if (disturbance->switchover_ms.state == DOCUMENT_VALUE) {
        html_put(page,
                 disturbance->switchover_ms.value == 0 ? TEXT_NOTICED_NOTHING
                 : unharmed                            ? TEXT_HURT_NOBODY
                                                       : TEXT_RECOVERED_AFTER,
                 length);
    }
}

static void put_streams(const struct page *page, const struct document_disturbance *disturbance)
{
    if (disturbance->stream_switchover_ms.state == DOCUMENT_VALUE) {
        html_put(page, TEXT_STREAM_FLOWED, html_ms(page, disturbance->stream_switchover_ms));
    } else if (disturbance->stream_switchover_ms.state == DOCUMENT_NEVER) {
        html_put(page, TEXT_STREAM_NEVER_FLOWED);
    }
}

void html_story_harm(const struct page *page, const struct document_disturbance *disturbance)
{
    bool has_requests = disturbance->failed_requests.state == DOCUMENT_VALUE;

    put_length(page, disturbance);
    put_streams(page, disturbance);
    if (has_requests) {
        html_put(page, "%s", harm_text(page, disturbance));
    }
    if (disturbance->outage_ms.state == DOCUMENT_VALUE) {
        html_put(page, TEXT_LONGEST_OUTAGE, has_requests ? "; the" : "The",
                 html_ms(page, disturbance->outage_ms));
    }
    if (disturbance->worst_latency_ms.state == DOCUMENT_VALUE) {
        html_put(page, TEXT_SLOWEST_REQUEST, html_ms(page, disturbance->worst_latency_ms));
    }
    html_put(page, ".");
    if (disturbance->relapses.value > 0) {
        html_put(page, TEXT_DISTURBED_AGAIN, html_figure(page, "relapses", disturbance->relapses),
                 disturbance->relapses.value == 1 ? "time" : "times");
    }
    if (disturbance->failback_ms.state == DOCUMENT_VALUE) {
        html_put(page, TEXT_RETURNED_AFTER, html_ms(page, disturbance->failback_ms));
    }
    if (!disturbance->was_active) {
        html_put(page, disturbance->unrecovered_why != nullptr &&
                               text_equal(disturbance->unrecovered_why, unrecovered_dark)
                           ? TEXT_NOBODY_LEFT
                           : TEXT_SERVED_NOBODY);
    }
}

void html_story(const struct page *page, const struct document_run *run,
                const struct document_disturbance *disturbance)
{
    html_put(page, "<p class=\"story\">");
    put_cause(page, run, disturbance);
    html_story_notice(page, run, disturbance);
    html_story_harm(page, disturbance);
    html_put(page, "</p>\n");
}
