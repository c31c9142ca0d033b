/* The first line of an answer of HTTP/1, as those see it who only watch bytes pass. */
#ifndef BASCULE_BASE_STATUS_LINE_H
#define BASCULE_BASE_STATUS_LINE_H

#include <stddef.h>
#include <stdint.h>

#define STATUS_LINE_BYTES (sizeof "HTTP/1.1 200" - 1) /* that have to be seen */

/* Returns the status of the answer that the bytes begin; 0 if they begin none. */
uint16_t status_line_read(const char *bytes, size_t size);

#endif
