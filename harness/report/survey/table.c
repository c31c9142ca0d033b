/* Sums up and orders the results of a survey. What is tried stands in cli/survey/ways.c. */
#include "report/survey/table.h"

#include "base/text.h"
#include "report/document/words.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

const struct survey_column survey_columns[SURVEY_COLUMNS] = {
    {"switchover", "switchover"},  {"outage", "outage"},
    {"failed", "failed_requests"}, {"lost", "lost"},
    {"twice", "duplicates"},
};

const char *survey_result_word(enum survey_result result)
{
    static const char *const words[SURVEY_RESULTS] = {"FAIL", "INCONCLUSIVE", "pass", "no hit",
                                                      "skipped"};
    return words[result];
}

bool survey_comes_and_goes(enum fault_kind kind)
{
    return kind == FAULT_FLAP || kind == FAULT_LOSS;
}

/* No request failed or was slow, and each bound on a stream's events was kept. */
static bool is_unharmed(const struct document *document)
{
    static const enum metric of_events[] = {METRIC_STREAM_GAP, METRIC_STREAM_LOST,
                                            METRIC_STREAM_DUPLICATED};

    for (size_t i = 0; i < document->expectation_count; i++) {
        const struct document_expectation *bound = &document->expectations[i];
        for (size_t k = 0; k < sizeof of_events / sizeof of_events[0]; k++) {
            if (text_has_prefix(bound->metric, metric_word(of_events[k])) &&
                document_words_verdict(bound->verdict) != VERDICT_PASS) {
                return false;
            }
        }
    }
    return document_worst(document, "failed_requests").value <= 0 &&
           document_worst(document, "slow_requests").value <= 0;
}

/* The fault held in each run, and nothing came that it could hit. Such a run lacks the figures of a
   disturbance, which is no doubt if nobody was harmed. Only a hit confirms a fault of the disk. */
static bool hit_nothing(const struct document *document, enum fault_kind kind)
{
    for (size_t i = 0; i < document->run_count; i++) {
        const struct document_run *run = &document->runs[i];
        if (!run->superseded &&
            (run->fault_count == 0 ||
             (run->faults[0].confirmed_by == nullptr && kind != FAULT_DISK) ||
             run->faults[0].hits.state != DOCUMENT_VALUE || run->faults[0].hits.value > 0)) {
            return false;
        }
    }
    for (size_t i = 0; i < document->reasons.count; i++) {
        const char *code = document->reasons.items[i].code;
        if (!text_equal(code, reason_code(REASON_FAULT_UNCONFIRMED)) &&
            !(text_equal(code, reason_code(REASON_NOT_MEASURED)) && is_unharmed(document))) {
            return false;
        }
    }
    return document->run_count > 0 && fault_kind_counts_hits(kind);
}

static enum survey_result result_of(const struct document *document, enum fault_kind kind)
{
    enum verdict verdict = document_words_verdict(document->verdict);

    if (verdict == VERDICT_FAIL || verdict == VERDICT_SKIPPED) {
        return verdict == VERDICT_FAIL ? SURVEY_FAIL : SURVEY_SKIPPED;
    }
    if (hit_nothing(document, kind)) {
        return SURVEY_NO_HIT;
    }
    return verdict == VERDICT_PASS ? SURVEY_PASS : SURVEY_INCONCLUSIVE;
}

static const char *doubt_of_queue(const struct document *document)
{
    for (size_t i = 0; i < document->notes.count; i++) {
        if (text_has_prefix(document->notes.items[i], VERDICT_QUEUE_UNDER_FAULT) &&
            document_words_verdict(document->verdict) == VERDICT_PASS) {
            return VERDICT_QUEUE_UNDER_FAULT ", so the other nodes may not bear a longer one; give "
                                             "them room for all callers";
        }
    }
    return nullptr;
}

void survey_row_take(struct arena *arena, struct survey_row *row, const struct document *document,
                     const struct scenario_ending *ending)
{
    const char *of_spare = survey_doubt_of_spare(arena, row, document);
    const char *doubt = of_spare != nullptr ? of_spare : doubt_of_queue(document);
    enum survey_result result =
        doubt != nullptr ? SURVEY_INCONCLUSIVE : result_of(document, row->scenario->faults[0].kind);

    if (row->document != nullptr && row->result < result) {
        row->passed_for_real = result == SURVEY_PASS && row->doubt == nullptr;
        return;
    }
    row->document = document;
    row->result = result;
    row->doubt = doubt != nullptr ? doubt : row->doubt;
    row->ending = ending;
}

/* The headline leaves out a switchover that never came where none was asked for. */
static struct document_figure worst_figure(const struct survey_row *row, const char *metric)
{
    return text_equal(metric, "switchover") ? document_headline(row->document).switchover_ms
                                            : document_worst(row->document, metric);
}

const char *survey_row_cell(struct arena *arena, const struct survey_row *row, size_t column)
{
    const char *metric = survey_columns[column].metric;
    struct document_figure figure = worst_figure(row, metric);

    return document_words_figure(arena, metric, figure);
}

static double harm_of(const struct survey_row *row, const char *metric)
{
    struct document_figure figure = worst_figure(row, metric);

    if (figure.state == DOCUMENT_NEVER) {
        return HUGE_VAL;
    }
    if (row->result == SURVEY_FAIL && document_words_unit(metric) == UNIT_NANOS) {
        figure.value = round(figure.value / 100); /* Noise shall not choose the findings. */
    }
    return figure.state == DOCUMENT_VALUE ? figure.value : 0;
}

/* Harm to data is worse than a failed request, and that is worse than waiting. */
static int worst_first(const void *left, const void *right)
{
    static const char *const harms[] = {
        "lost", "diverged", "duplicates", "stale_reads", "failed_requests", "switchover", "outage"};
    const struct survey_row *a = left;
    const struct survey_row *b = right;

    if (a->result != b->result) {
        return a->result < b->result ? -1 : 1;
    }
    for (size_t i = 0; i < sizeof harms / sizeof harms[0]; i++) {
        double of_a = harm_of(a, harms[i]);
        double of_b = harm_of(b, harms[i]);
        if (of_a > of_b || of_a < of_b) {
            return of_a > of_b ? -1 : 1;
        }
    }
    int by_kind = (int)a->scenario->faults[0].kind - (int)b->scenario->faults[0].kind;
    return by_kind != 0 ? by_kind : strcmp(a->way, b->way);
}

void survey_sort(struct survey_table *table)
{
    size_t kept = 0;

    for (size_t i = 0; i < table->count; i++) {
        if (table->rows[i].document != nullptr) {
            table->rows[kept++] = table->rows[i];
        }
    }
    table->count = kept;
    qsort(table->rows, kept, sizeof table->rows[0], worst_first);
}

size_t survey_count(const struct survey_table *table, enum survey_result result)
{
    size_t count = 0;

    for (size_t i = 0; i < table->count; i++) {
        count += table->rows[i].result == result;
    }
    return count;
}

const char *survey_totals(const struct survey_table *table)
{
    static const char *const words[SURVEY_RESULTS] = {"failed", "inconclusive", "passed",
                                                      "hit nothing", "skipped"};
    const char *text = "";

    for (enum survey_result result = 0; result < SURVEY_RESULTS; result++) {
        size_t count = survey_count(table, result);
        if (count > 0) {
            text = arena_printf(table->arena, "%s%s%zu %s", text, text[0] != '\0' ? ", " : "",
                                count, words[result]);
        }
    }
    return table->count > 0 ? text : "nothing was finished";
}

void survey_note(struct survey_table *table, const char *text, const char *subject)
{
    struct survey_notes *notes = &table->notes;

    for (size_t i = 0; i < notes->count; i++) {
        struct survey_note *note = &notes->items[i];
        if (text_equal(note->text, text)) {
            note->subjects = arena_printf(table->arena, "%s, %s", note->subjects, subject);
            return;
        }
    }
    ARENA_GROW(table->arena, notes->items, notes->count, notes->capacity);
    notes->items[notes->count++] = (struct survey_note){.text = text, .subjects = subject};
}

void survey_note_doubts(struct survey_table *table)
{
    for (size_t i = 0; i < table->count; i++) {
        const struct survey_row *row = &table->rows[i];
        const struct document_reasons *reasons = &row->document->reasons;
        if (row->result == SURVEY_NO_HIT) {
            survey_note(table, "nothing came that the fault could hit", row->way);
        } else if (row->doubt != nullptr) {
            survey_note(table, row->doubt, row->way);
        } else if (row->result != SURVEY_FAIL && reasons->count > 0) {
            survey_note(table, reasons->items[0].text, row->way);
        }
        for (size_t k = 0; row->result == SURVEY_PASS && k < row->document->notes.count; k++) {
            survey_note(table, row->document->notes.items[k], row->way);
        }
        if (row->passed_for_real) {
            survey_note(table, "passed for real, but the simulation tried more moments", row->way);
        }
    }
}
