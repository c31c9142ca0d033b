/* Writes the client: its profile, and the settings that differ from that profile. */
#include "scenario/defaults.h"
#include "scenario/own_writers.h"
#include "scenario/section_keys.h"
#include "scenario/write/sections.h"

SETTING_WRITER(write_profile)
{
    enum client_profile profile = *(const enum client_profile *)target;
    write_bare(yaml, profile < PROFILE_DIRECT ? client_profile_words[profile] : "");
}

SETTING_WRITER(write_options)
{
    const struct client_settings *client = target;
    write_json(yaml, client->options != nullptr ? client->options : "");
}

SETTING_WRITER(write_failback)
{
    const struct client_settings *client = target;
    if (client->failback == FAILBACK_AFTER) {
        write_duration(yaml, client->failback_after);
    } else {
        write_bare(yaml, client->failback == FAILBACK_STICKY ? "sticky" : "immediate");
    }
}

SETTING_WRITER(write_page_entries)
{
    const struct page_entries *entries = target;
    write_open(yaml, "{");
    for (size_t i = 0; i < entries->count; i++) {
        write_key(yaml, entries->items[i].name);
        write_text(yaml, entries->items[i].text);
    }
    write_close(yaml, "}");
}

void write_client(struct yaml_writer *yaml, const struct scenario *scenario)
{
    const struct client_settings *client = &scenario->client;
    struct client_settings defaults = client->page.given
                                          ? defaults_page_client()
                                          : defaults_client(client->profile, scenario->node_count);
    defaults.profile = PROFILE_EXEC; /* so that a profile is always written */
    if (client->profile == PROFILE_NONE) {
        defaults.attempt_timeout = client->request_deadline;
    }
    if (client->health_check.path_is_given) {
        defaults.health_check.path = ""; /* so that it is written even if it is the usual one */
    }
    write_begin(yaml, "client");
    write_settings(yaml, client_keys, client, &defaults);
    write_end(yaml);
}
