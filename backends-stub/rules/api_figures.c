/* The figures of dashboards, charts and events: what this node has counted since it started. */
#include "backends-stub/rules/api_parts.h"

#define HEARTBEAT_MS 100
#define RAFT_POINTS  6
#define RAFT_STEP_MS 10000

struct api_second *api_this_second(struct api *api)
{
    int64_t now = api->wall_ms / 1000;
    struct api_second *second = &api->seconds[now % API_SECONDS];

    if (second->second != now) {
        *second = (struct api_second){.second = now};
    }
    return second;
}

void api_raft(struct api_call *call)
{
    const struct api *api = call->api;
    bool leads = api->node == 0 && !api->wrong_role;
    uint64_t up_ms = (uint64_t)(api->up / NANOS_PER_MS);

    fact_number(&call->facts, "index", api->node);
    fact_number(&call->facts, "leader", api->node == 0 && api->wrong_role ? 1 : 0);
    fact_text(&call->facts, "state", leads ? "LEADER" : "FOLLOWER");
    fact_number(&call->facts, "votes", leads ? 2 : 1);
    fact_number(&call->facts, "up", up_ms);
    fact_number(&call->facts, "beats", up_ms / HEARTBEAT_MS);
    fact_number(&call->facts, "made", api->reservations);
}

void api_bookings(struct api_call *call)
{
    const struct api *api = call->api;
    uint64_t tried = api->reservations + api->refused + api->redirected;

    api_raft(call);
    fact_number(&call->facts, "tried", tried);
    fact_number(&call->facts, "refused", api->refused);
    fact_number(&call->facts, "redirected", api->redirected);
    fact_number(&call->facts, "cancelled", api->cancelled);
    fact_number(&call->facts, "made%", tried > 0 ? api->reservations * 100 / tried : 100);
    fact_number(&call->facts, "redirected%", tried > 0 ? api->redirected * 100 / tried : 0);
}

void api_stats(struct api_call *call)
{
    const struct api *api = call->api;
    size_t providers = 0;

    for (size_t i = 0; i < api->account_count; i++) {
        providers += api_is_provider(&api->accounts[i]);
    }
    api_raft(call);
    api_tell_seating(call, api_seating_of(api, nullptr));
    fact_number(&call->facts, "requests", api->requests);
    fact_number(&call->facts, "starts", api->incarnation + 1U);
    fact_number(&call->facts, "accounts", api->account_count);
    fact_number(&call->facts, "providers", providers);
}

/* The oldest comes first, and the last is the one that is not over yet. */
enum api_item api_each_second(struct api_call *call, size_t index)
{
    int64_t then = call->api->wall_ms / 1000 - (API_SECONDS - 1) + (int64_t)index;
    const struct api_second *second = &call->api->seconds[(then + API_SECONDS) % API_SECONDS];

    fact_number(&call->facts, "then", (uint64_t)then * 1000);
    fact_number(&call->facts, "requests", second->second == then ? second->requests : 0);
    fact_number(&call->facts, "made", second->second == then ? second->reservations : 0);
    return index < API_SECONDS ? API_ITEM : API_ITEMS_END;
}

enum api_item api_each_hour(struct api_call *call, size_t index)
{
    if (index >= API_HOURS) {
        return API_ITEMS_END;
    }
    fact_number(&call->facts, "made", call->api->by_hour[index]);
    return API_ITEM;
}

enum api_item api_each_raft_point(struct api_call *call, size_t index)
{
    const struct api *api = call->api;
    int64_t ago_ms = (RAFT_POINTS - 1 - (int64_t)index) * RAFT_STEP_MS;
    int64_t beats = (api->up / NANOS_PER_MS - ago_ms) / HEARTBEAT_MS;

    fact_number(&call->facts, "then",
                (uint64_t)(api->wall_ms - api->wall_ms % RAFT_STEP_MS - ago_ms));
    fact_number(&call->facts, "beats", beats > 0 ? (uint64_t)beats : 0);
    return index < RAFT_POINTS ? API_ITEM : API_ITEMS_END;
}
