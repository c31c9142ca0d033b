/* The sentences about a register. */
#ifndef BASCULE_CORE_VERDICT_REGISTER_H
#define BASCULE_CORE_VERDICT_REGISTER_H

#include "core/verdict/parts.h"

/* Tells of one case behind a figure above 0, or why there is no figure. nullptr: there is nothing
   to tell, or the metric is none of the register's. */
const char *verdict_register_text(const struct review *review, enum metric metric);
/* Says why not all could be counted. nullptr: the metric is none of the register's. */
const char *verdict_register_why_unseen(const struct review *review, enum metric metric);
/* Who writes `register` asks its questions, also without bounds. These two return nullptr unless
   one that is not bounded went unanswered, or was answered badly. */
const char *verdict_register_unmeasured(const struct review *review);
const char *verdict_register_harm(const struct review *review);
/* Names the nodes that `lost` says nothing of. */
void verdict_register_notes(struct arena *arena, struct run_result *run);

#endif
