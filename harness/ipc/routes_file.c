/* Each route is a record, and behind it its path, body and type. */
#include "ipc/routes_file.h"

#include <errno.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#define TEXTS 3

struct route_record {
    uint32_t method;
    uint32_t status;
    uint32_t is_json;
    uint32_t sizes[TEXTS]; /* with the NUL; 0: there is no such text */
};

static bool put(int fd, const void *bytes, size_t size)
{
    errno = ENOSPC; /* which a short write does not say */
    return size == 0 || write(fd, bytes, size) == (ssize_t)size;
}

static bool put_route(int fd, const struct stub_route *route)
{
    const char *const texts[TEXTS] = {route->path, route->body.text, route->type};
    struct route_record record = {
        .method = route->method, .status = route->status, .is_json = route->body.is_json};

    for (size_t i = 0; i < TEXTS; i++) {
        record.sizes[i] = texts[i] != nullptr ? (uint32_t)strlen(texts[i]) + 1 : 0;
    }
    bool written = put(fd, &record, sizeof record);
    for (size_t i = 0; written && i < TEXTS; i++) {
        written = put(fd, texts[i], record.sizes[i]);
    }
    return written;
}

int routes_file_create(struct stub_routes routes)
{
    int fd = memfd_create("bascule-routes", MFD_CLOEXEC);

    for (size_t i = 0; fd >= 0 && i < routes.count; i++) {
        if (!put_route(fd, &routes.items[i])) {
            (void)close(fd);
            return -1;
        }
    }
    return fd;
}

static bool take_route(int fd, struct arena *arena, struct stub_route *ret)
{
    struct route_record record;
    char *texts[TEXTS] = {nullptr};

    if (read(fd, &record, sizeof record) != (ssize_t)sizeof record) {
        return false;
    }
    for (size_t i = 0; i < TEXTS; i++) {
        texts[i] = record.sizes[i] > 0 ? arena_alloc(arena, record.sizes[i]) : nullptr;
        if (texts[i] != nullptr &&
            read(fd, texts[i], record.sizes[i]) != (ssize_t)record.sizes[i]) {
            return false;
        }
    }
    *ret = (struct stub_route){
        .path = texts[0],
        .method = (enum http_method)record.method,
        .status = record.status,
        .body = {.text = texts[1], .is_json = record.is_json != 0},
        .type = texts[2],
    };
    return true;
}

int routes_file_read(int fd, size_t count, struct arena *arena, struct stub_routes *ret,
                     struct error *reterr)
{
    struct stub_route *routes = ARENA_ARRAY(arena, struct stub_route, count);

    if (lseek(fd, 0, SEEK_SET) != 0) {
        return error_os(reterr, errno, "cannot read the file of routes");
    }
    for (size_t i = 0; i < count; i++) {
        if (!take_route(fd, arena, &routes[i])) {
            return error_plain(reterr, "the file of routes ends within route %zu", i + 1);
        }
    }
    *ret = (struct stub_routes){.items = routes, .count = count};
    return 0;
}
