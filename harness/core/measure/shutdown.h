/* When did a program cease to serve that was told to end, and when did it serve again? The harness
   asks it every 50 ms:

     signal     last right answer  refusal   exit     started   ready   right answer
       │ serves on, and drains │      │        │         │        │ 503      │
       ├─────── impaired ──────┼──────────────── unable ─────────────────────┤ able
                                      ^ onset                                ^ cleared

   docs/metrics.md, "Able, impaired, unable" and "Faults". */
#ifndef BASCULE_CORE_MEASURE_SHUTDOWN_H
#define BASCULE_CORE_MEASURE_SHUTDOWN_H

#include "core/measure/parts.h"

/* From the start of one question to the next (world/ability.h). */
#define MEASURE_SHUTDOWN_ASKED_NS (50 * NANOS_PER_MS)

/* Was the node asked since then? Stubs never are, and journals of earlier releases hold no
   questions. */
bool measure_shutdown_since(const struct measure_state *m, uint16_t node, nanos from);

/* When did the node first refuse a question or a request after the signal, break it off, answer it
   wrong, or let it wait for longer than `slow`? The start of that request counts; if it was under
   way at the signal, the moment at which it broke off. At the latest it is the exit. */
nanos measure_shutdown_onset(const struct measure_state *m, uint16_t node, nanos signal,
                             nanos exit);

/* Since when was the node unable? Since its last right answer between signal and exit, or since the
   signal if there was none. NANOS_NEVER if it serves on. */
nanos measure_shutdown_unable(const struct measure_state *m, uint16_t node, nanos signal,
                              nanos exit);

/* When had the node given its first right answer since it was down? NANOS_NEVER if it gave none,
   and `ready` if nobody asked. */
nanos measure_shutdown_able(const struct measure_state *m, uint16_t node, nanos down, nanos ready);

/* Had the node been told to end before that time, and not ended until after it? Then it may answer
   on the connections that it has, although it counts as unable. */
bool measure_shutdown_lingers(const struct measure_state *m, uint16_t node, nanos from, nanos to);

/* Had it moreover refused the latest question by then, or left it waiting? */
bool measure_shutdown_has_closed(const struct measure_state *m, uint16_t node, nanos from,
                                 nanos to);

#endif
