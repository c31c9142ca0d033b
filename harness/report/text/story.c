/* How a scenario ended, told from its report. */
#include "report/text/story.h"

#include "base/shell_word.h"
#include "base/text.h"
#include "base/utf8.h"
#include "core/measure/unrecovered.h"
#include "report/document/words.h"
#include "report/words/texts.h"

#include <inttypes.h>
#include <string.h>

/* ---- Headline ---- */

const char *story_note(const struct scenario *scenario)
{
    switch (scenario->must) {
    case MUST_FAIL:
        return TEXT_MUST_FAIL;
    case MUST_INCONCLUSIVE:
        return TEXT_MUST_BE_INCONCLUSIVE;
    case MUST_NOTHING:
        break;
    }
    return "";
}

struct headline story_headline(struct arena *arena, const struct document *document)
{
    struct document_headline worst = document_headline(document);

    return (struct headline){
        .name = utf8_printable(arena, document->name),
        .verdict = document_words_verdict(document->verdict),
        .told = document_words_told(document, document->verdict),
        .note = document_words_note(document),
        .switchover = document_words_number(UNIT_NANOS, worst.switchover_ms),
        .downtime = document_words_number(UNIT_NANOS, worst.downtime_ms),
        .outage = document_words_number(UNIT_NANOS, worst.outage_ms),
        .worst_latency = document_words_number(UNIT_NANOS, worst.worst_latency_ms),
        .failed_requests = document_words_number(UNIT_COUNT, worst.failed_requests),
        .unavoidable = document_words_number(UNIT_COUNT, worst.unavoidable),
    };
}

bool story_has_unavoidable(const struct headline *headline)
{
    return headline->unavoidable.state == FIGURE_VALUE && headline->unavoidable.value > 0;
}

/* ---- What went wrong ---- */

static void add_missed(struct arena *arena, const struct document *document, struct story *story)
{
    const char **missed = ARENA_ARRAY(arena, const char *, document->expectation_count + 1);

    for (size_t i = 0; i < document->expectation_count; i++) {
        const struct document_expectation *expectation = &document->expectations[i];
        if (text_equal(expectation->verdict, "fail")) {
            missed[story->missed_count++] =
                document_words_expectation(arena, document, expectation);
        }
    }
    story->missed = missed;
}

/* Did two runs give the same reason, but for its figures? Digits within a name are none. */
static bool are_alike(const struct document_reason *one, const struct document_reason *other)
{
    const char *a = one->text;
    const char *b = other->text;

    if (!text_equal(one->code, other->code) || !text_has_prefix(a, "run ") ||
        strncmp(a, b, strcspn(a, ":") + 1) == 0) {
        return false;
    }
    while (*a != '\0' && *a == *b) {
        const char *skipped = *a == ' ' ? "0123456789." : "";
        a += 1 + strspn(a + 1, skipped);
        b += 1 + strspn(b + 1, skipped);
    }
    return *a == *b;
}

/* Whatever else is missing after an interruption follows from that. */
static void add_reasons(struct arena *arena, const struct document *document, struct story *story)
{
    const struct document_reasons *all = &document->reasons;
    bool interrupted = document_has_reason(document, "interrupted");
    struct document_reason *reasons = ARENA_ARRAY(arena, struct document_reason, all->count + 1);
    size_t *repeated = ARENA_ARRAY(arena, size_t, all->count + 1);

    for (size_t i = 0; i < all->count; i++) {
        size_t first = 0;
        while (first < story->reason_count && !are_alike(&reasons[first], &all->items[i])) {
            first++;
        }
        if (first < story->reason_count) {
            repeated[first]++;
        } else if (!interrupted || text_equal(all->items[i].code, "interrupted")) {
            reasons[story->reason_count++] = all->items[i];
        }
    }
    for (size_t i = 0; i < story->reason_count; i++) {
        if (repeated[i] > 0) {
            reasons[i].text = arena_printf(arena, "%s (and %zu more like it in other runs)",
                                           reasons[i].text, repeated[i]);
        }
    }
    story->reasons = reasons;
}

/* Were there faults to meet callers, and did none? */
static bool met_nobody(const struct document_run *run)
{
    bool any = false;

    for (size_t i = 0; i < run->disturbance_count; i++) {
        any = any || text_equal(run->disturbances[i].kind, "fault");
        if (text_equal(run->disturbances[i].unrecovered_why, unrecovered_unreached)) {
            continue;
        }
        /* One that made it dark is not judged, but it met everybody. Callers may also have come to
           its node later. */
        if (run->disturbances[i].was_active || run->disturbances[i].failed_requests.value > 0 ||
            text_equal(run->disturbances[i].unrecovered_why, unrecovered_dark)) {
            return false;
        }
    }
    return any;
}

/* Runs that count, and how many of them failed, or had faults that met no caller. */
struct story_tally {
    size_t counted, failed, idle;
};

static struct story_tally count_runs(const struct document *document)
{
    struct story_tally tally = {.counted = 0};

    for (size_t i = 0; i < document->run_count; i++) {
        const struct document_run *run = &document->runs[i];
        if (!run->superseded) {
            tally.counted++;
            tally.failed += text_equal(run->verdict, "fail") ? 1 : 0;
            tally.idle += met_nobody(run) ? 1 : 0;
        }
    }
    return tally;
}

/* An issue that comes and goes is still one. Where no run failed by itself, they failed pooled. */
static const char *known_text(struct arena *arena, const char *why, const struct story_tally *tally)
{
    return tally->counted < 2 || tally->failed == 0
               ? why
               : arena_printf(arena, TEXT_FAILED_IN_RUNS, why, tally->failed, tally->counted);
}

/* Why a run was repeated, if callers failed in it, or fared badly before any fault: that may have
   been the machine, or servers that are well only now and then. nullptr: none was. */
static const char *set_aside_for(struct arena *arena, const struct document *document)
{
    for (size_t i = 0; i < document->run_count; i++) {
        const struct document_reasons *reasons = &document->runs[i].reasons;
        for (size_t k = 0; document->runs[i].superseded && k < reasons->count; k++) {
            if (text_equal(reasons->items[k].code, "baseline_unhealthy")) {
                return reasons->items[k].text;
            }
        }
        struct figure failed = document_words_number(
            UNIT_COUNT, document_metric(&document->runs[i], "failed_requests"));
        if (document->runs[i].superseded && failed.value > 0) {
            return arena_printf(arena, TEXT_FAILED_WHILE_SPOILED, (long long)failed.value,
                                TEXT_PLURAL(failed.value));
        }
    }
    return nullptr;
}

/* Returns what the figures of the first run's operations do not show, or nullptr. */
static const char *caveats_of(struct arena *arena, const struct document *document)
{
    const char *text = nullptr;

    for (size_t i = 0; document->run_count > 0 && i < document->runs[0].fault_count; i++) {
        const struct document_fault *fault = &document->runs[0].faults[i];
        if (fault->caveat != nullptr) {
            text = arena_printf(arena, "%s %s: %s", text != nullptr ? text : document->name,
                                fault->id, fault->caveat);
        }
    }
    return text;
}

/* What a plain pass leaves to say, nullptr if nothing. */
static const char *remark_of(struct arena *arena, const struct document *document,
                             const struct story *story, const struct story_tally *tally)
{
    if (story->told != TOLD_PASSED) {
        return nullptr;
    }
    if (tally->idle == 0) {
        const char *why = set_aside_for(arena, document);
        return why == nullptr ? nullptr : arena_printf(arena, TEXT_AT_SECOND_TRY, why);
    }
    return tally->idle == tally->counted
               ? TEXT_MET_NO_CALLER
               : arena_printf(arena, TEXT_MET_NO_CALLER_IN, tally->idle, tally->counted);
}

/* ---- What to type next ---- */

static void add_again(struct story *story, const char *what, const char *text)
{
    if (text[0] != '\0') {
        story->again[story->again_count++] = (struct story_again){.what = what, .text = text};
    }
}

/* Settings, ports and repetitions are in the report, while the scenario's file may be anywhere by
   now. A report without a run has nothing to replay. */
static void add_replay(struct arena *arena, const struct document *document, struct story *story)
{
    if (document->run_count > 0) {
        add_again(story, TEXT_AGAIN, document_words_replay(arena, document));
    }
    if (document->run_count > 0 && document_words_simulated(document)) {
        add_again(story, TEXT_FOR_REAL,
                  arena_printf(arena, "bascule replay%s %s",
                               document->starts_programs ? " --allow-commands" : "",
                               shell_word(arena, document->path)));
    }
    add_again(story, TEXT_ALL_OF_IT, document->path);
}

static const char *command_text(struct arena *arena, const struct scenario_result *result,
                                const char *command)
{
    const char *options = result->options != nullptr ? result->options : "";

    return arena_printf(arena, "bascule %s --seed %" PRIu64 "%s%s %s", command, result->seed,
                        options[0] != '\0' ? " " : "", options,
                        shell_word(arena, result->scenario->file));
}

void story_run_again(struct arena *arena, struct story *story, const struct scenario_result *result,
                     const char *report_path)
{
    story->again_count = 0;
    add_again(story, TEXT_AGAIN,
              result->again != nullptr
                  ? result->again
                  : command_text(arena, result, result->simulated ? "simulate" : "run"));
    if (result->again == nullptr && result->simulated) {
        add_again(story, TEXT_FOR_REAL, command_text(arena, result, "run"));
    }
    if (report_path != nullptr) {
        add_again(story, TEXT_ALL_OF_IT, report_path);
    }
}

/* ---- The whole ---- */

struct story story_of(struct arena *arena, const struct document *document)
{
    const struct headline headline = story_headline(arena, document);
    const struct story_tally tally = count_runs(document);
    struct story story = {
        .name = document->name,
        .verdict = headline.verdict,
        .told = headline.told,
        .known_why = document->known_why,
        .notes = document->notes,
    };

    if (story.verdict == VERDICT_KNOWN && story.known_why != nullptr) {
        story.known_why = known_text(arena, story.known_why, &tally);
    }
    story.remark = remark_of(arena, document, &story, &tally);
    story.caveats = caveats_of(arena, document);
    add_missed(arena, document, &story);
    add_reasons(arena, document, &story);
    add_replay(arena, document, &story);
    return story;
}
