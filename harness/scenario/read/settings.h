/* Mappings that are read by the rows of a table (scenario/setting.h). Unknown, missing and wrongly
   typed keys are complained about, all of them, each at its place. A reader leaves the target alone
   where the value is wrong. */
#ifndef BASCULE_SCENARIO_READ_SETTINGS_H
#define BASCULE_SCENARIO_READ_SETTINGS_H

#include "base/error.h"
#include "scenario/read/yaml_value.h"
#include "scenario/setting.h"

#include <stddef.h>
#include <stdint.h>

#define SECTION_KEYS_MAX 48

struct section {
    const char *where; /* "'client'", "a request"; nullptr for the file itself */
    const struct setting *keys;
    unsigned variant; /* one bit, or several where it is not known; 0: the table has no variants */
    const char *variant_name; /* "profile 'none'" */
    const char *free_prefix;  /* keys that begin so are not looked at; nullptr: none */
    bool first;               /* only the settings that are read first are looked at */
};

/* False if value is no mapping. Mistakes inside it are complained about and do not make it
   false. */
bool read_settings(struct reader *reader, const struct section *section,
                   const struct yaml_value *value, void *ret);

/* Complaints. A value with an explicit tag is complained about once, elsewhere; so is the same
   mistake reached twice through an alias. Every call counts as a mistake all the same. */
[[gnu::format(printf, 3, 4)]]
void reader_complain(struct reader *reader, const struct yaml_value *value, const char *format,
                     ...);
[[gnu::format(printf, 3, 4)]]
void reader_complain_at(struct reader *reader, struct source_at at, const char *format, ...);
/* "'rate' must be a rate like 200/s, not 'fast'" */
void reader_mismatch(struct reader *reader, const struct yaml_value *value, const char *key,
                     const char *expected);
/* " (did you mean 'kill'?)", or "" if nothing is near; not for long lists. */
const char *reader_suggest(struct reader *reader, const char *word, const char *const *words,
                           size_t count);

/* Values of the usual types, into what scenario/setting.h says of them. */
SETTING_READER(read_text);
SETTING_READER(read_duration);
SETTING_READER(read_count);
SETTING_READER(read_ratio);
SETTING_READER(read_size);
SETTING_READER(read_byte_rate);
SETTING_READER(read_bool);
SETTING_READER(read_path);    /* "/", printable ASCII without blanks */
SETTING_READER(read_command); /* a program and its arguments */
SETTING_READER(read_url);
SETTING_READER(read_mapping);
/* Nothing but true, which need not be kept. */
SETTING_READER(read_true);
/* Looks at nothing; for keys that are read elsewhere. */
SETTING_READER(read_elsewhere);

/* The same, for values that are in no table. False after a complaint. */
bool reader_take_text(struct reader *reader, const struct yaml_value *value, const char *key,
                      const char **ret);
bool reader_take_count(struct reader *reader, const struct setting *setting,
                       const struct yaml_value *value, int64_t *ret);
/* The index of the word that value is. */
bool reader_take_word(struct reader *reader, const struct yaml_value *value, const char *key,
                      const char *const *words, size_t count, size_t *ret);
/* True for a list of at most max items. What is none becomes the list that is meant: "gate" is
   [gate]. */
bool reader_take_list(struct reader *reader, const struct yaml_value **value, const char *key,
                      const char *expected, size_t max);

#endif
