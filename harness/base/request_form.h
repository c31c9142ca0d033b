/* The form in which a request reaches a node, as one number of four parts. Its outline is its
   method, its path, and whether it has a query and a body; its wording is what these two say, as
   far as that is seen, and at a stub whether it has `Authorization`. Digits count in neither: those
   of path and query are the third part. The fourth counts the parameters of the query that have a
   value. The requests of one entry of the mix share a form, unless something on their way has
   changed them. */
#ifndef BASCULE_BASE_REQUEST_FORM_H
#define BASCULE_BASE_REQUEST_FORM_H

#include <stddef.h>
#include <stdint.h>

#define REQUEST_FORM_UNKNOWN 0

/* Of the writes that come without the number of a request only so many are noted. */
#define UNNUMBERED_MAX 100

#define REQUEST_FORM_OUTLINE UINT32_C(0xffff) /* the bits of each part */
#define REQUEST_FORM_WORDING UINT32_C(0xffff0000)
#define REQUEST_FORM_DIGITS  UINT64_C(0xffff00000000)
#define REQUEST_FORM_PARAMETERS                                                                    \
    UINT64_C(0x1f000000000000) /* the last bits that JSON keeps exact                              \
                                */

/* Adds a part of the query or the body to a wording, which begins as 0. */
uint64_t request_wording_add(uint64_t wording, const char *bytes, size_t size);

/* Adds the numbers in a piece of the path or query to that part of a form, which begins as 0. */
uint64_t request_digits_add(uint64_t digits, const char *bytes, size_t size);

/* Returns that part of a form. It grows with the count, as far as it has room. */
uint64_t request_parameters_part(size_t count);

/* This gives outline and wording. The path may have its query behind it. */
uint32_t request_form(const char *method, const char *path, bool has_query, bool has_body,
                      uint64_t wording);

/* The form is unknown unless the bytes begin with the whole head of a request. The prefix, which
   each node may have its own of, is no part of the path. Its absence changes the wording. */
uint64_t request_form_of_head(const char *bytes, size_t size, const char *prefix);

#endif
