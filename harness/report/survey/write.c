/* A survey for the terminal, in Markdown and as a page. In a terminal the findings come last, where
   the eye is when the command ends; elsewhere they come first. */
#include "report/survey/table.h"

#include "base/utf8.h"
#include "report/document/words.h"
#include "report/html/parts.h"
#include "report/text/markdown.h"
#include "report/text/terminal.h"
#include "report/words/markup.h"

#include <string.h>

#define WAY_HEAD "way to fail"

static const char *const command_words[] = {"again", "cured"};

static const char *world_of(const struct survey_row *row)
{
    return document_words_simulated(row->document) ? " (simulated)" : "";
}

static const char *note_at(const struct survey_table *table, size_t index)
{
    const struct survey_note *note = &table->notes.items[index];

    return arena_printf(table->arena, "%s: %s", note->subjects, note->text);
}

static void write_text_rows(FILE *out, const struct survey_table *table)
{
    static const int widths[SURVEY_COLUMNS] = {10, 9, 6, 5, 5};
    size_t width = strlen(WAY_HEAD);

    for (size_t i = 0; i < table->count; i++) {
        width = strlen(table->rows[i].way) > width ? strlen(table->rows[i].way) : width;
    }
    (void)fprintf(out, "\n%-*s", (int)width, WAY_HEAD);
    for (size_t k = 0; k < SURVEY_COLUMNS; k++) {
        (void)fprintf(out, " %*s", widths[k], survey_columns[k].head);
    }
    (void)fputs("  result\n", out);
    for (size_t i = 0; i < table->count && table->rows[i].result < SURVEY_NO_HIT; i++) {
        const struct survey_row *row = &table->rows[i];
        (void)fprintf(out, "%-*s", (int)width, row->way);
        for (size_t k = 0; k < SURVEY_COLUMNS; k++) {
            (void)fprintf(out, " %*s", widths[k], survey_row_cell(table->arena, row, k));
        }
        (void)fprintf(out, "  %s%s\n", survey_result_word(row->result), world_of(row));
    }
}

void survey_write_notes(FILE *out, const struct survey_table *table)
{
    for (size_t i = 0; i < table->notes.count; i++) {
        report_text_wrapped(out, table->arena, note_at(table, i));
    }
}

void survey_write_text(FILE *out, const struct survey_table *table)
{
    write_text_rows(out, table);
    (void)fputs("\n", out);
    report_text_wrapped(out, table->arena, table->terms);
    survey_write_notes(out, table);
    for (size_t i = 0; i < table->finding_count; i++) {
        const struct survey_finding *finding = &table->findings[i];
        (void)fprintf(out, "\n%zu. %s\n", i + 1, finding->title);
        for (size_t k = 0; k < finding->line_count; k++) {
            report_text_wrapped(out, table->arena, finding->lines[k]);
        }
        for (size_t k = 0; k < SURVEY_COMMANDS && finding->commands[k] != nullptr; k++) {
            (void)fprintf(out, "  -> %s: %s\n", command_words[k],
                          utf8_printable(table->arena, finding->commands[k]));
        }
    }
}

void survey_write_markdown(FILE *out, const struct survey_table *table)
{
    struct arena *arena = table->arena;

    (void)fprintf(out, "## Survey of %s: %s\n\n%s\n", markdown_text(arena, table->name),
                  survey_totals(table), markdown_text(arena, table->terms));
    for (size_t i = 0; i < table->finding_count; i++) {
        const struct survey_finding *finding = &table->findings[i];
        (void)fprintf(out, "\n### %zu. %s\n\n", i + 1, markdown_text(arena, finding->title));
        for (size_t k = 0; k < finding->line_count; k++) {
            (void)fprintf(out, "- %s\n", markdown_text(arena, finding->lines[k]));
        }
        for (size_t k = 0; k < SURVEY_COMMANDS && finding->commands[k] != nullptr; k++) {
            (void)fprintf(out, "\n%s:\n\n    %s\n", command_words[k],
                          utf8_printable(arena, finding->commands[k]));
        }
    }
    (void)fputs("\n| " WAY_HEAD " |", out);
    for (size_t k = 0; k < SURVEY_COLUMNS; k++) {
        (void)fprintf(out, " %s |", survey_columns[k].head);
    }
    (void)fputs(" result |\n|---|--:|--:|--:|--:|--:|---|\n", out);
    for (size_t i = 0; i < table->count && table->rows[i].result < SURVEY_NO_HIT; i++) {
        const struct survey_row *row = &table->rows[i];
        (void)fprintf(out, "| %s |", markdown_text(arena, row->way));
        for (size_t k = 0; k < SURVEY_COLUMNS; k++) {
            (void)fprintf(out, " %s |", survey_row_cell(arena, row, k));
        }
        (void)fprintf(out, " %s%s |\n", survey_result_word(row->result), world_of(row));
    }
    (void)fputs("\n", out);
    for (size_t i = 0; i < table->notes.count; i++) {
        (void)fprintf(out, "- %s: %s\n", markdown_text(arena, table->notes.items[i].subjects),
                      markdown_text(arena, table->notes.items[i].text));
    }
}

static void write_html_rows(const struct page *page, const struct survey_table *table)
{
    const char *heads = "Verdict|Way to fail";

    for (size_t k = 0; k < SURVEY_COLUMNS; k++) {
        heads = arena_printf(page->arena, "%s|%s#", heads, survey_columns[k].head);
    }
    html_table_begin(page, "ways", "Table of ways to fail", heads);
    for (size_t i = 0; i < table->count && table->rows[i].result < SURVEY_NO_HIT; i++) {
        const struct survey_row *row = &table->rows[i];
        html_put(page,
                 "<tr><td>%s<small>%s</small></td><th scope=\"row\"><a href=\"%s.html\" "
                 "title=\"%s\">%s</a></th>",
                 html_ending(page, row->document, row->document->verdict), world_of(row),
                 markup_link(page->arena, row->document->name),
                 html_text(page, row->document->description), html_text(page, row->way));
        for (size_t k = 0; k < SURVEY_COLUMNS; k++) {
            html_cells(page, survey_row_cell(page->arena, row, k), nullptr);
        }
        html_put(page, "</tr>\n");
    }
    html_table_end(page, table->count, table->count, "");
}

void survey_write_html(FILE *out, const struct survey_table *table)
{
    const struct page page = {.out = out, .arena = table->arena};
    const struct html_frame frame = {.title = table->name};

    html_frame_begin(&page, &frame);
    html_put(&page,
             "<section class=\"verdict\"><p class=\"brand\">bascule survey</p>\n<h1>%s</h1>\n"
             "<p class=\"totals\">%s</p>\n<p>%s</p>\n",
             html_text(&page, table->name), survey_totals(table), html_text(&page, table->terms));
    for (size_t i = 0; i < table->finding_count; i++) {
        const struct survey_finding *finding = &table->findings[i];
        html_put(&page, "<h2>%zu. %s</h2>\n<ul>\n", i + 1, html_text(&page, finding->title));
        for (size_t k = 0; k < finding->line_count; k++) {
            const char *line = html_text(&page, finding->lines[k]);
            int label = (int)strcspn(line, ":");
            html_put(&page, "<li><b>%.*s</b>%s</li>\n", label, line, line + label);
        }
        for (size_t k = 0; k < SURVEY_COMMANDS && finding->commands[k] != nullptr; k++) {
            html_put(&page, "<li>%s: <code>%s</code></li>\n", command_words[k],
                     html_text(&page, finding->commands[k]));
        }
        html_put(&page, "</ul>\n");
    }
    html_put(&page, "</section>\n<div>");
    write_html_rows(&page, table);
    for (size_t i = 0; i < table->notes.count; i++) {
        html_put(&page, "<p>%s</p>\n", html_text(&page, note_at(table, i)));
    }
    html_put(&page, "</div>\n");
    html_frame_end(&page, &frame);
}
