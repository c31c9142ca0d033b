/* The report as a whole; its runs are read by run.c. */
#include "report/document/document.h"

#include "base/check.h"
#include "report/document/diagnosis.h"
#include "report/document/run.h"
#include "report/json/report_file.h"
#include "report/json/report_json.h"

#include <inttypes.h>
#include <string.h>

const char *const document_verdicts[] = {"pass",         "fail",    "known",
                                         "inconclusive", "skipped", nullptr};

/* ---- Small things of report and run ---- */

struct document_reasons document_reasons_read(const struct place *object)
{
    size_t count;
    struct place list = take_list(object, "reasons", &count);
    struct document_reason *reasons =
        ARENA_ARRAY(object->taking->arena, struct document_reason, count + 1);

    for (size_t i = 0; i < count; i++) {
        struct place place = take_item(&list, i);
        reasons[i] = (struct document_reason){.code = take_text(&place, "code"),
                                              .text = take_text(&place, "text")};
    }
    return (struct document_reasons){.items = reasons, .count = count};
}

const char *document_seed_read(const struct place *object)
{
    return arena_printf(object->taking->arena, "%" PRIu64, take_seed(object));
}

/* ---- The parts of the report ---- */

/* The scenario's own text has it, but a report need not be read as YAML to be shown. */
static void read_scenario(const struct place *top, struct document *ret)
{
    struct place place = take_object(top, "scenario");
    const char *description = take_text_if_there(&place, "description");
    bool has_instances = take_member(&place, "instances").value != nullptr;

    ret->name = take_text(&place, "name");
    ret->description = description == nullptr ? "" : description;
    ret->profile = take_text_if_there(&place, "profile");
    ret->instances = has_instances ? take_count(&place, "instances") : 0;
    ret->file = take_text(&place, "file");
    ret->sha256 = take_text(&place, "sha256");
    ret->text = take_scenario_text(&place);
    ret->settings = take_texts(&place, "settings");
    ret->port_base = take_count_or_null(&place, "port_base", UINT16_MAX);
    ret->client = take_text_if_there(&place, "client");
    ret->starts_programs = json_is_true(json_object_get(place.value, "starts_programs"));
    ret->slow_ms = take_number(&place, "slow_ms");
    ret->seed = document_seed_read(&place);
    ret->target_ms = take_number(&place, "target_ms");
}

static struct document_texts read_containers(const struct place *environment)
{
    struct arena *arena = environment->taking->arena;
    size_t count = 0;
    struct place list = take_list(environment, "containers", &count);
    const char **lines = ARENA_ARRAY(arena, const char *, count + 1);

    for (size_t i = 0; i < count; i++) {
        struct place item = take_item(&list, i);
        const char *version = take_text_or_null(&item, "version");
        lines[i] = arena_printf(arena, "%s: %s%s%s, %.19s", take_text(&item, "name"),
                                take_text(&item, "image"), version != nullptr ? ", version " : "",
                                version != nullptr ? version : "", take_text(&item, "id"));
    }
    return (struct document_texts){.items = lines, .count = count};
}

static void read_surroundings(const struct place *top, struct document *ret)
{
    struct place tool = take_object(top, "tool");
    struct place environment = take_object(top, "environment");

    ret->tool_version = take_text(&tool, "version");
    ret->tool_commit = take_text(&tool, "commit");
    ret->os = take_text(&environment, "os");
    ret->kernel = take_text(&environment, "kernel");
    ret->cpus = take_count(&environment, "cpus");
    ret->isolation = take_text(&environment, "isolation");
    if (json_object_get(environment.value, "containers") != nullptr) {
        ret->containers = read_containers(&environment);
    }
    ret->started_at = take_text_or_null(top, "started_at");
    ret->wall_ms = take_figure(top, "wall_ms");
    ret->logs = take_text_or_null(top, "logs");
    if (json_object_get(top->value, "notes") != nullptr) {
        ret->notes = take_texts(top, "notes");
    }
}

static void read_known_issue(const struct place *top, struct document *ret)
{
    struct place place = take_member(top, "known_issue");

    if (place.value == nullptr) {
        take_complain(&place, "is missing");
    } else if (!json_is_null(place.value)) {
        ret->known_why = take_text(&place, "why");
        ret->known_fails = take_texts(&place, "fails");
    }
}

static void read_expectations(const struct place *top, struct document *ret)
{
    static const char *const verdicts[] = {"pass", "fail", "inconclusive", "skipped", nullptr};
    static const char *const ops[] = {"<", "<=", "==", ">=", ">", nullptr};
    struct place list = take_list(top, "expectations", &ret->expectation_count);
    struct document_expectation *expectations =
        ARENA_ARRAY(top->taking->arena, struct document_expectation, ret->expectation_count + 1);

    for (size_t i = 0; i < ret->expectation_count; i++) {
        struct place place = take_item(&list, i);
        expectations[i] = (struct document_expectation){
            .metric = take_text(&place, "metric"),
            .op = take_word(&place, "op", ops),
            .expected = take_text(&place, "expected"),
            .verdict = take_word(&place, "verdict", verdicts),
            .fault = take_text_or_null(&place, "fault"),
            .limit = take_number(&place, "limit"),
            .error = take_number(&place, "error"),
            .actual = take_figure(&place, "actual"),
            .run = take_count_or_null(&place, "run", UINT32_MAX),
            .why = take_text_if_there(&place, "why"),
        };
    }
    ret->expectations = expectations;
}

static void read_runs(const struct place *top, struct document *ret)
{
    struct place list = take_list(top, "runs", &ret->run_count);
    struct document_run *runs =
        ARENA_ARRAY(top->taking->arena, struct document_run, ret->run_count + 1);

    for (size_t i = 0; i < ret->run_count && !top->taking->failed; i++) {
        struct place place = take_item(&list, i);
        document_run_read(&place, &runs[i]);
        if (runs[i].rerun_of >= 0) {
            runs[runs[i].rerun_of].superseded = true;
        }
    }
    ret->runs = runs;
}

static void read_summary(const struct place *top, struct document *ret)
{
    struct place place = take_object(top, "summary");
    struct arena *arena = top->taking->arena;
    struct document_pool *pools =
        ARENA_ARRAY(arena, struct document_pool, json_object_size(place.value) + 1);
    const char *key;
    json_t *value;

    json_object_foreach((json_t *)(uintptr_t)place.value, key, value)
    {
        struct place pool = take_object(&place, key);
        pools[ret->summary_count++] = (struct document_pool){
            .metric = arena_copy(arena, key, strlen(key)),
            .n = take_count(&pool, "n"),
            .min = take_figure(&pool, "min"),
            .p50 = take_figure(&pool, "p50"),
            .p95 = take_figure(&pool, "p95"),
            .max = take_figure(&pool, "max"),
        };
    }
    ret->summary = pools;
}

/* Takes the JSON over. */
static int read_report(struct document *ret, struct arena *arena, const char *path, json_t *json,
                       struct error *reterr)
{
    struct taking taking = {.arena = arena, .path = path, .reterr = reterr};
    struct place top = {.taking = &taking, .value = json};

    *ret = (struct document){.path = arena_copy(arena, path, strlen(path))};
    read_scenario(&top, ret);
    read_surroundings(&top, ret);
    ret->verdict = take_word(&top, "verdict", document_verdicts);
    ret->reasons = document_reasons_read(&top);
    read_known_issue(&top, ret);
    read_expectations(&top, ret);
    ret->diagnosis = diagnosis_read(&top);
    read_runs(&top, ret);
    read_summary(&top, ret);
    json_decref(json);
    return taking.failed ? -1 : 0;
}

int document_read(struct document *ret, struct arena *arena, const char *path, struct error *reterr)
{
    json_t *json = report_file_read(arena, path, reterr);

    return json == nullptr ? -1 : read_report(ret, arena, path, json, reterr);
}

void document_of_result(struct document *ret, struct arena *arena,
                        const struct scenario_result *result, const char *path)
{
    const struct environment environment = {.isolation = result->simulated ? "simulation" : "none"};
    json_t *json = report_json_value(result, &environment, nullptr, true);
    struct error error = {.text = ""};

    CHECK(read_report(ret, arena, path, json, &error) == 0);
}

/* ---- What is asked often ---- */

struct document_figure document_metric(const struct document_run *run, const char *name)
{
    for (size_t i = 0; i < run->metric_count; i++) {
        if (strcmp(run->metrics[i].name, name) == 0) {
            return run->metrics[i].figure;
        }
    }
    return (struct document_figure){.state = DOCUMENT_ABSENT};
}

struct document_figure document_worse(struct document_figure a, struct document_figure b)
{
    if (a.state == DOCUMENT_ABSENT || b.state == DOCUMENT_NEVER) {
        return b;
    }
    if (b.state == DOCUMENT_ABSENT || a.state == DOCUMENT_NEVER) {
        return a;
    }
    return a.value >= b.value ? a : b;
}

bool document_same_texts(const struct document_texts *a, const struct document_texts *b)
{
    bool same = a->count == b->count;

    for (size_t i = 0; same && i < a->count; i++) {
        same = strcmp(a->items[i], b->items[i]) == 0;
    }
    return same;
}

struct document_figure document_worst(const struct document *document, const char *metric)
{
    for (size_t i = 0; i < document->summary_count; i++) {
        if (strcmp(document->summary[i].metric, metric) == 0) {
            return document->summary[i].max;
        }
    }
    return (struct document_figure){.state = DOCUMENT_ABSENT};
}

bool document_expects(const struct document *document, const char *metric)
{
    size_t length = strlen(metric);

    for (size_t i = 0; i < document->expectation_count; i++) {
        const char *name = document->expectations[i].metric;
        if (strncmp(name, metric, length) == 0 && (name[length] == '\0' || name[length] == '.')) {
            return true;
        }
    }
    return false;
}

bool document_has_reason(const struct document *document, const char *code)
{
    for (size_t i = 0; i < document->reasons.count; i++) {
        if (strcmp(document->reasons.items[i].code, code) == 0) {
            return true;
        }
    }
    return false;
}

struct document_headline document_headline(const struct document *document)
{
    const struct document_figure absent = {.state = DOCUMENT_ABSENT};
    struct document_headline worst = {
        .switchover_ms = document_worst(document, "switchover"),
        .downtime_ms = document_worst(document, "downtime"),
        .outage_ms = document_worst(document, "outage"),
        .worst_latency_ms = document_worst(document, "worst_latency"),
        .failed_requests = document_worst(document, "failed_requests"),
        .unavoidable = document_worst(document, "unavoidable"),
    };

    if (worst.worst_latency_ms.state == DOCUMENT_ABSENT) {
        worst.worst_latency_ms = document_worst(document, "latency.max");
    }
    if (worst.switchover_ms.state == DOCUMENT_NEVER && !document_expects(document, "switchover")) {
        worst.switchover_ms = absent;
    }
    if (document_has_reason(document, "interrupted")) {
        worst.switchover_ms = absent;
        worst.failed_requests = absent;
    }
    if (!(document_worst(document, "requests").value > 0)) {
        worst.failed_requests = absent;
    }
    return worst;
}
