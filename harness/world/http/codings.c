#include "world/http/codings.h"

#include <stdlib.h>
#include <string.h>

/* One member of a list such as `gzip;q=0.5, br`. */
struct coding {
    const char *name;
    size_t length;
    bool is_refused; /* by a weight of 0 */
};

/* Moves the list on, and returns false at its end. */
static bool take_coding(const char **list, struct coding *ret)
{
    const char *name = *list + strspn(*list, ", \t");
    const char *end = name + strcspn(name, ",");
    const char *weight = memchr(name, '=', (size_t)(end - name));

    if (strncasecmp(name, "x-", strlen("x-")) == 0) { /* `x-gzip` is `gzip`. */
        name += strlen("x-");
    }
    *ret = (struct coding){.name = name,
                           .length = strcspn(name, ",; \t"),
                           .is_refused = weight != nullptr && strtod(weight + 1, nullptr) <= 0};
    *list = end;
    return name < end;
}

static bool has_name(const struct coding *coding, const char *name, size_t length)
{
    return coding->length == length && strncasecmp(coding->name, name, length) == 0;
}

static bool is_accepted(const char *accepted, const struct coding *applied)
{
    bool takes_any = false;

    for (struct coding coding; take_coding(&accepted, &coding);) {
        if (has_name(&coding, applied->name, applied->length)) {
            return !coding.is_refused;
        }
        takes_any |= has_name(&coding, "*", 1) && !coding.is_refused;
    }
    return takes_any;
}

bool codings_were_asked_for(const char *accepted, const char *applied)
{
    for (struct coding coding; applied != nullptr && take_coding(&applied, &coding);) {
        if (!has_name(&coding, "identity", strlen("identity")) &&
            (accepted == nullptr || !is_accepted(accepted, &coding))) {
            return false;
        }
    }
    return true;
}
