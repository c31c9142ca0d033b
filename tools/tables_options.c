/* The options of the command line as tables of the manual page, and as words for the completion. */
#include "tools/tables.h"

#include "base/text.h"
#include "cli/arguments/command.h"

#include <ctype.h>
#include <string.h>

#define LINE_WIDTH 78

/* ---- the manual page ---- */

/* Words on lines that are not too long; none begins with a point, which would be a macro. */
static void put_words(const char *text, FILE *out)
{
    size_t column = 0;

    while (*text != '\0') {
        size_t length = strcspn(text, " ");
        bool fits = column + 1 + length <= LINE_WIDTH || *text == '.';
        (void)fputs(column == 0 ? "" : fits ? " " : "\n", out);
        (void)fprintf(out, "%.*s", (int)length, text);
        column = fits ? column + 1 + length : length;
        text += length + (text[length] == ' ');
    }
    (void)fputs("\n", out);
}

static const char *joined(struct arena *arena, const char *words, const char *gap)
{
    const char *list = "";

    while (*words != '\0') {
        size_t length = strcspn(words, "|");
        list =
            arena_printf(arena, "%s%s%.*s", list, list[0] != '\0' ? gap : "", (int)length, words);
        words += length + (words[length] == '|');
    }
    return list;
}

static void put_option(struct arena *arena, const struct option *option, FILE *out)
{
    const char *words = option->words != nullptr ? option->words : "";

    (void)fputs(".It ", out);
    if (option->letter != '\0') {
        (void)fprintf(out, "Fl %c , ", option->letter);
    }
    (void)fprintf(out, "Fl -%s", option->name);
    if (option->value != nullptr) {
        (void)fprintf(out, " Ar %s", option->value);
    } else if (words[0] != '\0') {
        (void)fprintf(out, " Cm %s", joined(arena, words, " | "));
    }
    (void)fputs("\n", out);
    const char *list =
        option->value != nullptr && words[0] != '\0' ? joined(arena, words, ", ") : "";
    const char *text = arena_printf(arena, "%c%s%s%s.", toupper((unsigned char)option->help[0]),
                                    option->help + 1, list[0] != '\0' ? ": " : "", list);
    put_words(text, out);
    if (option->usual != nullptr) {
        put_words(arena_printf(arena, "By default: %s.", option->usual), out);
    }
}

static void put_options(struct arena *arena, const struct command *command, FILE *out)
{
    (void)fputs(".Bl -tag -width Ds\n", out);
    for (const struct option *row = option_rows; row->name != nullptr; row++) {
        if (row->of & command->options) {
            put_option(arena, row, out);
        }
    }
    (void)fputs(".El\n", out);
}

/* ---- the completion ---- */

/* "--isolate:auto|always|never": what it takes stands behind the colon, a word of ours if it has
   blanks; a comma at the end tells a list. */
static void put_offer(const struct option *option, FILE *out)
{
    const char *takes = option->words != nullptr ? option->words : option->value;

    if (takes == nullptr) {
        (void)fprintf(out, " --%s", option->name);
        return;
    }
    takes = strchr(takes, ' ') != nullptr ? "TEXT" : takes;
    const char *comma = text_equal(option->value, "LIST") ? "," : "";
    if (option->letter != '\0') {
        (void)fprintf(out, " -%c:%s%s", option->letter, takes, comma);
    }
    (void)fprintf(out, " --%s:%s%s", option->name, takes, comma);
}

static void put_completion(struct arena *arena, FILE *out)
{
    (void)fputs("_bascule_commands='", out);
    for (const struct command *const *command = command_list; *command != nullptr; command++) {
        (void)fprintf(out, "%s ", (*command)->name);
    }
    (void)fprintf(out, "help'\n_bascule_schemas='%s'\n\n",
                  joined(arena, command_schema.operands, " "));
    (void)fputs("_bascule_options() { # _bascule_options COMMAND\n    case $1 in\n", out);
    for (const struct command *const *command = command_list; *command != nullptr; command++) {
        if ((*command)->options == 0) {
            continue;
        }
        (void)fprintf(out, "    %s) echo '--help", (*command)->name);
        for (const struct option *row = option_rows; row->name != nullptr; row++) {
            if (row->of & (*command)->options) {
                put_offer(row, out);
            }
        }
        (void)fputs("' ;;\n", out);
    }
    (void)fputs("    *) echo --help ;;\n    esac\n}\n", out);
}

bool tables_options(struct arena *arena, const char *name, FILE *out)
{
    static const char before[] = "options of ";

    if (text_equal(name, "completion")) {
        put_completion(arena, out);
        return true;
    }
    for (const struct command *const *command = command_list; *command != nullptr; command++) {
        if (text_has_prefix(name, before) && text_equal(name + strlen(before), (*command)->name)) {
            put_options(arena, *command, out);
            return true;
        }
    }
    return false;
}
