/* `bascule history`: how switchover and outage of each scenario changed over many reports. */
#include "report/compare/history.h"

#include "base/utf8.h"
#include "cli/archives.h"
#include "cli/arguments/command.h"
#include "cli/history_pages.h"
#include "report/progress.h"

#include <stdio.h>
#include <unistd.h>

enum history_form { FORM_TEXT, FORM_HTML, FORM_JSON }; /* as the words of --format */

static int misused(const char *text)
{
    return command_misused(&command_history, text);
}

static int show(struct arena *arena, struct archive *archive, enum history_form form)
{
    struct error error = {.text = ""};

    if (form == FORM_JSON) {
        history_write_json(stdout, archive);
    } else if (form == FORM_HTML) {
        history_pages_find(arena, archive);
        /* A failure shows when the standard output is closed. */
        (void)history_write_html(stdout, arena, archive, &error);
    } else {
        const struct history_look look = {.plain = !archives_may_print_utf8(),
                                          .columns = progress_columns(STDOUT_FILENO)};
        history_write_text(stdout, arena, archive, look);
    }
    return STATUS_GOOD;
}

static int history(struct arena *arena, const struct options *options)
{
    struct error error = {.text = ""};
    unsigned form = FORM_TEXT;
    struct archive archive;

    if (options->operand_count == 0) {
        return misused("which folder of reports?");
    }
    if (options_word(options, "format", &form, &error) < 0) {
        return misused(utf8_printable(arena, error.text));
    }
    if (!archives_read(&archive, arena, options->operands, options->operand_count)) {
        (void)fputs("nothing was shown\n", stderr);
        return STATUS_USAGE;
    }
    archive_sort(&archive);
    archive_restore_nevers(&archive);
    return show(arena, &archive, (enum history_form)form);
}

const struct command command_history = {
    .name = "history",
    .summary = "switchover and outage of each scenario over many reports",
    .operands = "DIR...",
    .about =
        "Takes all reports (*.json) below the folders in the order in which they were made and\n"
        "draws, scenario by scenario, the switchover and the outage of the worst run of each.\n"
        "A report that is there twice counts once. Keep reports by giving each run a folder\n"
        "of its own. The page (html) leads to those of the reports that have one.\n"
        "\n"
        "Exit status 0: shown; 2: usage, or a file is no report.\n",
    .example = "  bascule history reports\n"
               "  bascule history --format html reports >history.html\n",
    .options = OF_HISTORY,
    .run = history,
};
