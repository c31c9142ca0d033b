/* Which requests are looked at together? The groups are numbered: first the entries of the mix,
   then those below. Beyond their count, each number stands for one instance of the client. */
#include "core/verdict/parts.h"

enum { GROUP_READS, GROUP_WRITES, GROUP_ALL, WIDE_GROUPS };

size_t verdict_group_count(const struct traffic *traffic)
{
    bool has_wide_ones = traffic->request_count > 1 && !scenario_names_nodes(traffic);

    return traffic->request_count + (has_wide_ones ? WIDE_GROUPS : 0);
}

bool verdict_is_group_of_writes(const struct traffic *traffic, size_t group)
{
    return group == traffic->request_count + GROUP_WRITES && group < verdict_group_count(traffic);
}

bool verdict_is_in_group(const struct traffic *traffic, const struct request_record *record,
                         size_t group)
{
    if (group == VERDICT_EVERYBODY) {
        return true;
    }
    if (record->mix >= traffic->request_count) {
        return false;
    }
    if (group < traffic->request_count) {
        return record->mix == group;
    }
    if (group >= verdict_group_count(traffic)) {
        return record->client == group - verdict_group_count(traffic);
    }
    size_t wide = group - traffic->request_count;
    return wide == GROUP_ALL ||
           method_is_write(traffic->requests[record->mix].method) == (wide == GROUP_WRITES);
}

const char *verdict_group_name(const struct review *review, size_t group)
{
    static const char *const words[WIDE_GROUPS] = {"read", "write", "request"};
    const struct traffic *traffic = &review->scenario->traffic;

    if (group >= verdict_group_count(traffic)) {
        return arena_printf(review->arena, "request of instance %zu",
                            group - verdict_group_count(traffic) + 1);
    }
    return group >= traffic->request_count
               ? words[group - traffic->request_count]
               : arena_printf(review->arena, "%s %s",
                              http_method_word(traffic->requests[group].method),
                              traffic->requests[group].path);
}
