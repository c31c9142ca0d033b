/* The inside of the engine, shared by its files: its state, and what each file does with it. */
#ifndef BASCULE_ENGINE_PARTS_H
#define BASCULE_ENGINE_PARTS_H

#include "base/id_map.h"
#include "base/prng.h"
#include "base/status_line.h"
#include "core/client/policy.h"
#include "core/client/streams.h"
#include "core/journal/journal.h"
#include "core/plan/pacer.h"
#include "core/plan/plan.h"
#include "engine/engine.h"
#include "world/world.h"

#include <stddef.h>
#include <stdint.h>

enum request_state {
    REQUEST_STATE_TO_COME,
    REQUEST_STATE_OPEN,
    REQUEST_STATE_ENDED,
};

struct request_slot {
    uint16_t mix;
    uint8_t state;
    bool gives_up;     /* its caller, after traffic.cancel */
    bool acknowledged; /* its caller was told that it is done */
    bool was_missed;   /* `verify` has looked for it in vain */
};

/* An attempt that is out in the world. */
struct attempt_out {
    struct attempt_out *next; /* of the free ones */
    struct attempt_ref ref;
    uint32_t request;
    uint16_t client;
    uint16_t node;
};

struct fault_slot {
    uint16_t *nodes;
    size_t count;
    uint32_t turns_due; /* of an upgrade */
    uint32_t turns_over;
    nanos done_at; /* the programs of an operation; NANOS_NEVER: not yet */
    nanos ends_at; /* by its `for`, once its nodes are chosen */
    nanos give_up_at;
    nanos within_until; /* when its `within` is over */
    bool is_operating;
    bool is_undone;
    bool awaits_new_leader; /* another fault waits for a new leader after this one */
    nanos leaders_noted_at; /* who leads is written down once more then; 0: not at all */
};

struct stream_slot {
    uint32_t opening; /* OPENING_NONE: it is not out in the world */
    uint16_t node;
};

/* What a node said when it was asked whether it leads. */
struct leader_answer {
    nanos at; /* NANOS_NEVER: it does not */
    const char *said;
    uint32_t open; /* So many questions are under way. */
    bool was_heard;
    bool says_so;   /* Its last answer claims the lead, whatever its status. */
    nanos ended_at; /* when the last question was answered or given up */
};

/* The last newcomer does what this caller did. */
struct last_caller {
    const struct traffic_request *get; /* the plain GET that was answered last; nullptr */
    nanos get_took;
    uint32_t request; /* the latest that has ended */
    bool was_answered;
};

/* Do the callers of one entry get a 4xx as well? Those of a server's start do not count. */
struct usual_4xx {
    bool is_start_over; /* one got a status below 400 since the warm-up */
    bool was_seen;
};

struct engine {
    const struct engine_settings *settings;
    const struct scenario *scenario;
    struct world *world;
    const struct world_ops *ops;
    struct arena *arena;
    struct plan plan;
    size_t next_step;
    size_t step_capacity; /* of the plan, once an operator has added to it */
    nanos attend_at;      /* the next turn of the operator; NANOS_NEVER: there is none */
    struct pacer pacer;
    struct prng targets;
    struct policy **policies;         /* one a client instance */
    struct streams **streams;         /* likewise; nullptr without streams, too */
    struct external *external;        /* nullptr: the client is one of ours */
    struct stream_slot *stream_slots; /* by number */
    uint32_t stream_count;
    struct alerts *alerts;
    struct cues *cues;              /* nullptr: no fault waits for another */
    struct leader_answer *leaders;  /* by node; nullptr: nobody asks */
    nanos replicas_follow_by;       /* after a program of yours was started again; else 0 */
    nanos back_at;                  /* when a node was last let back to the others; else 0 */
    nanos leader_ask_at;            /* NANOS_NEVER: not now */
    struct verify_run *verify;      /* nullptr: the scenario has none */
    struct register_run *registers; /* likewise */
    uint32_t alert_count;
    uint32_t operating;               /* so many operations are not over ... */
    uint32_t all_ended;               /* ... the requests before this one have ended ... */
    nanos disturbed_at;               /* ... and the last that was disturbed ended then */
    nanos turned_away_at;             /* when a newcomer last failed during an operation */
    nanos longest_wait;               /* of any request */
    struct last_caller *last_callers; /* one a node where the mix names them, else only the first */
    struct usual_4xx *usual_4xx;      /* by entry of the mix */
    struct request_slot *requests;
    struct fault_slot *faults;
    struct id_map attempts; /* that are out, by their id: each comes back exactly once */
    struct attempt_out *free_attempts;
    uint32_t open;                       /* requests */
    uint32_t next_cancel;                /* requests before it are not given up any more */
    nanos cancel_at;                     /* not before that */
    struct status_asking *status_asking; /* of programs; nullptr: the clients are policies */
    nanos status_at;          /* clients are asked for their status then; NANOS_NEVER: not at all */
    uint64_t due, ok, failed; /* measured ones, for progress */
    uint64_t turns;
    nanos now; /* sampled once a turn */
    nanos traffic_end;
    nanos faults_changed_at; /* when one last came or went, while traffic lasted */
    nanos progress_at;
    struct answer_facts answer; /* what is known of the answer that came last ... */
    uint32_t answer_of;         /* ... to that attempt */
    const char *told;           /* its field, if a register wants one */
    uint16_t serving;           /* who served last */
    bool client_gone;           /* the client is gone: nothing more will be answered */
    bool run_invalid;           /* somebody needed died: nothing measured from here on is of use */
    nanos fault_at;             /* the first fault or order came then; NANOS_NEVER: not yet */
    bool traffic_over;
    bool was_any_unanswered; /* in the last seconds of traffic */
    bool was_any_error;      /* a 5xx, likewise */
    uint32_t refusals;       /* of the order that the clients were given last ... */
    const char *refusal;     /* ... and why the last of them refused */
    int signal;
};

/* Returns the number of built-in clients. */
static inline uint16_t engine_policy_count(const struct engine *engine)
{
    return engine->external != nullptr ? 0 : (uint16_t)engine->scenario->client.instances;
}

/* Returns how many faults the run may come to have. */
static inline size_t engine_fault_room(const struct engine *engine)
{
    return engine->settings->attend != nullptr ? SCENARIO_FAULTS_MAX
                                               : engine->scenario->fault_count;
}

/* operator.c: the turn of somebody who attends the run, if it is due. */
void engine_do_operator(struct engine *engine);

/* record.c: events for the journal. */
void engine_record(struct engine *engine, struct event event);
void engine_record_phase(struct engine *engine, nanos at, enum phase phase);
void engine_record_problem(struct engine *engine, nanos at, uint16_t node, enum reason reason,
                           const char *text);

/* client.c: inputs into the clients, and their outputs into the world. */
uint16_t engine_client_of(const struct engine *engine, uint32_t request);
void engine_step(struct engine *engine, uint16_t client, const struct input *input);
/* event carries time, node, status, outcome, attempt and attempts; the rest is filled in. */
void engine_end_request(struct engine *engine, uint32_t request, struct event event);
/* The attempt came back, or is to be taken back; CHECKs that it was out. */
struct attempt_out engine_attempt_back(struct engine *engine, uint32_t id);
/* Takes an attempt back from the world; it must be out no more, or the run be over. */
void engine_cancel(struct engine *engine, const struct attempt_out *attempt, enum outcome outcome);

/* streams.c: the long-lived callers. */
void engine_streams_init(struct engine *engine);
void engine_streams_begin(struct engine *engine);
nanos engine_streams_deadline(const struct engine *engine);
void engine_do_stream_deadlines(struct engine *engine);
void engine_stream_seen(struct engine *engine, const struct world_event *seen);
/* Fills in the client. */
void engine_stream_open(struct engine *engine, const struct world_stream *stream);
/* The client's policy changed its mind about a node. */
void engine_streams_beliefs(struct engine *engine, uint16_t client);
/* Takes all of them back from the world. */
void engine_streams_end(struct engine *engine);

/* faults.c: the steps of the plan that are due. */
void engine_do_faults(struct engine *engine);
void engine_undo_fault(struct engine *engine, uint32_t fault);
/* A slight fault strikes nobody: it must not excuse a node. */
bool engine_fault_has_struck(const struct engine *engine, uint32_t fault, uint16_t node);

/* upgrade.c. The end of a fault of another kind has no turn waiting for it. */
void engine_upgrade_turn_due(struct engine *engine, const struct plan_step *step);
void engine_upgrade_turn_over(struct engine *engine, uint32_t fault);
/* So many clients refused the order; engine->refusal says why the last of them did. */
void engine_record_refusal(struct engine *engine, uint32_t fault, uint16_t node, uint32_t refusals);

/* last_newcomer.c: would a new caller still get in? */
void engine_last_newcomer_see_end(struct engine *engine, const struct event *end);
void engine_last_newcomer(struct engine *engine);

/* operations.c: the faults `run`, which last until callers have settled. */
void engine_operation_start(struct engine *engine, const struct plan_step *step);
void engine_operation_seen(struct engine *engine, const struct world_event *seen);
void engine_operations_see_end(struct engine *engine, const struct event *end);
void engine_do_operations(struct engine *engine);
nanos engine_known_until(struct engine *engine);

/* cues.c: faults that wait for another. */
void engine_cues_init(struct engine *engine);
void engine_cues_see(struct engine *engine, const struct event *event);
void engine_do_cues(struct engine *engine);
bool engine_cues_are_waiting(const struct engine *engine);

/* world_events.c: whatever the world has seen since. */
void engine_do_world_events(struct engine *engine);
/* After the traffic: waits until something happens, and takes it. */
void engine_wait_once(struct engine *engine, nanos until);
/* Goes on so until that time, unless the user wants to stop. */
void engine_wait_until(struct engine *engine, nanos until);
/* A node that is ending or starting may yet take writes back. Waits for such nodes, and for the
   replicas of a service that was started again. Returns whether it has waited. */
bool engine_wait_for_returns(struct engine *engine);

/* The lookup of every question for the leader; those of verification are places. */
#define LOOKUP_LEADER UINT32_MAX
/* So long a question after the traffic may take. */
#define LOOKUP_LIMIT  (2 * NANOS_PER_S)

/* leader.c: which node leads, asked shortly before a fault wants to know. */
void engine_leader_init(struct engine *engine);
nanos engine_leader_deadline(const struct engine *engine);
/* Asks, if it is time to. */
void engine_leader_ask(struct engine *engine);
/* Of two leaders one will drop its writes when it steps down. Waits for that, or records a
   doubt. */
void engine_leader_await_one(struct engine *engine);
/* A node that names another one for a question, or takes none of that kind, says nothing of what
   it holds. */
static inline bool engine_declines_question(uint16_t status)
{
    return status_asks_to_resend(status) || status == 405;
}
void engine_leader_hear(struct engine *engine, const struct world_event *seen);
/* Returns the node that said so last, recorded as the reason for that fault, or NODE_NONE. */
uint16_t engine_leader_find(struct engine *engine, uint32_t fault);
/* Was the node's last answer that it leads, and did it come lately, and after that time? */
bool engine_leader_claims(const struct engine *engine, uint16_t node, nanos since);
void engine_leader_record(struct engine *engine, uint16_t node, uint32_t fault);

#define PROGRESS_EVERY (100 * NANOS_PER_MS)
/* Tells whoever watches how the run stands, and what it waits for after the traffic (nullptr:
   nothing). */
void engine_show_progress(struct engine *engine, const char *awaited, nanos awaited_at);

/* second_look.c: writes that a deposed leader drops late. */
/* That fault is over now. */
void engine_second_look_after(struct engine *engine, uint32_t fault);
/* So are all that had not ended, and that left their process alive. */
void engine_second_look_after_release(struct engine *engine);
/* Returns when the writes are to be looked for again, or NANOS_NEVER if a look now will do. */
nanos engine_second_look_due(const struct engine *engine, nanos look_again);
/* Returns false if there is no need to look again, or the user wants to stop. */
bool engine_second_look_await(struct engine *engine, nanos due, bool has_missed_one);

/* verify.c: after the traffic, whether each acknowledged write is there. */
void engine_verify_init(struct engine *engine);
void engine_verify_begin(struct engine *engine);
/* Puts the unanswered early questions again, if that request was a write that is acknowledged. */
void engine_verify_repeat_early(struct engine *engine, uint32_t ended);
void engine_verify(struct engine *engine);
void engine_verify_hear(struct engine *engine, const struct world_event *seen);
/* That node has served the request. */
void engine_verify_note_taker(struct engine *engine, uint32_t request, uint16_t node);
/* A request, or the answer to it, was overheard at a node. */
void engine_verify_overhear(struct engine *engine, const struct event *event);

/* external.c: a client that is a program. Where it is none only init, abandon and end may be
   called, and do nothing. */
void engine_external_init(struct engine *engine);
/* Returns when it was given. */
nanos engine_external_give(struct engine *engine, uint32_t request, uint16_t mix);
void engine_external_cancel(struct engine *engine, uint32_t request);
/* Takes an open request back: the run is over. */
void engine_external_abandon(struct engine *engine, uint32_t request);
/* Nothing that the program says from here on matters. */
void engine_external_end(struct engine *engine);
/* switch_to or reset_failed. */
void engine_external_command(struct engine *engine, uint32_t fault, uint16_t node);
void engine_external_said(struct engine *engine, const struct world_event *seen);
void engine_external_streams_begin(struct engine *engine);

/* status.c: what clients say of the nodes, asked now and then while there is traffic. */
void engine_status_init(struct engine *engine);
void engine_do_status(struct engine *engine);
/* A piece of a program's answer. */
void engine_status_said(struct engine *engine, const struct world_event *seen);

/* alerts.c: incidents, from what clients believe. */
void engine_alerts_init(struct engine *engine);
void engine_alerts_believe(struct engine *engine, uint16_t client, const struct output *output);
/* Ends the alerts that are over by then, before anything else of that moment. */
void engine_do_alerts(struct engine *engine, nanos until);

#endif
