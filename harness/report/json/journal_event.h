/* One event of the journal as one JSON line, and the digest of all these lines. They are made
   without a library, since there may be millions. */
#ifndef BASCULE_REPORT_JSON_JOURNAL_EVENT_H
#define BASCULE_REPORT_JSON_JOURNAL_EVENT_H

#include "base/arena.h"
#include "base/text.h"
#include "core/journal/journal.h"
#include "report/json/journal_member.h"
#include "scenario/scenario.h"

#define JOURNAL_EVENT_BYTES_MAX (6 * MEMBER_STRING_MAX + 1024) /* of a line at most */

/* Adds the line, its line break included. */
void journal_event_add(struct text *line, const struct scenario *scenario,
                       const struct event *event);

/* Runs whose journals have the same digest are the same, event by event. */
uint64_t journal_event_digest(struct arena *scratch, const struct scenario *scenario,
                              const struct journal *journal);

#endif
