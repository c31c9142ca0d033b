/* A key of the scenario language and all that is known of it, as one row of a table:

     KEY("backlog", COUNT, backlog, .min = 1, .max = 65535, .about = "connections that wait ..."),

   Reader, writer, reports, `bascule schema scenario` and the manual loop over such rows, so that a
   key is told in one place. Tables end with a row without a key. */
#ifndef BASCULE_SCENARIO_SETTING_H
#define BASCULE_SCENARIO_SETTING_H

#include <stddef.h>
#include <stdint.h>

struct reader;
struct setting;
struct yaml_value;
struct yaml_writer;

/* Converts value into *target, or complains. */
#define SETTING_READER(name)                                                                       \
    void name(struct reader *reader, const struct setting *setting,                                \
              const struct yaml_value *value, void *target)
/* Writes what the target holds behind its key, or nothing: then the key is left out. */
#define SETTING_WRITER(name) void name(struct yaml_writer *yaml, const void *target)

/* What the value is in the file, and in the struct. */
enum setting_type {
    SETTING_OWN,       /* like no other: it has a reader and a writer of its own */
    SETTING_DURATION,  /* nanos */
    SETTING_SECONDS,   /* nanos, whole seconds; 0: none */
    SETTING_COUNT,     /* uint32_t */
    SETTING_RATIO,     /* uint32_t, parts per million */
    SETTING_RATE,      /* uint64_t, millionths a second */
    SETTING_SIZE,      /* uint64_t, bytes */
    SETTING_BYTE_RATE, /* uint64_t, bytes a second */
    SETTING_BOOL,      /* bool: true and false, or the first and the second of the words */
    SETTING_WORD,      /* an enum, by its words */
    SETTING_TEXT,      /* const char *; nullptr: none */
    SETTING_PATH,      /* const char *, of a request; nullptr: none */
    SETTING_TEXTS,     /* const char *const *, and their number, a size_t, right behind it */
    SETTING_FLAGS,     /* unsigned: a list of the words, each of which is a bit */
    SETTING_COMMAND,   /* struct command_line */
    SETTING_URL,       /* struct scenario_url */
    SETTING_MAP,       /* a mapping with keys of its own */
};

struct setting {
    const char *key;
    SETTING_READER((*read));  /* nullptr: as its type is read */
    SETTING_WRITER((*write)); /* nullptr: as its type is written */
    enum setting_type type;
    unsigned substitutes;     /* SUBSTITUTE_...: the "$(...)" that a path or a command may hold */
    size_t offset;            /* of the target in the struct that is read into */
    int64_t min;              /* of counts, durations (ns), ratios (ppm), sizes (bytes) */
    int64_t max;              /* 0: the greatest that the reader knows */
    const char *const *words; /* and a nullptr after them */
    unsigned only;            /* bits of the variants that take the key; 0: all do */
    bool required;
    bool is_literal; /* SETTING_COMMAND: "$(" means nothing to us in it */
    bool first;      /* it is read before the others of all nodes, which may speak of it */
    const struct setting *parts; /* SETTING_MAP: its keys; their offsets count from its own */
    size_t enabled;   /* SETTING_MAP that the word `none` puts off: where its bool stands; else 0 */
    const char *form; /* what it looks like, where the type does not say it: "list of text" */
    const char *definition; /* of SETTING_OWN in the JSON Schema; nullptr: it has the key's name */
    const char *about;      /* one sentence for people, with `code` in it */
};

/* Rows of the tables: a value of a type, a mapping, and what is like no other. */
#define SETTING(struct_type, word, kind, member, ...)                                              \
    {.key = (word), .type = SETTING_##kind, .offset = offsetof(struct_type, member), __VA_ARGS__}
#define SETTING_OF_PARTS(word, keys, ...)                                                          \
    {.key = (word), .type = SETTING_MAP, .parts = (keys), __VA_ARGS__}
#define SETTING_LIKE_NONE(word, ...) {.key = (word), __VA_ARGS__}

#endif
