/* Codes are not checked: a later version may know more causes, and its words are in the report. */
#include "report/document/diagnosis.h"

#include "report/document/take.h"

struct diagnosis diagnosis_read(const struct place *top)
{
    struct diagnosis diagnosis = {.cause_count = 0};

    if (json_object_get(top->value, "causes") == nullptr) {
        return diagnosis;
    }
    struct place list = take_list(top, "causes", &diagnosis.cause_count);
    struct document_cause *causes =
        ARENA_ARRAY(top->taking->arena, struct document_cause, diagnosis.cause_count + 1);
    for (size_t i = 0; i < diagnosis.cause_count; i++) {
        struct place place = take_item(&list, i);
        causes[i] = (struct document_cause){
            .code = take_text(&place, "code"),
            .title = take_text(&place, "title"),
            .explains = take_texts(&place, "explains"),
            .evidence = take_text(&place, "evidence"),
            .way = take_text_or_null(&place, "way"),
            .change = take_text(&place, "change"),
        };
    }
    diagnosis.causes = causes;
    if (json_object_get(top->value, "cure") != nullptr) {
        struct place place = take_object(top, "cure");
        diagnosis.cure = (struct document_cure){
            .settings = take_texts(&place, "settings"),
            .holds = take_flag(&place, "holds"),
            .text = take_text(&place, "text"),
        };
    }
    return diagnosis;
}

struct diagnosis diagnosis_of_text(struct arena *arena, const char *text)
{
    struct error error = {.text = ""};
    struct taking taking = {.arena = arena, .path = "", .reterr = &error};
    json_t *json = json_loads(text, 0, nullptr);
    struct diagnosis diagnosis = diagnosis_read(&(struct place){.taking = &taking, .value = json});

    json_decref(json);
    return diagnosis;
}
