/* The plain search against what Jepsen recorded of etcd, with the verdicts of Porcupine's test data
   (Anish Athalye, MIT licence). The files are no part of this project: HISTORIES names a folder
   with etcd-jepsen/ and verdicts.tsv. */
#include "unit/register/plain_search.h"
#include "unit/test.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define PROCESSES_MAX 1000

static struct deed invoked(nanos now, const char *what, const char *value)
{
    struct deed deed = {.start = now, .end = NANOS_NEVER, .kind = DEED_READ};

    if (strcmp(what, "write") == 0) {
        deed.kind = DEED_WRITE;
        deed.written = value[0] - '0';
    } else if (strcmp(what, "cas") == 0) { /* "[3 0]" */
        deed.kind = DEED_SWAP;
        deed.seen = value[1] - '0';
        deed.written = value[3] - '0';
    }
    return deed;
}

static bool is_linearizable(const char *path)
{
    struct deed deeds[DEEDS_MAX] = {{0}};
    size_t deed_of[PROCESSES_MAX] = {};
    size_t count = 0;
    char who[4];
    char stage[16];
    char what[16];
    char value[16];
    FILE *file = fopen(path, "re");

    assert_non_null(file);
    for (nanos now = 0; fscanf(file, " INFO jepsen.util - %3[0-9] :%15s :%15s %15[^\n]", who, stage,
                               what, value) == 4;
         now++) {
        size_t *index = &deed_of[strtoul(who, nullptr, 10)];
        struct deed *deed = &deeds[*index];
        if (strcmp(stage, "invoke") == 0) {
            assert_true(count < DEEDS_MAX);
            *index = count;
            deeds[count++] = invoked(now, what, value);
        } else if (value[0] != ':') { /* not ":timed-out" */
            deed->end = now;
            if (deed->kind == DEED_READ) {
                deed->seen = value[0] == 'n' ? DEED_NIL : value[0] - '0';
            } else if (strcmp(stage, "fail") == 0) {
                deed->kind = DEED_FAILED_SWAP;
            }
        }
    }
    assert_true(feof(file));
    assert_int_equal(fclose(file), 0);
    return plain_search(deeds, count);
}

TEST(the_search_judges_all_known_histories_right)
{
    const char *folder =
        getenv("HISTORIES") != nullptr ? getenv("HISTORIES") : "../shared/histories";
    FILE *verdicts = fopen(arena_printf(&test_arena, "%s/verdicts.tsv", folder), "re");
    char name[32];
    char verdict[32];
    size_t counts[2] = {};

    if (verdicts == nullptr) {
        print_message("# the histories of etcd are not in %s; set HISTORIES\n", folder);
        skip();
        return;
    }
    while (fscanf(verdicts, "%31s %31s", name, verdict) == 2) {
        bool is = is_linearizable(arena_printf(&test_arena, "%s/etcd-jepsen/%s", folder, name));
        assert_string_equal(is ? "linearizable" : "not", verdict);
        counts[is]++;
    }
    assert_int_equal(fclose(verdicts), 0);
    assert_int_equal(counts[true], 23);
    assert_int_equal(counts[false], 79);
}
