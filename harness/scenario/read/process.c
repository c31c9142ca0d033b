/* Reads how a program of the user's is started, when it is ready and how it is stopped. Whether
   the program exists is checked in cli/run/scenario_programs.c. */
#include "base/text.h"
#include "scenario/defaults.h"
#include "scenario/read/reader.h"
#include "scenario/read/substitutions.h"

#include <signal.h>
#include <string.h>
#include <strings.h>

#define COMMAND_WORDS_MAX 1000
#define LINE_SHOWN_MAX    200

static bool take_word(struct reader *reader, const struct yaml_value *value, const char *key,
                      unsigned substitutions, const char **ret)
{
    return reader_take_text(reader, value, key, ret) &&
           substitutions_check(reader, value, key, substitutions);
}

static bool is_program(struct reader *reader, const struct yaml_value *value, const char *key)
{
    if (!yaml_value_is_text(value)) {
        return true; /* a complaint about it stands already */
    }
    if (value->text[0] == '\0') {
        reader_complain(reader, value, "'%s' begins with an empty text", key);
        return false;
    }
    if (strstr(value->text, "$(") != nullptr) {
        reader_complain(reader, value,
                        "'%s' begins with the program itself: no substitutions in it", key);
        return false;
    }
    return true;
}

/* "./server --port 1" is a line for a shell, and nothing here is one. Its words are shown as a list
   where that is all that a shell would make of them. */
static bool is_line(struct reader *reader, const struct yaml_value *value, const char *key)
{
    if (value->kind != VALUE_SCALAR || strpbrk(value->text, " \t\n,") == nullptr) {
        return false;
    }
    char buffer[LINE_SHOWN_MAX];
    struct text list;
    text_init(&list, buffer, sizeof(buffer));
    for (const char *at = value->text; *at != '\0'; at += strspn(at, " \t\n")) {
        size_t length = strcspn(at, " \t\n");
        text_add(&list, list.length > 0 ? ", " : "");
        text_add_bytes(&list, at, length);
        at += length;
    }
    bool is_plain = strpbrk(value->text, "'\"`|&;<>*?{}[]#,:") == nullptr && !list.overflowed;
    reader_complain(reader, value, "'%s' is a line here, but no shell reads it: write %s%s%s", key,
                    is_plain ? "[" : "", is_plain ? buffer : "[sh, -c, 'the line']",
                    is_plain ? "]" : ", or each word as an item of a list");
    return true;
}

SETTING_READER(read_command)
{
    const char *key = setting->key;
    if (is_line(reader, value, key) ||
        !reader_take_list(reader, &value, key,
                          "a list of a program and its arguments like [./notify.sh, ops]",
                          COMMAND_WORDS_MAX)) {
        return;
    }
    if (value->count == 0) {
        reader_complain(reader, value, "'%s' names no program", key);
        return;
    }
    const char **words = ARENA_ARRAY(reader->arena, const char *, value->count + 1);
    bool good = is_program(reader, value->items[0], key);
    for (size_t i = good ? 0 : 1; i < value->count; i++) {
        good = (setting->is_literal
                    ? reader_take_text(reader, value->items[i], key, &words[i])
                    : take_word(reader, value->items[i], key, setting->substitutes, &words[i])) &&
               good;
    }
    if (good) {
        *(struct command_line *)target =
            (struct command_line){.words = words, .count = value->count, .at = value->items[0]->at};
    }
}

static bool is_variable_name(const char *text)
{
    static const char alphabet[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_"
                                   "0123456789";
    return text[0] != '\0' && strchr("0123456789", text[0]) == nullptr &&
           strspn(text, alphabet) == strlen(text);
}

/* "$TOKEN" or "${TOKEN}" of the variable TOKEN: what a shell would pass on. */
static bool names_itself(const struct yaml_pair *pair)
{
    const char *name = pair->key->text;
    const char *text = pair->value->text;
    size_t length = strlen(name);
    bool has_braces = strncmp(text, "${", 2) == 0;
    return text[0] == '$' && strncmp(text + 1 + has_braces, name, length) == 0 &&
           strcmp(text + 1 + has_braces + length, has_braces ? "}" : "") == 0;
}

static void read_variable(struct reader *reader, const struct yaml_pair *pair,
                          struct scenario_node *node, struct environment_variable *variables)
{
    struct environment_variable *variable = &variables[node->env_count];
    if (!is_variable_name(pair->key->text)) {
        reader_complain(reader, pair->key, "%s is no name of a variable",
                        yaml_text_quote(reader->arena, pair->key->text));
        return;
    }
    *variable = (struct environment_variable){.name = pair->key->text, .at = pair->key->at};
    if (!take_word(reader, pair->value, pair->key->text, SUBSTITUTE_PROCESS, &variable->value)) {
        return;
    }
    if (names_itself(pair)) {
        reader_complain(reader, pair->value,
                        "%s in '%s' is not replaced: '" DEFAULTS_PASSED_ON
                        "' passes on what bascule has under that name",
                        yaml_text_quote(reader->arena, pair->value->text), pair->key->text);
        return;
    }
    bool passed_on = strcmp(variable->value, DEFAULTS_PASSED_ON) == 0;
    variable->value = passed_on ? nullptr : variable->value;
    node->env_count++;
}

SETTING_READER(read_env)
{
    struct scenario_node *node = target;
    if (value->kind != VALUE_MAP || value->count > LIST_ITEMS_MAX) {
        reader_mismatch(reader, value, setting->key,
                        "a mapping like {PORT: 3000}, of at most 1000 names");
        return;
    }
    struct environment_variable *variables =
        ARENA_ARRAY(reader->arena, struct environment_variable, value->count);
    node->env = variables;
    for (size_t i = 0; i < value->count; i++) {
        read_variable(reader, &value->pairs[i], node, variables);
    }
}

SETTING_READER(read_cwd)
{
    const char *taken = nullptr;
    read_text(reader, setting, value, &taken);
    if (taken != nullptr && substitutions_check(reader, value, setting->key, SUBSTITUTE_PROCESS)) {
        *(const char **)target = taken;
        reader->scenario->nodes[reader->process].cwd_at = value->at;
    }
}

SETTING_READER(read_ready)
{
    const struct scenario_node *node = target;
    const struct yaml_value *http = yaml_value_get(value, "http");
    const struct yaml_value *tcp = yaml_value_get(value, "tcp");
    read_mapping(reader, setting, value, target);
    if (http != nullptr && tcp != nullptr) {
        reader_complain(reader, tcp, "'ready' is judged by 'http' or by 'tcp', not by both");
    }
    const struct yaml_value *asked = http != nullptr ? http : tcp;
    if (asked != nullptr && node->port == 0 && node_takes_any_port(node) &&
        !(reader->broken & SECTION_NODES)) {
        reader_complain(reader, asked, "'%s' has no 'port' that could be asked", node->name);
    }
}

SETTING_READER(read_signal)
{
    size_t index = 0;
    struct yaml_value bare = *value;
    if (value->kind == VALUE_SCALAR && strncasecmp(value->text, "SIG", 3) == 0) {
        bare.text += 3;
        value = &bare;
    }
    if (reader_take_word(reader, value, setting->key, stop_signal_words, STOP_SIGNALS, &index)) {
        *(int *)target = stop_signals[index];
    }
}
