/* The writes and reads around the stalest read, as bars on one axis of time. */
#include "report/html/parts.h"

#include "base/text.h"

#include <inttypes.h>

#define BAR_MIN 0.8 /* percent of the axis */

static const char *deed_text(const struct page *page, const struct document_access *access)
{
    if (text_equal(access->kind, "write")) {
        return "wrote";
    }
    if (text_equal(access->kind, "open_write")) {
        return "may have written";
    }
    if (access->word != nullptr) {
        return text_equal(access->word, "nothing") ? "read nothing" : "read a foreign value";
    }
    return arena_printf(page->arena, "read the value of %" PRId64, access->value);
}

void html_register(const struct page *page, const struct document_run *run)
{
    const struct document_access *stalest = run->accesses;
    if (run->access_count == 0) {
        return;
    }
    double from = stalest->start_ms;
    double to = from + 1;
    for (const struct document_access *at = run->accesses; at < run->accesses + run->access_count;
         at++) {
        from = at->start_ms < from ? at->start_ms : from;
        to = at->end_ms > to ? at->end_ms : to;
        stalest = text_equal(at->kind, "stalest_read") ? at : stalest;
    }
    const double scale = to > from ? (100 - BAR_MIN) / (to - from) : 0;
    const size_t shown = run->access_count < page->rows ? run->access_count : page->rows;

    html_put(page,
             "<h3>The stalest read</h3>\n<p>Some requests for its key, each from start to answer. "
             "Writes are filled and reads are hollow; the value that it got is orange.</p>\n");
    html_table_begin(page, "",
                     arena_printf(page->arena, "The stalest read of run %" PRId64, run->index),
                     "Request|node|from#|took#|when");
    for (const struct document_access *at = run->accesses; at < run->accesses + shown; at++) {
        const double width = (at->end_ms - at->start_ms) * scale;
        html_put(page, "<tr%s><th scope=\"row\">%" PRId64 " %s%s</th><td><bdi>%s</bdi></td>",
                 at == stalest ? " class=\"row-fail\"" : "", at->request, deed_text(page, at),
                 at == stalest ? ": the stalest" : "", html_text(page, at->node));
        html_cells(page, html_time(page, at->start_ms), html_time(page, at->end_ms - at->start_ms),
                   nullptr);
        html_put(page,
                 "<td class=\"bar\"><svg aria-hidden=\"true\"><rect class=\"access%s%s\" "
                 "x=\"%.2f%%\" y=\"1\" "
                 "width=\"%.2f%%\" height=\"10\"/></svg></td></tr>\n",
                 at->value == at->request ? " access-write" : "",
                 at->value == stalest->value ? " access-old" : "", (at->start_ms - from) * scale,
                 width > BAR_MIN ? width : BAR_MIN);
    }
    html_table_end(page, shown, run->access_count, "requests");
}
