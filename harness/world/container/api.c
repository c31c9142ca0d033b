/* Where the engine is, and calls to it through libcurl. */
#include "world/container/api.h"

#include "base/check.h"
#include "base/text.h"
#include "base/utf8.h"
#include "file/foreign_json.h"

#include <curl/curl.h>
#include <errno.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#define ANSWER_WITHIN_S 30L
#define FRAME_HEAD      8

/* Returns 0 if somebody listens there, else an errno. */
static int knock(const char *path)
{
    struct sockaddr_un place = {.sun_family = AF_UNIX};
    if (strlen(path) >= sizeof place.sun_path) {
        return ENAMETOOLONG;
    }
    memcpy(place.sun_path, path, strlen(path));
    int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (fd < 0) {
        return errno;
    }
    int failure = connect(fd, (const struct sockaddr *)&place, sizeof place) < 0 ? errno : 0;
    (void)close(fd);
    return failure;
}

static const char *below(struct arena *arena, const char *variable, const char *rest)
{
    const char *folder = getenv(variable);
    return folder == nullptr ? nullptr : arena_printf(arena, "%s/%s", folder, rest);
}

static enum api_presence find_usual(struct engine_api *api, struct error *reterr)
{
    const char *const places[] = {
        "/var/run/docker.sock",
        below(api->arena, "XDG_RUNTIME_DIR", "docker.sock"),
        below(api->arena, "HOME", ".docker/desktop/docker.sock"),
        below(api->arena, "XDG_RUNTIME_DIR", "podman/podman.sock"),
        "/run/podman/podman.sock",
    };
    for (size_t i = 0; i < sizeof places / sizeof places[0]; i++) {
        int failure =
            places[i] == nullptr || access(places[i], F_OK) < 0 ? ENOENT : knock(places[i]);
        if (failure == 0 || (failure == EACCES && api->socket == nullptr)) {
            api->socket = places[i];
        }
        if (failure == 0) {
            break;
        }
    }
    if (api->socket == nullptr) {
        (void)error_plain(reterr, "no engine of containers is running: start Docker or 'podman "
                                  "system service --time 0', or name its socket in DOCKER_HOST");
    }
    return api->socket == nullptr ? API_ABSENT : API_THERE;
}

enum api_presence api_find(struct engine_api *ret, struct arena *arena, struct error *reterr)
{
    const char *host = getenv("DOCKER_HOST");

    *ret = (struct engine_api){.arena = arena};
    if (host == nullptr || host[0] == '\0') {
        if (find_usual(ret, reterr) == API_ABSENT) {
            return API_ABSENT;
        }
    } else if (text_has_prefix(host, "unix:///")) {
        ret->socket = host + strlen("unix://");
    } else {
        (void)error_plain(reterr, "DOCKER_HOST must be a socket of this machine, like "
                                  "unix:///var/run/docker.sock");
        return API_UNUSABLE;
    }
    int failure = knock(ret->socket);
    if (failure == 0) {
        return API_THERE;
    }
    (void)error_plain(reterr,
                      "cannot reach an engine of containers at %s: %s; %s, or name another "
                      "in DOCKER_HOST",
                      utf8_printable(arena, ret->socket), strerror(failure),
                      failure == EACCES ? "join the group that owns the socket" : "start it");
    return failure == ENOENT || failure == ECONNREFUSED ? API_ABSENT : API_UNUSABLE;
}

/* ---- Calls ---- */

struct answer {
    CURL *curl;
    FILE *kept;
    int fd; /* where output goes; -1: all is kept */
    size_t head_length;
    size_t left; /* of the frame */
};

/* Output comes in frames with a head: the number of the stream, three zeros, and the length. That
   of a terminal comes as it is. */
static void pour(struct answer *answer, const unsigned char *bytes, size_t length)
{
    for (size_t step = 1; length > 0; bytes += step, length -= step) {
        if (answer->head_length == 0 && bytes[0] > STDERR_FILENO) {
            answer->head_length = FRAME_HEAD;
            answer->left = SIZE_MAX;
        }
        if (answer->head_length < FRAME_HEAD) {
            step = 1;
            answer->left = answer->head_length++ < 4 ? 0 : answer->left << 8 | bytes[0];
        } else {
            step = length < answer->left ? length : answer->left;
            (void)!write(answer->fd, bytes, step);
            answer->left -= step;
            answer->head_length = answer->left == 0 ? 0 : FRAME_HEAD;
        }
    }
}

static size_t take(char *bytes, size_t size, size_t count, void *context)
{
    struct answer *answer = context;
    long status = 0;

    curl_easy_getinfo(answer->curl, CURLINFO_RESPONSE_CODE, &status);
    if (answer->fd < 0 || status != 200) {
        return fwrite(bytes, size, count, answer->kept);
    }
    pour(answer, (const unsigned char *)bytes, count);
    return count;
}

static CURLcode transfer(struct engine_api *api, const char *line, const char *body,
                         struct answer *answer)
{
    CURL *curl = answer->curl;
    struct curl_slist *headers = curl_slist_append(nullptr, "Content-Type: application/json");
    const char *path = strchr(line, ' ') + 1;
    bool is_post = text_has_prefix(line, "POST");

    curl_easy_setopt(curl, CURLOPT_UNIX_SOCKET_PATH, api->socket);
    curl_easy_setopt(curl, CURLOPT_URL, "http://localhost/");
    curl_easy_setopt(curl, CURLOPT_REQUEST_TARGET, path);
    curl_easy_setopt(curl, CURLOPT_PROXY, "");
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, take);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, answer);
    /* A program in a container has the time of its operation. */
    curl_easy_setopt(curl, CURLOPT_TIMEOUT,
                     is_post && answer->fd >= 0 ? 0L : ANSWER_WITHIN_S + api->more_s);
    if (is_post) {
        curl_easy_setopt(curl, CURLOPT_POSTFIELDS, body != nullptr ? body : "");
    } else if (text_has_prefix(line, "DELETE")) {
        curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, "DELETE");
    }
    CURLcode code = curl_easy_perform(curl);
    api->status = 0;
    if (code == CURLE_OK) {
        curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &api->status);
    }
    curl_slist_free_all(headers);
    return code;
}

static json_t *call(struct engine_api *api, json_t *body, int fd, const char *line,
                    struct error *reterr)
{
    char *bytes = nullptr;
    size_t length = 0;
    struct answer answer = {
        .curl = curl_easy_init(), .kept = open_memstream(&bytes, &length), .fd = fd};
    char *sent = json_dumps(body, JSON_COMPACT);

    CHECK_MEMORY(answer.curl != nullptr && answer.kept != nullptr);
    CURLcode code = transfer(api, line, sent, &answer);
    curl_easy_cleanup(answer.curl);
    CHECK_MEMORY(fclose(answer.kept) == 0);
    free(sent);
    json_decref(body);
    json_t *value = foreign_json_load(bytes, length);
    bool is_good = api->status / 100 == 2 || api->status == 304; /* It was so already. */
    if (code != CURLE_OK) {
        (void)error_plain(reterr, "the engine at %s does not answer: %s", api->socket,
                          curl_easy_strerror(code));
    } else if (!is_good) {
        const char *words = api_text(value, "message");
        (void)error_plain(reterr, "the engine says: %s",
                          utf8_printable(api->arena, words[0] != '\0' ? words : bytes));
    }
    free(bytes);
    if (!is_good) {
        json_decref(value);
        return nullptr;
    }
    return value != nullptr ? value : json_null();
}

json_t *api_ask(struct engine_api *api, json_t *body, struct error *reterr, const char *line, ...)
{
    char *whole = nullptr;
    va_list arguments;

    va_start(arguments, line);
    int length = vasprintf(&whole, line, arguments);
    va_end(arguments);
    CHECK_MEMORY(length >= 0);
    json_t *answer = call(api, body, -1, whole, reterr);
    free(whole);
    return answer;
}

int api_done(json_t *answer)
{
    int status = answer != nullptr ? 0 : -1;
    json_decref(answer);
    return status;
}

int api_pour(struct engine_api *api, json_t *body, int fd, const char *line, struct error *reterr)
{
    return api_done(call(api, body, fd, line, reterr));
}

json_t *api_get(const json_t *value, const char *path)
{
    for (const char *slash; (slash = strchr(path, '/')) != nullptr; path = slash + 1) {
        value = json_object_getn(value, path, (size_t)(slash - path));
    }
    return json_object_get(value, path);
}

const char *api_text(const json_t *value, const char *path)
{
    const char *text = json_string_value(api_get(value, path));
    return text != nullptr ? text : "";
}
