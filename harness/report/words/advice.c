/* The advice stands beside each reason in scenario/reasons.def. */
#include "report/words/advice.h"

#include "base/text.h"

#include <string.h>

static const struct {
    const char *code;
    const char *text;
} advices[] = {
#define REASON(name, code, noise, means, advice) {(code), (advice)},
#define REPORT_CODE(code, means, advice)         {(code), (advice)},
#include "scenario/reasons.def"
#undef REASON
};

const char *advice_for(const char *code, const char *text)
{
    /* A fault may show nothing for many causes. Behind a semicolon its text has better advice. */
    if (text_equal(code, "fault_unconfirmed") && strstr(text, "; ") != nullptr) {
        return nullptr;
    }
    for (size_t i = 0; i < sizeof(advices) / sizeof(advices[0]); i++) {
        if (text_equal(advices[i].code, code)) {
            return advices[i].text[0] != '\0' ? advices[i].text : nullptr;
        }
    }
    return nullptr;
}
