/* Reads the scenarios that are named on the command line, and prints every mistake in them. */
#include "cli/arguments/inputs.h"

#include "base/text.h"
#include "base/utf8.h"
#include "cli/arguments/files.h"
#include "file/input_file.h"

#include <stdio.h>

void inputs_complain(const char *path, const struct diagnostics *diagnostics)
{
    struct arena arena;
    size_t length = 0;

    arena_init(&arena, 0);
    /* If the file cannot be read once more, complaints are shown without their lines. */
    const char *source = input_file_text(&arena, path, SCENARIO_FILE_BYTES_MAX, &length);
    (void)fputs(diagnostics_render(&arena, diagnostics, source, length), stderr);
    arena_done(&arena);
}

static struct scenario *load(struct arena *arena, const char *path,
                             const struct scenario_overrides *overrides)
{
    struct scenario *scenario = ARENA_NEW(arena, struct scenario);
    struct diagnostics diagnostics;

    diagnostics_init(&diagnostics, arena);
    if (scenario_load(arena, path, overrides, &diagnostics, scenario) < 0) {
        inputs_complain(path, &diagnostics);
        return nullptr;
    }
    return scenario;
}

static bool name_is_free(struct arena *arena, const struct inputs *inputs, size_t index)
{
    const struct scenario *scenario = inputs->scenarios[index];

    for (size_t i = 0; i < index; i++) {
        if (text_equal(inputs->scenarios[i]->name, scenario->name)) {
            files_complain(arena, scenario->file,
                           arena_printf(arena,
                                        "scenario '%s' is also the name of %s: "
                                        "one report would replace the other",
                                        scenario->name,
                                        utf8_printable(arena, inputs->scenarios[i]->file)));
            return false;
        }
    }
    return true;
}

bool inputs_read(struct inputs *ret, struct arena *arena, const char *const *paths,
                 size_t path_count, const struct scenario_overrides *overrides)
{
    static const char *const endings[] = {".yaml", ".yml", ".YAML", ".YML",
                                          ".Yaml", ".Yml", nullptr};
    static const struct files_wanted wanted = {.endings = endings,
                                               .kind = "scenario (*.yaml, *.yml)"};
    struct files files;

    bool good = files_find(&files, arena, paths, path_count, &wanted);
    *ret = (struct inputs){.scenarios = ARENA_ARRAY(arena, struct scenario *, files.count)};
    for (size_t i = 0; i < files.count; i++) {
        struct scenario *scenario = load(arena, files.paths[i], overrides);
        if (scenario == nullptr) {
            good = false;
            continue;
        }
        ret->scenarios[ret->count++] = scenario;
        good = name_is_free(arena, ret, ret->count - 1) && good;
    }
    return good;
}
