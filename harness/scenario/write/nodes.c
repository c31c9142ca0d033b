/* Writes the nodes and services, each with the settings that differ from the defaults. */
#include "base/text.h"
#include "scenario/defaults.h"
#include "scenario/own_writers.h"
#include "scenario/section_keys.h"
#include "scenario/write/sections.h"

#include <string.h>

/* Where the port alone says all, the URL is left out. */
static bool is_plain(const struct scenario_node *node)
{
    const struct scenario_url *url = &node->url;
    return url->text[0] == '\0' || (text_equal(url->host, "127.0.0.1") && url->prefix[0] == '\0' &&
                                    url->is_tls == node->stub.tls);
}

SETTING_WRITER(write_port)
{
    const struct scenario_node *node = target;
    if (is_plain(node)) {
        bool is_found = node->kind == NODE_CONTAINER && !node_takes_any_port(node);
        write_format(yaml, "%u", is_found ? node->container.given_port : node->port);
    }
}

SETTING_WRITER(write_node_url)
{
    const struct scenario_node *node =
        (const void *)((const char *)target - offsetof(struct scenario_node, url));
    if (!is_plain(node)) {
        write_text(yaml, node->url.text);
    }
}

SETTING_WRITER(write_external)
{
    const struct scenario_node *node = target;
    write_bare(yaml, node->kind == NODE_EXTERNAL ? "true" : "");
}

SETTING_WRITER(write_tls_verify)
{
    write_bare(yaml, *(const bool *)target ? "false" : "true");
}

SETTING_WRITER(write_env)
{
    const struct scenario_node *node = target;
    write_open(yaml, "{");
    for (size_t i = 0; i < node->env_count; i++) {
        write_key(yaml, node->env[i].name);
        write_text(yaml, node->env[i].value != nullptr ? node->env[i].value : DEFAULTS_PASSED_ON);
    }
    write_close(yaml, "}");
}

SETTING_WRITER(write_signal)
{
    size_t i = 0;
    while (i + 1 < STOP_SIGNALS && stop_signals[i] != *(const int *)target) {
        i++;
    }
    write_bare(yaml, stop_signal_words[i]);
}

SETTING_WRITER(write_routes)
{
    static const struct stub_route usual = {.status = STUB_ROUTE_STATUS};
    const struct stub_routes *routes = target;
    if (routes->count == 0) {
        return;
    }
    write_open(yaml, "[");
    for (size_t i = 0; i < routes->count; i++) {
        const struct stub_route *route = &routes->items[i];
        const struct setting *method = route_keys;
        while (!text_equal_caseless(method->key, http_method_word(route->method))) {
            method++;
        }
        write_item(yaml);
        write_open(yaml, "{");
        write_key(yaml, method->key);
        write_text(yaml, route->path);
        write_settings(yaml, route_keys, route, &usual);
        write_close(yaml, "}");
    }
    write_close(yaml, "]");
}

static void write_process(struct yaml_writer *yaml, const struct scenario_node *node,
                          uint16_t usual_port)
{
    struct scenario_node usual = defaults_node;
    usual.port = node_takes_any_port(node) ? usual_port : 0; /* others have to say where they are */
    write_line_item(yaml);
    write_open(yaml, "{");
    write_settings(yaml, node_keys, node, &usual);
    write_close(yaml, "}");
}

/* If all nodes are as a number makes them, the number is written: `nodes: 3`. */
void write_nodes(struct yaml_writer *yaml, const struct scenario *scenario)
{
    size_t before = yaml->length;
    size_t usual = 0;
    write_key(yaml, "nodes");
    for (size_t i = 0; i < scenario->node_count; i++) {
        size_t begin = yaml->length;
        write_process(yaml, &scenario->nodes[i],
                      (uint16_t)(DEFAULTS_FIRST_PORT + (scenario->host_count > 0 ? 0 : i)));
        const char *name = defaults_node_name(yaml->arena, i);
        const char *plain = arena_printf(yaml->arena, "{name: %s}", name);
        usual += text_equal(strchr(yaml->data + begin, '{'), plain);
    }
    if (usual == scenario->node_count) {
        yaml_writer_cut(yaml, before);
        write_key(yaml, "nodes");
        write_format(yaml, "%zu", usual);
    }
}

void write_services(struct yaml_writer *yaml, const struct scenario *scenario)
{
    if (scenario->process_count == scenario->node_count) {
        return;
    }
    write_key(yaml, "services");
    for (size_t i = scenario->node_count; i < scenario->process_count; i++) {
        write_process(yaml, &scenario->nodes[i], 0);
    }
}

SETTING_WRITER(write_hosts)
{
    const struct scenario *scenario = target;
    if (scenario->host_count == 0) {
        return;
    }
    write_open(yaml, "{");
    for (size_t i = 0; i < scenario->host_count; i++) {
        write_key(yaml, scenario->hosts[i].name);
        write_open(yaml, "{");
        write_key(yaml, "to");
        write_text(yaml, scenario->nodes[scenario->hosts[i].node].name);
        write_key(yaml, "ttl");
        write_duration(yaml, scenario->hosts[i].ttl);
        write_close(yaml, "}");
    }
    write_close(yaml, "}");
}
