/* Durations, ratios, rates, sizes and counts as people write them, turned into integers; it refuses
   to round, and to guess where a text may mean two things. Pure. */
#ifndef BASCULE_SCENARIO_READ_UNITS_H
#define BASCULE_SCENARIO_READ_UNITS_H

#include "base/nanos.h"

#include <stdint.h>

#define UNITS_TEXT_MAX 64

enum quantity {
    QUANTITY_DURATION,
    QUANTITY_RATE,
    QUANTITY_RATIO,
    QUANTITY_SIZE,
    QUANTITY_BYTE_RATE,
    QUANTITY_COUNT,
};

/* The usual form of what people spell in many ways: "5 seconds" is "5s", "100 req/s" is "100/s",
   "1_000" is "1000". False where it has no meaning, or two ("1,000", "64KB"). A text in the usual
   form stays as it is; what is returned may still be no value. */
bool units_respell(enum quantity quantity, const char *text, char buffer[static UNITS_TEXT_MAX]);

/* All return false and leave *ret alone if the text is not of the form, or does not fit. */

/* "0.5" or "12": in millionths, at most six digits after the point. No sign, nothing respelled. */
bool units_parse_decimal(const char *text, int64_t *ret_micro);
/* "12": digits only, no leading zero, nothing respelled. */
bool units_parse_whole(const char *text, int64_t *ret);

/* "5s", "1m30s". */
bool units_parse_duration(const char *text, nanos *ret);
/* "3s..4s", "3s - 4s", "3s to 4s"; a time alone is a range of one. */
bool units_parse_range(const char *text, nanos *ret_from, nanos *ret_to);
/* "12". */
bool units_parse_count(const char *text, int64_t *ret);
/* "0.5" or "50%": in millionths. */
bool units_parse_ratio(const char *text, int64_t *ret_ppm);
/* "200/s", "0.5/s": in millionths a second. */
bool units_parse_rate(const char *text, int64_t *ret_micro);
/* "100B", "64KiB", "1MiB", "1GiB": in bytes. */
bool units_parse_size(const char *text, int64_t *ret_bytes);
/* "64KiB/s": in bytes a second. */
bool units_parse_byte_rate(const char *text, int64_t *ret_bytes);

#endif
