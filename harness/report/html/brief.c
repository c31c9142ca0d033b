/* The four answers in brief: what was hit, who noticed, how callers fared, and whether that is good
   enough. */
#include "report/html/expectation.h"
#include "report/html/parts.h"

#include "base/text.h"
#include "report/document/words.h"
#include "report/words/glossary.h"
#include "report/words/texts.h"

#include <inttypes.h>
#include <math.h>

/* ---- Who asked what of whom ---- */

static const char *node_names(const struct page *page, const struct document_run *run)
{
    const char **names = ARENA_ARRAY(page->arena, const char *, run->node_count + 1);

    for (size_t i = 0; i < run->node_count; i++) {
        names[i] = run->nodes[i].name;
    }
    return html_names(page, &(const struct document_texts){names, run->node_count});
}

static size_t runs_counted(const struct document *document)
{
    size_t counted = 0;

    for (size_t i = 0; i < document->run_count; i++) {
        counted += document->runs[i].superseded ? 0 : 1;
    }
    return counted;
}

/* Reports round to a microsecond: 3.333 ms are 300 a second. */
static double rate_of(double resolution_ms)
{
    double rate = 1000 / resolution_ms;
    double rounding = rate * 0.0006 / resolution_ms;

    return fabs(rate - round(rate)) <= rounding ? round(rate) : rate;
}

static void put_setup(const struct page *page, const struct document_run *run)
{
    const struct document *document = page->document;
    const char *profile =
        document->profile == nullptr ? nullptr : glossary_profile(document->profile);
    size_t counted = runs_counted(document);

    html_put(page, "<p class=\"setup\">");
    if (run->page.tabs > 0) {
        html_put(page, TEXT_PAGE_TASK_FOR);
    } else if (run->rate_changes) {
        html_put(page, TEXT_CHANGING_RATE_FOR);
    } else if (run->resolution_ms.state == DOCUMENT_VALUE && run->resolution_ms.value > 0) {
        html_put(page, TEXT_REQUESTS_FOR, rate_of(run->resolution_ms.value));
    } else {
        html_put(page, TEXT_NO_REQUESTS_FOR);
    }
    html_put(page, "%.6g s by ", run->duration_ms / 1000);
    if (document->instances > 1) {
        html_put(page, TEXT_INSTANCES_OF, document->instances);
    }
    html_put(page, TEXT_TO_NODES, profile == nullptr ? TEXT_CLIENT_UNDER_TEST : profile,
             run->node_count, run->node_count == 1 ? "" : "s", node_names(page, run));
    if (document->run_count > 1) {
        html_put(page, TEXT_IN_RUNS, counted, counted == 1 ? "" : "s");
    }
    if (counted < document->run_count) {
        html_put(page, TEXT_RUNS_MADE_AGAIN, document->run_count - counted,
                 document->run_count - counted == 1 ? "it" : "them");
    }
    html_put(page, ".</p>\n");
}

/* ---- Answers ---- */

/* Says which of many disturbances is meant. */
static void put_choice(const struct page *page, const struct document_run *run,
                       const struct document_disturbance *worst)
{
    const char *what = worst->kind[0] == 'r' ? TEXT_THE_RECOVERY : html_names(page, &worst->faults);

    if (run->disturbance_count > 1) {
        html_put(page, TEXT_WORST_DISTURBANCE, run->disturbance_count, what,
                 html_time(page, worst->onset_ms));
    }
}

static void put_wrong_ejections(const struct page *page, const struct document_run *run)
{
    struct document_figure wrong = document_metric(run, "wrong_ejections");

    if (wrong.state == DOCUMENT_VALUE && wrong.value > 0) {
        html_put(page, TEXT_WRONG_EJECTIONS, html_figure(page, "wrong_ejections", wrong),
                 wrong.value == 1 ? "time" : "times");
    }
}

/* Counts requests of the whole run. */
static void put_unavoidable(const struct page *page, const struct document_run *run)
{
    struct document_figure unavoidable = document_metric(run, "unavoidable");

    if (unavoidable.state == DOCUMENT_VALUE && unavoidable.value > 0) {
        html_put(page, TEXT_UNAVOIDABLE, html_figure(page, "unavoidable", unavoidable),
                 unavoidable.value == 1 ? "" : "s");
    }
}

/* The worst of many disturbances need not be the one in which most failed. */
static void put_all_failures(const struct page *page, const struct document_run *run,
                             const struct document_disturbance *worst)
{
    struct document_figure failed = document_metric(run, "failed_requests");

    if (failed.state == DOCUMENT_VALUE && failed.value > worst->failed_requests.value) {
        html_put(page, TEXT_FAILED_IN_ALL, html_figure(page, "failed_requests", failed));
    }
}

/* Tells of a run without disturbances. */
static void put_run_harm(const struct page *page, const struct document_run *run)
{
    struct document_figure requests = document_metric(run, "requests");
    struct document_figure slowest = document_metric(run, "latency.max");

    if (requests.state != DOCUMENT_VALUE || requests.value == 0) {
        html_put(page, TEXT_THERE_WERE_NO_REQUESTS);
        return;
    }
    html_put(page, TEXT_OF_REQUESTS_FAILED, html_figure(page, "requests", requests),
             html_figure(page, "failed_requests", document_metric(run, "failed_requests")));
    if (slowest.state == DOCUMENT_VALUE) {
        html_put(page, TEXT_SLOWEST_OF_RUN, html_ms(page, slowest));
    }
    html_put(page, ".");
}

static size_t count_of(const struct document *document, const char *verdict)
{
    size_t count = 0;

    for (size_t i = 0; i < document->expectation_count; i++) {
        count += text_equal(document->expectations[i].verdict, verdict) ? 1 : 0;
    }
    return count;
}

static const char *passed_words(const struct page *page)
{
    const struct document *document = page->document;

    if (document_words_note(document)[0] != '\0') {
        return arena_printf(page->arena, TEXT_AS_IT_SHOULD_BE, document_words_note(document),
                            text_equal(document_words_note(document), TEXT_MUST_FAIL) ? "did"
                                                                                      : "was");
    }
    if (document->expectation_count == 0) {
        return TEXT_NOBODY_ASKED;
    }
    size_t held = count_of(document, "pass");
    size_t aside = count_of(document, "skipped");
    return arena_printf(page->arena, TEXT_YES,
                        held == 1 ? TEXT_THE_ONE_HOLDS
                                  : arena_printf(page->arena, TEXT_ALL_HOLD, held),
                        aside == 0 ? "" : arena_printf(page->arena, TEXT_SET_ASIDE, aside));
}

static const char *answer_words(const struct page *page)
{
    const struct document *document = page->document;
    size_t missed = count_of(document, "fail");
    const char *share = arena_printf(page->arena, TEXT_EXPECTATIONS_MISSED, missed,
                                     document->expectation_count, missed == 1 ? "is" : "are");

    if (text_equal(document->verdict, "pass")) {
        return passed_words(page);
    }
    if (text_equal(document->verdict, "fail")) {
        return arena_printf(page->arena, TEXT_NO, missed > 0 ? share : TEXT_REASON_ABOVE);
    }
    if (text_equal(document->verdict, "known")) {
        return arena_printf(page->arena, TEXT_NO_AND_KNOWN, share);
    }
    if (document_has_reason(document, "not_shown")) {
        return TEXT_NOBODY_CAN_TELL;
    }
    return text_equal(document->verdict, "skipped") ? TEXT_NEVER_ASKED
           : missed > 0 ? arena_printf(page->arena, TEXT_IN_DOUBT_AND_MISSED, share)
                        : TEXT_IN_DOUBT;
}

static void put_answer(const struct page *page)
{
    const struct document_expectation *decisive = html_decisive(page->document);

    html_put(page, "<div><dt>" TEXT_GOOD_ENOUGH "</dt><dd>%s", answer_words(page));
    if (decisive != nullptr && text_equal(page->document->verdict, "pass") &&
        isfinite(html_margin(decisive))) {
        html_put(page, TEXT_HOW_CLOSE, html_text(page, decisive->metric),
                 document_words_actual(page->arena, decisive), html_limit_text(page, decisive),
                 html_margin_text(page, decisive));
    }
    html_put(page, "</dd></div>\n");
}

void html_brief(const struct page *page, const struct document_run *run)
{
    const struct document_disturbance *worst = html_worst_disturbance(run);

    put_setup(page, run);
    if (runs_counted(page->document) > 1) {
        html_put(page, "<p class=\"choice\">" TEXT_WORST_OF_RUNS "</p>\n",
                 runs_counted(page->document), run->index);
    }
    html_put(page, "<dl class=\"brief\" id=\"brief\">\n<div><dt>" TEXT_WHAT_WAS_HIT "</dt><dd>");
    html_story_faults(page, run);
    html_put(page, "</dd></div>\n");
    if (worst != nullptr) {
        html_put(page, "<div><dt>" TEXT_WHO_NOTICED "</dt><dd>");
        put_choice(page, run, worst);
        html_story_notice(page, run, worst);
        put_wrong_ejections(page, run);
        html_put(page, "</dd></div>\n");
    } else if (run->fault_count > 0) {
        html_put(page, "<div><dt>" TEXT_WHO_NOTICED "</dt><dd>" TEXT_NOBODY_HAD_TO "</dd></div>\n");
    }
    html_put(page, "<div><dt>" TEXT_HOW_CALLERS_FARED "</dt><dd>");
    if (document_expects(page->document, "downtime") &&
        document_metric(run, "downtime").value > 0) {
        html_put(page, TEXT_DOWNTIME_WAS, html_ms(page, document_metric(run, "downtime")));
    }
    put_unavoidable(page, run);
    if (run->page.tabs > 0) {
        html_browser_harm(page, run);
    } else if (worst != nullptr) {
        html_story_harm(page, worst);
        put_all_failures(page, run, worst);
    } else {
        put_run_harm(page, run);
    }
    html_put(page, "</dd></div>\n");
    put_answer(page);
    html_put(page, "</dl>\n");
}

void html_brief_without_run(const struct page *page)
{
    html_put(page, "<p class=\"setup\">" TEXT_NOTHING_WAS_RUN
                   "</p>\n<dl class=\"brief\" id=\"brief\">\n");
    put_answer(page);
    html_put(page, "</dl>\n");
}
