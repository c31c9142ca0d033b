/* When could an answer have been broken off: by a kill, a reset, an exit, a silence or an
   operation? What that means for the answer is said in cut.c. */
#ifndef BASCULE_CORE_MEASURE_ANSWERS_BREAKS_H
#define BASCULE_CORE_MEASURE_ANSWERS_BREAKS_H

#include "core/measure/parts.h"

/* A walk through the run, from answer to answer. */
struct breaks;

struct breaks *measure_breaks_new(const struct measure_state *m);

/* Takes the answers in the order of their ends. Returns SERVICE_RIGHT if nothing can have cut that
   one. If nobody knows who served it, nobody knows whether it was cut. */
enum service measure_breaks_judge(struct breaks *breaks, const struct event *end, bool is_short);

/* Was its own node killed, or did that exit, while the answer was under way? */
bool measure_breaks_has_outlived_node(const struct breaks *breaks, const struct event *end);

/* Nobody knows whom an operation ends, or when. */
bool measure_breaks_is_in_operation(const struct breaks *breaks, const struct event *end);

/* A node that has fallen silent ends no answer, so whoever waited for the rest has given it up. */
bool measure_breaks_ended_in_silence(const struct breaks *breaks, const struct event *end);

#endif
