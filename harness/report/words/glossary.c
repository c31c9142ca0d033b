/* What reports call things by, and what that means to people. */
#include "report/words/glossary.h"

#include "base/text.h"
#include "scenario/names.h"

#include <stddef.h>
#include <string.h>

struct entry {
    const char *word;
    const char *text;
};

static const char *find_entry(const struct entry *entries, const char *word, size_t length)
{
    for (; entries->word != nullptr; entries++) {
        if (strlen(entries->word) == length && strncmp(entries->word, word, length) == 0) {
            return entries->text;
        }
    }
    return nullptr;
}

/* ---- Metrics ---- */

const char *glossary_metric(const char *metric)
{
    size_t length = strcspn(metric, ".");

    for (enum metric i = 0; i < METRICS; i++) {
        const char *word = metric_word(i);
        if (strcspn(word, ".") == length && strncmp(word, metric, length) == 0) {
            return metric_means(i);
        }
    }
    return nullptr;
}

/* ---- Faults ---- */

const char *glossary_fault(const char *kind)
{
    for (enum fault_kind i = 0; i < FAULT_KINDS; i++) {
        if (text_equal(fault_kind_word(i), kind)) {
            return fault_kind_does(i);
        }
    }
    return nullptr;
}

static const struct entry confirmations[] = {
    {"exit", "its process was seen to end"},
    {"stopped", "its process was seen to stand still"},
    {"continued", "its process was seen to go on"},
    {"stub", "the node said so"},
    {"ready", "it was seen to be ready"},
    {"client", "the client said so"},
    {"proxy", "the proxy on its wire said so"},
    {"started", "its command was started"},
    {"call", "one of its syncs or writes was hit"},
    {"resolver", "the resolver had the new answer"},
    {"rule", "the packet filter had the rule"},
    {nullptr, nullptr},
};

const char *glossary_confirmation(const char *confirmed_by)
{
    return find_entry(confirmations, confirmed_by, strlen(confirmed_by));
}

/* ---- Clients ---- */

static const struct entry suspicions[] = {
    {"refused", "a refused connection"},
    {"reset", "a reset connection"},
    {"connect_timeout", "a connection that was not made in time"},
    {"timeout", "a request without an answer in time"},
    {"truncated", "an answer that broke off"},
    {"status", "an answer with an error status"},
    {"probe", "a failed health probe"},
    {"breaker", "its circuit breaker"},
    {"isolated", "an order of the operator"},
    {nullptr, nullptr},
};

const char *glossary_suspicion(const char *why)
{
    return find_entry(suspicions, why, strlen(why));
}

static const struct entry profiles[] = {
    {"resilient", "the built-in client resilient"},
    {"apiservice", "the built-in client apiservice"},
    {"none", "the built-in client none (it has no failover)"},
    {"direct", "plain requests to one address (without failover of their own)"},
    {"exec", "a client program"},
    {"page", "a page in a browser"},
    {nullptr, nullptr},
};

const char *glossary_profile(const char *profile)
{
    return find_entry(profiles, profile, strlen(profile));
}
