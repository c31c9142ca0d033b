#include "backends-stub/rules/cors.h"

static void add(struct cors_headers *headers, const char *name, const char *value)
{
    headers->items[headers->count].name = name;
    headers->items[headers->count++].value = value;
}

struct cors_headers cors_headers_for(struct cors_request request)
{
    struct cors_headers headers = {.count = 0};

    if (request.origin == nullptr || request.origin[0] == '\0') {
        return headers;
    }
    add(&headers, "Access-Control-Allow-Origin", request.origin);
    add(&headers, "Access-Control-Allow-Credentials", "true");
    add(&headers, "Access-Control-Expose-Headers",
        "X-Bascule-Node, X-Raft-Leader, Retry-After, Allow");
    add(&headers, "Vary", CORS_ORIGIN_HEADER);
    if (request.method == METHOD_OPTIONS) {
        add(&headers, "Access-Control-Allow-Methods",
            "GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS");
        add(&headers, "Access-Control-Allow-Headers",
            request.wanted != nullptr && request.wanted[0] != '\0'
                ? request.wanted
                : "Authorization, Content-Type, X-Request-Id, Idempotency-Key, Last-Event-ID");
        add(&headers, "Access-Control-Max-Age", "600");
    }
    return headers;
}
