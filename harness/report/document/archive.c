/* One report is read at a time, and only what is compared or drawn is kept of it. */
#include "report/document/archive.h"

#include "base/check.h"
#include "base/text.h"
#include "report/document/words.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

const char *archive_metric_word(enum archive_metric metric)
{
    static const char *const words[] = {
        "switchover",      "outage",        "worst_latency", "downtime",    "stream_gap",
        "failed_requests", "success_ratio", "cancelled",     "duplicates",  "lost",
        "corrupted",       "stale_reads",   "diverged",      "stream_lost", "stream_duplicated",
        "unrecovered",
    };

    CHECK((unsigned)metric < ARCHIVE_METRICS);
    return words[metric];
}

/* ---- Runs ---- */

static bool has_fault_met_callers(const struct document_run *run, const char *id)
{
    for (size_t i = 0; i < run->disturbance_count; i++) {
        const struct document_disturbance *disturbance = &run->disturbances[i];
        for (size_t k = 0; disturbance->was_active && k < disturbance->faults.count; k++) {
            if (text_equal(disturbance->faults.items[k], id)) {
                return true;
            }
        }
    }
    return false;
}

/* What chaos draws is another fault in each run. */
static bool is_written(const char *fault)
{
    return fault != nullptr && !text_has_prefix(fault, "chaos-");
}

static struct archive_run run_of(const struct document_run *run)
{
    struct archive_run taken = {.figures = {{.state = DOCUMENT_ABSENT}}};
    struct document_figure *figures = taken.figures;

    for (size_t i = 0; i < run->disturbance_count; i++) {
        const struct document_disturbance *disturbance = &run->disturbances[i];
        if (!disturbance->was_active) {
            for (size_t k = 0; k < disturbance->faults.count; k++) {
                const char *id = disturbance->faults.items[k];
                taken.idle_faults += is_written(id) && !has_fault_met_callers(run, id);
            }
            continue;
        }
        taken.has_met_callers = true;
        figures[ARCHIVE_SWITCHOVER] =
            document_worse(figures[ARCHIVE_SWITCHOVER], disturbance->switchover_ms);
        figures[ARCHIVE_OUTAGE] = document_worse(figures[ARCHIVE_OUTAGE], disturbance->outage_ms);
        figures[ARCHIVE_WORST_LATENCY] =
            document_worse(figures[ARCHIVE_WORST_LATENCY], disturbance->worst_latency_ms);
    }
    for (unsigned i = ARCHIVE_DOWNTIME; i < ARCHIVE_UNRECOVERED; i++) {
        figures[i] = document_metric(run, archive_metric_word((enum archive_metric)i));
    }
    if (figures[ARCHIVE_SWITCHOVER].state != DOCUMENT_ABSENT) {
        figures[ARCHIVE_UNRECOVERED] = (struct document_figure){
            .state = DOCUMENT_VALUE, .value = figures[ARCHIVE_SWITCHOVER].state == DOCUMENT_NEVER};
    }
    return taken;
}

/* Unbounded harm makes a run inconclusive, although its figures are exact. */
static bool is_doubted(const struct document_run *run)
{
    if (!text_equal(run->verdict, "inconclusive")) {
        return false;
    }
    for (size_t i = 0; i < run->reasons.count; i++) {
        const char *code = run->reasons.items[i].code;
        if (!text_equal(code, "within_error") && !text_equal(code, "not_measured") &&
            !text_equal(code, "unbounded_harm")) {
            return true;
        }
    }
    return false;
}

static bool has_reason(const struct document_run *run, const char *code)
{
    for (size_t i = 0; i < run->reasons.count; i++) {
        if (text_equal(run->reasons.items[i].code, code)) {
            return true;
        }
    }
    return false;
}

/* Returns ARCHIVE_METRICS for one that is not compared. */
static unsigned index_of(const char *metric)
{
    size_t length = strcspn(metric, ".");

    for (unsigned i = 0; i < ARCHIVE_METRICS; i++) {
        const char *word = archive_metric_word((enum archive_metric)i);
        if (strlen(word) == length && strncmp(metric, word, length) == 0) {
            return i;
        }
    }
    return ARCHIVE_METRICS;
}

/* The figure of one fault may hide behind that of a worse one. And a bound may be missed for
   something else than its figure, as `switchover` is for relapses. */
static bool is_compared(const struct document_expectation *bound, const struct document_run *run)
{
    bool is_figure_kept = bound->actual.state == DOCUMENT_VALUE && bound->op[0] == '<' &&
                          bound->actual.value < bound->limit;
    const char *rank = strchr(bound->metric, '.');
    bool is_of_worst = bound->fault == nullptr && (rank == nullptr || text_equal(rank, ".max"));

    return index_of(bound->metric) < ARCHIVE_METRICS && !is_figure_kept &&
           (is_of_worst || run->disturbance_count <= 1);
}

static void count_flaw(struct arena *arena, const char *name, size_t run,
                       struct archive_report *ret)
{
    for (size_t i = 0; i < ret->flaw_count; i++) {
        if (text_equal(ret->flaws[i].name, name)) {
            ret->flaws[i].runs += ret->flaws[i].last_run != run;
            ret->flaws[i].last_run = run;
            return;
        }
    }
    ARENA_GROW(arena, ret->flaws, ret->flaw_count, ret->flaw_capacity);
    ret->flaws[ret->flaw_count++] = (struct archive_flaw){.name = name, .runs = 1, .last_run = run};
}

static void take_flaws(struct arena *arena, const struct document *document, size_t run,
                       struct archive_report *ret)
{
    static const char *const reasons[] = {"unbounded_harm", "not_measured", "page_invents",
                                          "page_request_loop", "node_died"};

    for (size_t i = 0; i < sizeof reasons / sizeof reasons[0]; i++) {
        if (has_reason(&document->runs[run], reasons[i])) {
            count_flaw(arena, reasons[i], run, ret);
        }
    }
    if (document->runs[run].false_successes != nullptr) {
        count_flaw(arena, "false_successes", run, ret);
    }
    for (size_t i = 0; i < document->expectation_count; i++) {
        const struct document_expectation *bound = &document->expectations[i];
        if ((bound->run < 0 || (size_t)bound->run == run) && text_equal(bound->verdict, "fail") &&
            !is_compared(bound, &document->runs[run])) {
            const char *name = is_written(bound->fault)
                                   ? arena_printf(arena, "%s of %s", bound->metric, bound->fault)
                                   : arena_printf(arena, "%s", bound->metric);
            count_flaw(arena, name, run, ret);
            if (bound->actual.state == DOCUMENT_NEVER) {
                count_flaw(arena, arena_printf(arena, "%s never", name), run, ret);
            }
        }
    }
}

static void take_runs(struct arena *arena, const struct document *document,
                      struct archive_report *ret)
{
    static const char *const stuck_reasons[ARCHIVE_STUCK_REASONS] = {
        "fault_never_came",   "fault_unconfirmed", "node_not_ready",
        "baseline_unhealthy", "operation_failed",  "operation_unfinished"};

    ret->runs = ARENA_ARRAY(arena, struct archive_run, document->run_count + 1);
    for (size_t i = 0; i < document->run_count; i++) {
        const struct document_run *run = &document->runs[i];
        if (run->superseded) {
            continue;
        }
        ret->lost_client |= has_reason(run, "client_died") || has_reason(run, "client_protocol");
        if (is_doubted(run)) {
            ret->doubted++;
            for (size_t k = 0; k < ARCHIVE_STUCK_REASONS; k++) {
                ret->stuck[k] += has_reason(run, stuck_reasons[k]);
            }
            ret->hides_death |= has_reason(run, "node_died");
            continue;
        }
        if (run->resolution_ms.state == DOCUMENT_VALUE &&
            run->resolution_ms.value > ret->resolution_ms) {
            ret->resolution_ms = run->resolution_ms.value;
        }
        take_flaws(arena, document, i, ret);
        ret->runs[ret->run_count++] = run_of(run);
    }
}

/* ---- Reports ---- */

static const char *copy_text(struct arena *arena, const char *text)
{
    return text == nullptr ? nullptr : arena_copy(arena, text, strlen(text));
}

static const char *join_texts(struct arena *arena, const struct document_texts *texts)
{
    const char *line = "";

    for (size_t i = 0; i < texts->count; i++) {
        line = arena_printf(arena, "%s%s%s", line, i == 0 ? "" : " ", texts->items[i]);
    }
    return line;
}

static struct archive_report record_of(struct arena *arena, const struct document *document)
{
    struct document_headline headline = document_headline(document);
    struct archive_report report = {
        .path = copy_text(arena, document->path),
        .name = copy_text(arena, document->name),
        .sha256 = copy_text(arena, document->sha256),
        .seed = copy_text(arena, document->seed),
        .settings = join_texts(arena, &document->settings),
        .machine = arena_printf(arena, "%" PRId64 " processor%s, %s %s", document->cpus,
                                document->cpus == 1 ? "" : "s", document->os, document->kernel),
        .version = copy_text(arena, document->tool_version),
        .started_at = copy_text(arena, document->started_at),
        .verdict = copy_text(arena, document->verdict),
        .told = document_words_told(document, document->verdict),
        .target_ms = document->target_ms,
        .expects_switchover = document_expects(document, "switchover"),
        .switchover_ms = headline.switchover_ms,
        .outage_ms = headline.outage_ms,
    };

    for (size_t i = 0; i < document->expectation_count; i++) {
        unsigned metric = index_of(document->expectations[i].metric);
        if (metric < ARCHIVE_METRICS && text_equal(document->expectations[i].verdict, "fail")) {
            report.has_missed[metric] = true;
        }
    }
    take_runs(arena, document, &report);
    return report;
}

/* Reports with the same start, or in virtual time with the same seed, are copies of one report. */
static bool is_known(const struct archive *archive, const struct archive_report *report)
{
    for (size_t i = 0; i < archive->count; i++) {
        const struct archive_report *other = &archive->items[i];
        if (text_equal(other->name, report->name) && text_equal(other->seed, report->seed) &&
            text_equal(other->started_at, report->started_at) &&
            text_equal(other->sha256, report->sha256) &&
            text_equal(other->settings, report->settings) &&
            other->run_count == report->run_count) {
            return true;
        }
    }
    return false;
}

static void add_report(struct archive *archive, struct arena *arena, struct archive_report report)
{
    if (archive->count == archive->capacity) {
        size_t capacity = archive->capacity == 0 ? 64 : 2 * archive->capacity;
        struct archive_report *items = ARENA_ARRAY(arena, struct archive_report, capacity);
        for (size_t i = 0; i < archive->count; i++) {
            items[i] = archive->items[i];
        }
        archive->items = items;
        archive->capacity = capacity;
    }
    archive->items[archive->count++] = report;
}

int archive_add(struct archive *archive, struct arena *arena, const char *path,
                struct error *reterr)
{
    struct arena scratch;
    struct document document;

    arena_init(&scratch, 0);
    int status = document_read(&document, &scratch, path, reterr);
    if (status == 0) {
        struct archive_report report = record_of(arena, &document);
        if (is_known(archive, &report)) {
            archive->copies++;
        } else {
            add_report(archive, arena, report);
        }
    }
    arena_done(&scratch);
    return status;
}

static size_t count_named(const struct archive *archive, const char *name)
{
    size_t count = 0;

    for (size_t i = 0; i < archive->count; i++) {
        count += text_equal(archive->items[i].name, name);
    }
    return count;
}

void archive_leave_out(struct archive *archive, struct arena *arena, const struct archive *other)
{
    struct archive kept = {.copies = archive->copies};

    for (size_t i = 0; i < archive->count; i++) {
        const struct archive_report *report = &archive->items[i];
        if (is_known(other, report) &&
            count_named(archive, report->name) > count_named(other, report->name)) {
            kept.copies++;
        } else {
            add_report(&kept, arena, *report);
        }
    }
    *archive = kept;
}

static bool has_switchover(const struct archive_report *report, enum document_state state)
{
    for (size_t i = 0; i < report->run_count; i++) {
        if (report->runs[i].figures[ARCHIVE_SWITCHOVER].state == state) {
            return true;
        }
    }
    return false;
}

void archive_restore_nevers(struct archive *archive)
{
    for (size_t i = 0; i < archive->count; i++) {
        struct archive_report *report = &archive->items[i];
        bool is_hidden = report->switchover_ms.state == DOCUMENT_ABSENT &&
                         has_switchover(report, DOCUMENT_NEVER);
        for (size_t k = 0; is_hidden && k < archive->count; k++) {
            if (text_equal(archive->items[k].name, report->name) &&
                has_switchover(&archive->items[k], DOCUMENT_VALUE)) {
                report->switchover_ms.state = DOCUMENT_NEVER;
            }
        }
    }
}

static int by_name_and_start(const void *left, const void *right)
{
    const struct archive_report *a = left;
    const struct archive_report *b = right;
    int order = strcmp(a->name, b->name);

    if (order == 0) {
        order = (a->started_at == nullptr) - (b->started_at == nullptr);
    }
    if (order == 0 && a->started_at != nullptr) {
        order = strcmp(a->started_at, b->started_at);
    }
    return order != 0 ? order : strcmp(a->path, b->path);
}

void archive_sort(struct archive *archive)
{
    if (archive->count > 0) {
        qsort(archive->items, archive->count, sizeof(*archive->items), by_name_and_start);
    }
}
