/* The table of the built-in API: for each route what it does and the shape of its answer. */
#ifndef BASCULE_STUB_RULES_API_ROUTES_H
#define BASCULE_STUB_RULES_API_ROUTES_H

#include "scenario/names.h"

#include <stddef.h>

struct api_call;

enum api_form {
    API_PLAIN,
    API_TAKES_OBJECT, /* the body of the request must be a JSON object */
    API_EVENTS,       /* Server-Sent Events; the shape is that of an event, as with the next */
    API_WEBSOCKET,
};

enum api_item {
    API_ITEM,
    API_ITEM_LEFT_OUT,
    API_ITEMS_END,
};

struct api_route {
    enum http_method method;
    const char *path; /* one part of it may be "{id}" or "{uuid}" */
    unsigned status;  /* when all is well */
    enum api_form form;
    const char *shape; /* see shape.h */
    /* Changes the state and adds facts, or refuses; nullptr: there is nothing to do. */
    void (*act)(struct api_call *call);
    /* Adds the facts of one item of the shape's list, and changes no state. */
    enum api_item (*each)(struct api_call *call, size_t index);
};

/* It ends with a row without a path. */
extern const struct api_route api_routes[];

/* Whether the answer is a stream, which never ends by itself. nullptr is none. */
bool api_route_is_stream(const struct api_route *route);

#endif
