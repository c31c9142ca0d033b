/* A comparison with a bound: "< 5s", "at least 99.9%", "0". */
#include "base/text.h"
#include "scenario/read/comparison.h"
#include "scenario/read/reader.h"
#include "scenario/read/typed.h"
#include "scenario/read/units.h"

#include <inttypes.h>
#include <string.h>

static const char advice[] = "quote it, or write 'at least 1'";

static const char *example_of(enum unit unit)
{
    switch (unit) {
    case UNIT_NANOS:
        return "'below 5s' or '<= 250ms'";
    case UNIT_RATIO:
        return "'at least 99.9%' or '< 0.5'";
    case UNIT_COUNT:
        break;
    }
    return "'== 0' or 'at most 3'";
}

static enum quantity quantity_of(enum unit unit)
{
    switch (unit) {
    case UNIT_NANOS:
        return QUANTITY_DURATION;
    case UNIT_RATIO:
        return QUANTITY_RATIO;
    case UNIT_COUNT:
        break;
    }
    return QUANTITY_COUNT;
}

static bool parse_limit(const char *text, enum unit unit, int64_t *ret)
{
    switch (unit) {
    case UNIT_NANOS:
        return units_parse_duration(text, ret);
    case UNIT_RATIO:
        return units_parse_ratio(text, ret);
    case UNIT_COUNT:
        break;
    }
    return units_parse_count(text, ret);
}

static void complain_about_limit(struct reader *reader, const struct yaml_value *value,
                                 const char *limit, const struct expectation *expectation)
{
    int64_t number = 0;
    enum unit unit = metric_unit(expectation->metric);
    const char *quoted = yaml_text_quote(reader->arena, limit);
    if (unit == UNIT_NANOS && units_parse_decimal(limit, &number)) {
        reader_complain(reader, value, "'%s' is a time: %s needs a unit (ms, s, m or h)",
                        expectation->name, quoted);
        return;
    }
    if (limit[0] == '\0') {
        reader_complain(reader, value, "'%s' is compared with nothing: write %s", expectation->name,
                        example_of(unit));
        return;
    }
    static const char *const kinds[] = {
        [UNIT_NANOS] = "a duration", [UNIT_COUNT] = "a whole number", [UNIT_RATIO] = "a ratio"};
    reader_complain(reader, value, "'%s' is compared with %s, like %s, not with %s",
                    expectation->name, kinds[unit], example_of(unit), quoted);
}

static void complain_about_form(struct reader *reader, const struct yaml_value *value,
                                const struct expectation *expectation)
{
    enum unit unit = metric_unit(expectation->metric);
    reader_complain(reader, value, "'%s' needs a comparison like %s, not %s", expectation->name,
                    example_of(unit), yaml_value_describe(reader->arena, value));
}

/* Returns why every run would meet the bound, or none, and nullptr if it can go either way. No
   figure is below 0, and a share is at most 1. A bound that always holds would hide whatever
   callers suffered. */
static const char *why_senseless(const struct expectation *expectation, int64_t limit)
{
    enum metric metric = expectation->metric;
    enum comparison comparison = expectation->comparison;
    bool is_share = metric == METRIC_SUCCESS_RATIO || metric == METRIC_SHARE ||
                    metric == METRIC_HERD ||
                    (metric_is_of_pages(metric) && metric_unit(metric) == UNIT_RATIO);
    if (is_share &&
        (limit > RATIO_ONE || (limit == RATIO_ONE && comparison == COMPARISON_GREATER))) {
        return "is never above 1 (100%)";
    }
    if (is_share && limit == RATIO_ONE && comparison == COMPARISON_AT_MOST) {
        return "is always at most 1 (100%), so nothing is asked";
    }
    if (limit == 0 && comparison == COMPARISON_LESS) {
        return "is never below 0";
    }
    return limit == 0 && comparison == COMPARISON_AT_LEAST
               ? "is always at least 0, so nothing is asked"
               : nullptr;
}

static void take_bound(struct reader *reader, const struct yaml_value *value,
                       const char *limit_text, struct expectation *expectation)
{
    int64_t limit = 0;
    enum unit unit = metric_unit(expectation->metric);
    if (!parse_limit(limit_text, unit, &limit)) {
        complain_about_limit(reader, value, limit_text, expectation);
        return;
    }
    const char *why = why_senseless(expectation, limit);
    if (why != nullptr) {
        reader_complain(reader, value, "'%s' %s: write it like %s", expectation->name, why,
                        example_of(unit));
        return;
    }
    expectation->limit = limit;
    expectation->limit_text = comparison_usual(reader->arena, value->text, expectation->comparison,
                                               quantity_of(unit), limit_text);
}

/* Decides what a limit without a sign means. Of what harms callers it is an upper bound
   (`failed_requests: 3`), of other counts the exact number (`requests: 1000`). Returns false for
   a share, which may be meant either way. */
static bool imply(enum metric metric, int64_t limit, enum comparison *ret)
{
    enum unit unit = metric_unit(metric);
    bool is_share = metric == METRIC_SHARE || metric == METRIC_HERD;
    bool is_fact =
        metric == METRIC_REQUESTS || metric == METRIC_SUCCESSES || metric == METRIC_SWITCHES;
    bool is_exact = is_fact || (unit == UNIT_COUNT && limit == 0);
    *ret = is_exact ? COMPARISON_EQUAL : COMPARISON_AT_MOST;
    *ret =
        metric == METRIC_SUCCESS_RATIO || metric == METRIC_PAGE_WELL ? COMPARISON_AT_LEAST : *ret;
    return !is_share;
}

static bool take_alone(struct reader *reader, const struct yaml_value *value,
                       struct expectation *expectation)
{
    int64_t limit = 0;
    enum unit unit = metric_unit(expectation->metric);
    bool is_none = unit == UNIT_COUNT && typed_is_among(value->text, "none no zero");
    const char *text = is_none ? "0" : value->text;
    if (!parse_limit(text, unit, &limit) ||
        !imply(expectation->metric, limit, &expectation->comparison)) {
        return false;
    }
    take_bound(reader, value, text, expectation);
    if (expectation->comparison == COMPARISON_EQUAL && expectation->limit_text != nullptr) {
        expectation->limit_text = arena_printf(reader->arena, "%" PRId64, limit);
    }
    return true;
}

void read_comparison(struct reader *reader, const struct yaml_value *value,
                     struct expectation *expectation)
{
    if (value->tag != nullptr) {
        reader_complain_at(reader, value->at, "'%s' is a YAML tag here, no comparison: %s",
                           value->tag, advice);
        return;
    }
    if (value->kind != VALUE_SCALAR || yaml_value_is_null(value)) {
        complain_about_form(reader, value, expectation);
        return;
    }
    if (value->style == VALUE_BLOCK) {
        reader_complain(reader, value, "a block of text (| or >) begins here, no comparison: %s",
                        advice);
        return;
    }
    const char *limit = comparison_split(reader->arena, value->text, &expectation->comparison);
    if (limit != nullptr) {
        take_bound(reader, value, limit, expectation);
    } else if (!take_alone(reader, value, expectation)) {
        complain_about_form(reader, value, expectation);
    }
}
