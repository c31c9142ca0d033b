/* What reader, stub and simulator must agree on about a route. */
#include "scenario/stub_routes.h"

#include <string.h>

const char *stub_body_type(struct stub_body body)
{
    if (body.text == nullptr) {
        return nullptr;
    }
    return body.is_json ? ANSWER_TYPE_JSON : "text/plain";
}

bool stub_route_fits(const char *pattern, const char *path)
{
    while (*pattern != '\0' && *path != '\0') {
        if (*pattern == '{' && *path != '/') {
            pattern += strcspn(pattern, "/");
            path += strcspn(path, "/");
        } else if (*pattern++ != *path++) {
            return false;
        }
    }
    return *pattern == *path;
}
