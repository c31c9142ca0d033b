/* What a survey writes beside its reports: the scenarios of its findings, and its table. */
#include "cli/survey/parts.h"

#include "base/check.h"
#include "base/shell_word.h"
#include "base/utf8.h"
#include "cli/run/scenario_programs.h"
#include "file/atomic_file.h"
#include "scenario/write/scenario_write.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char *path_of(const struct survey_command *survey, const char *name,
                           const char *ending)
{
    return arena_printf(survey->arena, "%s/%s%s", survey->command.folder, name, ending);
}

void survey_remove_old(const struct survey_command *survey)
{
    static const char *const endings[] = {".json", ".html", ".md", ".xml", ".journal.jsonl"};

    for (size_t i = 0; i < survey->name_count; i++) {
        const char *simulated =
            arena_printf(survey->arena, "%s" SURVEY_SIMULATED, survey->names[i]);
        for (size_t k = 0; k < sizeof endings / sizeof endings[0]; k++) {
            (void)unlink(path_of(survey, survey->names[i], endings[k]));
            (void)unlink(path_of(survey, simulated, endings[k]));
        }
    }
}

static int write_scenario(struct survey_command *survey, struct survey_finding *finding,
                          struct error *reterr)
{
    struct arena *arena = survey->arena;
    const struct scenario *row = finding->row->scenario;
    const char *client = survey->command.overrides.client;
    const char *path = path_of(survey, row->name, ".yaml");
    const char *head =
        arena_printf(arena, "From a survey of %s. %s", survey->table.name, finding->title);
    struct scenario ready = *row;
    char folder[PATH_MAX];

    ready.client = survey->frame.client;
    if (scenario_programs_any(&ready) || scenario_needs_host(&ready) || ready.requires_count > 0) {
        ready.folder = realpath(scenario_programs_folder(arena, row), folder);
    }
    for (size_t i = 0; i < finding->line_count; i++) {
        head = arena_printf(arena, "%s\n%s", head, utf8_printable(arena, finding->lines[i]));
    }
    const char *text = scenario_write(arena, &ready, head, nullptr);
    if (atomic_file_put(path, text, strlen(text), reterr) < 0) {
        return -1;
    }
    finding->commands[0] = arena_printf(
        arena, "bascule run %s%s%s%s", shell_word(arena, path),
        client != nullptr ? " --client " : "", client != nullptr ? shell_word(arena, client) : "",
        options_has(survey->command.options, "allow-remote") ? " --allow-remote" : "");
    if (finding->cure != nullptr) {
        finding->commands[1] = arena_printf(arena, "%s%s", finding->commands[0], finding->cure);
    }
    return 0;
}

static int write_index(const struct survey_command *survey, enum render_format format,
                       struct error *reterr)
{
    char *text = nullptr;
    size_t length = 0;

    if ((survey->command.formats & FORMAT_BIT(format)) == 0) {
        return 0;
    }
    FILE *out = open_memstream(&text, &length);
    CHECK(out != nullptr);
    (format == RENDER_HTML ? survey_write_html : survey_write_markdown)(out, &survey->table);
    CHECK(fclose(out) == 0);
    int written = atomic_file_put(path_of(survey, RENDER_INDEX_NAME, render_format_ending(format)),
                                  text, length, reterr);
    free(text);
    return written;
}

int survey_write_files(struct survey_command *survey, struct error *reterr)
{
    for (size_t i = 0; i < survey->table.finding_count; i++) {
        if (write_scenario(survey, &survey->table.findings[i], reterr) < 0) {
            return -1;
        }
    }
    if (write_index(survey, RENDER_HTML, reterr) < 0) {
        return -1;
    }
    return write_index(survey, RENDER_MARKDOWN, reterr);
}
