/* The writes and reads around the stalest read of a run, as JSON. */
#ifndef BASCULE_REPORT_JSON_REPORT_REGISTER_H
#define BASCULE_REPORT_JSON_REPORT_REGISTER_H

#include "report/json/value.h"

json_t *report_register_value(const struct scenario *scenario,
                              const struct register_measurement *seen);
/* Returns the word for what is the value of no request, else nullptr. */
const char *report_register_word(uint32_t value);

#endif
