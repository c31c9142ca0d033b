/* YAML text that grows in an arena: keys, and values in their shortest exact form. It refuses to
   know what a scenario is. Private to the scenario room. */
#ifndef BASCULE_SCENARIO_WRITE_YAML_WRITER_H
#define BASCULE_SCENARIO_WRITE_YAML_WRITER_H

#include "base/arena.h"
#include "base/nanos.h"
#include "scenario/setting.h"

#include <stddef.h>
#include <stdint.h>

struct yaml_writer {
    struct arena *arena;
    char *data; /* always NUL-terminated */
    size_t length;
    size_t capacity;
    unsigned flow;   /* open { and [ */
    unsigned indent; /* of keys outside of them, in blanks */
};

void yaml_writer_init(struct yaml_writer *yaml, struct arena *arena);
/* Takes back what is behind that length. */
void yaml_writer_cut(struct yaml_writer *yaml, size_t length);
void write_bytes(struct yaml_writer *yaml, const char *bytes, size_t length);
void write_bare(struct yaml_writer *yaml, const char *text);
/* Short pieces only, nothing of the user's. */
[[gnu::format(printf, 2, 3)]]
void write_format(struct yaml_writer *yaml, const char *format, ...);

/* "{" or "[" in place of a value, and its end. */
void write_open(struct yaml_writer *yaml, const char *bracket);
void write_close(struct yaml_writer *yaml, const char *bracket);
/* Before each item of a [list], on the line or ... */
void write_item(struct yaml_writer *yaml);
/* ... on a line of its own, below the key. */
void write_line_item(struct yaml_writer *yaml);
/* Begins an entry: on a line of its own, inside { } after a comma. */
void write_key(struct yaml_writer *yaml, const char *key);
/* The same where the entries of a block follow, deeper by 2 blanks, until it is ended. */
void write_begin(struct yaml_writer *yaml, const char *key);
void write_end(struct yaml_writer *yaml);

/* Values. Text is quoted where YAML would read something else without. */
void write_text(struct yaml_writer *yaml, const char *text);
/* A [list] of them. */
void write_texts(struct yaml_writer *yaml, const char *const *texts, size_t count);
/* JSON, which is YAML but for what is invisible in its texts. */
void write_json(struct yaml_writer *yaml, const char *json);
/* The same as text, folded into several lines where it is long and has blanks to break at. */
void write_prose(struct yaml_writer *yaml, const char *text);
void write_duration(struct yaml_writer *yaml, nanos duration);
void write_ratio(struct yaml_writer *yaml, uint32_t ppm);
void write_size(struct yaml_writer *yaml, uint64_t bytes);
void write_rate(struct yaml_writer *yaml, uint64_t micro);

/* What stands behind the key: nothing where there is no value, and of a mapping. */
void write_value(struct yaml_writer *yaml, const struct setting *setting, const void *target);

/* Those members of *value that are required, or not as in *defaults. */
void write_settings(struct yaml_writer *yaml, const struct setting *settings, const void *value,
                    const void *defaults);

/* The same as a mapping under that key; nothing at all where nothing differs. */
void write_mapping(struct yaml_writer *yaml, const char *key, const struct setting *settings,
                   const void *value, const void *defaults);

#endif
