/* bascule-proxy as a process: its start, the orders to it, and what its reports mean. */
#include "world/process/proxy_link.h"

#include "base/check.h"
#include "core/journal/journal.h"
#include "world/network/port.h"
#include "world/process/spawn.h"

#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/pidfd.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/wait.h>
#include <unistd.h>

#define REPORTS_A_PASS 64 /* so that a flood holds nobody back */

struct proxy_link {
    struct loop_watch control; /* first: the callback finds the link from it */
    struct loop_watch pidfd;
    struct proxy_link_settings settings;
    pid_t pid; /* 0: not running */
    uint64_t sequence;
    bool failed_told;
    struct proxy_packet packet;
};

static void tell(struct proxy_link *link, struct proxy_event event)
{
    link->settings.report(link->settings.context, &event);
}

static void tell_failed(struct proxy_link *link, bool port_was_taken, const char *text)
{
    link->failed_told = true;
    tell(link, (struct proxy_event){.at = loop_clock(),
                                    .kind = PROXY_EVENT_FAILED,
                                    .port_was_taken = port_was_taken,
                                    .text = text});
}

static void close_watch(struct proxy_link *link, struct loop_watch *watch)
{
    if (watch->fd >= 0) {
        (void)loop_watch(link->settings.loop, watch, 0, nullptr);
        close(watch->fd);
        watch->fd = -1;
    }
}

static void pidfd_ready(struct loop_watch *watch, unsigned events)
{
    struct proxy_link *link =
        (struct proxy_link *)(void *)((char *)watch - offsetof(struct proxy_link, pidfd));
    siginfo_t info = {};
    (void)events;
    if (waitid(P_PIDFD, (id_t)link->pidfd.fd, &info, WEXITED | WNOHANG) < 0 || info.si_pid == 0) {
        return;
    }
    close_watch(link, &link->pidfd);
    close_watch(link, &link->control);
    guardian_ended(link->settings.guardian, link->pid);
    link->pid = 0;
    if (!link->failed_told) {
        tell(link, (struct proxy_event){
                       .at = loop_clock(),
                       .kind = PROXY_EVENT_DIED,
                       .text = arena_printf(
                           link->settings.arena, "bascule-proxy ended by itself (%s %d)",
                           info.si_code == CLD_EXITED ? "status" : "signal", info.si_status)});
    }
}

static void listen_failed(struct proxy_link *link, const struct proxy_report *report)
{
    const struct scenario_node *node = &link->settings.scenario->nodes[report->node];
    uint16_t port = link->settings.places->seen[report->node].port;
    char owner[PORT_OWNER_TEXT_MAX] = "";
    if (report->os_errno == EADDRINUSE) {
        port_owner_text(port, owner);
    }
    const char *text = arena_printf(
        link->settings.arena, "port %u of node '%s' cannot be taken by the proxy: %s%s%s", port,
        node->name, strerror(report->os_errno), owner[0] != '\0' ? ", held by " : "", owner);
    tell_failed(link, report->os_errno == EADDRINUSE, text);
}

static void reported(struct proxy_link *link, size_t length)
{
    const struct proxy_report *report = &link->packet.report;
    CHECK(report->version == PROXY_CONTROL_VERSION);
    switch ((enum proxy_report_kind)report->kind) {
    case PROXY_READY:
        tell(link, (struct proxy_event){.at = report->at, .kind = PROXY_EVENT_READY});
        return;
    case PROXY_FAILED:
        listen_failed(link, report);
        return;
    case PROXY_ACK:
        tell(link, (struct proxy_event){.at = report->at,
                                        .kind = PROXY_EVENT_ACK,
                                        .sequence = report->sequence,
                                        .hits = report->hits});
        return;
    case PROXY_REFUSED:
    case PROXY_ABANDONED:
    case PROXY_HUNG_UP:
    case PROXY_PASSED:
        tell(link, (struct proxy_event){.at = report->at,
                                        .kind = PROXY_EVENT_TAPPED,
                                        .packet = &link->packet,
                                        .size = length - sizeof *report});
        return;
    }
    CHECK(false && "a report of a known kind");
}

static void control_ready(struct loop_watch *watch, unsigned events)
{
    struct proxy_link *link = (struct proxy_link *)(void *)watch;
    ssize_t length = 0;
    (void)events;
    for (int i = 0; i < REPORTS_A_PASS && watch->fd >= 0; i++) {
        length = recv(watch->fd, &link->packet, sizeof link->packet, MSG_DONTWAIT);
        if (length < (ssize_t)sizeof link->packet.report) {
            break;
        }
        reported(link, (size_t)length);
    }
    if (length == 0 || (length < 0 && errno != EAGAIN && errno != EINTR)) {
        close_watch(link, &link->control); /* its end is told by the pidfd */
    }
}

static uint64_t send_order(struct proxy_link *link, struct proxy_order *order, int flags)
{
    order->version = PROXY_CONTROL_VERSION;
    order->sequence = ++link->sequence;
    if (link->control.fd < 0 || send(link->control.fd, order, sizeof *order,
                                     flags | MSG_NOSIGNAL) != (ssize_t)sizeof *order) {
        return 0;
    }
    return order->sequence;
}

uint64_t proxy_link_order(struct proxy_link *link, struct proxy_order *order)
{
    return send_order(link, order, MSG_DONTWAIT);
}

/* The proxy may have to read some orders before a thousand relays fit into the socket. Nothing is
   timed yet. */
#define RELAYS_WITHIN_S 5

static bool give_relays(struct proxy_link *link)
{
    const struct scenario *scenario = link->settings.scenario;
    const struct node_places *places = link->settings.places;
    const struct timeval patience = {.tv_sec = RELAYS_WITHIN_S};
    (void)setsockopt(link->control.fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience);
    for (uint16_t node = 0; node < scenario->node_count; node++) {
        struct proxy_order order = {
            .kind = PROXY_RELAY,
            .relay = {.node = node,
                      .public_address = places->seen[node].address,
                      .public_port = places->seen[node].port,
                      .upstream_port = places->own[node].port,
                      .tells = link->settings.tells[node],
                      .upstream_address = places->own[node].address},
        };
        if (send_order(link, &order, 0) == 0) {
            return false;
        }
    }
    struct proxy_order start = {.kind = PROXY_START, .start = {.seed = link->settings.seed}};
    return send_order(link, &start, 0) != 0;
}

static const char *launch(struct proxy_link *link)
{
    int control[2];
    struct error error = {.text = ""};
    struct arena *arena = link->settings.arena;
    if (socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, control) < 0) {
        return arena_printf(arena, "cannot make a socket pair: %s", strerror(errno));
    }
    int fds[] = {spawn_lifted(control[1])};
    int failure = spawn_helper(link->settings.program, fds, 1, &link->pid);
    close(fds[0]);
    link->control.fd = control[0];
    if (failure != 0) {
        link->pid = 0;
        close_watch(link, &link->control);
        return arena_printf(arena, "cannot start '%s': %s", link->settings.program,
                            strerror(failure));
    }
    guardian_add(link->settings.guardian, link->pid);
    link->pidfd.fd = pidfd_open(link->pid, 0);
    if (link->pidfd.fd < 0 ||
        loop_watch(link->settings.loop, &link->pidfd, LOOP_READ, &error) < 0 ||
        loop_watch(link->settings.loop, &link->control, LOOP_READ, &error) < 0 ||
        !give_relays(link)) {
        return arena_printf(arena, "cannot talk to bascule-proxy");
    }
    return nullptr;
}

struct proxy_link *proxy_link_new(const struct proxy_link_settings *settings)
{
    struct proxy_link *link = ARENA_NEW(settings->arena, struct proxy_link);
    *link = (struct proxy_link){
        .control = {.fd = -1, .ready = control_ready},
        .pidfd = {.fd = -1, .ready = pidfd_ready},
        .settings = *settings,
    };
    const char *failure = launch(link);
    if (failure != nullptr) {
        tell_failed(link, false, failure);
    }
    return link;
}

struct proxy_link *proxy_link_free(struct proxy_link *link)
{
    if (link == nullptr) {
        return nullptr;
    }
    if (link->pid > 0) {
        kill(-link->pid, SIGKILL);
        waitpid(link->pid, nullptr, 0);
        guardian_ended(link->settings.guardian, link->pid);
    }
    close_watch(link, &link->pidfd);
    close_watch(link, &link->control);
    return nullptr;
}
