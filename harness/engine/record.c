/* Events for the journal. */
#include "engine/parts.h"

void engine_record(struct engine *engine, struct event event)
{
    if ((event.kind == EVENT_FAULT_APPLIED || event.kind == EVENT_FAULT_CLEARED) &&
        event.at < engine->traffic_end) {
        engine->faults_changed_at = event.at;
    }
    journal_append(engine->settings->journal, event);
    if (engine->cues != nullptr) {
        engine_cues_see(engine, &event);
    }
}

void engine_record_phase(struct engine *engine, nanos at, enum phase phase)
{
    engine_record(engine, (struct event){.at = at,
                                         .node = NODE_NONE,
                                         .kind = EVENT_PHASE,
                                         .phase = {.phase = (uint8_t)phase}});
}

void engine_record_problem(struct engine *engine, nanos at, uint16_t node, enum reason reason,
                           const char *text)
{
    engine_record(engine, (struct event){.at = at,
                                         .node = node,
                                         .kind = EVENT_PROBLEM,
                                         .problem = {.text = text, .reason = (uint8_t)reason}});
}
