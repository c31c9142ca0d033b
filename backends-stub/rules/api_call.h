/* One call of the stub's API: a request in, status and body out. It is pure, so the simulated stub
   answers by the same code. It refuses to know HTTP libraries, sockets and clocks. */
#ifndef BASCULE_STUB_RULES_API_CALL_H
#define BASCULE_STUB_RULES_API_CALL_H

#include "backends-stub/rules/api_routes.h"
#include "backends-stub/rules/api_state.h"
#include "backends-stub/rules/behaviour.h"
#include "backends-stub/rules/shape.h"

#define API_BODY_MAX ((size_t)1 << 20)
#define API_BLANKS   " \t\r\n" /* may stand before a body of JSON */

struct api_request {
    enum http_method method; /* HTTP_METHODS: one that has no name here */
    const char *path;        /* unescaped, without the query */
    const char *user;        /* X-User-Id; nullptr: none */
    struct piece object;     /* the body; none unless it is a JSON object */
    bool body_too_large;
    bool is_preflight;
    bool misses; /* what it asks for is not there, whatever the path */
};

/* It points into the request and the state: write its body before either changes. */
struct api_call {
    unsigned status;
    const char *type;              /* of the body; nullptr: there is none */
    unsigned methods;              /* of a 405 and of OPTIONS: a bit for each that the path takes */
    const struct api_route *route; /* the built-in one that answers; nullptr: none does */

    /* The rest is for the functions of the routes. */
    struct api *api;
    struct api_request request;
    struct piece id;     /* the free part of the path */
    const char *literal; /* a body of the user's, which is sent as it is */
    const char *shape;
    char made[API_ID_MAX]; /* for a fact that is kept nowhere else */
    struct shape_facts facts;
};

/* Gives a node the accounts, vehicles and seats that all nodes begin with. */
void api_begin(struct api *api);

/* Returns the built-in route for that path, which has no query, or nullptr. */
const struct api_route *api_call_find_route(enum http_method method, const char *path);

/* Executes the request. Of a stream only the opening is answered, without a body. */
void api_call_run(struct api *api, struct api_request request, struct api_call *ret);
/* Answers as a fault has decided, and executes nothing. */
void api_call_fail(struct api *api, struct api_request request, const struct decision *decision,
                   struct api_call *ret);
/* Makes the event of that number on the route of a stream. */
void api_call_event(struct api *api, const struct api_route *route, uint64_t event,
                    struct api_call *ret);
/* Turns the answer into an error. `why` needs no escaping in JSON. */
void api_call_refuse(struct api_call *call, unsigned status, const char *why);

/* Returns the length of the body, and writes it, without a NUL, if it fits. */
size_t api_call_body(struct api_call *call, char *buffer, size_t capacity);

/* Where a node of the wrong role says that the leader is: "http://127.0.0.1:PORT" or "unknown". */
#define API_LEADER_MAX 32
const char *api_leader(const struct api *api, char buffer[static API_LEADER_MAX]);

#endif
