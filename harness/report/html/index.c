/* The page of a folder: a row for each report, what failed first. */
#include "report/html/html.h"

#include "base/text.h"
#include "report/document/words.h"
#include "report/html/expectation.h"
#include "report/html/parts.h"
#include "report/text/story.h"
#include "report/words/markup.h"

#include <errno.h>
#include <string.h>

/* Scenarios that need attention come first. */
static const enum told_verdict order[TOLDS] = {TOLD_FAILED,    TOLD_INCONCLUSIVE, TOLD_KNOWN,
                                               TOLD_NOT_SHOWN, TOLD_SKIPPED,      TOLD_MEASURED,
                                               TOLD_PASSED};

/* The page beside the report: its file name with the other ending. */
static const char *link_of(const struct page *page, const struct document *document)
{
    const char *slash = strrchr(document->path, '/');
    const char *file = slash == nullptr ? document->path : slash + 1;
    size_t length = strlen(file);

    length -= length > 5 && text_equal(file + length - 5, ".json") ? 5 : 0;
    return markup_link(page->arena, arena_printf(page->arena, "%.*s.html", (int)length, file));
}

/* The verdict, and what it was meant to be if that is not a pass. */
static const char *badge_of(const struct page *page, const struct document *document)
{
    const char *note = document_words_note(document);

    return arena_printf(page->arena, "%s%s%s%s", html_ending(page, document, document->verdict),
                        note[0] == '\0' ? "" : " <small>", note, note[0] == '\0' ? "" : "</small>");
}

static void put_decided_by(const struct page *page, const struct document *document)
{
    const struct document_expectation *decisive = html_decisive(document);
    const struct story story = story_of(page->arena, document);

    if (decisive != nullptr) {
        html_put(page, "<code>%s</code> %s, expected %s%s", html_text(page, decisive->metric),
                 document_words_actual(page->arena, decisive), html_limit_text(page, decisive),
                 html_gauge(page, decisive));
    } else if (story.reason_count > 0) {
        html_put(page, "<code>%s</code>: ", html_text(page, story.reasons[0].code));
        html_put_prose(page, story.reasons[0].text);
    }
    if (story.remark != nullptr) {
        html_put(page, "<br><small>%s</small>", html_text(page, story.remark));
    }
}

static void put_row(const struct page *page, const struct document *document)
{
    struct document_headline headline = document_headline(document);

    html_put(page,
             "<tr><td>%s</td><th scope=\"row\"><a href=\"%s\"><bdi>%s</bdi></a></th>"
             "<td class=\"margin\">",
             badge_of(page, document), link_of(page, document), html_text(page, document->name));
    put_decided_by(page, document);
    html_put(page,
             "</td><td class=\"n\">%s</td><td class=\"n\">%s</td><td class=\"n\">%s</td>"
             "<td class=\"n\">%s",
             html_ms(page, headline.switchover_ms), html_ms(page, headline.outage_ms),
             html_ms(page, headline.worst_latency_ms),
             html_figure(page, "failed_requests", headline.failed_requests));
    if (headline.unavoidable.value > 0) {
        html_put(page, "<br/><small>%s unavoidable</small>",
                 html_figure(page, "unavoidable", headline.unavoidable));
    }
    html_put(page, "</td><td class=\"n\">%zu</td></tr>\n", document->run_count);
}

static void put_totals(const struct page *page, const enum told_verdict *tolds, size_t count)
{
    size_t counts[TOLDS] = {};

    for (size_t i = 0; i < count; i++) {
        counts[tolds[i]]++;
    }
    html_put(page, "<p class=\"totals\">%s", count == 0 ? "no reports" : "");
    told_totals(page->out, counts, false);
    html_put(page, "</p>\n");
}

int html_index_write(FILE *out, const struct document *documents, size_t count, struct arena *arena,
                     struct error *reterr)
{
    struct page page = {.out = out, .arena = arena};
    const struct html_frame frame = {.title = "reports"};
    enum told_verdict *tolds = ARENA_ARRAY(arena, enum told_verdict, count + 1);

    for (size_t i = 0; i < count; i++) {
        tolds[i] = document_words_told(&documents[i], documents[i].verdict);
    }
    html_frame_begin(&page, &frame);
    html_put(&page,
             "<section class=\"verdict\" aria-labelledby=\"title\"><p class=\"brand\">bascule "
             "reports</p>\n<h1 id=\"title\">Reports</h1>\n");
    put_totals(&page, tolds, count);
    const struct findings findings = findings_of_documents(arena, documents, count);
    html_findings(&page, &findings);
    html_put(&page, "</section>\n<div>");
    html_table_begin(
        &page, "reports", "Table of reports",
        "Verdict|Scenario|Decided by|switchover#|outage#|worst latency#|failed#|runs#");
    for (size_t i = 0; i < TOLDS; i++) {
        for (size_t k = 0; k < count; k++) {
            if (tolds[k] == order[i]) {
                put_row(&page, &documents[k]);
            }
        }
    }
    html_table_end(&page, count, count, "");
    html_put(&page, "</div>\n");
    html_frame_end(&page, &frame);
    if (fflush(out) != 0 || ferror(out)) {
        return error_os(reterr, errno, "cannot write the index page");
    }
    return 0;
}
