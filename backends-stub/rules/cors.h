/* The headers that let pages from another port read an answer, with or without credentials. */
#ifndef BASCULE_STUB_RULES_CORS_H
#define BASCULE_STUB_RULES_CORS_H

#include "scenario/scenario.h"

#define CORS_ORIGIN_HEADER "Origin"
#define CORS_WANTED_HEADER "Access-Control-Request-Headers"

struct cors_request {
    enum http_method method;
    const char *origin, *wanted; /* the values of these two headers, or nullptr */
};

struct cors_headers {
    struct {
        const char *name, *value;
    } items[7];
    size_t count;
};

struct cors_headers cors_headers_for(struct cors_request request);

#endif
