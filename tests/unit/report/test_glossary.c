/* Every word that a report may hold has a meaning, fit for any format. */
#include "report/words/glossary.h"

#include "core/journal/journal.h"
#include "scenario/defaults.h"
#include "scenario/names.h"

#include "unit/test.h"

#include <string.h>

static void assert_told(const char *word, const char *meaning)
{
    if (meaning == nullptr || meaning[0] == '\0') {
        fail_msg("nobody says what '%s' means", word);
    } else if (strpbrk(meaning, "<>&\"'|`*\n") != nullptr) {
        fail_msg("'%s' means something to a format", meaning);
    }
}

TEST(every_metric_is_told)
{
    for (unsigned i = 0; i < METRICS; i++) {
        const char *word = metric_word((enum metric)i);
        assert_told(word, glossary_metric(word));
    }
    assert_string_equal(glossary_metric("switchover.p95"), glossary_metric("switchover"));
    assert_string_equal(glossary_metric("share.backup-1"), glossary_metric("share"));
    assert_null(glossary_metric("switch"));
    assert_null(glossary_metric("switchovers"));
    assert_null(glossary_metric(""));
}

TEST(every_fault_is_told)
{
    for (unsigned i = 0; i < FAULT_KINDS; i++) {
        const char *word = fault_kind_word((enum fault_kind)i);
        assert_told(word, glossary_fault(word));
    }
    for (enum confirmed_by i = CONFIRMED_BY_NOTHING + 1; i <= CONFIRMED_BY_RULE; i++) {
        assert_told(confirmed_by_word(i), glossary_confirmation(confirmed_by_word(i)));
    }
    assert_null(glossary_fault("kil"));
    assert_null(glossary_confirmation("nothing"));
}

TEST(every_client_is_told)
{
    static const enum outcome blamed[] = {OUTCOME_REFUSED, OUTCOME_CONNECT_TIMEOUT, OUTCOME_RESET,
                                          OUTCOME_TRUNCATED, OUTCOME_TIMEOUT};

    for (unsigned i = 0; i < CLIENT_PROFILES; i++) {
        assert_told(client_profile_words[i], glossary_profile(client_profile_words[i]));
    }
    for (size_t i = 0; i < sizeof(blamed) / sizeof(blamed[0]); i++) {
        assert_told(outcome_word(blamed[i]), glossary_suspicion(outcome_word(blamed[i])));
    }
    assert_told("probe", glossary_suspicion("probe"));
    assert_null(glossary_suspicion("<script>"));
}
