/* What the smallest scenario is about, in sentences. */
#include "base/check.h"
#include "base/text.h"
#include "report/words/human.h"
#include "shrink/parts.h"

#include <inttypes.h>
#include <string.h>

#define LINE_BYTES_MAX 400

static const struct expectation_result *result_of(const struct shrinker *shrinker)
{
    const struct scenario_result *result = shrinker->result;
    const struct expectation_result *worst = nullptr;
    for (size_t i = 0; i < result->result_count; i++) {
        const struct expectation_result *own = &result->results[i];
        bool fails =
            own->verdict == VERDICT_FAIL && edit_is_failure(&shrinker->failure, own->expectation);
        if (fails && (worst == nullptr || own->actual.state > worst->actual.state ||
                      own->actual.value > worst->actual.value)) {
            worst = own;
        }
    }
    return worst;
}

const char *shrink_actual(struct arena *arena, const struct shrinker *shrinker)
{
    const struct expectation_result *result = result_of(shrinker);
    char figure[HUMAN_MAX];
    CHECK(result != nullptr);
    if (result->actual.state == FIGURE_UNRECOVERED &&
        result->expectation->metric == METRIC_SWITCHOVER) {
        return "callers do not recover";
    }
    human_figure(metric_unit(result->expectation->metric), result->actual, figure);
    if (result->why == nullptr) {
        return arena_printf(arena, "%s", figure);
    }
    /* The advice that follows in the text is left out here. */
    return arena_printf(arena, "%s, but %.*s", figure, (int)strcspn(result->why, ";"), result->why);
}

/* "primary and backup-1, each of them: its process is killed" */
static void add_deed(struct text *line, const struct scenario *scenario,
                     const struct fault_record *record)
{
    for (size_t i = 0; i < record->target_count; i++) {
        text_printf(line, "%s%s", i > 0 ? " and " : "", scenario->nodes[record->targets[i]].name);
    }
    text_printf(line, "%s%s%s", record->target_count > 1 ? ", each of them" : "",
                record->target_count > 0 ? ": " : "",
                fault_kind_does(scenario->faults[record->fault].kind));
}

static void add_figures(struct text *line, const struct disturbance *disturbance)
{
    char time[HUMAN_MAX];
    const struct figure *failed = &disturbance->figures[METRIC_FAILED_REQUESTS];
    const struct figure *slow = &disturbance->figures[METRIC_SLOW_REQUESTS];
    if (disturbance->figures[METRIC_SWITCHOVER].state == FIGURE_UNRECOVERED) {
        text_add(line, "; callers do not recover");
    } else {
        text_printf(line, "; switchover %s",
                    human_figure(UNIT_NANOS, disturbance->figures[METRIC_SWITCHOVER], time));
    }
    if (failed->state == FIGURE_VALUE && failed->value > 0) {
        text_printf(line, ", %" PRId64 " failed", failed->value);
    }
    if (slow->state == FIGURE_VALUE && slow->value > 0) {
        text_printf(line, ", %" PRId64 " slow", slow->value);
    }
}

static void add_harm(struct text *line, const struct shrinker *shrinker,
                     const struct fault_record *record)
{
    const struct measurement *measurement = &shrinker->result->runs[0].measurement;
    if (!record->opens || record->disturbance == DISTURBANCE_NONE) {
        return;
    }
    const struct disturbance *disturbance = &measurement->disturbances[record->disturbance];
    const struct fault_record *first =
        disturbance->fault_count > 0 ? &measurement->faults[disturbance->faults[0]] : record;
    if (first->fault != record->fault) {
        text_printf(line, ", while callers still suffer from %s",
                    shrinker->smallest->faults[first->fault].id);
    } else if (!disturbance->was_active) {
        text_add(line, "; nobody was asking it");
    } else {
        add_figures(line, disturbance);
    }
}

const char *const *shrink_fault_comments(struct arena *arena, const struct shrinker *shrinker)
{
    const struct scenario *scenario = shrinker->smallest;
    const char **comments = ARENA_ARRAY(arena, const char *, scenario->fault_count);
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct fault_record *record = shrink_record(shrinker, i);
        char buffer[LINE_BYTES_MAX];
        struct text line;
        text_init(&line, buffer, sizeof(buffer));
        if (record == nullptr) {
            continue;
        }
        add_deed(&line, scenario, record);
        add_harm(&line, shrinker, record);
        comments[i] = arena_copy(arena, line.data, line.length);
    }
    return comments;
}

const char *shrink_comment(struct arena *arena, const struct scenario *scenario,
                           const struct shrink_result *result, const char *version,
                           const char *path)
{
    return arena_printf(arena,
                        "%s fails: %s.\n"
                        "The smallest schedule found that fails as seed %" PRIu64
                        " of %s does, after %" PRIu32 " tries.\n"
                        "Written by bascule %s.\n"
                        "\n"
                        "  bascule simulate %s    in virtual time\n"
                        "  bascule run %s         with real processes",
                        result->broken, result->actual, result->seed, scenario->file, result->tries,
                        version, path, path);
}
