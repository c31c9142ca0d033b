/* A page in a browser as the client: the task of a person, and what else such a scenario can and
   cannot have. */
#include "base/text.h"
#include "scenario/own_writers.h"
#include "scenario/read/reader.h"
#include "scenario/read/typed.h"
#include "scenario/section_keys.h"

#define TABS_MAX 16

static SETTING_READER(read_entries)
{
    if (value->kind != VALUE_MAP) {
        reader_mismatch(reader, value, setting->key, "a mapping like {Email: ada@example.org}");
        return;
    }
    struct page_entry *items = ARENA_ARRAY(reader->arena, struct page_entry, value->count + 1);
    for (size_t i = 0; i < value->count; i++) {
        items[i].name = value->pairs[i].key->text;
        reader_take_text(reader, value->pairs[i].value, items[i].name, &items[i].text);
    }
    *(struct page_entries *)target = (struct page_entries){.items = items, .count = value->count};
}

/* Unlike the path of a request it may have a fragment, by which many pages route. */
static SETTING_READER(read_address)
{
    if (!yaml_value_is_text(value) || value->text[0] != '/') {
        reader_mismatch(reader, value, setting->key,
                        "a path like /login (host and port are those of the page's service)");
        return;
    }
    *(const char **)target = value->text;
}

#define KEY(...) SETTING(struct client_settings, __VA_ARGS__)

/* A row is a line. */
/* clang-format off */
const struct setting page_keys[] = {
    KEY("open", TEXT, page.open, .read = read_address, .about = "the path that is opened first; `/` unless given, or there is a `task`"),
    KEY("fill", OWN, page.fill, .read = read_entries, .write = write_page_entries, .form = "mapping", .about = "fields, by label, placeholder, name or selector, and what is typed into each"),
    KEY("click", TEXT, page.click, .about = "a button or link, by its text or a selector"),
    KEY("task", TEXT, page.task, .about = "in place of `fill` and `click`: a module whose default export gets Playwright's page"),
    KEY("see", TEXT, page.see, .about = "a text or selector that has to appear or change"),
    KEY("not", TEXT, page.error, .about = "a text or selector by which the page shows an error"),
    KEY("changes", TEXT, page.changes, .about = "a selector of what has to go on changing; the page then stays open"),
    KEY("every", DURATION, page.every, .min = 100 * NANOS_PER_MS, .about = "how often that changes, or the pause between two repetitions; 1s unless given"),
    KEY("from", PATH, page.from, .about = "only answers to paths that begin so are the data of the task"),
    KEY("patience", DURATION, page.patience, .min = NANOS_PER_S, .about = "after so long a wait the person reloads; 10s unless given"),
    KEY("storage", OWN, page.storage, .read = read_entries, .write = write_page_entries, .form = "mapping", .about = "what `localStorage` holds when a repetition begins"),
    KEY("session", TEXT, page.session, .about = "a file with cookies and storage to begin with, as `playwright codegen --save-storage` writes it"),
    KEY("tabs", COUNT, page.tabs, .min = 1, .max = TABS_MAX, .about = "so many people at once, each with a storage of their own; 1 unless given"),
    KEY("service", TEXT, page.service, .about = "the service that serves the page; the first one with a port unless given"),
    {},
};
/* clang-format on */

static void find_server(struct reader *reader, const struct yaml_value *value,
                        struct page_settings *page)
{
    const struct scenario *scenario = reader->scenario;
    for (size_t i = scenario->node_count; i < scenario->process_count; i++) {
        const struct scenario_node *service = &scenario->nodes[i];
        if (service->port != 0 &&
            (page->service == nullptr || text_equal(page->service, service->name))) {
            page->port = service->port;
            return;
        }
    }
    if (page->service != nullptr) {
        reader_complain_at(reader, key_place(value, "service"),
                           "no service with a port is called %s",
                           yaml_text_quote(reader->arena, page->service));
        return;
    }
    reader_complain(reader, value,
                    "a page needs its web server: add 'services: [{name: web, port: 5173, "
                    "command: [npm, run, dev]}]'");
}

SETTING_READER(read_page)
{
    struct client_settings *client = target;
    struct page_settings *page = &client->page;
    size_t mistakes = reader->mistakes;
    client->exec.at = value->at;
    if (yaml_value_is_text(value)) {
        read_text(reader, setting, value, &page->task);
    } else {
        read_mapping(reader, setting, value, target);
    }
    if (reader->mistakes != mistakes) {
        return;
    }
    if (page->task != nullptr && (page->fill.count > 0 || page->click != nullptr)) {
        reader_complain_at(reader, key_place(value, "task"),
                           "a 'task' fills and clicks by itself: it takes no 'fill' and 'click'");
    }
    if (page->task == nullptr && page->see == nullptr && page->changes == nullptr) {
        reader_complain(reader, value,
                        "nothing says when the page is well: add 'see: TEXT' or 'changes: "
                        "SELECTOR'");
    }
    if (!(reader->broken & SECTION_NODES)) {
        find_server(reader, value, page);
    }
}

void check_page(struct reader *reader)
{
    const struct scenario *scenario = reader->scenario;
    const struct yaml_value *traffic = yaml_value_get(reader->root, "traffic");
    for (size_t i = 0; traffic != nullptr && traffic->kind == VALUE_MAP && i < traffic->count;
         i++) {
        const struct yaml_value *key = traffic->pairs[i].key;
        if (!typed_is_word(key->text, "slow")) {
            reader_complain(reader, key,
                            "a page makes its own requests: 'traffic' takes only 'slow', not %s",
                            yaml_text_quote(reader->arena, key->text));
        }
    }
    nanos allowed = scenario_page_allowed_wait(&scenario->client.page, scenario->traffic.slow);
    if (scenario->client.page.patience <= allowed) {
        char text[NANOS_TEXT_MAX];
        reader_complain_at(reader, scenario->client.exec.at,
                           "people would reload a page that is not slow yet: give 'page' a "
                           "'patience' of more than %s",
                           nanos_text(allowed, text));
    }
}

const char *check_page_hides(enum metric metric)
{
    bool is_shared = metric == METRIC_SWITCHOVER || metric == METRIC_WORST_LATENCY ||
                     metric == METRIC_SLOW_REQUESTS || metric == METRIC_FAILED_REQUESTS;
    return is_shared || metric_is_of_pages(metric)
               ? nullptr
               : "a page has 'switchover', 'worst_latency', 'failed_requests', 'slow_requests' and "
                 "the figures that begin with 'page_'";
}
