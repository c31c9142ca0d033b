/* `bascule compare`: is one set of reports worse than another one? */
#include "core/compare/compare.h"

#include "base/text.h"
#include "base/utf8.h"
#include "cli/archives.h"
#include "cli/arguments/command.h"
#include "cli/run/view.h"
#include "report/compare/changes_write.h"

#include <stdio.h>

#define THRESHOLD_DEFAULT (RATIO_ONE / 10)
#define THRESHOLD_MAX     (10 * RATIO_ONE)

enum form { FORM_TEXT, FORM_MARKDOWN, FORM_JSON }; /* as the words of --format */

struct comparing {
    struct arena *arena;
    struct compare_rules rules;
    enum form form;
};

/* ---- Options ---- */

static int take_options(struct comparing *comparing, const struct options *options,
                        struct error *reterr)
{
    if (options->operand_count != 2) {
        return error_plain(reterr, "two are compared: BASE and HEAD, each a report or a folder");
    }
    uint32_t threshold = THRESHOLD_DEFAULT;
    unsigned form = FORM_TEXT;
    if (options_word(options, "format", &form, reterr) < 0 ||
        options_ratio(options, "threshold", THRESHOLD_MAX, &threshold, reterr) < 0) {
        return -1;
    }
    comparing->form = (enum form)form;
    comparing->rules.threshold = (double)threshold / RATIO_ONE;
    return 0;
}

/* ---- The comparison ---- */

static void show(struct comparing *comparing, const struct changes *changes, bool no_colour)
{
    struct run_view view;

    switch (comparing->form) {
    case FORM_MARKDOWN:
        changes_write_markdown(stdout, comparing->arena, changes);
        return;
    case FORM_JSON:
        changes_write_json(stdout, comparing->arena, changes);
        return;
    case FORM_TEXT:
        break;
    }
    run_view_init(&view, "compare", 0, no_colour);
    const struct changes_look look = {.colour = view.colour, .plain = !archives_may_print_utf8()};
    changes_write_text(stdout, comparing->arena, changes, look);
}

static void tell_copies(const char *side, const struct archive *archive)
{
    if (archive->copies > 0) {
        (void)fprintf(stderr, "%zu of %s left out: the same report is there already\n",
                      archive->copies, side);
    }
}

static int compare_with(struct comparing *comparing, const struct options *options)
{
    struct error error = {.text = ""};
    struct archive base;
    struct archive head;
    struct changes changes;

    if (take_options(comparing, options, &error) < 0) {
        return command_misused(&command_compare, utf8_printable(comparing->arena, error.text));
    }
    bool good = archives_read(&base, comparing->arena, &options->operands[0], 1);
    good = archives_read(&head, comparing->arena, &options->operands[1], 1) && good;
    /* One folder may lie in the other, and what is on both sides would hide a change. */
    archive_leave_out(&head, comparing->arena, &base);
    archive_leave_out(&base, comparing->arena, &head);
    if (good &&
        changes_make(&changes, comparing->arena, &base, &head, comparing->rules, &error) < 0) {
        (void)fprintf(stderr, "bascule compare: %s\n",
                      utf8_printable(comparing->arena, error.text));
        good = false;
    }
    if (!good) {
        (void)fputs("nothing was compared\n", stderr);
        return STATUS_USAGE;
    }
    tell_copies("BASE", &base);
    tell_copies("HEAD", &head);
    show(comparing, &changes, options_has(options, "no-color"));
    if (changes.total.worse > 0) {
        return STATUS_FAILED;
    }
    return changes_is_open(&changes) ? STATUS_INCONCLUSIVE : STATUS_GOOD;
}

static int compare(struct arena *arena, const struct options *options)
{
    return compare_with(&(struct comparing){.arena = arena}, options);
}

const struct command command_compare = {
    .name = "compare",
    .summary = "is HEAD worse than BASE?",
    .operands = "BASE HEAD",
    .about =
        "BASE and HEAD are reports, or folders of them. All runs of a scenario in a folder are\n"
        "taken together; switchover, outage, worst latency, failed requests and success ratio\n"
        "are compared by the Mann-Whitney test, corrected for their number. HEAD is worse if a\n"
        "change is significant, larger than the threshold and than the resolution of both.\n"
        "\n"
        "Exit status 0: nothing is worse; 1: something is; 2: usage, or a file is no report;\n"
        "3: nobody can say: too few runs (and how many would do), nothing to compare,\n"
        "the worst runs of HEAD may be missing, as when a node died in them, or HEAD is no\n"
        "pass for something that these figures do not show.\n",
    .example = "  bascule compare base head\n"
               "  bascule compare --format markdown base head >>\"$GITHUB_STEP_SUMMARY\"\n",
    .options = OF_COMPARE,
    .run = compare,
};
