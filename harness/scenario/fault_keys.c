/* The table of the keys that some kinds of faults take, made from fault_keys.def. */
#include "scenario/scenario_faults.h"

static const char *const direction_words[] = {
    [DIRECTION_BOTH] = "both", [DIRECTION_IN] = "in", [DIRECTION_OUT] = "out", nullptr};
static const char *const between_words[] = {
    [BETWEEN_CLIENTS] = "clients", [BETWEEN_NODES] = "nodes", nullptr};
static const char *const flap_how_words[] = {[FLAP_KILL] = "kill", [FLAP_PAUSE] = "pause", nullptr};
static const char *const disk_how_words[] = {[DISK_HANG] = "hang",
                                             [DISK_ERROR] = "error",
                                             [DISK_SLOW] = "slow",
                                             [DISK_FULL] = "full",
                                             nullptr};
static const char *const data_words[] = {[DATA_KEPT] = "kept", [DATA_LOST] = "lost", nullptr};
const char *const cue_words[] = {
    [CUE_NEW_LEADER] = "new_leader", [CUE_RECOVERED] = "recovered", [CUE_BACK] = "back", nullptr};

const struct setting fault_keys[FAULT_KEYS + 1] = {
#define FAULT_KEY(name, word, kind, member, ...)                                                   \
    [FAULT_KEY_##name] = {.key = (word),                                                           \
                          .type = SETTING_##kind,                                                  \
                          .offset = offsetof(struct fault, member),                                \
                          __VA_ARGS__},
#include "scenario/fault_keys.def"
#undef FAULT_KEY
};

/* clang-format off */
const struct setting cue_keys[] = {
    SETTING(struct fault, "after", TEXT, cue.after, .about = "in place of `at`: the id of a fault further up, which this one waits for"),
    SETTING(struct fault, "when", WORD, cue.when, .words = cue_words, .about = "what must have happened since that fault"),
    SETTING(struct fault, "within", DURATION, cue.within, .min = 1, .about = "no pass if it has not, so long after that fault was due"),
    {},
};
/* clang-format on */

bool fault_has_key(const struct fault *fault, enum fault_key key)
{
    bool is_idle = (key == FAULT_KEY_DATA && fault->parameters.data == DATA_KEPT) ||
                   (key == FAULT_KEY_BY && fault->kind == FAULT_DISK && fault->parameters.by == 0);

    return fault_kind_takes(fault->kind, key) && !is_idle;
}
