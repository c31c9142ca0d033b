/* The report of a scenario, schema bascule/report/1 (schemas/report.schema.json); it computes no
   figure of its own but the pooled summary, which core/verdict.h gives. */
#ifndef BASCULE_REPORT_JSON_REPORT_JSON_H
#define BASCULE_REPORT_JSON_REPORT_JSON_H

#include "base/error.h"
#include "core/verdict/verdict.h"
#include "report/json/environment.h"

#include <jansson.h>

/* The caller's own, without its digest. logs: the folder with the run's logs, nullptr if there is
   none. is_brief: as report_run_value has it, for a terminal, which draws nothing. */
json_t *report_json_value(const struct scenario_result *result,
                          const struct environment *environment, const char *logs, bool is_brief);

/* Written atomically, and sealed with its digest. */
int report_json_write(const char *path, const struct scenario_result *result,
                      const struct environment *environment, const char *logs,
                      struct error *reterr);
/* The same of a report without a digest, which it takes over. */
int report_json_seal(const char *path, json_t *report, struct error *reterr);

#endif
