/* Only names are taken from the file of Compose. The values are those that the container got. */
#include "world/container/chosen.h"

#include "base/text.h"
#include "scenario/read/yaml_tree.h"

#include <libgen.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

/* A file that cannot be read is empty. */
static char *text_of(struct arena *arena, const char *path)
{
    char *text = ARENA_ARRAY(arena, char, SCENARIO_FILE_BYTES_MAX + 1);
    FILE *file = fopen(path, "re");

    if (file != NULL) {
        text[fread(text, 1, SCENARIO_FILE_BYTES_MAX, file)] = '\0';
        (void)fclose(file);
    }
    return text;
}

/* Takes "NAME=value", or a name whose value comes from our own environment, if that has it. */
static void add_variable(struct arena *arena, json_t *chosen, const char *line, bool has_value)
{
    line += strspn(line, " \t");
    line += text_has_prefix(line, "export ") ? strlen("export ") : 0;
    if (has_value || strchr(line, '=') != NULL || getenv(line) != NULL) {
        json_object_set_new(chosen, arena_printf(arena, "%.*s=", (int)strcspn(line, "= \t"), line),
                            json_true());
    }
}

static void add_environment(struct arena *arena, json_t *chosen, const struct yaml_value *all)
{
    for (size_t i = 0; all != NULL && i < all->count; i++) {
        if (all->kind == VALUE_MAP) {
            add_variable(arena, chosen, all->pairs[i].key->text,
                         !yaml_value_is_null(all->pairs[i].value));
        } else if (all->items[i]->kind == VALUE_SCALAR) {
            add_variable(arena, chosen, all->items[i]->text, false);
        }
    }
}

static void add_env_file(struct arena *arena, json_t *chosen, const char *compose,
                         const struct yaml_value *entry)
{
    const struct yaml_value *name =
        entry->kind == VALUE_MAP ? yaml_value_get(entry, "path") : entry;

    if (name == NULL || name->kind != VALUE_SCALAR) {
        return;
    }
    const char *folder = name->text[0] == '/' ? "" : dirname(arena_printf(arena, "%s", compose));
    char *rest = text_of(arena, arena_printf(arena, "%s/%s", folder, name->text));
    while (rest != NULL) {
        add_variable(arena, chosen, strsep(&rest, "\r\n"), false);
    }
}

static json_t *of_service(struct arena *arena, const char *name, const char *compose,
                          struct error *reterr)
{
    static const char *const keys[][2] = {{"command", "Cmd"},
                                          {"entrypoint", "Entrypoint"},
                                          {"user", "User"},
                                          {"working_dir", "WorkingDir"},
                                          {"stop_signal", "StopSignal"}};
    const char *text = text_of(arena, compose);
    struct diagnostics mistakes;
    struct yaml_tree tree;

    diagnostics_init(&mistakes, arena);
    if (yaml_tree_read(arena, compose, text, strlen(text), &mistakes, &tree) < 0) {
        (void)error_plain(reterr,
                          "%s cannot be read for the settings that an upgrade has to keep; let "
                          "'compose' name what 'docker compose config' makes of it",
                          compose);
        return NULL;
    }
    const struct yaml_value *services = yaml_value_get(tree.root, "services");
    const struct yaml_value *service = services != NULL ? yaml_value_get(services, name) : NULL;
    json_t *chosen = json_object();

    if (service == NULL) { /* It comes from a file that this one includes. */
        return chosen;
    }

    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        const struct yaml_value *value = yaml_value_get(service, keys[i][0]);
        if (value != NULL && !yaml_value_is_null(value)) {
            json_object_set_new(chosen, keys[i][1], json_true());
        }
    }
    add_environment(arena, chosen, yaml_value_get(service, "environment"));
    const struct yaml_value *files = yaml_value_get(service, "env_file");
    files = files != NULL ? yaml_value_as_list(arena, files) : NULL;
    for (size_t i = 0; files != NULL && i < files->count; i++) {
        add_env_file(arena, chosen, compose, files->items[i]);
    }
    return chosen;
}

json_t *chosen_settings(struct arena *arena, const struct scenario_node *node, const char *compose,
                        struct error *reterr)
{
    if (node->container.service != NULL) {
        return of_service(arena, node->container.service, compose, reterr);
    }
    json_t *chosen = json_pack("{s:o*, s:o*}", "Cmd", node->command.count > 0 ? json_true() : NULL,
                               "StopSignal", node->stop.signal != SIGTERM ? json_true() : NULL);

    for (size_t i = 0; i < node->env_count; i++) {
        add_variable(arena, chosen, node->env[i].name, node->env[i].value != NULL);
    }
    return chosen;
}
