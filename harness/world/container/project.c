/* Compose brings a project up. It is taken down by its label and not by Compose, whose `down` goes
   by the names in the file: those of `container_name` and of volumes may be the user's own. */
#include "world/container/project.h"

#include "base/utf8.h"
#include "file/sha256.h"
#include "world/process/log_tail.h"
#include "world/process/spawn.h"

#include <fcntl.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

/* {"label":["LABEL=%s"]} */
#define OF_PROJECT "filters=%%7B%%22label%%22:%%5B%%22" PROJECT_LABEL "=%s%%22%%5D%%7D"

#define STEP_MS   20
#define WORDS_MAX 16

/* Jobs on several machines, or of several users, may share one engine. */
const char *project_name(struct arena *arena, const char *file)
{
    char path[PATH_MAX];
    char host[HOST_NAME_MAX + 1] = "";
    char digest[SHA256_HEX_MAX];

    (void)gethostname(host, sizeof host - 1);
    const char *whose = arena_printf(arena, "%s %u %s", host, (unsigned)getuid(),
                                     realpath(file, path) != nullptr ? path : file);
    return arena_printf(arena, "bascule-%.8s", sha256_hex(whose, strlen(whose), digest));
}

static bool is_interrupted(void)
{
    sigset_t pending;

    return sigpending(&pending) == 0 &&
           (sigismember(&pending, SIGINT) || sigismember(&pending, SIGTERM) ||
            sigismember(&pending, SIGHUP));
}

/* Compose gets all of our environment, of which its file may speak. Returns whether it
   succeeded. */
static bool run_compose(struct engine_api *api, const char *const *compose,
                        const char *const *arguments, int fd, struct guardian *guardian)
{
    const char *words[WORDS_MAX] = {"env",
                                    arena_printf(api->arena, "DOCKER_HOST=unix://%s", api->socket)};
    const struct spawn_program program = {.program = "/usr/bin/env",
                                          .words = words,
                                          .environment = (const char *const *)environ,
                                          .fds = {-1, fd, fd}};
    size_t count = 2;
    pid_t pid = 0;
    int status = -1;

    while (*compose != nullptr || *arguments != nullptr) {
        words[count++] = *compose != nullptr ? *compose++ : *arguments++;
    }
    if (spawn_program(&program, &pid) != 0) {
        return false;
    }
    guardian_add(guardian, pid);
    while (waitpid(pid, &status, WNOHANG) == 0) {
        if (is_interrupted()) {
            (void)kill(-pid, SIGKILL);
        }
        (void)poll(nullptr, 0, STEP_MS);
    }
    guardian_ended(guardian, pid);
    return status == 0;
}

const char *const *project_find_compose(struct engine_api *api, struct error *reterr)
{
    static const char *const programs[][3] = {
        {"docker", "compose"}, {"docker-compose"}, {"podman-compose"}};
    static const char *const *found; /* Some take a second to start. */

    for (size_t i = 0; found == nullptr && i < sizeof programs / sizeof programs[0]; i++) {
        if (run_compose(api, programs[i], (const char *[]){"version", nullptr}, -1, nullptr)) {
            found = programs[i];
        }
    }
    if (found == nullptr) {
        (void)error_plain(
            reterr, "none of 'docker compose', 'docker-compose' and 'podman-compose' is on PATH");
    }
    return found;
}

int project_up(struct engine_api *api, const struct project *project, struct error *reterr)
{
    const char *const *compose = project_find_compose(api, reterr);
    const char *const arguments[] = {"-p", project->name, "-f",      project->file,
                                     "up", "-d",          "--build", nullptr};
    int64_t from = 0;

    if (compose == nullptr) {
        return -1;
    }
    int fd = spawn_lifted(project->log != nullptr ? log_tail_open(project->log, &from)
                                                  : fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 0));
    bool is_up = run_compose(api, compose, arguments, fd, project->guardian);
    (void)close(fd);
    if (is_interrupted()) {
        return error_plain(reterr, "interrupted while %s was brought up", project->file);
    }
    return is_up
               ? 0
               : error_plain(reterr, "%s cannot bring %s up (if it is up already, take it down)%s",
                             compose[0], project->file,
                             project->log == nullptr
                                 ? ""
                                 : utf8_printable(api->arena,
                                                  log_tail_text(api->arena, project->log, from)));
}

static const char *name_of(const json_t *listed)
{
    const char *name = json_string_value(json_array_get(api_get(listed, "Names"), 0));
    return name != nullptr ? name : "";
}

/* What is listed will be removed, so it is not left to the engine alone to mind the label. */
static json_t *list(struct engine_api *api, const char *what, const char *name,
                    struct error *reterr)
{
    json_t *answer = api_ask(api, nullptr, reterr, "GET /%s" OF_PROJECT, what, name);
    json_t *all = json_is_object(answer) ? api_get(answer, "Volumes") : answer;
    json_t *sorted = answer == nullptr ? nullptr : json_array();

    for (size_t i = 0; i < json_array_size(all); i++) {
        json_t *item = json_array_get(all, i);
        size_t place = json_array_size(sorted);
        while (place > 0 &&
               strverscmp(name_of(json_array_get(sorted, place - 1)), name_of(item)) > 0) {
            place--;
        }
        if (strcmp(api_text(item, "Labels/" PROJECT_LABEL), name) == 0) {
            json_array_insert(sorted, place, item);
        }
    }
    json_decref(answer);
    return sorted;
}

json_t *project_containers(struct engine_api *api, const char *name, struct error *reterr)
{
    return list(api, "containers/json?all=1&", name, reterr);
}

/* All are stopped at once, since each may take all the time that it is given. */
static void stop_all(struct engine_api *api, const json_t *containers)
{
    pid_t *pids = ARENA_ARRAY(api->arena, pid_t, json_array_size(containers) + 1);

    for (size_t i = 0; i < json_array_size(containers); i++) {
        const char *id = api_text(json_array_get(containers, i), "Id");
        pids[i] = fork();
        if (pids[i] == 0) {
            (void)api_ask(api, nullptr, &(struct error){}, "POST /containers/%s/unpause", id);
            (void)api_ask(api, nullptr, &(struct error){}, "POST /containers/%s/stop", id);
            _exit(0);
        }
    }
    for (size_t i = 0; i < json_array_size(containers); i++) {
        if (pids[i] > 0) {
            (void)waitpid(pids[i], nullptr, 0);
        }
    }
}

/* Takes the list over. Podman keeps a container while another depends on it, so what is refused
   goes to the end of the line. */
static int remove_all(struct engine_api *api, const char *what, const char *key, json_t *items,
                      struct error *reterr)
{
    const char *how = strcmp(what, "containers") == 0 ? "?force=1&v=1" : "";

    for (size_t refused = 0; json_array_size(items) > 0; json_array_remove(items, 0)) {
        struct error error = {.text = ""};
        json_t *item = json_array_get(items, 0);
        if (api_done(api_ask(api, nullptr, &error, "DELETE /%s/%s%s", what, api_text(item, key),
                             how)) == 0 ||
            api->status == API_NOT_FOUND) {
            refused = 0;
        } else if (++refused < json_array_size(items) && api->status != 0) {
            json_array_append(items, item);
        } else {
            json_decref(items);
            return error_plain(reterr, "%s", error.text);
        }
    }
    return api_done(items);
}

int project_remove(struct engine_api *api, const char *name, struct error *reterr)
{
    json_t *containers = project_containers(api, name, reterr);

    stop_all(api, containers);
    if (remove_all(api, "containers", "Id", containers, reterr) < 0 ||
        remove_all(api, "networks", "Name", list(api, "networks?", name, reterr), reterr) < 0) {
        return -1;
    }
    return remove_all(api, "volumes", "Name", list(api, "volumes?", name, reterr), reterr);
}
