/* Figures, limits and commands of a report as people write them. */
#include "report/document/words.h"

#include "base/shell_word.h"
#include "base/text.h"
#include "report/words/human.h"
#include "report/words/texts.h"
#include "scenario/names.h"

#include <inttypes.h>
#include <math.h>
#include <string.h>

/* ---- Numbers ---- */

/* "switchover.p95" is of switchover, but "latency.p95" a metric of its own. */
enum unit document_words_unit(const char *metric)
{
    size_t length = strcspn(metric, ".");
    enum unit unit = UNIT_RATIO;

    for (unsigned i = 0; i < METRICS; i++) {
        const char *word = metric_word((enum metric)i);
        if (text_equal(word, metric)) {
            return metric_unit((enum metric)i);
        }
        if (strncmp(word, metric, length) == 0 && (word[length] == '\0' || word[length] == '.')) {
            unit = metric_unit((enum metric)i);
        }
    }
    return unit;
}

struct figure document_words_number(enum unit unit, struct document_figure figure)
{
    static const double scales[] = {
        [UNIT_NANOS] = (double)NANOS_PER_MS, [UNIT_COUNT] = 1, [UNIT_RATIO] = (double)RATIO_ONE};
    /* The largest whole number of nanoseconds that a double holds and that is not "never". */
    const double most = 9e18;

    if (figure.state != DOCUMENT_VALUE) {
        bool never = figure.state == DOCUMENT_NEVER;
        return (struct figure){.state = never ? FIGURE_UNRECOVERED : FIGURE_ABSENT};
    }
    return figure_of((int64_t)fmax(-most, fmin(most, round(figure.value * scales[unit]))));
}

enum verdict document_words_verdict(const char *word)
{
    for (unsigned i = 0; i < VERDICT_SKIPPED; i++) {
        if (text_equal(verdict_word((enum verdict)i), word)) {
            return (enum verdict)i;
        }
    }
    return VERDICT_SKIPPED;
}

/* ---- Texts ---- */

const char *document_words_figure(struct arena *arena, const char *metric,
                                  struct document_figure figure)
{
    enum unit unit = document_words_unit(metric);
    char text[HUMAN_MAX];

    return arena_printf(arena, "%s", human_figure(unit, document_words_number(unit, figure), text));
}

static struct document_figure limit_of(const struct document_expectation *expectation)
{
    return (struct document_figure){.value = expectation->limit, .state = DOCUMENT_VALUE};
}

const char *document_words_actual(struct arena *arena,
                                  const struct document_expectation *expectation)
{
    enum unit unit = document_words_unit(expectation->metric);
    struct figure actual = document_words_number(unit, expectation->actual);
    const char *text = document_words_figure(arena, expectation->metric, expectation->actual);
    const char *limit = document_words_figure(arena, expectation->metric, limit_of(expectation));
    char exact[NANOS_TEXT_MAX];

    if (actual.state == FIGURE_ABSENT) {
        return TEXT_NOT_MEASURED;
    }
    if (unit == UNIT_RATIO && text_has_prefix(expectation->metric, "page_")) {
        return arena_printf(arena, "%.6g%%", 100 * expectation->actual.value);
    }
    if (actual.state == FIGURE_VALUE && unit == UNIT_NANOS && text_equal(text, limit)) {
        return arena_printf(arena, "%s", nanos_text(actual.value, exact));
    }
    return text;
}

const char *document_words_where(struct arena *arena, const struct document *document,
                                 const struct document_expectation *expectation)
{
    const char *run = "";

    if (expectation->run >= 0 && document->run_count > 1) {
        run = arena_printf(arena, TEXT_IN_RUN, expectation->run);
    }
    return expectation->fault == nullptr
               ? run
               : arena_printf(arena, TEXT_OF_FAULT, run, expectation->fault);
}

const char *document_words_expectation(struct arena *arena, const struct document *document,
                                       const struct document_expectation *expectation)
{
    const char *why = expectation->why;

    return arena_printf(arena, TEXT_MISSED, expectation->metric,
                        document_words_actual(arena, expectation), expectation->expected,
                        document_words_where(arena, document, expectation),
                        why != nullptr ? "; " : "", why != nullptr ? why : "");
}

/* Reports have no member for `must`, but the reason that says how it ended tells what was
   demanded. */
const char *document_words_note(const struct document *document)
{
    for (size_t i = 0; i < document->reasons.count; i++) {
        const struct document_reason *reason = &document->reasons.items[i];
        if (text_equal(reason->code, "must")) {
            bool fails = text_has_prefix(reason->text, "failed") ||
                         text_has_prefix(reason->text, "it had to fail");
            return fails ? TEXT_MUST_FAIL : TEXT_MUST_BE_INCONCLUSIVE;
        }
    }
    return "";
}

bool document_words_simulated(const struct document *document)
{
    return text_equal(document->isolation, "simulation");
}

/* Whoever names the scenario's file agrees to the programs that it starts. Programs from the
   command line are in no file, so they need the option. */
static const char *consent_option(struct arena *arena, const struct document *document)
{
    bool is_in_no_file = document->client != nullptr || document->settings.count > 0 ||
                         text_equal(document->file, SCENARIO_FILE_OF_WATCH);

    if (document_words_simulated(document) || !document->starts_programs) {
        return "";
    }
    return is_in_no_file ? " --allow-commands"
                         : arena_printf(arena, " %s", shell_word(arena, document->file));
}

enum told_verdict document_words_told(const struct document *document, const char *verdict)
{
    bool expects = document->expectation_count > 0 || document_words_note(document)[0] != '\0';

    return told_of(document_words_verdict(verdict), expects,
                   document_has_reason(document, "not_shown"));
}

const char *document_words_replay(struct arena *arena, const struct document *document)
{
    return arena_printf(arena, "bascule replay%s %s%s",
                        document_words_simulated(document) ? " --simulate" : "",
                        shell_word(arena, document->path), consent_option(arena, document));
}
