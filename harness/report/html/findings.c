/* The causes at the head of a page: a fold each, of which the first is open. */
#include "report/document/findings.h"
#include "report/html/parts.h"

void html_findings(const struct page *page, const struct findings *findings)
{
    if (findings->count == 0) {
        return;
    }
    html_put(page, "<div class=\"findings\" id=\"causes\">\n");
    if (findings->summary != nullptr) {
        html_put(page, "<p>%s:</p>\n", findings->summary);
    }
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        html_put(page,
                 "<details class=\"more\"%s><summary><b>%s%s</b> <small>%s</small></summary><dl>\n",
                 i == 0 ? " open=\"\"" : "", findings->summary == nullptr ? "Cause: " : "",
                 html_text(page, finding->title), html_text(page, finding->where));
        for (size_t k = 0; k < finding->line_count; k++) {
            const struct finding_line *line = &finding->lines[k];
            html_put(page, "<dt>%s</dt><dd>%s", line->label, html_text(page, line->text));
            if (line->options != nullptr) {
                html_put(page, ": <code>%s</code>", html_text(page, line->options));
            }
            html_put(page, "</dd>\n");
        }
        html_put(page, "</dl></details>\n");
    }
    html_put(page, "</div>\n");
}
