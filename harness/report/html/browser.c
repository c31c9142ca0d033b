/* What people saw where the client is a page: its pictures, its rows in the timeline, and the table
   of what went wrong in it. */
#include "report/html/timeline.h"

#include "base/text.h"
#include "report/words/texts.h"

#include <inttypes.h>

#define ROW_HEIGHT 20
#define TICKS      400 /* that many would fill the width */

void html_browser_harm(const struct page *page, const struct document_run *run)
{
    struct document_figure reloads = document_metric(run, "page_reloads");

    if (document_metric(run, "page_wait").state != DOCUMENT_VALUE) {
        html_put(page, TEXT_PAGE_NO_TASK);
        return;
    }
    html_put(page, TEXT_PAGE_WAITS, html_ms(page, document_metric(run, "page_wait")),
             100 * document_metric(run, "page_well").value,
             100 * document_metric(run, "page_broken").value,
             100 * document_metric(run, "page_blank").value);
    if (reloads.value > 0) {
        html_put(page, TEXT_PAGE_RELOADED, html_figure(page, "page_reloads", reloads),
                 reloads.value == 1 ? "time" : "times");
    }
}

void html_browser_pictures(const struct page *page, const struct document_run *run)
{
    html_put(page, "<div class=\"pictures\">\n");
    for (size_t i = 0; i < run->page.picture_count; i++) {
        const struct document_sighting *picture = &run->page.pictures[i];
        const char *when = text_equal(picture->kind, "before") ? "before" : "at the end";
        if (text_equal(picture->kind, "worst")) {
            when = picture->at_ms < 0 ? "before the run"
                                      : arena_printf(page->arena, "at its worst, at %s",
                                                     html_time(page, picture->at_ms));
        }
        html_put(page,
                 "<figure><figcaption>The page %s</figcaption><img alt=\"Screenshot, %s\" "
                 "src=\"data:image/jpeg;base64,%s\"/></figure>\n",
                 when, when, html_text(page, picture->text));
    }
    html_put(page, "</div>\n");
}

static void put_looks(const struct timeline *timeline, int64_t tab, const char *kind)
{
    const struct document_page *seen = &timeline->run->page;
    struct html_blocks blocks = html_blocks_begin(
        timeline, arena_printf(timeline->page->arena, "page-%s", kind), seen->unwell_count);

    for (size_t i = 0; i < seen->unwell_count; i++) {
        const struct document_sighting *stretch = &seen->unwell[i];
        if (stretch->tab == tab && text_equal(stretch->kind, kind)) {
            html_blocks_add(&blocks, stretch->at_ms, stretch->until_ms, 3, ROW_HEIGHT - 6);
        }
    }
    html_blocks_end(&blocks);
}

static void put_tab(const struct timeline *timeline, int64_t tab)
{
    const struct html_row row = {
        .class = "row-page",
        .label = timeline->run->page.tabs == 1
                     ? "the page"
                     : arena_printf(timeline->page->arena, "tab %" PRId64, tab + 1),
        .words = "When the page was well, broken or blank",
        .height = ROW_HEIGHT,
    };
    struct html_blocks well = html_blocks_begin(timeline, "page-well", 1);

    html_row_begin(timeline, &row);
    html_blocks_add(&well, 0, timeline->run->duration_ms, ROW_HEIGHT - 6, 3);
    html_blocks_end(&well);
    put_looks(timeline, tab, "broken");
    put_looks(timeline, tab, "blank");
    html_row_overlay(timeline);
    html_row_end(timeline);
}

static void put_ticks(const struct timeline *timeline, const char *kind, const char *label)
{
    const struct document_page *seen = &timeline->run->page;
    const struct html_row row = {
        .class = "row-page",
        .label = label,
        .words = arena_printf(timeline->page->arena, "The times of %s, as listed below", label),
        .height = ROW_HEIGHT,
    };
    struct html_blocks ticks = html_blocks_begin(timeline, "page-note", seen->note_count);

    html_row_begin(timeline, &row);
    for (size_t i = 0; i < seen->note_count; i++) {
        double at = seen->notes[i].at_ms;
        if (text_equal(seen->notes[i].kind, kind)) {
            html_blocks_add(&ticks, at, at + timeline->span_ms / TICKS, 3, ROW_HEIGHT - 6);
        }
    }
    html_blocks_end(&ticks);
    html_row_overlay(timeline);
    html_row_end(timeline);
}

void html_browser_rows(const struct timeline *timeline)
{
    for (int64_t tab = 0; tab < timeline->run->page.tabs && tab < HTML_ROWS_MAX; tab++) {
        put_tab(timeline, tab);
    }
    put_ticks(timeline, "failed", "failed requests");
    put_ticks(timeline, "console", "console errors");
}

void html_browser_notes(const struct page *page, const struct document_run *run)
{
    const struct document_page *seen = &run->page;
    size_t shown = seen->note_count < page->rows ? seen->note_count : page->rows;
    size_t count = seen->note_count + (size_t)seen->notes_left_out;
    const char *title =
        arena_printf(page->arena, "Failed requests and console errors of run %" PRId64, run->index);

    html_put(page, "<details class=\"more\"><summary>%s (%zu)</summary>\n", title, count);
    html_table_begin(page, "", title, "at#|tab#|kind|what");
    for (size_t i = 0; i < shown; i++) {
        const struct document_sighting *note = &seen->notes[i];
        html_put(page, "<tr>");
        html_cells(page, html_time(page, note->at_ms), html_count(page, note->tab + 1), nullptr);
        html_put(page, "<td>%s</td><td><bdi>%s</bdi></td></tr>\n", html_text(page, note->kind),
                 html_text(page, note->text));
    }
    html_table_end(page, shown, count, "rows");
    html_put(page, "</details>\n");
}
