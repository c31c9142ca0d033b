/* Reads the answer to `inspect`. A paused container is "Running" for Docker, but not for Podman. */
#include "world/container/inspect.h"

#include "base/text.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <stdlib.h>
#include <string.h>

#define KEEP(to, text) ((void)snprintf((to), sizeof(to), "%s", (text)))

static FILE *open_of_process(pid_t pid, const char *name)
{
    char path[64];
    (void)snprintf(path, sizeof path, "/proc/%d/%s", (int)pid, name);
    return fopen(path, "re");
}

/* The engine may live in a virtual machine, or we in a container. Then that number is a stranger's
   here, whose network must not get our rules. */
static bool is_its_process(pid_t pid, const char *id)
{
    char line[1024];
    bool is_it = false;
    FILE *file = open_of_process(pid, "cgroup");

    if (file == nullptr) {
        return false;
    }
    while (!is_it && fgets(line, sizeof line, file) != nullptr) {
        is_it = strstr(line, id) != nullptr;
    }
    (void)fclose(file);
    return is_it;
}

/* Behind the same port of another address there may be a stranger. */
static void read_binding(struct container *ret, const char *inner, const json_t *binding)
{
    const char *address = api_text(binding, "HostIp");
    const struct published_port port = {
        .inner = (uint16_t)strtol(inner, nullptr, 10),
        .outer = (uint16_t)strtol(api_text(binding, "HostPort"), nullptr, 10)};

    if (port.outer != 0 && ret->port_count < CONTAINER_PORTS_MAX &&
        (address[0] == '\0' || text_equal(address, "0.0.0.0") ||
         text_equal(address, "127.0.0.1"))) {
        ret->ports[ret->port_count++] = port;
    }
}

static void read_network(struct container *ret, const json_t *settings)
{
    const char *key;
    json_t *value;
    size_t count = 0;

    json_object_foreach(api_get(settings, "Ports"), key, value)
    {
        for (size_t i = 0; strstr(key, "/tcp") != nullptr && i < json_array_size(value); i++) {
            read_binding(ret, key, json_array_get(value, i));
        }
    }
    json_object_foreach(api_get(settings, "Networks"), key, value)
    {
        struct in_addr address;
        if (count < CONTAINER_NETWORKS_MAX &&
            inet_pton(AF_INET, api_text(value, "IPAddress"), &address) == 1) {
            KEEP(ret->addresses_v6[count], api_text(value, "GlobalIPv6Address"));
            ret->addresses[count++] = ntohl(address.s_addr);
        }
    }
}

void container_read(struct container *ret, const json_t *inspected)
{
    const char *status = api_text(inspected, "State/Status");
    const char *name = api_text(inspected, "Name");
    pid_t pid = (pid_t)json_integer_value(api_get(inspected, "State/Pid"));

    *ret = (struct container){
        .exit_status = (int)json_integer_value(api_get(inspected, "State/ExitCode")),
        .runs = text_equal(status, "running") || text_equal(status, "paused") ||
                text_equal(status, "stopping"),
        .is_paused = text_equal(status, "paused"),
        .is_ending = text_equal(status, "stopped"),
        .is_on_host = text_equal(api_text(inspected, "HostConfig/NetworkMode"), "host"),
        .is_guest = text_has_prefix(api_text(inspected, "HostConfig/NetworkMode"), "container:"),
        .was_out_of_memory = json_is_true(api_get(inspected, "State/OOMKilled")),
        .vanishes = json_is_true(api_get(inspected, "HostConfig/AutoRemove")),
    };
    KEEP(ret->id, api_text(inspected, "Id"));
    KEEP(ret->name, name + (name[0] == '/'));
    KEEP(ret->image, api_text(inspected, "Config/Image"));
    KEEP(ret->image_id, api_text(inspected, "Image"));
    KEEP(ret->version, api_text(inspected, "Config/Labels/org.opencontainers.image.version"));
    KEEP(ret->started, api_text(inspected, "State/StartedAt"));
    ret->pid = is_its_process(pid, ret->id) ? pid : 0;
    read_network(ret, api_get(inspected, "NetworkSettings"));
}

int container_inspect(struct engine_api *api, const char *name, struct container *ret,
                      struct error *reterr)
{
    json_t *inspected = api_ask(api, nullptr, reterr, "GET /containers/%s/json", name);
    bool is_understood =
        api_text(inspected, "Id")[0] != '\0' && api_text(inspected, "State/Status")[0] != '\0';

    if (is_understood) {
        container_read(ret, inspected);
    }
    json_decref(inspected);
    return is_understood
               ? 0
               : error_plain(reterr, "what answers at %s is no engine of containers", api->socket);
}

/* Marks the local ports of its sockets in that state, but for those on loopback. */
static void mark_ports(pid_t pid, unsigned state, bool *ret)
{
    static const char *const tables[] = {"net/tcp", "net/tcp6"};
    char line[256];

    for (size_t i = 0; i < 2; i++) {
        FILE *file = open_of_process(pid, tables[i]);
        while (file != nullptr && fgets(line, sizeof line, file) != nullptr) {
            char address[33];
            unsigned port;
            unsigned its_state;
            /* NOLINTNEXTLINE(*-string-to-number-conversion): the kernel's own numbers */
            if (sscanf(line, "%*s %32[0-9A-F]:%4x %*s %x", address, &port, &its_state) == 3 &&
                its_state == state) {
                uint32_t last =
                    ntohl((uint32_t)strtoul(address + strlen(address) - 8, nullptr, 16));
                ret[port] = ret[port] || (last >> 24 != IN_LOOPBACKNET && last != 1);
            }
        }
        if (file != nullptr) {
            (void)fclose(file);
        }
    }
}

bool container_listens(const struct container *container, uint16_t port)
{
    bool listens[UINT16_MAX + 1] = {false};

    mark_ports(container->pid, TCP_LISTEN, listens);
    return port != 0 ? listens[port] : memchr(listens, true, sizeof listens) != nullptr;
}

bool container_is_used(const struct container *container)
{
    bool listens[UINT16_MAX + 1] = {false};
    bool is_connected[UINT16_MAX + 1] = {false};

    mark_ports(container->pid, TCP_LISTEN, listens);
    mark_ports(container->pid, TCP_ESTABLISHED, is_connected);
    for (size_t port = 0; port <= UINT16_MAX; port++) {
        if (listens[port] && is_connected[port]) {
            return true;
        }
    }
    return false;
}
