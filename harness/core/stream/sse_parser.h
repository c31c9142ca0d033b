/* Parses Server-Sent Events from the bytes of a body, however they are cut into pieces. It knows
   nothing of connections, HTTP and time.

   It follows WHATWG HTML, "Interpreting an event stream". Lines end with CR, LF or CRLF; one byte
   order mark at the start is skipped; what the end of the body cuts off is no event. Malformed
   UTF-8 is passed on as it came. Nothing is allocated: data goes into the caller's buffer, and an
   event that does not fit is an error, never a shorter event. Comments and unknown fields take no
   memory and may be of any length. */
#ifndef BASCULE_CORE_STREAM_SSE_PARSER_H
#define BASCULE_CORE_STREAM_SSE_PARSER_H

#include "base/nanos.h"

#include <stddef.h>

#define SSE_DATA_MAX  ((size_t)1 << 20) /* Line ends within the data count too. */
#define SSE_TYPE_MAX  ((size_t)256)
#define SSE_ID_MAX    ((size_t)256)
#define SSE_RETRY_MAX (24 * NANOS_PER_HOUR) /* A longer time is cut to this. */

/* Texts end with NUL and live until the next step; data and type may have NULs of their own. */
struct sse_event {
    const char *type; /* It is "message" unless the stream names another. */
    size_t type_length;
    /* This is the latest id of the stream, from this event or an earlier one, or "". */
    const char *id;
    const char *data;
    size_t data_length;
};

enum sse_step {
    SSE_MORE,   /* All bytes are used up. */
    SSE_EVENT,  /* An event is in *ret. */
    SSE_BROKEN, /* A limit was passed, which `why` names. The parser stays broken. */
};

enum sse_place {
    SSE_IN_NAME,
    SSE_AFTER_COLON,
    SSE_IN_VALUE,
    SSE_IN_COMMENT,
};

enum sse_field {
    SSE_FIELD_DATA,
    SSE_FIELD_EVENT,
    SSE_FIELD_ID,
    SSE_FIELD_RETRY,
    SSE_FIELD_UNKNOWN,
};

struct sse_parser {
    const char *why; /* This static text says why it is broken, or is nullptr. */
    /* The stream asked for this reconnection time; NANOS_NEVER means that it did not. */
    nanos retry;
    char last_id[SSE_ID_MAX + 1]; /* Last-Event-ID must repeat this id. */

    /* The rest is the parser's own. */
    char *data;
    size_t capacity;
    size_t data_length; /* It counts each line with its end. */
    char type[SSE_TYPE_MAX + 1];
    size_t type_length;
    char id[SSE_ID_MAX + 1]; /* The next event gets this id. */
    char line_id[SSE_ID_MAX + 1];
    size_t line_id_length;
    nanos line_retry_ms;
    enum sse_place place;
    enum sse_field field;
    char name[8]; /* No known field has so long a name. */
    size_t name_length;
    unsigned bom;     /* So many bytes of the mark were seen; 3 means that we are past it. */
    bool after_cr;    /* An LF that comes now belongs to that CR. */
    bool line_is_bad; /* An id has a NUL, or a retry has something other than digits. */
    bool given;       /* An event was returned, so the next step begins a new one. */
};

/* The buffer takes the data of one event and its last line end; at most SSE_DATA_MAX + 1 bytes of
   it are used. It belongs to the caller, must outlive the parser, and must not be empty. */
void sse_parser_init(struct sse_parser *parser, char *buffer, size_t capacity);

/* Uses up bytes from *at to end, and stops behind the first that completes an event. */
enum sse_step sse_parser_step(struct sse_parser *parser, const char **at, const char *end,
                              struct sse_event *ret);

#endif
