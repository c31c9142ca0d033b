/* The answers of rules/api_call.h as a real server needs them: the body of the request checked,
   that of the answer in memory of its own. It refuses to know HTTP libraries and sockets. */
#ifndef BASCULE_STUB_API_H
#define BASCULE_STUB_API_H

#include "backends-stub/api_stream.h"
#include "backends-stub/rules/api_call.h"

struct api_answer {
    unsigned status;
    unsigned methods; /* a bit for each that `Allow` names */
    char *body;       /* from malloc, ownership to the caller; nullptr: none */
    size_t body_length;
    const char *type;               /* of the body; it lives as long as the node */
    const struct api_route *stream; /* of one that now begins; nullptr: this is all */
};

/* request.object is the body, whatever it is. */
struct api_answer api_execute(struct api *api, struct api_request request,
                              const struct api_wish *wish);
struct api_answer api_answer_of(struct api_call *call);

#endif
