/* Checks each "$(...)" in a text: is it one that will be replaced there? A shell's "$PORT" in the
   place of "$(port)" is found, too. */
#include "scenario/read/substitutions.h"

#include "base/text.h"
#include "scenario/read/typed.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#define SHOWN_MAX 64
#define WORD_MAX  256
#define LETTERS   "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ_0123456789"
#define BRACED    LETTERS ".-"

static const struct {
    const char *word;
    unsigned allowed;
} own_words[] = {
    {"$(port)", SUBSTITUTE_PROCESS},
    {"$(name)", SUBSTITUTE_PROCESS},
    {"$(dir)", SUBSTITUTE_PROCESS | SUBSTITUTE_DIR},
    {"$(address)", SUBSTITUTE_PROCESS},
    {"$(request)", SUBSTITUTE_REQUEST},
    {"$(key)", SUBSTITUTE_KEY},
    {"$(value)", SUBSTITUTE_VALUE},
    {"$(id)", SUBSTITUTE_ID},
};

#define OWN_WORDS (sizeof(own_words) / sizeof(own_words[0]))

static const char port_of[] = "$(port.";
static const char address_of[] = "$(address.";

/* One "$(...)" while it is judged. */
struct found {
    struct reader *reader;
    const struct yaml_value *value;
    const char *key;
    const char *word; /* a copy of it, clipped */
    unsigned allowed;
};

static const char *list_of_words(struct arena *arena, unsigned allowed)
{
    const char *list = "";
    for (size_t i = 0; i < OWN_WORDS; i++) {
        if (own_words[i].allowed & allowed) {
            list =
                arena_printf(arena, "%s%s%s", list, list[0] != '\0' ? ", " : "", own_words[i].word);
        }
    }
    if (allowed & SUBSTITUTE_PROCESS) {
        list = arena_printf(arena, "%s, $(port.NODE), $(address.NODE)", list);
    }
    return list;
}

static const char *advise(const struct found *found)
{
    const char *words[OWN_WORDS];
    size_t count = 0;
    for (size_t i = 0; i < OWN_WORDS; i++) {
        if (own_words[i].allowed & found->allowed) {
            words[count++] = own_words[i].word;
        }
    }
    if (count == 0) {
        return "";
    }
    const char *meant = reader_suggest(found->reader, found->word, words, count);
    return meant[0] != '\0' ? meant
                            : arena_printf(found->reader->arena, " (there is %s)",
                                           list_of_words(found->reader->arena, found->allowed));
}

static bool is_portless(const struct reader *reader, uint16_t process)
{
    return !(reader->broken & SECTION_NODES) && process != NODE_NONE &&
           reader->scenario->nodes[process].port == 0;
}

static bool complain_about_port(const struct found *found, uint16_t process)
{
    reader_complain(found->reader, found->value,
                    "%s in '%s': service '%s' has no 'port' of its own",
                    yaml_text_quote(found->reader->arena, found->word), found->key,
                    found->reader->scenario->nodes[process].name);
    return false;
}

static bool check_node(const struct found *found, const char *prefix)
{
    struct reader *reader = found->reader;
    const char *rest = found->word + strlen(prefix);
    const char *name = arena_copy(reader->arena, rest, strcspn(rest, ")"));
    if (reader->broken & SECTION_NODES) {
        return true;
    }
    uint16_t node = scenario_node_index(reader->scenario, name);
    if (node == NODE_NONE) {
        reader_complain(reader, found->value, "there is no node %s, as in %s%s",
                        yaml_text_quote(reader->arena, name),
                        yaml_text_quote(reader->arena, found->word),
                        target_suggest(reader, name, reader->scenario->process_count));
        return false;
    }
    return prefix != port_of || !is_portless(reader, node) || complain_about_port(found, node);
}

static bool check_word(const struct found *found)
{
    for (size_t i = 0; i < OWN_WORDS; i++) {
        if ((own_words[i].allowed & found->allowed) && text_equal(found->word, own_words[i].word)) {
            bool wants_port = i == 0;
            uint16_t process = found->reader->process;
            return !wants_port || !is_portless(found->reader, process) ||
                   complain_about_port(found, process);
        }
    }
    /* It is not among own_words: few scenarios have it, and a "$CA" is the user's own. */
    if ((found->allowed & (SUBSTITUTE_PROCESS | SUBSTITUTE_DIR)) &&
        text_equal(found->word, "$(ca)")) {
        found->reader->wants_ca = found->value;
        return true;
    }
    if (found->allowed & SUBSTITUTE_PROCESS) {
        if (text_has_prefix(found->word, port_of)) {
            return check_node(found, port_of);
        }
        if (text_has_prefix(found->word, address_of)) {
            return check_node(found, address_of);
        }
    }
    reader_complain(found->reader, found->value, "unknown substitution %s in '%s'%s",
                    yaml_text_quote(found->reader->arena, found->word), found->key, advise(found));
    return false;
}

/* ---- "$PORT", as shells write it ---- */

/* A variable of that form in a text. */
struct variable {
    char name[SHOWN_MAX]; /* "PORT" */
    char word[SHOWN_MAX]; /* "$PORT" or "${PORT}" */
    bool has_braces;
};

/* at: a "$". False if no name follows, or one that is too long for any of ours. */
static bool read_variable(const char *at, struct variable *ret)
{
    ret->has_braces = at[1] == '{';
    const char *name = at + (ret->has_braces ? 2 : 1);
    size_t length = strspn(name, ret->has_braces ? BRACED : LETTERS);
    size_t whole = (size_t)(name - at) + length + ret->has_braces;
    if (length == 0 || whole >= SHOWN_MAX || (ret->has_braces && name[length] != '}')) {
        return false;
    }
    (void)snprintf(ret->name, sizeof(ret->name), "%.*s", (int)length, name);
    (void)snprintf(ret->word, sizeof(ret->word), "%.*s", (int)whole, at);
    return true;
}

/* "$(port)" of "PORT", "$(port.db)" of "port.db"; nullptr: nothing here is called so. */
static const char *own_word(const struct found *found, const char *name)
{
    size_t length = strlen(name);
    for (size_t i = 0; i < OWN_WORDS; i++) {
        const char *own = own_words[i].word;
        if ((own_words[i].allowed & found->allowed) && strlen(own) == length + strlen("$()") &&
            strncasecmp(own + strlen("$("), name, length) == 0) {
            return own;
        }
    }
    const char *dot = strchr(name, '.');
    bool is_of_node = (found->allowed & SUBSTITUTE_PROCESS) && dot != nullptr &&
                      (text_has_prefix(name, "port.") || text_has_prefix(name, "address.")) &&
                      scenario_node_index(found->reader->scenario, dot + 1) != NODE_NONE;
    return is_of_node ? arena_printf(found->reader->arena, "$(%s)", name) : nullptr;
}

/* The node or service that is being read, as it was written; nullptr: it is none. */
static const struct yaml_value *process_value(const struct reader *reader)
{
    if (reader->process == NODE_NONE) {
        return nullptr;
    }
    size_t node_count = reader->scenario->node_count;
    bool is_service = reader->process >= node_count;
    const struct yaml_value *list = yaml_value_as_list(
        reader->arena, yaml_value_get(reader->root, is_service ? "services" : "nodes"));
    return list->items[reader->process - (is_service ? node_count : 0)];
}

/* Is there a shell among the words, or a script of one? */
static bool has_shell(const struct yaml_value *command)
{
    for (size_t i = 0; i < command->count; i++) {
        const char *word = command->items[i]->kind == VALUE_SCALAR ? command->items[i]->text : "";
        size_t length = strlen(word);
        if (length >= 2 && text_equal(word + length - 2, "sh")) {
            return true;
        }
    }
    return false;
}

/* May the program itself replace the variable? A shell does. Others may replace "${PORT}", if
   the variable is in the environment or set by a word like PORT=1. */
static bool may_be_replaced(const struct found *found, const struct variable *variable)
{
    const struct yaml_value *process = process_value(found->reader);
    const struct yaml_value *env = process != nullptr ? yaml_value_get(process, "env") : nullptr;
    const struct yaml_value *command =
        process != nullptr ? yaml_value_get(process, "command") : nullptr;
    const char *setting = arena_printf(found->reader->arena, "%s=", variable->name);
    bool is_set = false;
    bool is_argument = false;
    for (size_t i = 0; env != nullptr && env->kind == VALUE_MAP && i < env->count; i++) {
        is_set = is_set || (env->pairs[i].value != found->value &&
                            text_equal(env->pairs[i].key->text, variable->name));
    }
    for (size_t i = 0; command != nullptr && command->kind == VALUE_LIST && i < command->count;
         i++) {
        const struct yaml_value *word = command->items[i];
        is_argument = is_argument || word == found->value;
        is_set = is_set || (word->kind == VALUE_SCALAR && text_has_prefix(word->text, setting));
    }
    return is_set && (!is_argument || variable->has_braces || has_shell(command));
}

/* Complains where $(port) was meant, not the text as it stands. That is left alone in programs and
   scripts, which are longer than a word and have variables of their own; in a body "$request" may
   be one of GraphQL, and whoever writes $(request) beside "${request}" knows the difference. */
static bool check_variables(const struct found *found)
{
    const char *text = found->value->text;
    bool is_body = (found->allowed & SUBSTITUTE_REQUEST) != 0;
    bool is_word =
        strnlen(text, WORD_MAX) < WORD_MAX && text[strcspn(text, " \t\r\n'\"`;()|&<>*\\")] == '\0';
    if (is_body ? strstr(text, "$(request)") != nullptr : !is_word) {
        return true;
    }
    for (const char *at = strchr(text, '$'); at != nullptr; at = strchr(at + 1, '$')) {
        struct variable variable;
        const char *own = read_variable(at, &variable) ? own_word(found, variable.name) : nullptr;
        if (own == nullptr) {
            continue;
        }
        if (is_body ? variable.has_braces || text_equal(text, variable.word)
                    : !may_be_replaced(found, &variable)) {
            reader_complain(found->reader, found->value,
                            "%s in '%s' is not replaced (did you mean %s?)",
                            yaml_text_quote(found->reader->arena, variable.word), found->key, own);
            return false;
        }
    }
    return true;
}

/* "{{request}}" is what other tools replace. */
static bool check_templates(const struct found *found)
{
    const char *at = strstr(found->value->text, "{{");
    const char *end = at != nullptr ? strstr(at, "}}") : nullptr;
    if (end == nullptr || end - at > SHOWN_MAX) {
        return true;
    }
    const char *name = arena_copy(found->reader->arena, at + 2, (size_t)(end - at) - 2);
    for (size_t i = 0; i < OWN_WORDS; i++) {
        const char *word = own_words[i].word;
        size_t length = strlen(word) - 3; /* without "$(" and ")" */
        const char *own = arena_copy(found->reader->arena, word + 2, length);
        if ((own_words[i].allowed & found->allowed) && typed_is_word(name, own)) {
            reader_complain(found->reader, found->value,
                            "'{{%s}}' in '%s' is not replaced (did you mean %s?)", own, found->key,
                            word);
            return false;
        }
    }
    return true;
}

bool substitutions_check(struct reader *reader, const struct yaml_value *value, const char *key,
                         unsigned allowed)
{
    struct found found = {.reader = reader, .value = value, .key = key, .allowed = allowed};
    for (const char *at = strstr(value->text, "$("); at != nullptr; at = strstr(at + 2, "$(")) {
        const char *end = strchr(at, ')');
        size_t length = end != nullptr ? (size_t)(end - at) + 1 : strlen(at);
        found.word = arena_copy(reader->arena, at, length < SHOWN_MAX ? length : SHOWN_MAX);
        if (!check_word(&found)) {
            return false;
        }
    }
    return allowed == SUBSTITUTE_NOTHING || (check_templates(&found) && check_variables(&found));
}
