/* The members of a line of the journal. The time comes first, so each other one begins with its
   comma. */
#ifndef BASCULE_REPORT_JSON_JOURNAL_MEMBER_H
#define BASCULE_REPORT_JSON_JOURNAL_MEMBER_H

#include "base/nanos.h"
#include "base/text.h"

#define MEMBER_STRING_MAX 4096 /* bytes; longer ones are cut */

void member_begin_line(struct text *line, nanos at);
void member_add_name(struct text *line, const char *name);
void member_add_number(struct text *line, const char *name, uint64_t number);
/* `none` is the value that stands for "not there". */
void member_add_index(struct text *line, const char *name, uint32_t index, uint32_t none);
void member_add_time(struct text *line, const char *name, nanos time);
void member_add_bool(struct text *line, const char *name, bool value);
/* For the words of our own lists, which need no escaping. */
void member_add_word(struct text *line, const char *name, const char *word);
void member_add_string(struct text *line, const char *name, const char *string);
void member_add_hash(struct text *line, const char *name, uint64_t hash);

#endif
