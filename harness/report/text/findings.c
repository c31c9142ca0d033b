/* The first findings are told in full and the others in brief, so that all fit on a screen. */
#include "report/text/findings.h"

#include "base/utf8.h"
#include "report/text/markdown.h"
#include "report/text/terminal.h"

static void print_in_full(FILE *out, struct arena *arena, const struct finding *finding)
{
    (void)fprintf(out, "\ncause: %s\n", utf8_printable(arena, finding->title));
    report_text_wrapped(out, arena, arena_printf(arena, "explains: %s", finding->where));
    for (size_t i = 0; i < finding->line_count; i++) {
        const struct finding_line *line = &finding->lines[i];
        report_text_wrapped(out, arena, arena_printf(arena, "%s: %s", line->label, line->text));
        if (line->options != nullptr) { /* not wrapped, so that it can be copied */
            (void)fprintf(out, "  -> %s\n", utf8_printable(arena, line->options));
        }
    }
}

void findings_print(FILE *out, struct arena *arena, const struct findings *findings)
{
    if (findings->summary != nullptr) {
        (void)fprintf(out, "\n%s\n", findings->summary);
    }
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        if (i < FINDINGS_IN_FULL || findings->summary == nullptr) {
            print_in_full(out, arena, finding);
            continue;
        }
        (void)fputs(i == FINDINGS_IN_FULL ? "\nfurther causes; 'bascule render REPORT' tells more\n"
                                          : "",
                    out);
        report_text_wrapped(out, arena,
                            arena_printf(arena, "%s: %s", finding->title, finding->where));
    }
}

void findings_markdown(FILE *out, struct arena *arena, const struct findings *findings)
{
    if (findings->summary != nullptr) {
        (void)fprintf(out, "%s:\n\n", findings->summary);
    }
    for (size_t i = 0; i < findings->count; i++) {
        const struct finding *finding = &findings->items[i];
        (void)fprintf(out, "- **%s**: %s\n", markdown_text(arena, finding->title),
                      markdown_text(arena, finding->where));
        for (size_t k = 0;
             k < finding->line_count && (i < FINDINGS_IN_FULL || findings->summary == nullptr);
             k++) {
            const struct finding_line *line = &finding->lines[k];
            (void)fprintf(out, "  - %s: %s", line->label, markdown_text(arena, line->text));
            if (line->options != nullptr) {
                (void)fprintf(out, " → <code>%s</code>", markdown_text(arena, line->options));
            }
            (void)fputs("\n", out);
        }
    }
    (void)fputs(findings->count > 0 ? "\n" : "", out);
}
