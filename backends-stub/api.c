/* What the pure API cannot do itself: check JSON, and take memory. */
#include "backends-stub/api.h"

#include "base/check.h"

#include <jansson.h>
#include <stdlib.h>

#define BODY_USUAL 1000 /* a longer one is written twice */

struct api_answer api_answer_of(struct api_call *call)
{
    struct api_answer answer = {
        .status = call->status, .methods = call->methods, .type = call->type};

    if (call->type == nullptr) {
        return answer;
    }
    answer.body = malloc(BODY_USUAL + 1);
    CHECK_MEMORY(answer.body != nullptr);
    answer.body_length = api_call_body(call, answer.body, BODY_USUAL);
    if (answer.body_length > BODY_USUAL) {
        free(answer.body);
        answer.body = malloc(answer.body_length + 1);
        CHECK_MEMORY(answer.body != nullptr);
        (void)api_call_body(call, answer.body, answer.body_length);
    }
    answer.body[answer.body_length] = '\0';
    return answer;
}

static bool is_object(struct piece body)
{
    json_t *json =
        body.bytes != nullptr ? json_loadb(body.bytes, body.length, 0, nullptr) : nullptr;
    bool is = json_is_object(json);

    json_decref(json);
    return is;
}

struct api_answer api_execute(struct api *api, struct api_request request,
                              const struct api_wish *wish)
{
    struct api_call call;

    if (!is_object(request.object)) {
        request.object = piece_of(nullptr);
    }
    api_call_run(api, request, &call);
    if (api_route_is_stream(call.route)) {
        const char *why = nullptr;
        unsigned refused = api_wish_refused(wish, call.route->form, request.method, &why);

        if (refused != 0) {
            api_call_refuse(&call, refused, why);
        } else if (request.method == METHOD_GET) {
            return (struct api_answer){.status = call.status, .stream = call.route};
        }
    }
    return api_answer_of(&call);
}
