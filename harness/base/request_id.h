/* The header "X-Request-Id: RUN-NUMBER", by which a caller's request is known: reads its value, and
   finds the header in a stream of HTTP that comes in pieces. Many a load balancer puts a number of
   its own there, so a second header of our own says the same. */
#ifndef BASCULE_BASE_REQUEST_ID_H
#define BASCULE_BASE_REQUEST_ID_H

#include <stddef.h>
#include <stdint.h>

#define REQUEST_ID_HEADER "X-Request-Id"
#define REQUEST_ID_TWIN   "Bascule-Request-Id"

#define REQUEST_ID_MAX 24 /* "4294967294-4294967294" and some blanks behind it */

/* Reads "RUN-NUMBER", both in decimal and below 2^32 - 1. Returns false for anything else, and for
   nullptr. */
bool request_id_parse(const char *text, uint32_t *ret_run, uint32_t *ret_number);

/* Remembers where in a line the last piece ended. All zero at the start of a stream. */
struct request_id_search {
    enum request_id_part {
        REQUEST_ID_NAME,  /* all of the line so far is the header's name, or its beginning */
        REQUEST_ID_VALUE, /* it is that header */
        REQUEST_ID_REST,  /* it is not */
    } part;
    uint8_t length; /* of that part so far */
    bool is_twin;   /* the line began like REQUEST_ID_TWIN */
    char value[REQUEST_ID_MAX + 1];
    uint64_t last; /* the numbers that were found last, and 1; 0: none */
};

/* Searches from *bytes on for the next such line that ends before `end`. Returns true with *bytes
   behind it and its numbers; or false with *bytes at `end`, and the next piece may follow. A
   line with the same numbers as the one before is passed over. */
bool request_id_next(struct request_id_search *search, const char **bytes, const char *end,
                     uint32_t *ret_run, uint32_t *ret_number);

#endif
