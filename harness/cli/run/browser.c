/* The browser is the system's, playwright-core is that of the user's project, and the driver comes
   with bascule. */
#include "cli/run/browser.h"

#include "cli/run/programs.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static const char *find_chromium(struct arena *arena)
{
    static const char *const names[] = {"chromium", "chromium-browser", "google-chrome",
                                        "google-chrome-stable", "microsoft-edge"};
    const char *named = getenv("BASCULE_BROWSER");
    const char *path = nullptr;

    if (named != nullptr && named[0] != '\0') {
        return programs_find(arena, named, ".", getenv("PATH"));
    }
    for (size_t i = 0; path == nullptr && i < sizeof(names) / sizeof(names[0]); i++) {
        path = programs_find(arena, names[i], "/", getenv("PATH"));
    }
    return path;
}

/* Looks in the folder and in all above it, as Node does. */
static const char *find_package_from(struct arena *arena, const char *folder)
{
    char place[PATH_MAX];

    if (realpath(folder, place) == nullptr) {
        return nullptr;
    }
    for (char *end = place + strlen(place); end != nullptr; end = strrchr(place, '/')) {
        *end = '\0';
        const char *path = arena_printf(arena, "%s/node_modules/playwright-core", place);
        if (access(path, R_OK) == 0) {
            return path;
        }
    }
    return nullptr;
}

/* The project of the page is where the scenario is, or where one of its services runs. */
static const char *find_playwright(struct arena *arena, const struct scenario *scenario,
                                   const char *folder)
{
    const char *path = find_package_from(arena, folder);

    for (size_t i = scenario->node_count; path == nullptr && i < scenario->process_count; i++) {
        const char *cwd = scenario->nodes[i].cwd;
        if (cwd != nullptr) {
            path = find_package_from(
                arena, cwd[0] == '/' ? cwd : arena_printf(arena, "%s/%s", folder, cwd));
        }
    }
    return path;
}

static const char *find_driver(struct arena *arena)
{
    static const char *const places[] = {"page-driver/driver.mjs", /* of a build */
                                         "../share/bascule/clients/browser/driver.mjs"};

    for (size_t i = 0; i < sizeof(places) / sizeof(places[0]); i++) {
        const char *path = programs_beside_ourselves(arena, places[i]);
        if (path != nullptr && access(path, R_OK) == 0) {
            return path;
        }
    }
    return nullptr;
}

const char *browser_find(struct arena *arena, const struct scenario *scenario, const char *folder,
                         struct command_line *ret)
{
    const struct {
        const char *word;
        const char *lack;
    } parts[] = {
        {programs_find(arena, "node", folder, getenv("PATH")),
         "a page needs Node 26 or later, and 'node' is not on PATH"},
        {find_driver(arena), "share/bascule/clients/browser is missing from this installation"},
        {find_chromium(arena),
         "a page needs a browser: install Chromium or Chrome, or name one by BASCULE_BROWSER"},
        {find_playwright(arena, scenario, folder),
         "a page needs playwright-core: run 'npm install --save-dev playwright-core' in its "
         "project"},
        {"$(dir)", nullptr},
    };
    size_t count = sizeof(parts) / sizeof(parts[0]);
    const char **words = ARENA_ARRAY(arena, const char *, count + 1);

    for (size_t i = 0; i < count; i++) {
        if (parts[i].word == nullptr) {
            return parts[i].lack;
        }
        words[i] = parts[i].word;
    }
    *ret = (struct command_line){.words = words, .count = count};
    return nullptr;
}
