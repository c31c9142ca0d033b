/* What the callers' successes are like, so that the answer to a question of bascule's own can be
   held against them while the run goes on. */
#ifndef BASCULE_WORLD_REAL_USUAL_BODIES_H
#define BASCULE_WORLD_REAL_USUAL_BODIES_H

#include "world/http/node_question.h"

enum body_oddity { ODDITY_NONE, ODDITY_HOLLOW, ODDITY_NO_JSON, ODDITIES };

/* All is zero before the first answer. */
struct usual_bodies {
    uint64_t count;
    uint64_t last[ODDITIES]; /* the count at the latest answer of that sort; 0: there was none */
    uint32_t shortest;       /* of those that are not hollow; 0: none is known */
};

void usual_bodies_add(struct usual_bodies *usual, const struct answer_facts *answer,
                      uint16_t status, bool is_since_fault);
enum body_oddity usual_bodies_oddity(const struct usual_bodies *usual,
                                     const struct node_question *question);
/* Do callers get the like? So many questions in a row have had an odd answer before this one. */
bool usual_bodies_excuse(const struct usual_bodies *usual, enum body_oddity oddity, uint32_t row);

#endif
