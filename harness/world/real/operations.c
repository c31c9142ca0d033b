/* The harness's side of operations: one keeper for each (world/operation/keeper.h), its orders and
   its reports. */
#include "world/real/containers.h"
#include "world/real/parts.h"

#include "base/utf8.h"
#include "world/operation/keeper.h"

#include <errno.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

/* A worker gets one Ctrl-C twice: from the terminal, and from its parent. */
#define SAME_SIGNAL (200 * NANOS_PER_MS)

struct keeper_link {
    struct loop_watch watch; /* first; fd -1: the keeper has finished */
    struct keeper_link *next;
    struct real *real;
    uint32_t fault;
    pid_t pid;
    bool is_at_work; /* it was started, and is not done */
};

static void order(const struct keeper_link *link, int what)
{
    (void)send(link->watch.fd, &(uint8_t){(uint8_t)what}, 1, MSG_NOSIGNAL);
}

static void close_link(struct keeper_link *link)
{
    if (link->watch.fd >= 0) {
        (void)loop_watch(link->real->loop, &link->watch, 0, nullptr);
        (void)close(link->watch.fd);
    }
    link->watch.fd = -1;
    link->is_at_work = false;
}

static void tell_lost(const struct keeper_link *link)
{
    real_tell(link->real,
              &(struct world_event){
                  .at = loop_clock(),
                  .kind = WORLD_EVENT_FAULT_FAILED,
                  .node = NODE_NONE,
                  .fault = {.fault = link->fault, .text = "the process that keeps it has ended"}});
}

static void hear_keeper(struct loop_watch *watch, unsigned events)
{
    struct keeper_link *link = (struct keeper_link *)(void *)watch;
    struct keeper_report report;

    (void)events;
    if (recv(watch->fd, &report, sizeof report, 0) != sizeof report) {
        if (link->is_at_work) {
            tell_lost(link);
        }
        close_link(link);
        return;
    }
    struct arena *arena = link->real->settings.arena;
    link->is_at_work = link->is_at_work && report.stage != OPERATION_DONE;
    real_tell(link->real,
              &(struct world_event){
                  .at = report.at,
                  .kind = WORLD_EVENT_OPERATION,
                  .node = NODE_NONE,
                  .operation = {.last_words = utf8_printable(
                                    arena, arena_printf(arena, "%s", report.last_words)),
                                .fault = link->fault,
                                .stage = (uint8_t)report.stage,
                                .status = report.status}});
}

static int open_link(struct real *real, uint32_t index, struct error *reterr)
{
    const struct fault *fault = &real->settings.scenario->faults[index];
    const char *logs = real->programs.logs_folder;
    const struct keeper_settings settings = {
        .operation = &fault->operation,
        .folder = real->programs.folder,
        .private_folder = real->folder.path,
        .log = logs == nullptr ? nullptr
                               : arena_printf(real->settings.arena, "%s/%s.log", logs, fault->id),
        .is_attached = real->programs.are_attached,
        .execute = real_containers_execute,
        .container = fault->operation.in == nullptr
                         ? nullptr
                         : real_contained(real, scenario_node_index(real->settings.scenario,
                                                                    fault->operation.in)),
    };
    struct keeper_link *link = ARENA_NEW(real->settings.arena, struct keeper_link);
    int ends[2];

    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) < 0) {
        return error_os(reterr, errno, "cannot make a socket pair");
    }
    *link = (struct keeper_link){.watch = {.fd = ends[0], .ready = hear_keeper},
                                 .next = real->keepers,
                                 .real = real,
                                 .fault = index,
                                 .pid = fork()};
    if (link->pid == 0) {
        keeper_work(&settings, ends[1]);
    }
    int status = link->pid < 0 ? error_os(reterr, errno, "cannot fork")
                               : loop_watch(real->loop, &link->watch, LOOP_READ, reterr);
    (void)close(ends[1]);
    real->keepers = link;
    return status;
}

int real_operations_open(struct real *real, struct error *reterr)
{
    for (uint32_t i = 0; i < real->settings.scenario->fault_count; i++) {
        if (real->settings.scenario->faults[i].kind == FAULT_RUN &&
            open_link(real, i, reterr) < 0) {
            return -1;
        }
    }
    return 0;
}

void real_operations_prepare(const struct real *real)
{
    for (const struct keeper_link *link = real->keepers; link != nullptr; link = link->next) {
        order(link, KEEPER_PREPARE);
    }
}

void real_operation_start(struct real *real, uint32_t fault)
{
    struct keeper_link *link = real->keepers;

    while (link->fault != fault) {
        link = link->next;
    }
    if (link->watch.fd < 0) {
        tell_lost(link);
    } else if (real->held_signal == 0) {
        link->is_at_work = true;
        order(link, KEEPER_START);
    }
}

int real_operations_hold_signal(struct real *real, int signal)
{
    bool is_first = signal != 0 && real->held_signal == 0;
    bool any_at_work = false;

    if (is_first) {
        real->held_signal = signal;
        real->held_since = loop_clock();
    }
    real->is_impatient |= signal != 0 && loop_clock() > real->held_since + SAME_SIGNAL;
    for (const struct keeper_link *link = real->keepers; link != nullptr; link = link->next) {
        if (link->is_at_work && is_first) {
            order(link, signal);
        }
        any_at_work = any_at_work || link->is_at_work;
    }
    return any_at_work && !real->is_impatient ? 0 : real->held_signal;
}

/* The list begins with the last of the file, which is undone first. */
void real_operations_finish(struct real *real)
{
    for (struct keeper_link *link = real->keepers; link != nullptr; link = link->next) {
        link->is_at_work = false;
        order(link, KEEPER_FINISH);
        while (link->watch.fd >= 0 && !real->is_impatient) {
            real_turn(real, NANOS_NEVER);
            real_look_for_signal(real);
        }
    }
}

void real_operations_close(struct real *real)
{
    for (struct keeper_link *link = real->keepers; link != nullptr; link = link->next) {
        close_link(link);
        if (link->pid > 0) {
            (void)waitpid(link->pid, nullptr, WNOHANG);
        }
    }
}
