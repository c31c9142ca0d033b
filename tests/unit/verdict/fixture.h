/* A healthy run that is built by hand: one fault 'kill-1' at 3 s, from which callers recovered in
   20 ms. Tests spoil one thing each, in this run or in several of its kind. */
#ifndef BASCULE_TESTS_UNIT_VERDICT_FIXTURE_H
#define BASCULE_TESTS_UNIT_VERDICT_FIXTURE_H

#include "core/verdict/verdict.h"

#include "unit/test.h"

#include <string.h>

#define MS NANOS_PER_MS
#define S  NANOS_PER_S

enum {
    FIXTURE_REQUESTS = 8,
    FIXTURE_FAULTS = 3,
    FIXTURE_DISTURBANCES = 3,
    FIXTURE_EXPECTATIONS = 4,
    FIXTURE_RUNS = 20,
};

/* The one of the test that runs. */
extern struct fixture {
    struct arena arena;
    struct journal journal;
    struct scenario scenario;
    struct fault faults[FIXTURE_FAULTS];
    struct expectation expectations[FIXTURE_EXPECTATIONS];
    struct request_record requests[FIXTURE_REQUESTS];
    struct fault_record records[FIXTURE_FAULTS];
    struct disturbance disturbances[FIXTURE_DISTURBANCES];
    struct figure share[2];
    struct node_measurement nodes[2];
    struct run_result run;
} fixture;

/* Begins anew. One fault and one disturbance count; the others are there to be added. */
void fixture_init(void);
void fixture_event(struct event event);
void fixture_problem(nanos at, enum reason reason, const char *text);
struct expectation *fixture_expect(enum metric metric, enum comparison comparison, int64_t limit);
enum verdict fixture_judge(void);
/* The text of the first reason of that code; nullptr if there is none. */
const char *fixture_reason(const struct reason_list *list, const char *code);

/* ---- Doubts ---- */

/* DOUBT(name, code, text, noise) { ... } spoils one thing of the healthy run, which is inconclusive
   then for that reason, and may be run again if it was noise. NO_DOUBT(name) { ... } changes
   something that is no reason for doubt. */
#define DOUBT(spoil, code, text, noise)                                                            \
    static void spoil(void);                                                                       \
    TEST(doubt_##spoil)                                                                            \
    {                                                                                              \
        fixture_check_doubt((spoil), (code), (text), (noise));                                     \
    }                                                                                              \
    static void spoil(void)
#define NO_DOUBT(change)                                                                           \
    static void change(void);                                                                      \
    TEST(no_doubt_##change)                                                                        \
    {                                                                                              \
        fixture_check_no_doubt(change);                                                            \
    }                                                                                              \
    static void change(void)

enum { NO_NOISE, NOISE };

void fixture_check_doubt(void (*spoil)(void), const char *code, const char *text, bool is_noise);
void fixture_check_no_doubt(void (*change)(void));

/* ---- Several runs of the scenario ---- */

extern struct series {
    struct disturbance disturbances[FIXTURE_RUNS][2];
    struct run_result runs[FIXTURE_RUNS];
    struct scenario_result result;
} series;

/* Begins the fixture anew, too. */
void series_init(size_t run_count);
void series_set_switchover(size_t run, nanos value);
void series_put_in_doubt(size_t run);
enum verdict series_judge(void);
const char *series_reason(const char *code);

#endif
