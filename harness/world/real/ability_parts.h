/* What ability.c and ability_questions.c share. */
#ifndef BASCULE_WORLD_REAL_ABILITY_PARTS_H
#define BASCULE_WORLD_REAL_ABILITY_PARTS_H

#include "world/http/node_question.h"
#include "world/real/ability.h"
#include "world/real/usual_bodies.h"

enum ability_stage {
    ABILITY_UNASKED,
    ABILITY_ENDING,    /* asked, until its process has ended */
    ABILITY_AWAY,      /* there is nobody to ask */
    ABILITY_RETURNING, /* asked, until it answers right */
    ABILITY_NAMED,     /* asked once, since a redirect led there */
    ABILITY_WATCHED,   /* asked all the time, but seldom, since an operation may close it */
};

struct asked_node {
    struct node_question question;
    /* A node that returns and answers right, but late, is able: it excuses nobody. So beside the
       questions that are soon given up one waits for longer. */
    struct node_question patient;
    enum ability_stage stage;
    nanos next;
    nanos quickest;      /* of its right answers; 0: it has given none */
    bool had_right_body; /* so the question can get one */
    bool is_too_much;    /* its first answer did not come whole in time: the status has to do */
    bool was_asked;
    uint32_t odd_row;    /* so many of its latest answers had an odd body */
    uint32_t blackholes; /* that are on it: a question would be one of their hits */
};

struct ability_asker {
    struct ability_settings settings;
    const struct traffic_request
        *get; /* the entry of the mix that is asked; nullptr: there is none */
    const struct right_answer *right; /* nullptr: any 2xx */
    struct asked_node *nodes;
    struct usual_bodies usual_of_get, usual_of_all;
    nanos t0; /* when time 0 is */
    bool has_seen_fault;
    bool was_led_to_wrong_body; /* by a redirect before any fault, so that is usual */
    bool has_work;              /* somebody is asked, or to be asked */
};

/* Of the service that callers ask it is only wanted whether it takes connections while it ends. */
static inline bool ability_is_front(const struct ability_asker *ability, uint16_t node)
{
    const struct scenario *scenario = ability->settings.scenario;
    return node >= scenario->node_count && scenario_is_asked_directly(scenario, node);
}

bool ability_is_right_status(const struct right_answer *right, uint16_t status);

#endif
