/* Reads the reports that `bascule compare` and `bascule history` are given, files or folders,
   into one archive. */
#include "cli/archives.h"

#include "base/utf8.h"
#include "cli/run/report_files.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

bool archives_read(struct archive *ret, struct arena *arena, const char *const *paths,
                   size_t path_count)
{
    struct files files;

    *ret = (struct archive){.count = 0};
    bool good = report_files_find(&files, arena, paths, path_count, false);
    for (size_t i = 0; i < files.count; i++) {
        struct error error = {.text = ""};
        if (archive_add(ret, arena, files.paths[i], &error) < 0) {
            (void)fprintf(stderr, "%s\n", utf8_printable(arena, error.text));
            good = false;
        }
    }
    return good;
}

bool archives_may_print_utf8(void)
{
    static const char *const variables[] = {"LC_ALL", "LC_CTYPE", "LANG"};

    for (size_t i = 0; i < sizeof(variables) / sizeof(variables[0]); i++) {
        const char *value = getenv(variables[i]);
        if (value != nullptr && value[0] != '\0') {
            return strcasestr(value, "utf-8") != nullptr || strcasestr(value, "utf8") != nullptr;
        }
    }
    return false;
}
