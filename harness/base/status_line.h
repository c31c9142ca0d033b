/* The first line of an answer of HTTP/1, as those see it who only watch bytes pass. */
#ifndef BASCULE_BASE_STATUS_LINE_H
#define BASCULE_BASE_STATUS_LINE_H

#include <stddef.h>
#include <stdint.h>

#define ANSWER_START_MAX 16384 /* so many bytes of an answer they look at */

/* Returns the status of the answer that the bytes begin; 0 if they begin none. */
uint16_t status_line_read(const char *bytes, size_t size);

/* These redirects keep the method, so the request has still to be executed elsewhere. */
static inline bool status_asks_to_resend(uint16_t status)
{
    return status == 307 || status == 308;
}

/* A node that answers so has not executed the request. */
static inline bool status_turns_away(uint16_t status)
{
    return status == 503 || status_asks_to_resend(status) || status / 100 == 4;
}

#endif
