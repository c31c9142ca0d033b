/* What the readers of the sections of one scenario share. Private to the scenario room. */
#ifndef BASCULE_SCENARIO_READ_READER_H
#define BASCULE_SCENARIO_READ_READER_H

#include "base/arena.h"
#include "base/error.h"
#include "scenario/read/settings.h"
#include "scenario/read/yaml_value.h"
#include "scenario/scenario.h"

#include <stddef.h>

#define LIST_ITEMS_MAX 1000 /* of tags, requires, fails, requests, headers */

/* Sections with mistakes. Rules that need them are not checked, so that one mistake gives one
   complaint. */
enum {
    SECTION_RUN = 1 << 0,     /* duration or warmup */
    SECTION_NODES = 1 << 1,   /* the names of the nodes */
    SECTION_CLIENT = 1 << 2,  /* the profile */
    SECTION_TRAFFIC = 1 << 3, /* the rate or the list of requests */
    SECTION_EXPECT = 1 << 4,  /* some expectation of the scenario */
    SECTION_FAULTS = 1 << 5,  /* some fault */
    SECTION_CHAOS = 1 << 6,
    SECTION_STREAMS = 1 << 7, /* some stream */
    SECTION_LEADER = 1 << 8,
    SECTION_VERIFY = 1 << 9,
};

struct expectation_link {
    struct expectation item; /* at: of the metric's name */
    struct source_at limit_at;
    struct expectation_link *next;
};

struct reader {
    struct arena *arena;
    struct diagnostics *diagnostics;
    struct scenario *scenario;
    const struct yaml_value *root;
    const struct section *section; /* of the mapping that is being read */
    size_t mistakes;
    bool faults_follow; /* see scenario_overrides */
    unsigned broken;    /* SECTION_... */
    struct expectation_link *expectations;
    struct expectation_link *last_expectation;
    const struct yaml_value *wants_ca; /* a text with "$(ca)" in it, or nullptr */
    size_t body_bytes;                 /* of all request bodies so far */
    uint16_t process;                  /* the node or service that is being read; NODE_NONE */
};

/* The keys outside the sections; false if the file is no mapping at all. */
bool read_run(struct reader *reader);
/* Each section; value is nullptr where the file does not have it. The nodes, and the services with
   them. */
void read_nodes(struct reader *reader, const struct yaml_value *value);
void read_hosts(struct reader *reader, const struct yaml_value *value);
void read_client(struct reader *reader, const struct yaml_value *value);
void read_traffic(struct reader *reader, const struct yaml_value *value);
void read_expect(struct reader *reader, const struct yaml_value *value);
void read_faults(struct reader *reader, const struct yaml_value *value);
void read_chaos(struct reader *reader, const struct yaml_value *value);
void read_alerts(struct reader *reader, const struct yaml_value *value);
void read_leader(struct reader *reader, const struct yaml_value *value);
void read_verify(struct reader *reader, const struct yaml_value *value);
void read_register(struct reader *reader, const struct yaml_value *value);

/* Parts of sections. fault: FAULT_NONE for the scenario's own expectations. */
void read_expectations(struct reader *reader, const struct yaml_value *value, uint32_t fault);
/* "Switchover.P95" is "switchover.p95"; what is no metric stays as it is. */
const char *usual_metric_name(struct arena *arena, const char *typed);
void read_comparison(struct reader *reader, const struct yaml_value *value,
                     struct expectation *expectation);
void read_target(struct reader *reader, const struct yaml_value *value, struct fault *fault);
/* A node by its name, no service. NODE_NONE after a complaint, or where the nodes themselves are
   not known. */
uint16_t target_take_node(struct reader *reader, const char *key, const struct yaml_value *value);
/* " (did you mean 'backup-1'?)", of the first so many nodes and services, or "". */
const char *target_suggest(struct reader *reader, const char *name, size_t count);
/* Who is cut off from whom: value is the whole fault, its target already read. */
void read_groups(struct reader *reader, const struct yaml_value *value, struct fault *fault);
/* The `to` of an upgrade, if there is one; and whether its nodes and the run are fit for it. */
void read_version(struct reader *reader, const struct yaml_value *value, struct version *version);
void check_upgrade(struct reader *reader, const struct fault *fault);
/* The name and the `to` of the fault `name`; check_hosts gives it its target. */
void read_move(struct reader *reader, const struct yaml_value *value, struct fault *fault);
/* Once all keys of a fault are read: what its kind demands of them together. */
void read_parameters_finish(struct reader *reader, const struct yaml_value *value,
                            const struct yaml_value *kind_key, struct fault *fault);
/* client.page, into the client. */
SETTING_READER(read_page);
/* traffic.streams, into the traffic. */
SETTING_READER(read_streams);
void read_request(struct reader *reader, const struct yaml_value *value,
                  struct traffic_request *request);
/* traffic.requests[].right, into a struct right_answer; and what it and its request, read whole,
   contradict each other in. */
SETTING_READER(read_right);
void check_right(struct reader *reader, const struct yaml_value *value,
                 const struct traffic_request *request);
/* Into a struct traffic_request. */
SETTING_READER(read_headers);
/* A path into the JSON of an answer: "kvs.0.value". */
SETTING_READER(read_json_path);
/* Of a process of the user's. */
SETTING_READER(read_env);
SETTING_READER(read_cwd);
SETTING_READER(read_ready);
SETTING_READER(read_signal);
/* Of containers. */
SETTING_READER(read_engine_name);
SETTING_READER(read_compose);
void check_containers(struct reader *reader);
/* To another port of the same host. */
void node_move(struct arena *arena, struct scenario_node *node, uint16_t port);
/* Returns the port of a node that names none. With `names` all have the first one. */
uint16_t node_usual_port(const struct reader *reader, uint16_t first, size_t index);
/* Two nodes, or a node and a service, on one port? */
void check_ports(struct reader *reader);
/* Two names of one server may be watched side by side, but neither is a standby of the other. */
void check_aliases(struct reader *reader);
/* A scenario, node or fault name: letters, digits and '-', at most SCENARIO_NAME_MAX. */
SETTING_READER(read_name);
/* The word of a target that is chosen during the run; nullptr of TARGET_NODES. */
const char *target_word(enum target_kind kind);
/* The words that stand for drawn targets, and so are no node names. */
bool target_is_word(const char *name);

/* FAULT_KINDS if there is none of that name. */
enum fault_kind find_fault_kind(const char *word);
/* The value of a key, else the mapping itself: the place of a complaint. */
struct source_at key_place(const struct yaml_value *map, const char *key);

/* Rules across sections. */
void check_run(struct reader *reader);
void check_faults(struct reader *reader);
void check_hosts(struct reader *reader);
void check_tls(struct reader *reader);
void check_chaos(struct reader *reader);
void check_disks(struct reader *reader);
void check_operations(struct reader *reader);
void check_kinds(struct reader *reader);
void check_expectations(struct reader *reader);
/* Why the kinds of nodes and client keep the metric from being measured, nullptr if they do not. */
const char *check_kinds_hide(struct reader *reader, enum metric metric);
/* The same two for pages. */
void check_page(struct reader *reader);
const char *check_page_hides(enum metric metric);
/* How long a fault lasts in the worst case, and what ends it. */
enum hold_end {
    HOLD_FOR,
    HOLD_RESTART, /* of a node that it may have hit */
    HOLD_READY,   /* of a restart: only until the node is up again, at least its start_delay */
    HOLD_STARTED, /* likewise of a program of the user's: at most its ready.within */
    HOLD_DOWN,    /* of a flap: each down phase by itself */
    HOLD_LAST,    /* of a flap: the last down phase, which its end cuts short */
    HOLD_HEAL,    /* of chaos: each fault */
    HOLD_TRAFFIC,
};

struct check_hold {
    nanos length;
    enum hold_end end;
    uint32_t line; /* of the restart */
};

struct check_hold check_hold(const struct scenario *scenario, const struct fault *fault);
/* Does a node that the fault hits serve again before traffic ends? */
bool check_returns(const struct scenario *scenario, const struct fault *fault);
/* Does the fault certainly open a disturbance? A restart does so only if its node was up. */
bool check_opens(const struct scenario *scenario, const struct fault *fault);

/* cues.c: whether the keys of one fault fit together; and, once all faults have their ids, which
   one each waits for and how soon it can come. */
void read_cue_keys(struct reader *reader, const struct yaml_value *value,
                   const struct fault *fault);
void read_cues_finish(struct reader *reader);

#endif
