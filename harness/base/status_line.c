#include "base/status_line.h"

#include <string.h>

#define STATUS_LINE_BYTES (sizeof "HTTP/1.1 200" - 1) /* that have to be seen */

uint16_t status_line_read(const char *bytes, size_t size)
{
    uint16_t status = 0;

    if (size < STATUS_LINE_BYTES || memcmp(bytes, "HTTP/1.", 7) != 0) {
        return 0;
    }
    for (size_t i = STATUS_LINE_BYTES - 3; i < STATUS_LINE_BYTES; i++) {
        if (bytes[i] < '0' || bytes[i] > '9') {
            return 0;
        }
        status = (uint16_t)(status * 10 + bytes[i] - '0');
    }
    return status;
}
