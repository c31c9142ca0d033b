#include "world/real/usual_bodies.h"

#include "world/http/json_syntax.h"

/* An excuse ends once a question follows ODD_ROW odd ones while the last SOUND_CALLERS got nothing
   odd. Chance does that less than once in 10,000 times, whatever the share of odd answers is. */
enum { ODD_ROW = 3, SOUND_CALLERS = 15 };

enum { STATUS_ACCEPTED = 202 };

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
    if (status == STATUS_ACCEPTED) {
        usual->last[ODDITY_PUT_OFF] = usual->count;
    }
    if (answer->length > 0 && json_is_claimed(status, answer->media_type)) {
        usual->saw_json = true;
    } else if (answer->length > 0) {
        usual->last[ODDITY_NO_JSON] = usual->count;
    }
    for (unsigned flaw = 0; flaw < JSON_FLAWS; flaw++) {
        if (answer_has_flaw(answer, flaw)) {
            usual->last[flaw] = usual->count;
        }
    }
}

/* A 202 says that the data will come later, unless `right` vouches for it. */
static bool is_put_off(const struct node_question *question)
{
    const struct right_answer *right = question->what.judged_by;

    return question->status == STATUS_ACCEPTED && question->body == BODY_UNJUDGED &&
           right != nullptr && !scenario_right_names_status(right, STATUS_ACCEPTED);
}

unsigned usual_bodies_oddities(const struct usual_bodies *usual,
                               const struct node_question *question)
{
    if (question->status >= 300) {
        return 0;
    }
    /* Where `right` says something of the body, its type does not matter. */
    bool is_json_due = question->body == BODY_UNJUDGED && usual->saw_json;
    bool is_hollow = question->is_hollow || question->length < usual->shortest / HOLLOW_PART;
    /* A complaint may be of another node, and must not make this one an excuse. */
    unsigned flaws = question->flaws & ~(1U << JSON_COMPLAINS);

    return (is_hollow ? 1U << ODDITY_HOLLOW : 0) |
           (is_json_due && question->is_no_json ? 1U << ODDITY_NO_JSON : 0) |
           (is_put_off(question) ? 1U << ODDITY_PUT_OFF : 0) | (usual->saw_json ? flaws : 0);
}

bool usual_bodies_excuse(const struct usual_bodies *usual, unsigned oddities, uint32_t row)
{
    for (unsigned oddity = 0; oddity < ODDITIES; oddity++) {
        bool has_ended = row >= ODD_ROW && usual->count - usual->last[oddity] >= SOUND_CALLERS;
        if ((oddities & 1U << oddity) != 0 && (usual->last[oddity] == 0 || has_ended)) {
            return false;
        }
    }
    return true;
}
