#include "world/real/usual_bodies.h"

#include "world/http/json_brackets.h"

/* Whatever the share of odd answers is, chance gives one more than ODD_ROW of them to questions,
   and none to ODDLESS_CALLERS, less than once in 10,000 times. */
enum { ODD_ROW = 3, ODDLESS_CALLERS = 15 };

void usual_bodies_add(struct usual_bodies *usual, const struct answer_facts *answer,
                      uint16_t status, bool is_since_fault)
{
    if (status >= 300) {
        return;
    }
    bool is_told = (answer->flags & ANSWER_TOLD) != 0;
    bool is_short = is_told && is_since_fault && answer->length < usual->shortest / HOLLOW_PART;

    usual->count++;
    if ((answer->flags & ANSWER_HOLLOW) != 0 || is_short) {
        usual->last[ODDITY_HOLLOW] = usual->count;
    } else if (is_told && (usual->shortest == 0 || answer->length < usual->shortest)) {
        usual->shortest = answer->length > 0 ? answer->length : 1;
    }
    if (answer->length > 0) {
        bool is_json = json_is_claimed(status, answer->media_type) && !answer->is_lax;
        usual->last[is_json ? ODDITY_NONE : ODDITY_NO_JSON] = usual->count;
    }
}

enum body_oddity usual_bodies_oddity(const struct usual_bodies *usual,
                                     const struct node_question *question)
{
    if (question->status >= 300) {
        return ODDITY_NONE;
    }
    /* Where `right` says something of the body, its type does not matter. */
    bool lacks_json =
        question->body == BODY_UNJUDGED && question->is_no_json && usual->last[ODDITY_NONE] > 0;
    bool is_hollow = question->is_hollow || question->length < usual->shortest / HOLLOW_PART;

    if (lacks_json && (!is_hollow || usual->last[ODDITY_NO_JSON] == 0)) {
        return ODDITY_NO_JSON;
    }
    return is_hollow ? ODDITY_HOLLOW : ODDITY_NONE;
}

bool usual_bodies_excuse(const struct usual_bodies *usual, enum body_oddity oddity, uint32_t row)
{
    return oddity == ODDITY_NONE ||
           (usual->last[oddity] > 0 &&
            (row < ODD_ROW || usual->count - usual->last[oddity] < ODDLESS_CALLERS));
}
