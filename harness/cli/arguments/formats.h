/* The formats of --format: which reports are drawn in after their JSON was written. */
#ifndef BASCULE_CLI_ARGUMENTS_FORMATS_H
#define BASCULE_CLI_ARGUMENTS_FORMATS_H

#include "base/arena.h"
#include "base/error.h"
#include "report/render.h"

#include <stddef.h>

/* The words of --format LIST are "json", which is written anyway, and then by enum
   render_format. */
#define FORMAT_BIT(format) (2U << (format))

/* formats: a FORMAT_BIT of each. From FOLDER/NAME.json, as it stands there now, FOLDER/NAME.html
   and its like. */
int formats_render(unsigned formats, const char *folder, const char *name, struct error *reterr);

/* index.html and index.md of these reports, files in the folder. */
int formats_render_index(unsigned formats, const char *folder, const char *const *files,
                         size_t count, struct error *reterr);

#endif
