/* Writes when a page was not well, what went wrong in it, and its pictures. */
#include "report/json/report_page.h"

#include "report/json/value.h"

static json_t *moment_value(nanos at, uint16_t tab, enum page_sign sign)
{
    json_t *value = json_object();

    value_put(value, "at_ms", value_ms(at));
    value_put(value, "tab", value_count(tab));
    value_put(value, "kind", value_text(page_sign_word(sign)));
    return value;
}

static json_t *notes_value(const struct page_note *notes, size_t count, const char *key)
{
    json_t *array = json_array();

    for (size_t i = 0; i < count; i++) {
        if (notes[i].text != nullptr) {
            json_t *value = moment_value(notes[i].at, notes[i].tab, notes[i].sign);
            value_put(value, key, value_text(notes[i].text));
            value_push(array, value);
        }
    }
    return array;
}

json_t *report_page_value(const struct page_measurement *page, uint32_t tabs)
{
    json_t *value = json_object();
    json_t *unwell = json_array();

    for (size_t i = 0; i < page->stretch_count; i++) {
        const struct page_stretch *stretch = &page->stretches[i];
        json_t *item = moment_value(stretch->from, stretch->tab, stretch->look);
        value_put(item, "until_ms", value_ms(stretch->to));
        value_push(unwell, item);
    }
    value_put(value, "tabs", value_count(tabs));
    value_put(value, "starved_ms", value_ms(page->starved_max));
    value_put(value, "unwell", unwell);
    value_put(value, "notes", notes_value(page->notes, page->note_count, "text"));
    value_put(value, "notes_left_out", value_count(page->notes_left_out));
    value_put(value, "pictures", notes_value(page->pictures, PAGE_PICTURES, "jpeg"));
    return value;
}
