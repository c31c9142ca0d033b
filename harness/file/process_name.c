/* Reads the name of a process from /proc. */
#include "file/process_name.h"

#include <stdio.h>
#include <string.h>

void process_name_read(pid_t pid, char *name, int size)
{
    char path[sizeof "/proc/-2147483648/comm"];

    (void)snprintf(path, sizeof path, "/proc/%d/comm", (int)pid);
    FILE *file = fopen(path, "re");
    if (file == nullptr) {
        return;
    }
    if (fgets(name, size, file) != nullptr) {
        name[strcspn(name, "\n")] = '\0';
    }
    (void)fclose(file);
}
