/* What was meant by a word that is none here: a synonym, a slip of the fingers, or else all that
   there is. Private to the scenario room. */
#ifndef BASCULE_SCENARIO_READ_MEANT_H
#define BASCULE_SCENARIO_READ_MEANT_H

#include <stddef.h>

struct reader;
struct yaml_value;

/* " (did you mean 'kill'?)", else " (there are kill, pause and restart)". also: for each word what
   people say for it, with blanks between; nullptr where there is no such list. */
const char *meant_word(struct reader *reader, const char *typed, const char *const *words,
                       const char *const *also, size_t count);

/* The same for the keys of a mapping, which may also belong elsewhere: ": write traffic: {rate:
   100/s}". where: as complaints call the mapping. */
const char *meant_key(struct reader *reader, const char *where, const char *typed,
                      const char *const *words, const char *const *also, size_t count);

/* Of a key that is one, but not of this variant: ": write ..." or "". */
const char *meant_elsewhere(struct reader *reader, const char *where, const char *typed);

/* Of a value that should be a mapping, and is none: ": write {path: /api/health}". */
const char *meant_mapping(struct reader *reader, const char *where, const struct yaml_value *value);

#endif
