/* Holds the files of schemas/ in the program. */
#include "cli/schema_document.h"

#include "base/text.h"

static const unsigned char schema_scenario[] = {
#embed "../../schemas/scenario.schema.json" suffix(, 0)
};
static const unsigned char schema_report[] = {
#embed "../../schemas/report.schema.json" suffix(, 0)
};
static const unsigned char schema_journal[] = {
#embed "../../schemas/journal.schema.json" suffix(, 0)
};
static const unsigned char schema_comparison[] = {
#embed "../../schemas/comparison.schema.json" suffix(, 0)
};
static const unsigned char schema_history[] = {
#embed "../../schemas/history.schema.json" suffix(, 0)
};

struct schema {
    const char *name;
    const unsigned char *text;
    size_t size; /* It counts the NUL. */
};

static const struct schema schemas[] = {
    {"scenario", schema_scenario, sizeof schema_scenario},
    {"report", schema_report, sizeof schema_report},
    {"journal", schema_journal, sizeof schema_journal},
    {"comparison", schema_comparison, sizeof schema_comparison},
    {"history", schema_history, sizeof schema_history},
};

const char *schema_document(const char *name, size_t *ret_length)
{
    for (size_t i = 0; i < sizeof(schemas) / sizeof(schemas[0]); i++) {
        if (text_equal(schemas[i].name, name)) {
            *ret_length = schemas[i].size - 1;
            return (const char *)schemas[i].text;
        }
    }
    return nullptr;
}
