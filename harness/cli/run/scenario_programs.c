/* Checks that the programs and URLs that scenarios name are there and permitted. */
#include "cli/run/scenario_programs.h"

#include "base/shell_word.h"
#include "base/text.h"
#include "base/utf8.h"
#include "cli/run/programs.h"
#include "world/container/find.h"
#include "world/container/ledger.h"
#include "world/tls/files.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

const char *scenario_programs_folder(struct arena *arena, const struct scenario *scenario)
{
    const char *slash = strrchr(scenario->file, '/');

    if (scenario->folder != nullptr) {
        int before =
            slash == nullptr || scenario->folder[0] == '/' ? 0 : (int)(slash + 1 - scenario->file);
        return arena_printf(arena, "%.*s%s", before, scenario->file, scenario->folder);
    }
    if (slash == nullptr) {
        return ".";
    }
    return slash == scenario->file
               ? "/"
               : arena_copy(arena, scenario->file, (size_t)(slash - scenario->file));
}

/* ---- each of them ---- */

struct use {
    const char *kind; /* "node", "service", "client", "alerts" */
    const char *name; /* "" if the kind says it all */
    const struct command_line *command;
    const struct scenario_node *node; /* nullptr: neither node nor service */
    const char *container;            /* what it runs in; nullptr: it runs here */
};

#define OTHER_USES 2 /* the client, and who is told of alerts */
#define FAULT_USES 4 /* the programs of an operation, and that of an upgrade */

static struct use use_at(const struct scenario *scenario, size_t index)
{
    if (index < scenario->process_count) {
        const struct scenario_node *node = &scenario->nodes[index];
        return (struct use){
            .kind = index < scenario->node_count ? "node " : "service ",
            .name = node->name,
            .command = &node->command,
            .node = node,
            .container = node->container.name != nullptr    ? node->container.name
                         : node->container.image != nullptr ? node->container.image
                                                            : node->container.service,
        };
    }
    if (index >= scenario->process_count + OTHER_USES) {
        size_t place = index - scenario->process_count - OTHER_USES;
        const struct fault *fault = &scenario->faults[place / FAULT_USES];
        const struct use uses[FAULT_USES] = {
            {.kind = "operation ", .name = fault->id, .command = &fault->operation.command},
            {.kind = "until of ", .name = fault->id, .command = &fault->operation.until},
            {.kind = "undo of ", .name = fault->id, .command = &fault->operation.undo},
            {.kind = "version of ", .name = fault->id, .command = &fault->version.command},
        };
        struct use use = uses[place % FAULT_USES];
        use.container = use.command == &fault->version.command ? fault->version.image
                        : use.command->count > 0               ? fault->operation.in
                                                               : nullptr;
        return use;
    }
    bool is_client = index == scenario->process_count;
    return (struct use){
        .kind = is_client ? "client" : "alerts",
        .name = "",
        .command = is_client ? &scenario->client.exec : &scenario->alerts.command,
    };
}

/* One after the other, from *index 0 on. False: there is no more. */
static bool next_use(const struct scenario *scenario, size_t *index, struct use *ret)
{
    while (*index < scenario->process_count + OTHER_USES + FAULT_USES * scenario->fault_count) {
        *ret = use_at(scenario, (*index)++);
        if (ret->command->count > 0 || ret->container != nullptr) {
            return true;
        }
    }
    return false;
}

/* Where it is looked for, and where it runs. */
static const char *folder_of(struct arena *arena, const struct scenario *scenario,
                             const struct command_line *command)
{
    bool here = command == &scenario->client.exec && scenario->client.exec_here;

    return here ? "." : scenario_programs_folder(arena, scenario);
}

static const char *find(struct arena *arena, const struct scenario *scenario,
                        const struct command_line *command)
{
    return command->count == 0 ? nullptr
                               : programs_find(arena, command->words[0],
                                               folder_of(arena, scenario, command), getenv("PATH"));
}

void scenario_programs_find(struct arena *arena, const struct scenario *scenario,
                            struct real_programs *ret)
{
    const char **commands = ARENA_ARRAY(arena, const char *, scenario->process_count);
    const char **upgrades = ARENA_ARRAY(arena, const char *, scenario->fault_count);

    for (size_t i = 0; i < scenario->process_count; i++) {
        commands[i] = find(arena, scenario, &scenario->nodes[i].command);
    }
    for (size_t i = 0; i < scenario->fault_count; i++) {
        upgrades[i] = find(arena, scenario, &scenario->faults[i].version.command);
    }
    ret->upgrades = upgrades;
    ret->folder = scenario_programs_folder(arena, scenario);
    ret->commands = commands;
    ret->client = find(arena, scenario, &scenario->client.exec);
    ret->client_folder = folder_of(arena, scenario, &scenario->client.exec);
    ret->hook = find(arena, scenario, &scenario->alerts.command);
    ret->hook_folder = ret->folder;
}

bool scenario_programs_need_logs(const struct scenario *scenario)
{
    return scenario->client.exec.count > 0 || scenario_has_node(scenario, NODE_COMMAND) ||
           scenario_has_node(scenario, NODE_CONTAINER) || scenario_has_fault(scenario, FAULT_RUN);
}

/* ---- what is missing ---- */

static bool is_required(const struct scenario *scenario, const char *name)
{
    for (size_t i = 0; i < scenario->requires_count; i++) {
        if (text_equal(scenario->requires[i], name)) {
            return true;
        }
    }
    return scenario->client.page.given && text_equal(name, "node");
}

static const char *what_is_wrong(struct arena *arena, const struct scenario *scenario,
                                 const struct command_line *command)
{
    const char *name = command->words[0];
    const char *folder = folder_of(arena, scenario, command);
    const char *path = name[0] == '/' ? name : arena_printf(arena, "%s/%s", folder, name);

    if (access(path, F_OK) == 0) {
        return "is no program (is it executable?)";
    }
    if (name[0] == '/') {
        return "does not exist";
    }
    if (command == &scenario->client.exec && scenario->client.exec_here) {
        return strchr(name, '/') != nullptr ? "does not exist here" : "is neither here nor on PATH";
    }
    if (command->count == 1 && strchr(name, ' ') != nullptr) {
        return "is no program: write each word as an item of its own, like [npm, start]";
    }
    return strchr(name, '/') != nullptr ? "is not in the scenario's folder"
                                        : "is neither in the scenario's folder nor on PATH";
}

/* A scenario that will be skipped may lack other programs, too. */
static bool lacks_what_it_requires(const struct scenario *scenario, const char *folder)
{
    for (size_t i = 0; i < scenario->requires_count; i++) {
        if (!programs_exists(scenario->requires[i], folder, getenv("PATH"))) {
            return true;
        }
    }
    return false;
}

/* Of a folder whose name is known before the run. */
static void judge_working_folder(struct arena *arena, const struct scenario *scenario,
                                 const struct scenario_node *node, struct diagnostics *diagnostics)
{
    struct stat status;

    if (node->cwd == nullptr || strstr(node->cwd, "$(") != nullptr) {
        return;
    }
    const char *folder = scenario_programs_folder(arena, scenario);
    const char *path =
        node->cwd[0] == '/' ? node->cwd : arena_printf(arena, "%s/%s", folder, node->cwd);
    const char *shown = utf8_printable(arena, node->cwd);
    if (stat(path, &status) == 0) {
        if (!S_ISDIR(status.st_mode)) {
            diagnostics_add(diagnostics, node->cwd_at, "'%s' is no folder", shown);
        }
    } else if (node->cwd[0] == '~') {
        diagnostics_add(diagnostics, node->cwd_at,
                        "'%s' is not in the scenario's folder: '~' is not replaced, write the path",
                        shown);
    } else {
        diagnostics_add(diagnostics, node->cwd_at, "the folder '%s' %s", shown,
                        node->cwd[0] == '/' ? "does not exist" : "is not in the scenario's folder");
    }
}

static void judge_page_file(struct arena *arena, const struct scenario *scenario, const char *name,
                            struct diagnostics *diagnostics)
{
    const char *folder = scenario_programs_folder(arena, scenario);

    if (name != nullptr &&
        access(name[0] == '/' ? name : arena_printf(arena, "%s/%s", folder, name), R_OK) != 0) {
        diagnostics_add(diagnostics, scenario->client.exec.at,
                        "there is no file '%s' from the scenario's folder (without files: 'page: "
                        "{open: /login, see: Welcome}')",
                        utf8_printable(arena, name));
    }
}

static void judge_compose_file(struct arena *arena, const struct scenario *scenario,
                               struct diagnostics *diagnostics)
{
    const char *folder = scenario_programs_folder(arena, scenario);
    const char *name = scenario->compose;

    if (name != nullptr &&
        access(name[0] == '/' ? name : arena_printf(arena, "%s/%s", folder, name), R_OK) != 0) {
        diagnostics_add(diagnostics, scenario->compose_at,
                        "there is no file '%s' from the scenario's folder",
                        utf8_printable(arena, name));
    }
}

static bool are_there(struct arena *arena, const struct scenario *scenario)
{
    struct diagnostics diagnostics;
    struct use use;

    diagnostics_init(&diagnostics, arena);
    if (scenario->folder != nullptr &&
        access(scenario_programs_folder(arena, scenario), X_OK) != 0) {
        diagnostics_add(&diagnostics, (struct source_at){.file = scenario->file},
                        "there is no folder '%s': correct 'folder', or leave it out",
                        utf8_printable(arena, scenario->folder));
    }
    for (size_t i = 0; next_use(scenario, &i, &use);) {
        if (use.container != nullptr) {
            continue;
        }
        const char *name = use.command->words[0];
        if (find(arena, scenario, use.command) == nullptr && !is_required(scenario, name)) {
            diagnostics_add(&diagnostics, use.command->at, "'%s' %s", utf8_printable(arena, name),
                            what_is_wrong(arena, scenario, use.command));
        }
    }
    judge_page_file(arena, scenario, scenario->client.page.task, &diagnostics);
    judge_page_file(arena, scenario, scenario->client.page.session, &diagnostics);
    judge_compose_file(arena, scenario, &diagnostics);
    bool is_skipped = lacks_what_it_requires(scenario, scenario_programs_folder(arena, scenario));
    for (size_t i = 0; !is_skipped && i < scenario->process_count; i++) {
        judge_working_folder(arena, scenario, &scenario->nodes[i], &diagnostics);
    }
    if (!is_skipped) {
        tls_files_check(&scenario->tls, scenario_programs_folder(arena, scenario), &diagnostics);
    }
    if (diagnostics.count > 0) {
        diagnostics_sort(&diagnostics);
        inputs_complain(scenario->file, &diagnostics);
    }
    return diagnostics.count == 0;
}

static bool check_all(const struct inputs *inputs,
                      bool (*check)(struct arena *arena, const struct scenario *scenario))
{
    struct arena arena;
    bool good = true;

    arena_init(&arena, 0);
    for (size_t i = 0; i < inputs->count; i++) {
        good = check(&arena, inputs->scenarios[i]) && good;
    }
    arena_done(&arena);
    return good;
}

bool scenario_programs_check(const struct inputs *inputs)
{
    return check_all(inputs, are_there);
}

static bool has_its_containers(struct arena *arena, const struct scenario *scenario)
{
    struct diagnostics diagnostics;

    diagnostics_init(&diagnostics, arena);
    find_mistakes(arena, scenario, &diagnostics);
    if (diagnostics.count > 0) {
        inputs_complain(scenario->file, &diagnostics);
    }
    return diagnostics.count == 0;
}

bool scenario_programs_ask_engine(const struct inputs *inputs)
{
    (void)ledger_heal(stderr);
    return check_all(inputs, has_its_containers);
}

/* ---- what is elsewhere ---- */

static void judge_url(struct diagnostics *diagnostics, const struct scenario_url *url)
{
    if (!scenario_url_is_local(url)) {
        diagnostics_add(diagnostics, url->at,
                        "'%s' is not on this machine: --allow-remote would permit it", url->text);
    }
}

static bool is_local(struct arena *arena, const struct scenario *scenario)
{
    struct diagnostics diagnostics;

    diagnostics_init(&diagnostics, arena);
    for (size_t i = 0; i < scenario->process_count; i++) {
        judge_url(&diagnostics, &scenario->nodes[i].url);
    }
    if (scenario->client.profile == PROFILE_DIRECT) {
        judge_url(&diagnostics, &scenario->client.direct);
    }
    if (diagnostics.count > 0) {
        diagnostics_sort(&diagnostics);
        inputs_complain(scenario->file, &diagnostics);
    }
    return diagnostics.count == 0;
}

bool scenario_programs_are_local(const struct inputs *inputs)
{
    return check_all(inputs, is_local);
}

/* ---- what they are, in words ---- */

static const char *words_text(struct arena *arena, const struct command_line *command)
{
    const char *text = "";

    for (size_t i = 0; i < command->count; i++) {
        text = arena_printf(arena, "%s%s%s", text, i > 0 ? " " : "",
                            shell_word(arena, command->words[i]));
    }
    return text;
}

static const char *surroundings_text(struct arena *arena, const struct scenario_node *node)
{
    const char *text = "";

    for (size_t i = 0; i < node->env_count; i++) {
        const struct environment_variable *variable = &node->env[i];
        text = variable->value == nullptr
                   ? arena_printf(arena, "%s, %s from the environment", text, variable->name)
                   : arena_printf(arena, "%s, %s=%s", text, variable->name,
                                  shell_word(arena, variable->value));
    }
    if (node->cwd != nullptr) {
        text = arena_printf(arena, "%s, in %s", text, shell_word(arena, node->cwd));
    }
    return text[0] == '\0' ? text : arena_printf(arena, "  (%s)", text + strlen(", "));
}

static const char *use_text(struct arena *arena, const struct scenario *scenario,
                            const struct use *use)
{
    const char *rest = use->node != nullptr ? surroundings_text(arena, use->node) : "";

    if (use->container != nullptr) {
        const char *of = use->node == nullptr || use->node->container.name != nullptr ? "container"
                         : use->node->container.image != nullptr
                             ? "image"
                             : arena_printf(arena, "%s, service", scenario->compose);
        rest = arena_printf(arena, "%s%s %s%s", use->command->count > 0 ? ", in " : "", of,
                            use->container, rest);
    }
    if (use->command == &scenario->client.exec && scenario->client.page.given) {
        const char *task = scenario->client.page.task;
        return task == nullptr ? "client: a browser"
                               : arena_printf(arena, "client: a browser, and node with %s",
                                              shell_word(arena, task));
    }
    if (use->command == &scenario->client.exec && !text_equal(scenario->client.options, "{}")) {
        rest = arena_printf(arena, "  (options %s)", scenario->client.options);
    }
    return arena_printf(arena, "%s%s: %s%s", use->kind, use->name, words_text(arena, use->command),
                        rest);
}

bool scenario_programs_any(const struct scenario *scenario)
{
    struct use use;
    size_t index = 0;

    return next_use(scenario, &index, &use);
}

void scenario_programs_show(FILE *out, const struct scenario *scenario)
{
    struct arena arena;
    struct use use;

    arena_init(&arena, 0);
    for (size_t i = 0; next_use(scenario, &i, &use);) {
        (void)fprintf(out, "  %s\n", utf8_printable(&arena, use_text(&arena, scenario, &use)));
    }
    if (scenario->folder != nullptr) {
        (void)fprintf(out, "  all from the folder %s\n", utf8_printable(&arena, scenario->folder));
    }
    arena_done(&arena);
}

bool scenario_programs_are_same(const struct scenario *a, const struct scenario *b)
{
    struct arena arena;
    struct use of_a;
    struct use of_b;
    size_t index_a = 0;
    size_t index_b = 0;
    bool same = text_equal(a->folder, b->folder);

    arena_init(&arena, 0);
    while (same && next_use(a, &index_a, &of_a)) {
        same = next_use(b, &index_b, &of_b) &&
               text_equal(use_text(&arena, a, &of_a), use_text(&arena, b, &of_b));
    }
    same = same && !next_use(b, &index_b, &of_b);
    arena_done(&arena);
    return same;
}

const char *scenario_programs_missing(struct arena *arena, const struct scenario *scenario)
{
    const char *folder = scenario_programs_folder(arena, scenario);

    for (size_t i = 0; i < scenario->requires_count; i++) {
        if (!programs_exists(scenario->requires[i], folder, getenv("PATH"))) {
            return scenario->requires[i];
        }
    }
    return nullptr;
}
