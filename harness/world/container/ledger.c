/* An entry tells how things shall be, not what was done, so that it can be settled at any moment
   and more than once:

     {"socket": "/run/docker.sock", "pid": 4711, "name": "api", "id": "66c1...", "networks": {...}}
     {"socket": "/run/docker.sock", "pid": 4711, "name": "bascule-1f2e3d4c"}

   The first shall run, in those networks. The second is a project, and shall be gone. */
#include "world/container/ledger.h"

#include "base/utf8.h"
#include "file/atomic_file.h"
#include "world/container/networks.h"
#include "world/container/project.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

static const char *folder_of(struct arena *arena)
{
    const char *state = getenv("XDG_STATE_HOME");
    const char *home = getenv("HOME");

    return state != nullptr && state[0] == '/'
               ? arena_printf(arena, "%s/bascule/hit", state)
               : arena_printf(arena, "%s/.local/state/bascule/hit", home != nullptr ? home : "");
}

/* Whoever had the lock before may have removed the file. Returns its size, or -1. */
static off_t lock(int fd, bool waits)
{
    struct stat about;

    return flock(fd, LOCK_EX | (waits ? 0 : LOCK_NB)) == 0 && fstat(fd, &about) == 0 &&
                   about.st_nlink > 0
               ? about.st_size
               : -1;
}

static int note(struct ledger_entry *ret, struct engine_api *api, const char *file, json_t *record,
                struct error *reterr)
{
    const char *folder = folder_of(api->arena);
    const char *path = arena_printf(api->arena, "%s/%s", folder, file);
    int status = 0;

    (void)atomic_file_prepare_folder(folder, &(struct error){});
    json_object_set_new(record, "socket", json_string(api->socket));
    json_object_set_new(record, "pid", json_integer(getpid()));
    int fd = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0600);
    if (fd >= 0 && lock(fd, false) != 0) {
        status = error_plain(
            reterr, "another run of bascule has '%s': wait for its end, or try 'bascule heal'",
            api_text(record, "name"));
    } else if (fd < 0 || json_dumpfd(record, fd, 0) < 0 || fsync(fd) < 0) {
        status = error_os(reterr, errno,
                          "cannot note in %s what will be hit (XDG_STATE_HOME names another place)",
                          folder);
    }
    if (status < 0 && fd >= 0) {
        (void)close(fd);
    }
    *ret = (struct ledger_entry){.path = status == 0 ? path : nullptr, .fd = fd};
    json_decref(record);
    return status;
}

int ledger_note_container(struct ledger_entry *ret, struct engine_api *api,
                          const struct container *container, struct error *reterr)
{
    json_t *networks = networks_of(api, container->id, reterr);

    return networks == nullptr ? -1
                               : note(ret, api, container->id,
                                      json_pack("{s:s, s:s, s:o}", "name", container->name, "id",
                                                container->id, "networks", networks),
                                      reterr);
}

int ledger_note_project(struct ledger_entry *ret, struct engine_api *api, const char *project,
                        struct error *reterr)
{
    return note(ret, api, project, json_pack("{s:s}", "name", project), reterr);
}

/* Returns what was done, or nullptr. */
static const char *put_back(struct engine_api *api, const json_t *record, struct error *reterr)
{
    const char *id = api_text(record, "id");
    struct container container;
    struct error error = {.text = ""};

    if (id[0] == '\0') {
        return project_remove(api, api_text(record, "name"), reterr) < 0 ? nullptr
                                                                         : "was taken down";
    }
    if (container_inspect(api, id, &container, &error) < 0) {
        if (api->status == API_NOT_FOUND) {
            return "is there no more";
        }
        (void)error_plain(reterr, "%s", error.text);
        return nullptr;
    }
    int joined = networks_join(api, id, api_get(record, "networks"), reterr);
    bool is_well = container.runs && !container.is_paused;
    if ((!is_well && api_done(api_ask(api, nullptr, reterr, "POST /containers/%s/%s", id,
                                      container.runs ? "unpause" : "start")) < 0) ||
        joined < 0) {
        return nullptr;
    }
    return !is_well ? "runs again" : joined > 0 ? "is in its networks again" : "was as before";
}

/* A file that is no JSON was cut short, and so nothing had been hit yet. */
static int settle(const char *path, struct arena *arena, FILE *out, struct error *reterr)
{
    json_t *record = json_load_file(path, 0, nullptr);
    struct engine_api api = {.arena = arena, .socket = api_text(record, "socket")};
    struct error error = {.text = ""};
    const char *name = utf8_printable(arena, api_text(record, "name"));
    const char *done = name[0] == '\0' ? "" : put_back(&api, record, &error);

    json_decref(record);
    if (done == nullptr) {
        return error_plain(reterr, "cannot put '%s' back: %s", name, error.text);
    }
    if (out != nullptr && done[0] != '\0') {
        (void)fprintf(out, "'%s', left by an earlier run, %s\n", name, done);
    }
    (void)unlink(path);
    return 0;
}

int ledger_settle(struct ledger_entry *entry, struct arena *arena, struct error *reterr)
{
    if (entry->path == nullptr) {
        return 0;
    }
    int status = settle(entry->path, arena, nullptr, reterr);
    (void)close(entry->fd);
    entry->path = nullptr;
    return status;
}

/* Returns 1 if it was settled, 0 if its run lives, or -1. */
static int heal_file(const char *path, struct arena *arena, FILE *out, pid_t awaited)
{
    struct error error = {.text = ""};
    int fd = open(path, O_RDWR | O_CLOEXEC);
    int status = 0;

    if (fd < 0) {
        return 0;
    }
    json_t *record = json_loadfd(fd, 0, nullptr);
    if (lock(fd, awaited != 0 && json_integer_value(api_get(record, "pid")) == awaited) > 0) {
        status = settle(path, arena, out, &error) < 0 ? -1 : 1;
    }
    if (status < 0 && out != nullptr) {
        (void)fprintf(out, "%s\n  'bascule heal' tries again; to give up, remove %s\n", error.text,
                      path);
    }
    json_decref(record);
    (void)close(fd);
    return status;
}

static int heal_all(FILE *out, pid_t awaited)
{
    struct arena arena;
    int count = 0;

    arena_init(&arena, 0);
    const char *folder = folder_of(&arena);
    DIR *files = opendir(folder);
    if (files != nullptr) {
        for (const struct dirent *file; (file = readdir(files)) != nullptr;) {
            int status = heal_file(arena_printf(&arena, "%s/%s", folder, file->d_name), &arena, out,
                                   awaited);
            count = count < 0 || status < 0 ? -1 : count + status;
        }
        (void)closedir(files);
    }
    arena_done(&arena);
    return count;
}

int ledger_heal(FILE *out)
{
    return heal_all(out, 0);
}

void ledger_heal_after(pid_t harness)
{
    (void)heal_all(nullptr, harness);
}
