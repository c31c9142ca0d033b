/* The calls `connect` and `disconnect`. */
#include "world/container/networks.h"

json_t *networks_of(struct engine_api *api, const char *id, struct error *reterr)
{
    json_t *inspected = api_ask(api, nullptr, reterr, "GET /containers/%s/json", id);
    json_t *networks = inspected == nullptr ? nullptr : json_object();

    (void)json_object_update(networks, api_get(inspected, "NetworkSettings/Networks"));
    json_decref(inspected);
    return networks;
}

/* Its neighbours remember the hardware address, too. */
json_t *networks_wish(const json_t *endpoint, bool is_pinned)
{
    json_t *wish =
        json_pack("{s:O*, s:O*, s:O*}", "Aliases", api_get(endpoint, "Aliases"), "Links",
                  api_get(endpoint, "Links"), "DriverOpts", api_get(endpoint, "DriverOpts"));
    if (is_pinned) {
        json_object_set(wish, "MacAddress", api_get(endpoint, "MacAddress"));
        json_object_set_new(wish, "IPAMConfig",
                            json_pack("{s:s, s:s}", "IPv4Address", api_text(endpoint, "IPAddress"),
                                      "IPv6Address", api_text(endpoint, "GlobalIPv6Address")));
    }
    return wish;
}

int networks_leave(struct engine_api *api, const char *id, json_t *networks, struct error *reterr)
{
    const char *name;
    json_t *endpoint;

    json_object_foreach(networks, name, endpoint)
    {
        if (api_done(api_ask(api, json_pack("{s:s}", "Container", id), reterr,
                             "POST /networks/%s/disconnect", name)) < 0) {
            return -1;
        }
    }
    return 0;
}

static int join(struct engine_api *api, const char *id, const char *name, json_t *wish,
                struct error *reterr)
{
    return api_done(api_ask(api, json_pack("{s:s, s:o}", "Container", id, "EndpointConfig", wish),
                            reterr, "POST /networks/%s/connect", name));
}

/* Docker takes a wish for an address only in a network whose subnet was chosen by hand. Elsewhere
   it gives out the lowest free one, which as a rule is the old one. */
int networks_join(struct engine_api *api, const char *id, json_t *networks, struct error *reterr)
{
    json_t *present = networks_of(api, id, reterr);
    int count = present == nullptr ? -1 : 0;
    const char *name;
    json_t *endpoint;

    json_object_foreach(networks, name, endpoint)
    {
        if (count >= 0 && json_object_get(present, name) == nullptr) {
            bool has_joined =
                join(api, id, name, networks_wish(endpoint, true), &(struct error){}) == 0 ||
                join(api, id, name, networks_wish(endpoint, false), reterr) == 0;
            count = has_joined ? count + 1 : -1;
        }
    }
    json_decref(present);
    return count;
}
