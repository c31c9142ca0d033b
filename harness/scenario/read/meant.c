/* Finds what somebody meant who wrote a word that does not exist, for the end of a complaint.
   Synonyms of faults and metrics stand in their rows (scenario/fault_kinds.def, metrics.def), those
   of keys in meant_keys.def. */
#include "scenario/read/meant.h"

#include "base/text.h"
#include "scenario/names.h"
#include "scenario/read/reader.h"
#include "scenario/read/typed.h"

#include <ctype.h>
#include <string.h>

#define LIST_BYTES_MAX 310
#define QUOTED_MAX     40 /* bytes of one word in a list */

static const struct {
    const char *where;
    const char *words;
    const char *write;
} keys[] = {
#define MEANT(where, words, write) {(where), (words), (write)},
#include "scenario/read/meant_keys.def"
#undef MEANT
};

/* One more word of a list; false once it is full. */
static bool add_word(struct text *list, const char *word, const char *quote)
{
    if (list->length + strlen(word) + strlen(", ...") + 2 >= list->capacity) {
        text_add(list, ", ...");
        return false;
    }
    text_printf(list, "%s%s%s%s", list->length > 0 ? ", " : "", quote, word, quote);
    return true;
}

static const char *all_words(struct arena *arena, const char *const *words, size_t count)
{
    char buffer[LIST_BYTES_MAX];
    struct text list;
    text_init(&list, buffer, sizeof(buffer));
    for (size_t i = 0; i < count && add_word(&list, words[i], ""); i++) {
    }
    return count == 0
               ? ""
               : arena_printf(arena, " (there %s %s)", count == 1 ? "is only" : "are", buffer);
}

static const char *synonyms(struct arena *arena, const char *typed, const char *const *words,
                            const char *const *also, size_t count)
{
    char buffer[LIST_BYTES_MAX];
    struct text list;
    text_init(&list, buffer, sizeof(buffer));
    for (size_t i = 0; also != nullptr && i < count; i++) {
        if (typed_is_among(typed, also[i]) && !add_word(&list, words[i], "'")) {
            break;
        }
    }
    return list.length == 0 ? nullptr : arena_printf(arena, " (did you mean %s?)", buffer);
}

const char *meant_word(struct reader *reader, const char *typed, const char *const *words,
                       const char *const *also, size_t count)
{
    if (reader->diagnostics->count == DIAGNOSTICS_MAX) {
        return "";
    }
    const char *known = synonyms(reader->arena, typed, words, also, count);
    if (known != nullptr) {
        return known;
    }
    const char *near = reader_suggest(reader, typed, words, count);
    return near[0] != '\0' ? near : all_words(reader->arena, words, count);
}

/* Faults are called by their kinds, but have their keys in common. */
static const char *general_section(const char *where)
{
    size_t count = 0;
    const char *const *kinds = fault_kind_words(&count);
    for (size_t i = 0; i < count; i++) {
        size_t length = strlen(kinds[i]);
        if (where[0] == '\'' && strncmp(where + 1, kinds[i], length) == 0 &&
            where[length + 1] == '\'') {
            return "a fault";
        }
    }
    return where;
}

/* "at:2s" in {at:2s}, and the 5 of {ratio: 0,5}. */
static const char *slip_of(struct arena *arena, const char *typed)
{
    size_t word = strcspn(typed, ": ");
    if (typed[word] == ':' && typed[word + 1] != ' ' && typed[word + 1] != '\0' && word > 0) {
        return arena_printf(arena, ": a blank must follow the ':'");
    }
    if (typed[0] != '\0' && typed[strspn(typed, "0123456789 %")] == '\0') {
        return ": a ',' parts entries here, so write 0.5 with a point";
    }
    return nullptr;
}

const char *meant_elsewhere(struct reader *reader, const char *where, const char *typed)
{
    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        if ((text_equal(keys[i].where, where) ||
             text_equal(keys[i].where, general_section(where))) &&
            typed_is_among(typed, keys[i].words)) {
            return arena_printf(reader->arena, ": write %s", keys[i].write);
        }
    }
    return "";
}

const char *meant_key(struct reader *reader, const char *where, const char *typed,
                      const char *const *words, const char *const *also, size_t count)
{
    const char *place = general_section(where);
    const char *slip = slip_of(reader->arena, typed);
    if (slip != nullptr) {
        return slip;
    }
    const char *known = synonyms(reader->arena, typed, words, also, count);
    if (known != nullptr) {
        return known;
    }
    if (strcmp(place, "a fault") == 0 && !(reader->broken & SECTION_NODES) &&
        scenario_node_index(reader->scenario, typed) != NODE_NONE) {
        return ": write [primary, backup-1] for several nodes";
    }
    bool is_time = isdigit((unsigned char)typed[0]) || text_has_prefix(typed, "at ");
    if (strcmp(place, "a fault") == 0 && is_time) {
        return ": write {at: 2s, kill: primary}";
    }
    const char *elsewhere = meant_elsewhere(reader, place, typed);
    return elsewhere[0] != '\0' ? elsewhere : meant_word(reader, typed, words, also, count);
}

const char *meant_mapping(struct reader *reader, const char *where, const struct yaml_value *value)
{
    if (value->kind == VALUE_SCALAR) {
        const char *slip = slip_of(reader->arena, value->text);
        if (slip != nullptr && strchr(value->text, ':') != nullptr &&
            strstr(value->text, "://") == nullptr) {
            return slip;
        }
    }
    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        if (keys[i].words[0] == '\0' && strcmp(keys[i].where, where) == 0) {
            return arena_printf(reader->arena, ": write %s", keys[i].write);
        }
    }
    return "";
}
