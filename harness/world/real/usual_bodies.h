/* Remembers what the bodies of callers' successes are like, so that the answers to bascule's own
   questions can be compared with them during the run. */
#ifndef BASCULE_WORLD_REAL_USUAL_BODIES_H
#define BASCULE_WORLD_REAL_USUAL_BODIES_H

#include "world/http/node_question.h"

/* Each json_flaw is an oddity too. */
enum { ODDITY_HOLLOW = JSON_FLAWS, ODDITY_NO_JSON, ODDITY_PUT_OFF, ODDITIES };

/* All is zero before the first answer. */
struct usual_bodies {
    uint64_t count;
    uint64_t last[ODDITIES]; /* `count` at the latest answer with that oddity; 0: there was none */
    uint32_t shortest;       /* of those that are not hollow; 0: none is known */
    bool saw_json;
};

void usual_bodies_add(struct usual_bodies *usual, const struct answer_facts *answer,
                      uint16_t status, bool is_since_fault);
/* Returns a bit for each oddity of the answer. */
unsigned usual_bodies_oddities(const struct usual_bodies *usual,
                               const struct node_question *question);
/* Returns whether callers get all of these oddities too. `row` counts the odd answers that came
   right before this one. */
bool usual_bodies_excuse(const struct usual_bodies *usual, unsigned oddities, uint32_t row);

#endif
