/* Reads the members `causes` and `cure` of a report, which are there only if something was
   found. */
#ifndef BASCULE_REPORT_DOCUMENT_DIAGNOSIS_H
#define BASCULE_REPORT_DOCUMENT_DIAGNOSIS_H

#include "report/document/document.h"

struct place;

struct diagnosis diagnosis_read(const struct place *top);
/* Of what report_causes_text wrote. */
struct diagnosis diagnosis_of_text(struct arena *arena, const char *text);

#endif
