/* Writes the result of a scenario as a row of a table or as one line, and its reasons as paragraphs
   within 80 columns. The figures are those of `struct headline` (story.h):

     PASS frozen  switchover 1.571 s  downtime 1.080 s  worst latency 1.553 s  failed 0 */
#include "report/text/terminal.h"

#include "base/text.h"
#include "base/utf8.h"
#include "report/words/advice.h"
#include "report/words/human.h"
#include "report/words/quoted.h"
#include "report/words/texts.h"

#include <ctype.h>
#include <inttypes.h>
#include <string.h>

enum { TERMINAL_WIDTH = 80, VERDICT_BYTES_MAX = 16 };

/* ---- Words and colours ---- */

static const char *told_upper(enum told_verdict told, char buffer[static VERDICT_BYTES_MAX])
{
    const char *word = told_word(told);
    size_t i = 0;

    for (; word[i] != '\0' && i + 1 < VERDICT_BYTES_MAX; i++) {
        buffer[i] = (char)toupper((unsigned char)word[i]);
    }
    buffer[i] = '\0';
    return buffer;
}

static const char *colour_of(enum told_verdict told)
{
    switch (told) {
    case TOLD_PASSED:
        return "32";
    case TOLD_FAILED:
        return "1;31";
    case TOLD_KNOWN:
    case TOLD_MEASURED:
        return "36";
    case TOLD_INCONCLUSIVE:
        return "1;33";
    case TOLD_NOT_SHOWN:
    case TOLD_SKIPPED:
    case TOLDS:
        break;
    }
    return "2";
}

static void print_told(FILE *out, enum told_verdict told, bool colour)
{
    char word[VERDICT_BYTES_MAX];

    if (colour) {
        (void)fprintf(out, "\033[%sm%s\033[0m", colour_of(told), told_upper(told, word));
    } else {
        (void)fputs(told_upper(told, word), out);
    }
}

/* ---- Table ---- */

/* Each column has a blank before it, the first figure and the verdict have two. */
enum {
    SWITCHOVER_WIDTH = 10,
    DOWNTIME_WIDTH = 9,
    LATENCY_WIDTH = 13,
    LATENCY_WIDTH_NARROW = 9,
    FAILED_WIDTH = 7,
    VERDICT_WIDTH = 12,
    FIXED_WIDTH = 2 + SWITCHOVER_WIDTH + 1 + DOWNTIME_WIDTH + 1 + LATENCY_WIDTH + 1 + FAILED_WIDTH +
                  2 + VERDICT_WIDTH,
};

static size_t name_column(const struct report_table *table)
{
    const size_t least = utf8_width(TEXT_SCENARIO);

    return table->name_width > least ? table->name_width : least;
}

static bool is_narrow(const struct report_table *table)
{
    return name_column(table) + FIXED_WIDTH > TERMINAL_WIDTH;
}

static int latency_column(const struct report_table *table)
{
    return is_narrow(table) ? LATENCY_WIDTH_NARROW : LATENCY_WIDTH;
}

static void print_padded(FILE *out, const char *text, size_t width)
{
    size_t used = utf8_width(text);

    (void)fprintf(out, "%s%*s", text, used < width ? (int)(width - used) : 0, "");
}

void report_text_table_head(FILE *out, const struct report_table *table)
{
    (void)fputs(table->colour ? "\033[1m" : "", out);
    print_padded(out, TEXT_SCENARIO, name_column(table));
    (void)fprintf(out, "  %*s %*s %*s %*s  " TEXT_VERDICT "%s\n", SWITCHOVER_WIDTH, TEXT_SWITCHOVER,
                  DOWNTIME_WIDTH, TEXT_DOWNTIME, latency_column(table),
                  is_narrow(table) ? TEXT_WORST : TEXT_WORST_LATENCY, FAILED_WIDTH, TEXT_FAILED,
                  table->colour ? "\033[0m" : "");
}

void report_text_table_row(FILE *out, const struct report_table *table,
                           const struct headline *headline)
{
    char switchover[HUMAN_MAX];
    char downtime[HUMAN_MAX];
    char latency[HUMAN_MAX];
    char failed[HUMAN_MAX];

    print_padded(out, headline->name, name_column(table));
    (void)fprintf(out, "  %*s %*s %*s %*s  ", SWITCHOVER_WIDTH,
                  human_figure(UNIT_NANOS, headline->switchover, switchover), DOWNTIME_WIDTH,
                  human_figure(UNIT_NANOS, headline->downtime, downtime), latency_column(table),
                  human_figure(UNIT_NANOS, headline->worst_latency, latency), FAILED_WIDTH,
                  human_figure(UNIT_COUNT, headline->failed_requests, failed));
    print_told(out, headline->told, table->colour);
    (void)fputs(headline->note[0] != '\0' ? " *\n" : "\n", out);
    if (story_has_unavoidable(headline)) { /* below those that failed; no line has room for both */
        (void)fprintf(out, "%*s " TEXT_UNAVOIDABLE_WORD "\n",
                      (int)(name_column(table) + FIXED_WIDTH - VERDICT_WIDTH) -
                          (int)utf8_width("   " TEXT_UNAVOIDABLE_WORD),
                      human_figure(UNIT_COUNT, headline->unavoidable, failed));
    }
}

void report_text_table_foot(FILE *out)
{
    (void)fputs(TEXT_DEMANDS_STAR, out);
}

/* ---- One line ---- */

static void print_figure(FILE *out, const char *name, enum unit unit, struct figure figure)
{
    char text[HUMAN_MAX];

    if (figure.state != FIGURE_ABSENT) {
        (void)fprintf(out, "  %s %s", name, human_figure(unit, figure, text));
    }
}

void report_text_line(FILE *out, const struct headline *headline, bool colour)
{
    print_told(out, headline->told, colour);
    (void)fprintf(out, " %s", headline->name);
    print_figure(out, TEXT_SWITCHOVER, UNIT_NANOS, headline->switchover);
    print_figure(out, TEXT_DOWNTIME, UNIT_NANOS, headline->downtime);
    if (headline->downtime.state == FIGURE_ABSENT) { /* Older reports have none. */
        print_figure(out, TEXT_OUTAGE, UNIT_NANOS, headline->outage);
    }
    print_figure(out, TEXT_WORST_LATENCY, UNIT_NANOS, headline->worst_latency);
    print_figure(out, TEXT_FAILED, UNIT_COUNT, headline->failed_requests);
    if (story_has_unavoidable(headline)) {
        print_figure(out, TEXT_UNAVOIDABLE_WORD, UNIT_COUNT, headline->unavoidable);
    }
    if (headline->note[0] != '\0') {
        (void)fprintf(out, "  (%s)", headline->note);
    }
    (void)fputs("\n", out);
}

/* ---- Details ---- */

/* Returns the end of the next word. A quotation counts as one word, so that it can be copied,
   unless it is longer than a line. */
static const char *word_end(const char *word)
{
    size_t quoted = quoted_length(word);

    return strchrnul(word + (quoted < TERMINAL_WIDTH - 6 ? quoted : 0), ' ');
}

void report_text_wrapped(FILE *out, struct arena *arena, const char *text)
{
    const char *rest = utf8_printable(arena, text);
    size_t column = 2;

    (void)fputs("  ", out);
    for (bool first = true; *rest != '\0'; first = false) {
        const char *blank = word_end(rest);
        const char *word = arena_copy(arena, rest, (size_t)(blank - rest));
        size_t width = utf8_width(word);
        if (!first && column + 1 + width > TERMINAL_WIDTH) {
            (void)fputs("\n    ", out);
            column = 4;
        } else if (!first) {
            (void)fputs(" ", out);
            column++;
        }
        (void)fputs(word, out);
        column += width;
        rest = *blank == ' ' ? blank + 1 : blank;
    }
    (void)fputs("\n", out);
}

static bool said_before(const struct story *story, size_t index)
{
    for (size_t i = 0; i < index; i++) {
        if (text_equal(story->reasons[i].code, story->reasons[index].code)) {
            return true;
        }
    }
    return false;
}

static void print_reasons(FILE *out, struct arena *arena, const struct story *story)
{
    for (size_t i = 0; i < story->reason_count; i++) {
        report_text_wrapped(
            out, arena,
            arena_printf(arena, "%s: %s", story->reasons[i].code, story->reasons[i].text));
    }
    for (size_t i = 0; i < story->reason_count; i++) {
        const char *advice = advice_for(story->reasons[i].code, story->reasons[i].text);
        if (advice != nullptr && !said_before(story, i)) {
            report_text_wrapped(out, arena, arena_printf(arena, "-> %s", advice));
        }
    }
}

/* Commands are not wrapped, so that they can be copied. */
static void print_again(FILE *out, struct arena *arena, const struct story *story)
{
    for (size_t i = 0; i < story->again_count; i++) {
        (void)fprintf(out, "  -> %s: %s\n", story->again[i].what,
                      utf8_printable(arena, story->again[i].text));
    }
}

static void print_notes(FILE *out, struct arena *arena, const struct story *story)
{
    for (size_t i = 0; i < story->notes.count; i++) {
        report_text_wrapped(out, arena, arena_printf(arena, "note: %s", story->notes.items[i]));
    }
}

void report_text_story(FILE *out, struct arena *arena, const struct story *story, bool colour)
{
    if (story->verdict == VERDICT_PASS) {
        if (story->told == TOLD_MEASURED) {
            (void)fprintf(out, "\n" TEXT_MEASURED_ONLY "\n", utf8_printable(arena, story->name));
        } else if (story->remark != nullptr) {
            (void)fprintf(out, "\n%s: %s\n", utf8_printable(arena, story->name),
                          utf8_printable(arena, story->remark));
        }
        if (story->caveats != nullptr) {
            (void)fputs("\n", out);
            report_text_wrapped(out, arena, story->caveats);
        }
        if (story->notes.count > 0) {
            (void)fprintf(out, "\n%s\n", utf8_printable(arena, story->name));
            print_notes(out, arena, story);
        }
        return;
    }
    (void)fputs("\n", out);
    print_told(out, story->told, colour);
    (void)fprintf(out, " %s\n", utf8_printable(arena, story->name));
    if (story->known_why != nullptr) {
        report_text_wrapped(out, arena, arena_printf(arena, TEXT_KNOWN_ISSUE, story->known_why));
    }
    for (size_t i = 0; i < story->missed_count; i++) {
        report_text_wrapped(out, arena, story->missed[i]);
    }
    print_notes(out, arena, story);
    if (story->verdict == VERDICT_KNOWN) {
        return;
    }
    print_reasons(out, arena, story);
    if (story->verdict == VERDICT_FAIL || story->verdict == VERDICT_INCONCLUSIVE) {
        print_again(out, arena, story);
    }
}
