/* The settings stand beside each cause in core/cause/causes.def. The reader of scenarios knows
   which of them a client takes. */
#include "cli/run/remedy.h"

#include "base/text.h"
#include "core/cause/cause.h"

#include <jansson.h>
#include <string.h>

struct scenario *remedy_apply(const struct remedy *remedy, const struct run_command *command,
                              const struct scenario *scenario)
{
    struct arena *arena = command->arena;
    struct scenario_overrides overrides = command->overrides;
    const size_t given = overrides.setting_count;
    const char **settings = ARENA_ARRAY(arena, const char *, given + remedy->count + 1);
    const struct scenario_source source = {scenario->file, scenario->text, scenario->text_length};
    struct diagnostics diagnostics = {.arena = arena};
    struct scenario *changed = ARENA_NEW(arena, struct scenario);

    overrides.settings = settings;
    overrides.setting_count += remedy->count;
    for (size_t i = 0; i < overrides.setting_count; i++) {
        settings[i] = i < given ? command->overrides.settings[i] : remedy->settings[i - given];
    }
    if (scenario_read(arena, &source, &overrides, &diagnostics, changed) < 0) {
        return nullptr;
    }
    changed->known_why = nullptr;
    changed->known_fails_count = 0;
    changed->alerts.command = (struct command_line){.count = 0}; /* A trial wakes nobody up. */
    return changed;
}

/* A target that is not given, or longer than 5 s, counts as 5 s. */
static nanos short_time(const struct remedy *remedy, const struct scenario *scenario)
{
    nanos fifth = nanos_min(cause_target(scenario) / 5, NANOS_PER_S);

    return nanos_max(remedy->fifths * fifth / NANOS_PER_MS, 1) * NANOS_PER_MS;
}

static void add(struct remedy *remedy, const struct run_command *command,
                const struct scenario *scenario, const char *setting)
{
    for (size_t i = 0; i < remedy->count; i++) {
        if (strncmp(remedy->settings[i], setting, strcspn(setting, "=") + 1) == 0) {
            return;
        }
    }
    if (remedy->count < REMEDY_SETTINGS_MAX) {
        remedy->settings[remedy->count++] = setting;
        if (remedy_apply(remedy, command, scenario) == nullptr) {
            remedy->count--;
        }
    }
}

/* A program's own options have names of their own. A number that is called a timeout is taken for
   the limit, in seconds if it is small; if that guess is wrong, the trial says so. */
static void shorten_own_limits(struct remedy *remedy, const struct run_command *command,
                               const struct scenario *scenario)
{
    json_t *options = json_loads(scenario->client.options, 0, nullptr);
    const char *key;
    json_t *value;

    json_object_foreach(options, key, value)
    {
        double now = json_number_value(value);
        double wanted =
            (double)short_time(remedy, scenario) / (double)(now < 100 ? NANOS_PER_S : NANOS_PER_MS);
        if (strcasestr(key, "timeout") != nullptr && now > wanted) {
            add(remedy, command, scenario,
                arena_printf(command->arena, "client.options.%s=%g", key, wanted));
        }
    }
    json_decref(options);
}

static void add_all(struct remedy *remedy, const struct run_command *command,
                    const struct scenario *scenario, const char *words)
{
    char time[NANOS_TEXT_MAX];

    while (*words != '\0') {
        size_t length = strcspn(words, " ");
        const char *word = arena_copy(command->arena, words, length);
        bool has_value = strchr(word, '=') != nullptr;
        add(remedy, command, scenario,
            arena_printf(command->arena, "client.%s%s%s", word, has_value ? "" : "=",
                         has_value ? "" : nanos_text(short_time(remedy, scenario), time)));
        if (text_equal(word, "attempt_timeout") && scenario_client_is_external(&scenario->client)) {
            shorten_own_limits(remedy, command, scenario);
        }
        words += length + (words[length] == ' ');
    }
}

bool remedy_extend(struct remedy *remedy, const struct run_command *command,
                   const struct scenario *scenario, const struct diagnosis *diagnosis)
{
    size_t before = remedy->count;

    for (size_t i = 0; i < diagnosis->cause_count; i++) {
        for (size_t kind = 0; kind < CAUSE_KINDS; kind++) {
            if (text_equal(cause_words[kind].code, diagnosis->causes[i].code)) {
                add_all(remedy, command, scenario, cause_words[kind].settings);
            }
        }
    }
    return remedy->count > before;
}
