/* Sorts the arguments of a command into options and operands, by the rows of option_rows.c, and
   turns the values of options into numbers, words and ratios. */
#include "cli/arguments/options.h"

#include "base/check.h"
#include "base/figure.h"
#include "base/text.h"
#include "scenario/read/units.h"

#include <inttypes.h>
#include <stdckdint.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>

#define PER_CENT        100
#define OPTIONS_MAX     32 /* of one command */
#define WORDS_BYTES_MAX 200
#define WORD_SHOWN_MAX  60
#define WORDS_MAX       8
#define DOUBLE_BITS     53

/* The arguments that are left. */
struct option_reader {
    const char *const *arguments;
    size_t count;
    size_t next;
    struct options *options;
};

static bool is_help(const char *argument)
{
    return text_equal(argument, "--help") || text_equal(argument, "-h");
}

const char *option_takes(const struct option *option)
{
    return option->value != nullptr ? option->value : option->words;
}

/* By its name, or by its letter where that is not 0. */
static const struct option *find_option(const struct option_reader *reader, const char *name,
                                        size_t length, char letter)
{
    for (const struct option *row = reader->options->rows; row->name != nullptr; row++) {
        bool is_it = letter != '\0'
                         ? row->letter == letter
                         : strlen(row->name) == length && memcmp(row->name, name, length) == 0;
        if (is_it && (row->of & reader->options->command)) {
            return row;
        }
    }
    return nullptr;
}

/* The option whose name begins so, else the nearest one; nullptr if none is near. */
static const char *meant_option(const struct option_reader *reader, const char *name)
{
    const char *words[OPTIONS_MAX] = {"help"};
    size_t count = 1;

    for (const struct option *row = reader->options->rows; row->name != nullptr; row++) {
        if (!(row->of & reader->options->command)) {
            continue;
        }
        if (name[0] != '\0' && text_has_prefix(row->name, name)) {
            return row->name;
        }
        CHECK(count < OPTIONS_MAX);
        words[count++] = row->name;
    }
    return text_nearest(name, words, count);
}

static int unknown(const struct option_reader *reader, struct arena *arena, const char *argument,
                   struct error *reterr)
{
    const char *name = arena_copy(arena, argument, strcspn(argument, "="));
    const char *meant =
        text_has_prefix(name, "--") && name[2] != '\0' ? meant_option(reader, name + 2) : nullptr;

    if (meant == nullptr) {
        return error_plain(reterr, "unknown option '%s'", name);
    }
    return error_plain(reterr, "unknown option '%s' (did you mean '--%s'?)", name, meant);
}

/* value: what stood in the same argument, nullptr if nothing did. */
static int take(struct option_reader *reader, const struct option *option, const char *shown,
                const char *value, struct error *reterr)
{
    if (option_takes(option) == nullptr && value != nullptr) {
        return error_plain(reterr, "option '%s' takes no value", shown);
    }
    if (option_takes(option) != nullptr && value == nullptr) {
        if (reader->next == reader->count) {
            return error_plain(reterr, "option '%s' needs a value: %s %s", shown, shown,
                               option_takes(option));
        }
        value = reader->arguments[reader->next++];
    }
    reader->options->uses[reader->options->use_count++] =
        (struct option_use){.option = option, .value = value};
    return 0;
}

static int take_long(struct option_reader *reader, struct arena *arena, const char *argument,
                     struct error *reterr)
{
    size_t length = strcspn(argument + 2, "=");
    const struct option *option = find_option(reader, argument + 2, length, '\0');

    if (option == nullptr) {
        return unknown(reader, arena, argument, reterr);
    }
    const char *value = argument[2 + length] == '=' ? argument + 3 + length : nullptr;
    return take(reader, option, arena_copy(arena, argument, 2 + length), value, reterr);
}

/* One letter an argument: flags are not bundled. */
static int take_short(struct option_reader *reader, struct arena *arena, const char *argument,
                      struct error *reterr)
{
    const struct option *option = find_option(reader, nullptr, 0, argument[1]);

    if (option == nullptr) {
        return unknown(reader, arena, argument, reterr);
    }
    const char *value = argument[2] != '\0' ? argument + 2 : nullptr;
    return take(reader, option, arena_copy(arena, argument, 2), value, reterr);
}

static bool wants_help(const char *const *arguments, size_t count)
{
    for (size_t i = 0; i < count && !text_equal(arguments[i], "--"); i++) {
        if (is_help(arguments[i])) {
            return true;
        }
    }
    return false;
}

int options_parse(struct options *options, struct arena *arena, const char *const *arguments,
                  size_t count, struct error *reterr)
{
    struct option_reader reader = {.arguments = arguments, .count = count, .options = options};

    options->uses = ARENA_ARRAY(arena, struct option_use, count);
    options->operands = ARENA_ARRAY(arena, const char *, count);
    options->help = wants_help(arguments, count);
    while (!options->help && reader.next < count) {
        const char *argument = arguments[reader.next++];
        int taken = 0;
        if (options->has_dashes || argument[0] != '-' || argument[1] == '\0') {
            options->operands[options->operand_count++] = argument;
            options->dashed_count += options->has_dashes;
        } else if (text_equal(argument, "--")) {
            options->has_dashes = true;
        } else if (argument[1] == '-') {
            taken = take_long(&reader, arena, argument, reterr);
        } else {
            taken = take_short(&reader, arena, argument, reterr);
        }
        if (taken < 0) {
            return -1;
        }
    }
    return 0;
}

static const struct option_use *last_use(const struct options *options, const char *name)
{
    for (size_t i = options->use_count; i-- > 0;) {
        if (text_equal(options->uses[i].option->name, name)) {
            return &options->uses[i];
        }
    }
    return nullptr;
}

bool options_has(const struct options *options, const char *name)
{
    return last_use(options, name) != nullptr;
}

const char *options_value(const struct options *options, const char *name)
{
    const struct option_use *use = last_use(options, name);

    return use == nullptr ? nullptr : use->value;
}

const char *const *options_values(const struct options *options, struct arena *arena,
                                  const char *name, size_t *ret_count)
{
    const char **values = ARENA_ARRAY(arena, const char *, options->use_count);
    size_t count = 0;

    for (size_t i = 0; i < options->use_count; i++) {
        if (text_equal(options->uses[i].option->name, name)) {
            values[count++] = options->uses[i].value;
        }
    }
    *ret_count = count;
    return values;
}

static bool parse_number(const char *text, uint64_t *ret)
{
    uint64_t number = 0;

    if (*text == '\0') {
        return false;
    }
    for (; *text != '\0'; text++) {
        if (*text < '0' || *text > '9' || ckd_mul(&number, number, UINT64_C(10)) ||
            ckd_add(&number, number, (uint64_t)(*text - '0'))) {
            return false;
        }
    }
    *ret = number;
    return true;
}

int options_number(const struct options *options, const char *name, uint64_t *ret,
                   struct error *reterr)
{
    const struct option_use *use = last_use(options, name);
    uint64_t number = 0;

    if (use == nullptr) {
        return 0;
    }
    const struct option *option = use->option;
    if (!parse_number(use->value, &number) || number < option->least || number > option->most) {
        return error_plain(
            reterr, "option '--%s' wants a whole number from %" PRIu64 " to %" PRIu64 ", not '%s'",
            name, option->least, option->most, use->value);
    }
    *ret = number;
    return 0;
}

uint64_t options_drawn_seed(void)
{
    uint64_t seed = 0;

    CHECK(getrandom(&seed, sizeof(seed), 0) == (ssize_t)sizeof(seed));
    return seed >> (64 - DOUBLE_BITS);
}

/* Which of the words "auto|always|never" it is, or a complaint with all of them. */
static int find_word(const struct option *option, const char *text, size_t length, unsigned *ret,
                     struct error *reterr)
{
    char copy[WORDS_BYTES_MAX];
    char buffer[WORDS_BYTES_MAX];
    const char *words[WORDS_MAX];
    struct text list;
    unsigned count = 0;

    (void)snprintf(copy, sizeof(copy), "%s", option->words);
    for (char *rest = copy; rest != nullptr && count < WORDS_MAX; count++) {
        words[count] = strsep(&rest, "|");
        if (strlen(words[count]) == length && memcmp(text, words[count], length) == 0) {
            *ret = count;
            return 0;
        }
    }
    text_init(&list, buffer, sizeof(buffer));
    for (unsigned i = 0; i < count; i++) {
        text_printf(&list, "%s%s", i == 0 ? "" : i + 1 == count ? " or " : ", ", words[i]);
    }
    char given[WORD_SHOWN_MAX + 1];
    (void)snprintf(given, sizeof(given), "%.*s", (int)length, text);
    const char *meant = text_nearest(given, words, count);
    return error_plain(reterr, "option '--%s' wants %s, not '%s'%s%s%s", option->name, buffer,
                       given, meant != nullptr ? " (did you mean '" : "",
                       meant != nullptr ? meant : "", meant != nullptr ? "'?)" : "");
}

int options_word(const struct options *options, const char *name, unsigned *ret,
                 struct error *reterr)
{
    const struct option_use *use = last_use(options, name);
    unsigned index = 0;

    if (use == nullptr) {
        return 0;
    }
    if (find_word(use->option, use->value, strlen(use->value), &index, reterr) < 0) {
        return -1;
    }
    *ret = index;
    return 0;
}

int options_words(const struct options *options, const char *name, unsigned *ret,
                  struct error *reterr)
{
    const struct option_use *use = last_use(options, name);

    *ret = 0;
    for (const char *word = use != nullptr ? use->value : nullptr; word != nullptr;) {
        size_t length = strcspn(word, ",");
        unsigned index = 0;
        if (find_word(use->option, word, length, &index, reterr) < 0) {
            return -1;
        }
        *ret |= 1U << index;
        word = word[length] == ',' ? word + length + 1 : nullptr;
    }
    return 0;
}

int options_ratio(const struct options *options, const char *name, uint32_t most, uint32_t *ret,
                  struct error *reterr)
{
    const char *text = options_value(options, name);
    int64_t ppm = 0;

    if (text == nullptr) {
        return 0;
    }
    bool is_ratio = units_parse_ratio(text, &ppm);
    if (is_ratio && strchr(text, '%') == nullptr && ppm >= RATIO_ONE) {
        if (ppm == RATIO_ONE) {
            return error_plain(reterr, "option '--%s %s' may be 1%% or 100%%: write which", name,
                               text);
        }
        ppm /= PER_CENT;
    }
    if (!is_ratio || ppm > most) {
        return error_plain(reterr,
                           "option '--%s' wants a percentage up to %" PRIu32 "%%, like 10%%, or a "
                           "ratio like 0.1, not '%.60s'",
                           name, (uint32_t)(most / (RATIO_ONE / PER_CENT)), text);
    }
    *ret = (uint32_t)ppm;
    return 0;
}
