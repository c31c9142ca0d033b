/* A table of all scenarios, then a section for each that did not pass. */
#include "report/text/markdown.h"

#include "base/text.h"
#include "base/utf8.h"
#include "report/document/words.h"
#include "report/text/findings.h"
#include "report/text/story.h"
#include "report/text/terminal.h"
#include "report/words/advice.h"
#include "report/words/human.h"
#include "report/words/markup.h"
#include "report/words/texts.h"

#include <ctype.h>
#include <errno.h>
#include <inttypes.h>
#include <string.h>

/* ---- Text ---- */

/* A reference cannot be read as markup, neither by Markdown nor by HTML. ':' and '@' make links and
   mentions even so, unless something invisible stands behind. */
#define APART "&#8288;"

static const char *cut_text(struct arena *arena, const char *string)
{
    size_t length = utf8_prefix(string, MARKDOWN_TEXT_MAX);

    return string[length] == '\0' ? string : arena_printf(arena, "%.*s ...", (int)length, string);
}

const char *markdown_text(struct arena *arena, const char *string)
{
    static const char plain[] = " -.,;/%=+";
    const size_t most = sizeof("&#126;" APART) - 1;
    const char *line = utf8_printable(arena, cut_text(arena, string));
    char *result = arena_alloc(arena, strlen(line) * most + 1);
    char *out = result;

    for (const char *at = line; *at != '\0'; at++) {
        bool letter = isalnum((unsigned char)*at) || (unsigned char)*at >= 0x80;
        bool apart = (*at == ':' && at[1] != ' ') || *at == '@' || strncasecmp(at, "www.", 4) == 0;
        if (letter || strchr(plain, *at) != nullptr || (*at == ':' && at[1] == ' ')) {
            *out++ = *at;
        } else {
            out += snprintf(out, most + 1, "&#%d;", *at);
        }
        if (apart) {
            out = stpcpy(out, APART);
        }
    }
    *out = '\0';
    return result;
}

/* A block of code with a longer fence than any in the text, so that the text cannot end it. */
static void put_command(FILE *out, struct arena *arena, const char *command)
{
    const char *text = utf8_printable(arena, command);
    int longest = 2;

    for (const char *at = strchr(text, '`'); at != nullptr; at = strchr(at, '`')) {
        int run = (int)strspn(at, "`");
        longest = run > longest ? run : longest;
        at += run;
    }
    for (int fence = 0; fence < 2; fence++) {
        for (int i = 0; i <= longest; i++) {
            (void)fputc('`', out);
        }
        (void)fprintf(out, fence == 0 ? "sh\n%s\n" : "\n", text);
    }
}

static const char *sign_of(enum told_verdict told)
{
    static const char *const signs[TOLDS] = {
        [TOLD_PASSED] = "✅", [TOLD_MEASURED] = "📏",     [TOLD_FAILED] = "❌",
        [TOLD_KNOWN] = "🟡",  [TOLD_INCONCLUSIVE] = "❔", [TOLD_NOT_SHOWN] = "⏭️",
        [TOLD_SKIPPED] = "⏭️",
    };

    return signs[told];
}

/* ---- The table of scenarios ---- */

/* The worst, and how many there are of each. */
static enum told_verdict told_of_all(struct arena *arena, const struct document *documents,
                                     size_t count, size_t counts[TOLDS])
{
    static const enum told_verdict order[TOLDS] = {TOLD_FAILED,   TOLD_INCONCLUSIVE, TOLD_PASSED,
                                                   TOLD_MEASURED, TOLD_KNOWN,        TOLD_NOT_SHOWN,
                                                   TOLD_SKIPPED};
    size_t worst = 0;

    for (size_t i = 0; i < count; i++) {
        counts[story_headline(arena, &documents[i]).told]++;
    }
    while (worst < TOLDS && counts[order[worst]] == 0) {
        worst++;
    }
    return worst < TOLDS ? order[worst] : TOLD_INCONCLUSIVE;
}

static const char *figure_text(struct arena *arena, enum unit unit, struct figure figure)
{
    char text[HUMAN_MAX];

    return arena_printf(arena, "%s", human_figure(unit, figure, text));
}

static void put_row(FILE *out, struct arena *arena, const struct document *document)
{
    struct headline headline = story_headline(arena, document);
    bool note = headline.note[0] != '\0';
    const char *unavoidable =
        story_has_unavoidable(&headline)
            ? arena_printf(arena, " (%s " TEXT_UNAVOIDABLE_WORD ")",
                           figure_text(arena, UNIT_COUNT, headline.unavoidable))
            : "";

    (void)fprintf(out, "| %s | <code>%s</code> | %s | %s | %s | %s%s | %s%s%s%s |\n",
                  sign_of(headline.told), markdown_text(arena, document->name),
                  figure_text(arena, UNIT_NANOS, headline.switchover),
                  figure_text(arena, UNIT_NANOS, headline.outage),
                  figure_text(arena, UNIT_NANOS, headline.worst_latency),
                  figure_text(arena, UNIT_COUNT, headline.failed_requests), unavoidable,
                  told_word(headline.told), note ? " (" : "", headline.note, note ? ")" : "");
}

static void put_table(FILE *out, struct arena *arena, const struct document *documents,
                      size_t count)
{
    size_t counts[TOLDS] = {};

    (void)fprintf(out, "## %s bascule: ", sign_of(told_of_all(arena, documents, count, counts)));
    told_totals(out, counts, false);
    (void)fputs("\n\n", out);
    const struct findings findings = findings_of_documents(arena, documents, count);
    findings_markdown(out, arena, &findings);
    (void)fputs("| | " TEXT_SCENARIO " | " TEXT_SWITCHOVER " | " TEXT_OUTAGE
                " | " TEXT_WORST_LATENCY " | " TEXT_FAILED " | " TEXT_VERDICT " |\n"
                "|---|---|--:|--:|--:|--:|---|\n",
                out);
    for (size_t i = 0; i < count; i++) {
        put_row(out, arena, &documents[i]);
    }
}

/* ---- Scenarios that did not pass ---- */

static void put_expectations(FILE *out, struct arena *arena, const struct document *document)
{
    if (document->expectation_count == 0) {
        return;
    }
    (void)fputs("\n<details><summary>" TEXT_ALL_EXPECTATIONS "</summary>\n\n"
                "| | " TEXT_EXPECTATION_COLUMNS " |\n"
                "|---|---|--:|--:|---|\n",
                out);
    for (size_t i = 0; i < document->expectation_count; i++) {
        const struct document_expectation *expectation = &document->expectations[i];
        const char *where = document_words_where(arena, document, expectation);
        (void)fprintf(out, "| %s | <code>%s</code> | %s | %s | %s |\n",
                      sign_of(told_of(document_words_verdict(expectation->verdict), true, false)),
                      markdown_text(arena, expectation->metric),
                      markdown_text(arena, expectation->expected),
                      markdown_text(arena, document_words_actual(arena, expectation)),
                      markdown_text(arena, text_has_prefix(where, ", ") ? where + 2 : where));
    }
    (void)fputs("\n</details>\n", out);
}

static void put_surroundings(FILE *out, struct arena *arena, const struct document *document)
{
    (void)fprintf(out,
                  "\n<details><summary>" TEXT_WHERE_IT_RAN "</summary>\n\n"
                  "- " TEXT_SCENARIO_AND_SEED "\n",
                  markdown_text(arena, document->file), document->seed, document->run_count,
                  TEXT_PLURAL(document->run_count));
    if (document_words_simulated(document)) {
        (void)fputs("- " TEXT_RAN_SIMULATED "\n", out);
    } else {
        (void)fprintf(out, "- " TEXT_RAN_ON "\n", markdown_text(arena, document->os),
                      markdown_text(arena, document->kernel), document->cpus,
                      TEXT_PLURAL(document->cpus), markdown_text(arena, document->isolation));
    }
    (void)fprintf(
        out, "- bascule %s (%s)%s%s\n\n</details>\n", markdown_text(arena, document->tool_version),
        markdown_text(arena, document->tool_commit),
        document->started_at == nullptr ? "" : TEXT_BEGUN,
        document->started_at == nullptr ? "" : markdown_text(arena, document->started_at));
}

static void put_reasons(FILE *out, struct arena *arena, const struct story *story)
{
    size_t told =
        story->reason_count < MARKDOWN_REASONS_MAX ? story->reason_count : MARKDOWN_REASONS_MAX;

    for (size_t i = 0; i < told; i++) {
        const char *advice = advice_for(story->reasons[i].code, story->reasons[i].text);
        (void)fprintf(out, "- <code>%s</code>: %s", markdown_text(arena, story->reasons[i].code),
                      markdown_text(arena, story->reasons[i].text));
        if (advice != nullptr) {
            (void)fprintf(out, " → %s", markdown_text(arena, advice));
        }
        (void)fputs("\n", out);
    }
    if (told < story->reason_count) {
        (void)fprintf(out, "- " TEXT_MORE_REASONS "\n", story->reason_count - told);
    }
}

static void put_notes(FILE *out, struct arena *arena, const struct document *document)
{
    const struct story story = story_of(arena, document);

    if (story.caveats != nullptr) {
        (void)fprintf(out, "\n%s\n", markdown_text(arena, story.caveats));
    }
    if (story.remark != nullptr) {
        (void)fprintf(out, "\n<code>%s</code>: %s\n", markdown_text(arena, document->name),
                      markdown_text(arena, story.remark));
    }
    for (size_t i = 0; i < document->notes.count && i < MARKDOWN_REASONS_MAX; i++) {
        (void)fprintf(out, "\n<code>%s</code>: %s\n", markdown_text(arena, document->name),
                      markdown_text(arena, document->notes.items[i]));
    }
}

static void put_trouble(FILE *out, struct arena *arena, const struct document *document)
{
    const struct story story = story_of(arena, document);

    (void)fprintf(out, "\n### %s <code>%s</code>\n\n", sign_of(story.told),
                  markdown_text(arena, document->name));
    if (document->description[0] != '\0') {
        (void)fprintf(out, "%s\n\n", markdown_text(arena, document->description));
    }
    if (story.known_why != nullptr) {
        (void)fprintf(out, "- " TEXT_KNOWN_ISSUE "\n", markdown_text(arena, story.known_why));
    }
    for (size_t i = 0; i < story.missed_count; i++) {
        (void)fprintf(out, "- " TEXT_MISSED_ITEM "\n", markdown_text(arena, story.missed[i]));
    }
    put_reasons(out, arena, &story);
    if (document->run_count > 0) {
        (void)fputs("\n" TEXT_TO_SEE_AGAIN "\n\n", out);
        put_command(out, arena, document_words_replay(arena, document));
    }
    put_expectations(out, arena, document);
    put_surroundings(out, arena, document);
}

int markdown_write(FILE *out, const struct document *documents, size_t count, struct arena *arena,
                   struct error *reterr)
{
    size_t troubles = 0;

    put_table(out, arena, documents, count);
    for (size_t i = 0; i < count; i++) {
        put_notes(out, arena, &documents[i]);
    }
    for (size_t i = 0; i < count; i++) {
        enum verdict verdict = document_words_verdict(documents[i].verdict);
        if (verdict != VERDICT_PASS && ++troubles <= MARKDOWN_DETAILS_MAX) {
            put_trouble(out, arena, &documents[i]);
        }
    }
    if (troubles > MARKDOWN_DETAILS_MAX) {
        (void)fprintf(out, "\n" TEXT_MORE_SCENARIOS "\n", troubles - MARKDOWN_DETAILS_MAX);
    }
    if (fflush(out) != 0 || ferror(out)) {
        return error_os(reterr, errno, "cannot write the Markdown");
    }
    return 0;
}
