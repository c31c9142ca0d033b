/* A YAML document as a tree in which every value knows its place; it refuses to know libyaml and
   the words of a scenario. All of it lives in one arena. Values reached through aliases are shared,
   so a tree is read-only once built. */
#ifndef BASCULE_SCENARIO_READ_YAML_VALUE_H
#define BASCULE_SCENARIO_READ_YAML_VALUE_H

#include "base/arena.h"
#include "base/error.h"

#include <stddef.h>
#include <stdint.h>

enum value_kind {
    VALUE_SCALAR,
    VALUE_LIST,
    VALUE_MAP,
};

enum value_style {
    VALUE_PLAIN,
    VALUE_QUOTED,
    VALUE_BLOCK, /* | or > */
};

struct yaml_value;

struct yaml_pair {
    const struct yaml_value *key; /* a scalar */
    const struct yaml_value *value;
};

struct yaml_value {
    enum value_kind kind;
    enum value_style style; /* of a scalar */
    struct source_at at;
    const char *text; /* of a scalar; without NULs */
    const char *tag;  /* as one would write it ("!!str"), nullptr if none was given */
    const struct yaml_value *const *items;
    const struct yaml_pair *pairs; /* without duplicates, merge keys resolved */
    size_t count;                  /* of items or pairs */
    uint32_t size; /* values in it, itself included, aliases expanded; 0 while it is being built */
    uint32_t height; /* levels in it: 1 for a scalar */
    const struct yaml_value *next_tagged;
};

/* The type of a scalar by the core rules of YAML 1.2; 010 is text here, being read differently by
   different readers. */
enum core_type {
    CORE_TEXT,
    CORE_NULL,
    CORE_BOOL,
    CORE_INT,
    CORE_FLOAT,
};

enum core_type yaml_value_type(const struct yaml_value *scalar);
/* The same for readers that want no text: what it would be without the quotes that it may have. */
enum core_type yaml_value_type_unquoted(const struct yaml_value *scalar);
bool yaml_value_is_null(const struct yaml_value *value);
bool yaml_value_is_text(const struct yaml_value *value);

/* Of a CORE_INT: 0x1F or 0o17? */
bool yaml_value_is_based(const struct yaml_value *scalar);
/* The value of a CORE_INT; false if it is beyond 64 bits (or negative, for the unsigned one). */
bool yaml_value_int(const struct yaml_value *scalar, int64_t *ret);
bool yaml_value_unsigned(const struct yaml_value *scalar, uint64_t *ret);
/* Of a CORE_BOOL. */
bool yaml_value_bool(const struct yaml_value *scalar);
/* Where nothing but a truth is wanted "yes", "off" and 0 are one, too, quoted or not. False for
   what is none. */
bool yaml_value_truth(const struct yaml_value *value, bool *ret);

/* A list as it is; anything else as the list that is meant: of itself, or of the words that commas
   part. */
const struct yaml_value *yaml_value_as_list(struct arena *arena, const struct yaml_value *value);

/* nullptr if it is no map, or has no such key, nor one that is the same word in other letters. */
const struct yaml_pair *yaml_value_pair(const struct yaml_value *map, const char *key);
const struct yaml_value *yaml_value_get(const struct yaml_value *map, const char *key);

/* How a complaint speaks of a value: "a list", "'abc'", "the number 5"; long texts are clipped,
   control characters shown. */
const char *yaml_value_describe(struct arena *arena, const struct yaml_value *value);
const char *yaml_text_quote(struct arena *arena, const char *text);

#endif
