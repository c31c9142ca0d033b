/* One entry for each cause, with all that it explains and the evidence that was found first. */
#include "report/json/report_causes.h"

#include "base/check.h"
#include "base/text.h"
#include "core/cause/cause.h"
#include "report/json/report_digest.h"
#include "report/json/report_file.h"
#include "report/json/report_json.h"
#include "report/json/value.h"

#include <stdlib.h>

enum { CAUSES_MAX = 6 };

static bool was_missed(const struct scenario_result *result, const char *name)
{
    for (size_t i = 0; i < result->result_count; i++) {
        if (result->results[i].verdict == VERDICT_FAIL &&
            text_equal(result->results[i].expectation->name, name)) {
            return true;
        }
    }
    return false;
}

static json_t *cause_value(const struct cause *cause)
{
    const struct cause_words *words = &cause_words[cause->kind];
    json_t *value = json_object();

    value_put(value, "code", value_text(words->code));
    value_put(value, "title", value_text(words->title));
    value_put(value, "explains", json_array());
    value_put(value, "evidence", value_text(cause->evidence));
    value_put(value, "way", value_text(cause->way));
    value_put(value, "change", value_text(words->change));
    return value;
}

void report_causes_put(json_t *report, const struct scenario_result *result)
{
    json_t *list = json_array();

    for (unsigned kind = 0; kind < CAUSE_KINDS && json_array_size(list) < CAUSES_MAX; kind++) {
        json_t *value = nullptr;
        for (size_t i = 0; result->causes != nullptr && i < result->causes->count; i++) {
            const struct cause *cause = &result->causes->items[i];
            if (cause->kind == kind && was_missed(result, cause->explains->name)) {
                value = value != nullptr ? value : cause_value(cause);
                value_push(json_object_get(value, "explains"), value_text(cause->explains->name));
            }
        }
        if (value != nullptr) {
            value_push(list, value);
        }
    }
    if (json_array_size(list) > 0) {
        value_put(report, "causes", json_incref(list));
    }
    json_decref(list);
}

const char *report_causes_text(struct arena *arena, const struct scenario_result *result)
{
    json_t *object = json_object();

    report_causes_put(object, result);
    char *text = json_dumps(object, JSON_COMPACT);
    CHECK_MEMORY(text != nullptr);
    const char *kept = arena_printf(arena, "%s", text);
    free(text);
    json_decref(object);
    return kept;
}

int report_cure_add(const char *path, const char *const *settings, size_t count, bool holds,
                    const char *text, struct error *reterr)
{
    struct arena arena;

    arena_init(&arena, 0);
    json_t *report = report_file_read(&arena, path, reterr);
    arena_done(&arena);
    if (report == nullptr) {
        return -1;
    }
    json_t *value = json_object();
    value_put(value, "settings", value_texts(settings, count));
    value_put(value, "holds", json_boolean(holds));
    value_put(value, "text", value_text(text));
    value_put(report, "cure", value);
    (void)json_object_del(report, REPORT_DIGEST_KEY);
    return report_json_seal(path, report, reterr);
}
