/* The tables of the scenario language, as the program has them, for its manual and its JSON
   Schemas. */
#ifndef BASCULE_TOOLS_TABLES_H
#define BASCULE_TOOLS_TABLES_H

#include "base/arena.h"

#include <jansson.h>
#include <stdio.h>

/* Writes the Markdown table of that name. False if there is none. */
bool tables_markdown(struct arena *arena, const char *name, FILE *out);

/* The members of a JSON Schema that come from the table of that name. nullptr: there is none. */
json_t *tables_json(const char *name);

/* The same of the options of the command line: "options of run", "completion". */
bool tables_options(struct arena *arena, const char *name, FILE *out);

#endif
