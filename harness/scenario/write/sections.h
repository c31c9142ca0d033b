/* The sections of a scenario as YAML, one function each. Private to the scenario room. */
#ifndef BASCULE_SCENARIO_WRITE_SECTIONS_H
#define BASCULE_SCENARIO_WRITE_SECTIONS_H

#include "scenario/scenario.h"
#include "scenario/write/yaml_writer.h"

void write_nodes(struct yaml_writer *yaml, const struct scenario *scenario);
void write_services(struct yaml_writer *yaml, const struct scenario *scenario);
void write_client(struct yaml_writer *yaml, const struct scenario *scenario);
void write_traffic(struct yaml_writer *yaml, const struct scenario *scenario);
/* comments: one line a fault, nullptr entries or nullptr: none. */
void write_faults(struct yaml_writer *yaml, const struct scenario *scenario,
                  const char *const *comments);
/* The expectations of one fault, or of the scenario (FAULT_NONE), as the entries of a mapping. */
void write_expectations(struct yaml_writer *yaml, const struct scenario *scenario, uint32_t fault);

#endif
