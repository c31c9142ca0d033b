/* Nothing is told because a call succeeded: only what `inspect` shows counts. */
#include "world/container/agent.h"

#include "base/text.h"
#include "ipc/loop.h"
#include "world/container/create.h"
#include "world/container/networks.h"

#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#define LOOK_MS       250
#define LOOK_EAGER_MS 20

struct agent {
    const struct agent_settings *settings;
    struct engine_api *api;
    struct container container; /* as it was last seen */
    struct error error;
    json_t *model;     /* what `inspect` said first */
    json_t *left;      /* the networks that it has left; nullptr: none */
    const char *image; /* nullptr: its own */
    bool has_begun;    /* The first order has come. */
    bool is_up;        /* as it was told */
    bool awaits_end;
    bool is_idle; /* No order is carried out. */
    bool awaits_listener;
    nanos next_use; /* when it is told again */
};

static void tell(const struct agent *agent, enum agent_news_kind kind)
{
    const struct agent_news news = {
        .at = loop_clock(), .kind = kind, .container = agent->container, .error = agent->error};
    (void)send(STDIN_FILENO, &news, sizeof news, MSG_NOSIGNAL);
}

static void tell_started(struct agent *agent)
{
    agent->is_up = true;
    agent->awaits_listener = true;
    tell(agent, AGENT_STARTED);
}

static bool has_its_port(const struct agent *agent)
{
    for (size_t i = 0; i < agent->container.port_count; i++) {
        if (agent->container.ports[i].outer == agent->settings->port.outer) {
            return true;
        }
    }
    return agent->settings->port.inner == 0 || agent->left != nullptr;
}

/* A published port takes connections before the server does, so the container itself is looked
   into. */
static int look_for_listener(struct agent *agent)
{
    const struct container *container = &agent->container;

    if (!has_its_port(agent)) {
        return error_plain(&agent->error, "it came back without port %u: publish a fixed one",
                           agent->settings->port.outer);
    }
    if (container->pid == 0 || container->is_on_host || !agent->settings->is_server ||
        container_listens(container, agent->settings->port.inner)) {
        agent->awaits_listener = false;
        tell(agent, AGENT_LISTENS);
    }
    return 0;
}

/* A policy of the engine may have ended one life and begun the next since the last look. */
static int look(struct agent *agent)
{
    const struct container before = agent->container;
    const struct container *now = &agent->container;

    if (container_inspect(agent->api, before.id, &agent->container, &agent->error) < 0) {
        return -1;
    }
    if (agent->is_up && (!now->runs || !text_equal(now->started, before.started))) {
        agent->is_up = agent->awaits_end = agent->awaits_listener = false;
        tell(agent, AGENT_EXITED);
    }
    if (!agent->is_up && now->runs) {
        tell_started(agent);
    }
    if (agent->settings->tells_use && !agent->awaits_listener && agent->is_idle &&
        loop_clock() >= agent->next_use) {
        agent->next_use = loop_clock() + NANOS_PER_S;
        tell(agent, container_is_used(now) ? AGENT_USED : AGENT_UNUSED);
    }
    return agent->awaits_listener ? look_for_listener(agent) : 0;
}

static int post(struct agent *agent, const char *verb)
{
    return api_done(api_ask(agent->api, nullptr, &agent->error, "POST /containers/%s/%s",
                            agent->container.id, verb));
}

static int start(struct agent *agent, const char *image)
{
    struct container *container = &agent->container;

    for (int i = 0; container->is_ending && i < 100 && look(agent) == 0; i++) {
        (void)poll(nullptr, 0, LOOK_EAGER_MS);
    }
    if (!text_equal(image, agent->image)) {
        agent->image = image;
        if ((container->runs && post(agent, "stop") < 0) ||
            create_in_place(agent->api, agent->model, agent->settings->chosen,
                            image != nullptr ? image : api_text(agent->model, "Config/Image"),
                            container, &agent->error) < 0) {
            return -1;
        }
    } else if (agent->has_begun &&
               (post(agent, "start") < 0 ||
                container_inspect(agent->api, container->id, container, &agent->error) < 0)) {
        return -1;
    }
    agent->has_begun = true;
    tell_started(agent);
    return look(agent);
}

/* That a call was refused is of no interest if the container has ended meanwhile. */
static int post_and_look(struct agent *agent, const char *verb)
{
    int status = post(agent, verb);
    return look(agent) < 0 || (status < 0 && agent->is_up) ? -1 : 0;
}

static int set_paused(struct agent *agent, bool wanted)
{
    if (post_and_look(agent, wanted ? "pause" : "unpause") < 0) {
        return -1;
    }
    if (agent->is_up && agent->container.is_paused != wanted) {
        return error_plain(&agent->error, "the engine agreed, but it is %s paused",
                           wanted ? "not" : "still");
    }
    if (agent->is_up) {
        tell(agent, wanted ? AGENT_PAUSED : AGENT_UNPAUSED);
    }
    return 0;
}

/* An engine also refuses to kill a container that has just ended. */
static bool survives_kill(struct agent *agent)
{
    struct container now;

    return post(agent, "kill") < 0 &&
           (container_inspect(agent->api, agent->container.id, &now, &agent->error) < 0 ||
            now.runs);
}

/* Engines count whole seconds, and their call returns only at the end. So a child kills the
   container in time, unless the pipe is closed before. */
static int stop(struct agent *agent)
{
    const nanos within = agent->settings->stop_within;
    int ends[2];

    agent->api->more_s = (within + NANOS_PER_S - 1) / NANOS_PER_S;
    const char *verb = arena_printf(agent->api->arena, "stop?t=%ld", agent->api->more_s);
    if (within % NANOS_PER_S == 0) {
        return post_and_look(agent, verb);
    }
    if (pipe2(ends, O_CLOEXEC) < 0) {
        return error_plain(&agent->error, "no descriptor is left to keep 'stop.within'");
    }
    pid_t child = fork();
    if (child == 0) {
        (void)close(ends[1]);
        bool is_due = poll(&(struct pollfd){.fd = ends[0]}, 1, (int)(within / NANOS_PER_MS)) == 0;
        _exit(is_due && survives_kill(agent) ? 1 : 0);
    }
    int status = child > 0 ? post_and_look(agent, verb)
                           : error_plain(&agent->error, "no process is left to keep 'stop.within'");
    (void)close(ends[0]);
    (void)close(ends[1]);
    int how = 0;
    if (child > 0 && waitpid(child, &how, 0) == child && how != 0 && status == 0) {
        return error_plain(
            &agent->error,
            "the engine would not kill it in time: give 'stop.within' in whole seconds");
    }
    return status;
}

static int pass_signal(struct agent *agent, int signal)
{
    if (!agent->is_up || (signal == SIGCONT && !agent->container.is_paused)) {
        return 0;
    }
    if (signal == SIGSTOP || signal == SIGCONT) {
        return set_paused(agent, signal == SIGSTOP);
    }
    if (agent->container.vanishes) {
        return error_plain(&agent->error, "it would be gone for good: start it without --rm");
    }
    if (agent->container.is_paused && signal != SIGKILL && post(agent, "unpause") < 0) {
        return -1;
    }
    if (signal == SIGTERM) { /* After `kill` with it a policy would start the container again. */
        return stop(agent);
    }
    agent->awaits_end = true;
    return post_and_look(agent, arena_printf(agent->api->arena, "kill?signal=%d", signal));
}

static int disconnect(struct agent *agent)
{
    const char *id = agent->container.id;

    if (agent->container.is_guest) {
        return error_plain(&agent->error,
                           "it uses the network of another container: disconnect that one");
    }
    if (agent->container.addresses[0] == 0) {
        return error_plain(&agent->error, "it is in no network that it could leave");
    }
    agent->left = networks_of(agent->api, id, &agent->error);
    if (agent->left == nullptr || networks_leave(agent->api, id, agent->left, &agent->error) < 0 ||
        look(agent) < 0) {
        return -1;
    }
    if (agent->container.addresses[0] != 0) {
        return error_plain(&agent->error, "the engine agreed, but it is still in a network");
    }
    tell(agent, AGENT_DISCONNECTED);
    return 0;
}

static int connect_again(struct agent *agent)
{
    if (agent->left == nullptr) { /* Why it could not leave has been told. */
        tell(agent, AGENT_CONNECTED);
        return 0;
    }
    json_t *was = json_pack("{s:{s:o?}}", "NetworkSettings", "Networks", agent->left);
    struct container before;
    int joined = networks_join(agent->api, agent->container.id, agent->left, &agent->error);

    container_read(&before, was);
    json_decref(was);
    agent->left = nullptr;
    if (joined < 0 || look(agent) < 0) {
        return -1;
    }
    if (agent->is_up &&
        memcmp(before.addresses, agent->container.addresses, sizeof before.addresses) != 0) {
        return error_plain(&agent->error,
                           "it came back with another address: give its network a subnet");
    }
    tell(agent, AGENT_CONNECTED);
    return 0;
}

static int obey(struct agent *agent, const struct agent_order *order)
{
    switch (order->verb) {
    case AGENT_START:
        return start(agent, order->image);
    case AGENT_SIGNAL:
        return pass_signal(agent, order->signal);
    case AGENT_DISCONNECT:
        return disconnect(agent);
    case AGENT_CONNECT:
        break;
    }
    return connect_again(agent);
}

void agent_work(void *context, int fd)
{
    const struct agent_settings *settings = context;
    struct agent agent = {
        .settings = settings, .api = settings->api, .container = *settings->container};
    struct agent_order order;
    int wait_ms = -1;

    (void)dup2(fd, STDIN_FILENO);
    (void)dup2(settings->lock_fd, STDERR_FILENO + 1);
    (void)close_range(STDERR_FILENO + 2, UINT32_MAX, 0);
    agent.model =
        api_ask(agent.api, nullptr, &agent.error, "GET /containers/%s/json", agent.container.id);
    for (;;) {
        bool is_ordered =
            poll(&(struct pollfd){.fd = STDIN_FILENO, .events = POLLIN}, 1, wait_ms) > 0;
        if (is_ordered && recv(STDIN_FILENO, &order, sizeof order, 0) != sizeof order) {
            break;
        }
        agent.is_idle = !is_ordered;
        agent.error.text[0] = '\0';
        if ((is_ordered ? obey(&agent, &order) : look(&agent)) < 0) {
            tell(&agent, AGENT_FAILED);
            wait_ms = -1;
        } else {
            wait_ms = agent.awaits_end || agent.awaits_listener ? LOOK_EAGER_MS : LOOK_MS;
        }
    }
    /* Otherwise it would be found running, and end after all was put back. */
    if (agent.awaits_end) {
        (void)post(&agent, "stop");
    }
}
