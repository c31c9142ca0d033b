#include "unit/scenario/reading.h"

#include "unit/scenario/same.h"
#include "unit/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NAME_LINE "name: case\n"

void reading_take(struct reading *reading, const char *bytes, size_t length,
                  const struct scenario_overrides *overrides)
{
    struct scenario_source source = {.file = "scenario.yaml", .bytes = bytes, .length = length};
    *reading = (struct reading){.result = -1};
    arena_init(&reading->arena, 0);
    diagnostics_init(&reading->diagnostics, &reading->arena);
    reading->result = scenario_read(&reading->arena, &source, overrides, &reading->diagnostics,
                                    &reading->scenario);
}

struct reading valid;

void reading_valid(const char *text)
{
    char *whole = arena_printf(&test_arena, NAME_LINE "%s", text);
    reading_done(&valid);
    reading_take(&valid, whole, strlen(whole), nullptr);
    if (valid.result != 0) {
        print_error("%s",
                    diagnostics_render(&valid.arena, &valid.diagnostics, whole, strlen(whole)));
    }
    assert_int_equal(valid.result, 0);
    assert_int_equal(valid.diagnostics.count, 0);
    if (!valid.scenario.chaos.enabled) {
        same_when_written(&valid.scenario);
    }
}

void reading_refused(const char *text, unsigned line, unsigned column, const char *part)
{
    struct reading reading;
    char *whole = arena_printf(&test_arena, NAME_LINE "%s", text);
    reading_take(&reading, whole, strlen(whole), nullptr);
    const struct diagnostics *list = &reading.diagnostics;
    const struct diagnostic *first = list->count > 0 ? &list->items[0] : nullptr;
    bool expected = reading.result == -1 && list->count == 1 && first->at.line == line &&
                    first->at.column == column && strstr(first->text, part) != nullptr;
    if (!expected) {
        print_error("expected %u:%u: ...%s..., but\n%s", line, column, part,
                    diagnostics_render(&reading.arena, list, whole, strlen(whole)));
    }
    reading_done(&reading);
    assert_true(expected);
}

void reading_done(struct reading *reading)
{
    arena_done(&reading->arena);
}

char *reading_file(const char *path, size_t *ret_length)
{
    FILE *file = fopen(path, "re");
    assert_non_null(file);
    size_t capacity = (size_t)SCENARIO_FILE_BYTES_MAX;
    char *bytes = calloc(1, capacity + 1);
    assert_non_null(bytes);
    *ret_length = fread(bytes, 1, capacity, file);
    assert_int_equal(ferror(file), 0);
    assert_int_equal(fclose(file), 0);
    return bytes;
}
