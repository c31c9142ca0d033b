/* Names are taken from the files of Compose, and values from the container, but for those of
   `sysctls`, which Podman does not tell. */
#include "world/container/chosen.h"

#include "base/text.h"
#include "file/input_file.h"
#include "scenario/read/yaml_tree.h"

#include <libgen.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

/* Files that name each other in a circle end here. */
enum { SOURCES_MAX = 64 };

/* A service is described by its own entry, those that it extends, and the files that are included.
 */
struct service_sources {
    struct arena *arena;
    json_t *chosen;
    struct {
        const char *file;
        const char *service;
    } all[SOURCES_MAX];
    size_t count;
    const char *unread; /* a file that could not be read, or nullptr */
};

/* Takes "NAME=value", or a name whose value comes from our own environment, if that has it. */
static void add_variable(struct arena *arena, json_t *chosen, const char *line, bool has_value)
{
    line += strspn(line, " \t");
    line += text_has_prefix(line, "export ") ? strlen("export ") : 0;
    if (has_value || strchr(line, '=') != nullptr || getenv(line) != nullptr) {
        json_object_set_new(chosen, arena_printf(arena, "%.*s=", (int)strcspn(line, "= \t"), line),
                            json_true());
    }
}

static void add_environment(struct arena *arena, json_t *chosen, const struct yaml_value *all)
{
    for (size_t i = 0; all != nullptr && i < all->count; i++) {
        if (all->kind == VALUE_MAP) {
            add_variable(arena, chosen, all->pairs[i].key->text,
                         !yaml_value_is_null(all->pairs[i].value));
        } else if (all->items[i]->kind == VALUE_SCALAR) {
            add_variable(arena, chosen, all->items[i]->text, false);
        }
    }
}

/* Compose takes a single value for a list of one. */
static const struct yaml_value *item_at(const struct yaml_value *list, size_t index)
{
    if (list == nullptr || yaml_value_is_null(list)) {
        return nullptr;
    }
    if (list->kind != VALUE_LIST) {
        return index == 0 ? list : nullptr;
    }
    return index < list->count ? list->items[index] : nullptr;
}

/* An entry is written in short, as `a.env`, or in full, as `{path: a.env}`. */
static const struct yaml_value *short_form(const struct yaml_value *entry, const char *key)
{
    return entry != nullptr && entry->kind == VALUE_MAP ? yaml_value_get(entry, key) : entry;
}

static const char *text_of(const struct yaml_value *value)
{
    return value != nullptr && value->kind == VALUE_SCALAR ? value->text : "";
}

static const char *beside(struct arena *arena, const char *file, const char *name)
{
    return name[0] == '/'
               ? name
               : arena_printf(arena, "%s/%s", dirname(arena_printf(arena, "%s", file)), name);
}

static void add_env_file(struct service_sources *sources, const char *file,
                         const struct yaml_value *entry)
{
    const char *name = text_of(short_form(entry, "path"));
    const char *path = beside(sources->arena, file, name);
    char *rest = input_file_text(sources->arena, path, SCENARIO_FILE_BYTES_MAX, &(size_t){});
    bool may_be_missing = strcasecmp(text_of(yaml_value_get(entry, "required")), "false") == 0 &&
                          strpbrk(name, "$~") == nullptr;

    if (rest == nullptr && !may_be_missing) {
        sources->unread = path;
    }
    while (rest != nullptr) {
        add_variable(sources->arena, sources->chosen, strsep(&rest, "\r\n"), false);
    }
}

/* The first value of a name stays, since a service is read before the one that it extends. */
static void add_sysctls(json_t *chosen, const struct yaml_value *all)
{
    for (size_t i = 0; all != nullptr && i < all->count; i++) {
        const char *name = text_of(all->kind == VALUE_MAP ? all->pairs[i].key : all->items[i]);
        size_t length = strcspn(name, "=");
        const char *value = all->kind == VALUE_MAP ? text_of(all->pairs[i].value)
                                                   : name + length + (name[length] == '=');

        json_object_update_missing_new(chosen, json_pack("{s:{}}", "Sysctls"));
        json_object_update_missing_new(json_object_get(chosen, "Sysctls"),
                                       json_pack("{s%:s}", name, length, value));
    }
}

static void add_source(struct service_sources *sources, const char *file, const char *service)
{
    if (sources->count == SOURCES_MAX || strchr(service, '$') != nullptr) {
        sources->unread = file;
        return;
    }
    sources->all[sources->count].file = file;
    sources->all[sources->count++].service = service;
}

static void read_service(struct service_sources *sources, const char *file,
                         const struct yaml_value *service)
{
    static const char *const keys[][2] = {{"command", "Cmd"},
                                          {"entrypoint", "Entrypoint"},
                                          {"user", "User"},
                                          {"working_dir", "WorkingDir"},
                                          {"stop_signal", "StopSignal"}};
    const struct yaml_value *env_files = yaml_value_get(service, "env_file");
    const struct yaml_value *base = yaml_value_get(service, "extends");

    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        const struct yaml_value *value = yaml_value_get(service, keys[i][0]);
        if (value != nullptr && !yaml_value_is_null(value)) {
            json_object_set_new(sources->chosen, keys[i][1], json_true());
        }
    }
    add_environment(sources->arena, sources->chosen, yaml_value_get(service, "environment"));
    add_sysctls(sources->chosen, yaml_value_get(service, "sysctls"));
    for (size_t i = 0; item_at(env_files, i) != nullptr; i++) {
        add_env_file(sources, file, item_at(env_files, i));
    }
    if (base != nullptr) {
        const struct yaml_value *other = yaml_value_get(base, "file");
        add_source(sources, other != nullptr ? beside(sources->arena, file, text_of(other)) : file,
                   text_of(short_form(base, "service")));
    }
}

static void read_source(struct service_sources *sources, const char *file, const char *name)
{
    size_t length = 0;
    const char *text = input_file_text(sources->arena, file, SCENARIO_FILE_BYTES_MAX, &length);
    struct diagnostics mistakes;
    struct yaml_tree tree;

    diagnostics_init(&mistakes, sources->arena);
    if (text == nullptr ||
        yaml_tree_read(sources->arena, file, text, length, &mistakes, &tree) < 0) {
        sources->unread = file;
        return;
    }
    const struct yaml_value *services = yaml_value_get(tree.root, "services");
    const struct yaml_value *service =
        services != nullptr ? yaml_value_get(services, name) : nullptr;
    const struct yaml_value *included = yaml_value_get(tree.root, "include");

    if (service != nullptr) {
        read_service(sources, file, service);
    }
    for (size_t i = 0; item_at(included, i) != nullptr; i++) {
        const struct yaml_value *paths = short_form(item_at(included, i), "path");
        for (size_t k = 0; item_at(paths, k) != nullptr; k++) {
            add_source(sources, beside(sources->arena, file, text_of(item_at(paths, k))), name);
        }
    }
}

static json_t *of_service(struct arena *arena, const char *name, const char *compose,
                          struct error *reterr)
{
    struct service_sources sources = {.arena = arena, .chosen = json_object()};

    add_source(&sources, compose, name);
    for (size_t i = 0; i < sources.count && sources.unread == nullptr; i++) {
        read_source(&sources, sources.all[i].file, sources.all[i].service);
    }
    if (sources.unread != nullptr) {
        json_decref(sources.chosen);
        (void)error_plain(reterr,
                          "%s cannot be read for the settings that an upgrade has to keep; let "
                          "'compose' name what 'docker compose config' makes of %s",
                          sources.unread, compose);
        return nullptr;
    }
    return sources.chosen;
}

json_t *chosen_settings(struct arena *arena, const struct scenario_node *node, const char *compose,
                        struct error *reterr)
{
    if (node->container.service != nullptr) {
        return of_service(arena, node->container.service, compose, reterr);
    }
    json_t *chosen =
        json_pack("{s:o*, s:o*}", "Cmd", node->command.count > 0 ? json_true() : nullptr,
                  "StopSignal", node->stop.signal != SIGTERM ? json_true() : nullptr);

    for (size_t i = 0; i < node->env_count; i++) {
        add_variable(arena, chosen, node->env[i].name, node->env[i].value != nullptr);
    }
    return chosen;
}
