/* Answers that a scenario writes for its stubs, as plain data: routes, and the body of
   `respond`. */
#ifndef BASCULE_SCENARIO_STUB_ROUTES_H
#define BASCULE_SCENARIO_STUB_ROUTES_H

#include "scenario/names.h"

#include <stddef.h>
#include <stdint.h>

#define ANSWER_TYPE_JSON "application/json"
#define RESPOND_BODY_MAX 1024 /* bytes: it travels in each order to a stub */

#define HEALTH_PATH       "/api/health" /* of stubs; `respond` and `gray` spare it */
#define STUB_FEEDS_MAX    16            /* A stub logs the first stream of so many paths. */
#define STUB_ROUTE_STATUS 200

struct stub_body {
    const char
        *text; /* nullptr: none. It comes first, so that tables of keys take this for a text */
    bool is_json;
};

struct stub_route {
    const char *path; /* "{name}" stands for any one part of a path */
    enum http_method method;
    uint32_t status;
    struct stub_body body;
    const char *type; /* nullptr: what the body is */
};

struct stub_routes {
    const struct stub_route *items; /* the first that fits answers */
    size_t count;
};

/* Returns its Content-Type, or nullptr if there is no body. */
const char *stub_body_type(struct stub_body body);
/* path: without the query. */
bool stub_route_fits(const char *pattern, const char *path);

#endif
