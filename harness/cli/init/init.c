/* `bascule init`: brings a compose project up, and writes a first scenario of what it sees. */
#include "base/check.h"
#include "base/shell_word.h"
#include "base/text.h"
#include "base/utf8.h"
#include "cli/arguments/command.h"
#include "cli/init/parts.h"
#include "file/atomic_file.h"
#include "file/input_file.h"
#include "scenario/read/reader.h"
#include "scenario/write/yaml_writer.h"
#include "world/container/ledger.h"
#include "world/container/project.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define NAME     "failover"
#define FIRST_S  2
#define HOLD_S   6
#define PERIOD_S 15

static const char *quoted(struct arena *arena, const char *text)
{
    struct yaml_writer yaml;

    yaml_writer_init(&yaml, arena);
    write_text(&yaml, text);
    return yaml.data;
}

static bool is_taken(const struct stack *stack, const char *name)
{
    for (struct stack_member *member = stack->members; member < stack->members + stack->count;
         member++) {
        if (text_equal(member->name, name)) {
            return true;
        }
    }
    return target_is_word(name);
}

static void give_names(struct arena *arena, const struct stack *stack)
{
    for (struct stack_member *member = stack->members; member < stack->members + stack->count;
         member++) {
        char *stem = arena_printf(arena, "%.56s", member->service);
        const char *name = stem;
        for (char *at; (at = strpbrk(stem, "._")) != nullptr;) {
            *at = '-';
        }
        for (unsigned number = 2; is_taken(stack, name); number++) {
            name = arena_printf(arena, "%s-%u", stem, number);
        }
        member->name = name;
    }
}

static void write_members(FILE *out, struct arena *arena, const struct stack *stack, bool of_nodes)
{
    const char *head = of_nodes ? "nodes:\n" : "services:\n";

    for (struct stack_member *member = stack->members; member < stack->members + stack->count;
         member++) {
        if (member->is_node != of_nodes) {
            continue;
        }
        (void)fprintf(out, "%s  - {name: %s, service: %s", head, quoted(arena, member->name),
                      quoted(arena, member->service));
        if (member->path != nullptr && member->container.port_count > 1) {
            (void)fprintf(out, ", port: %u", member->port.inner);
        }
        (void)fprintf(out, ", ready: {%swithin: 30s}}\n",
                      member->path != nullptr ? arena_printf(arena, "http: %s, ", member->path)
                                              : "");
        head = "";
    }
}

static void write_callers(FILE *out, struct arena *arena, const struct stack *stack)
{
    const struct stack_member *asked = stack->front != nullptr ? stack->front : stack->members;

    while (stack->front == nullptr && !asked->is_node) {
        asked++;
    }
    if (stack->front != nullptr) {
        (void)fprintf(out,
                      "\n# Callers ask '%s', which hands on to the nodes.\nclient: {direct: "
                      "\"http://127.0.0.1:%u\"}\n",
                      asked->name, asked->port.outer);
    } else if (stack->has_replicas) {
        (void)fprintf(out,
                      "\n# No load balancer was found, so bascule's own client fails over. Put "
                      "yours here.\nclient: {order: round-robin, health_check: {path: %s}}\n",
                      asked->path);
    } else if (stack->unreached != nullptr) {
        (void)fprintf(
            out,
            "\n# '%s' seems to have replicas, but no path was found that leads to them. So this\n"
            "# tries no failover: for that, make them the nodes, name such a path, and say\n"
            "# 'client: {direct: URL}'.\nclient: {profile: none}\n",
            stack->unreached->name);
    } else {
        (void)fputs("\n# No replicas were found, so nothing can fail over: this asks only whether "
                    "each comes back.\nclient: {profile: none}\n",
                    out);
    }
    (void)fputs("traffic:\n  rate: 50/s\n  requests: # Put here what your users ask for.\n", out);
    for (struct stack_member *member = stack->members; member < stack->members + stack->count;
         member++) {
        if (stack->has_replicas ? member == asked : member->is_node) {
            (void)fprintf(out, "    - {path: %s%s}\n", member->path,
                          stack->has_replicas
                              ? ""
                              : arena_printf(arena, ", node: %s", quoted(arena, member->name)));
        }
    }
}

static int write_scenario(struct arena *arena, const struct stack *stack, const char *compose,
                          const char *path, struct error *reterr)
{
    char *text = nullptr;
    size_t length = 0;
    FILE *out = open_memstream(&text, &length);
    unsigned at = FIRST_S;

    CHECK_MEMORY(out != nullptr);
    give_names(arena, stack);
    (void)fprintf(
        out,
        "name: " NAME
        "\ndescription: Each node is killed, and later frozen, while callers ask.\ncompose: %s\n",
        quoted(arena, compose));
    write_members(out, arena, stack, true);
    write_members(out, arena, stack, false);
    write_callers(out, arena, stack);
    (void)fputs("\nfaults:\n", out);
    for (struct stack_member *member = stack->members; member < stack->members + stack->count;
         member++) {
        for (int i = 0; member->is_node && i < 2; i++, at += PERIOD_S) {
            (void)fprintf(out, "  - {at: %us, for: %ds, %s: %s}\n", at, HOLD_S,
                          i == 0 ? "kill" : "pause", quoted(arena, member->name));
        }
    }
    (void)fprintf(out, "warmup: 3s\nduration: %us\n\nexpect:\n%s", at,
                  stack->has_replicas ? "  switchover: < 5s\n  failed_requests: == 0\n"
                                      : arena_printf(arena, "  downtime: < %ds\n", 2 * HOLD_S + 5));
    CHECK_MEMORY(fclose(out) == 0);
    int status = atomic_file_put(path, text, length, reterr);
    free(text);
    return status;
}

/* Ctrl-C simply ends this process: the guardian takes the project down then. */
static int visit(struct engine_api *api, const char *file, struct stack *ret, struct error *reterr)
{
    struct ledger_entry entry = {.path = nullptr};
    const struct project project = {.name = project_name(api->arena, file),
                                    .file = file,
                                    .guardian =
                                        guardian_new(1, nullptr, ledger_heal_after, reterr)};

    (void)ledger_heal(stderr);
    bool is_seen = project.guardian != nullptr &&
                   ledger_note_project(&entry, api, project.name, reterr) == 0 &&
                   project_up(api, &project, reterr) == 0 &&
                   init_explore(api, project.name, ret, reterr) == 0;
    int status = ledger_settle(&entry, api->arena, reterr);
    guardian_free(project.guardian);
    return is_seen ? status : -1;
}

/* An engine chooses among the high ports where the file names none. A variable may name one, so
   this is no refusal. */
static void warn_of_chosen_port(struct arena *arena, const struct stack_member *front,
                                const char *file)
{
    enum { CHOSEN_FROM = 32768, COMPOSE_BYTES_MAX = 1 << 20 };
    size_t length = 0;
    const char *text = input_file_text(arena, file, COMPOSE_BYTES_MAX, &length);

    if (front != nullptr && front->port.outer >= CHOSEN_FROM && text != nullptr &&
        strstr(text, arena_printf(arena, "%u", front->port.outer)) == nullptr) {
        (void)fprintf(
            stderr,
            "bascule init: warning: port %u of '%s' is not in the compose file, so the next "
            "run may get another;\n  publish a fixed one, as in ports: [\"8090:%u\"], and "
            "name that in 'direct'\n",
            front->port.outer, front->name, front->port.inner);
    }
}

static int init(struct arena *arena, const struct options *options)
{
    if (options->operand_count != 1) {
        return command_misused(&command_init, "which compose file?");
    }
    const char *file = options->operands[0];
    const char *base = basename(file);
    const char *path = arena_printf(arena, "%.*s" NAME ".yaml", (int)(base - file), file);
    struct error error = {.text = ""};
    struct engine_api api;
    struct stack stack;
    int status = STATUS_USAGE;

    if (access(file, R_OK) < 0 || access(arena_printf(arena, "%s/", file), F_OK) == 0) {
        (void)error_plain(&error, "'%s' is no file that can be read", file);
    } else if (access(path, F_OK) == 0) {
        (void)error_plain(&error, "'%s' is there already: move it away first", path);
    } else if (api_find(&api, arena, &error) != API_THERE ||
               visit(&api, file, &stack, &error) < 0 ||
               write_scenario(arena, &stack, base, path, &error) < 0) {
        status = STATUS_INCONCLUSIVE;
    } else {
        const char *shown = utf8_printable(arena, shell_word(arena, path));
        warn_of_chosen_port(arena, stack.front, file);
        (void)printf("wrote %s; read it, then:\n  bascule run %s\n", shown, shown);
        return STATUS_GOOD;
    }
    (void)fprintf(stderr, "bascule init: %s\n", utf8_printable(arena, error.text));
    return status;
}

const struct command command_init = {
    .name = "init",
    .summary = "write a first scenario for a compose project",
    .operands = "COMPOSE-FILE",
    .about = "Brings a copy of the project up, looks for what answers HTTP, for replicas and\n"
             "their load balancer, takes it down, and writes " NAME ".yaml beside the file:\n"
             "traffic, and a kill and a freeze of each node.\n"
             "Exit status 0: written; 2: usage; 3: it did not come up, or nothing answered.\n",
    .example = "  bascule init compose.yaml\n",
    .run = init,
};
