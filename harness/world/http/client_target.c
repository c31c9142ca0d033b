#include "world/http/client_target.h"

#include "base/check.h"
#include "base/socket_place.h"

#include <arpa/inet.h>
#include <curl/curl.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

/* "HOST:PORT:" of a URL may be left empty for libcurl, and then means any. */
static void target_init(struct http_client_target *target, const struct node_place *place,
                        struct arena *arena)
{
    *target = (struct http_client_target){.place = place};
    if (place->is_direct) {
        return;
    }
    target->connect_to = ARENA_NEW(arena, struct curl_slist);
    target->connect_to->data = arena_printf(
        arena, "::%s:%u", node_places_address_text(arena, place->address), (unsigned)place->port);
}

int http_client_targets_init(struct http_client_targets *targets, const struct scenario *scenario,
                             const struct node_places *places, struct arena *arena,
                             struct error *reterr)
{
    struct node_places plain;
    size_t count = scenario->process_count;
    if (places == nullptr) {
        if (node_places_init(&plain, scenario, nullptr, false, arena, reterr) < 0) {
            return -1;
        }
        places = &plain;
    }
    targets->node_count = scenario->node_count;
    targets->process_count = count;
    targets->items = ARENA_ARRAY(arena, struct http_client_target, 2 * count + 1);
    for (size_t i = 0; i <= count; i++) {
        target_init(&targets->items[i], &places->seen[i], arena);
    }
    for (size_t i = 0; i < count; i++) {
        target_init(&targets->items[count + 1 + i], &places->own[i], arena);
    }
    return 0;
}

const struct http_client_target *http_client_targets_seen(const struct http_client_targets *targets,
                                                          uint16_t node)
{
    CHECK(node == NODE_NONE || node < targets->process_count);
    return &targets->items[node == NODE_NONE ? targets->process_count : node];
}

const struct http_client_target *http_client_targets_own(const struct http_client_targets *targets,
                                                         uint16_t node)
{
    if (node == NODE_NONE) {
        return http_client_targets_seen(targets, node);
    }
    CHECK(node < targets->process_count);
    return &targets->items[targets->process_count + 1 + node];
}

/* All names of this machine mean the same address. */
static bool is_here(const char *host)
{
    const char *dot = strrchr(host, '.');

    return strcasecmp(dot == nullptr ? host : dot + 1, "localhost") == 0 ||
           strcmp(host, "[::1]") == 0;
}

static uint32_t address_of(const char *host)
{
    struct in_addr address = {.s_addr = htonl(is_here(host) ? INADDR_LOOPBACK : INADDR_ANY)};
    (void)inet_pton(AF_INET, host, &address);
    return ntohl(address.s_addr);
}

/* The place is meant by the name in the scenario, or by the address that connections use. */
static bool is_at(const struct node_place *place, const char *host, unsigned long port)
{
    size_t length = strlen(host);
    const char *colon = place->authority + length;
    bool is_named = strncasecmp(place->authority, host, length) == 0 && *colon == ':' &&
                    strtoul(colon + 1, nullptr, 10) == port;
    uint32_t address =
        place->address == SOCKET_PLACE_IPV6_LOOPBACK ? INADDR_LOOPBACK : place->address;
    return is_named || (address == address_of(host) && place->port == port);
}

/* A server may well advertise a name or an address of its own that the scenario does not have, such
   as 0.0.0.0. Its port tells then, unless that is one which any site has. */
static uint16_t find_by_port(const struct http_client_targets *targets, unsigned long port)
{
    uint16_t found = NODE_NONE;
    size_t count = 0;
    for (uint16_t node = 0; port >= IPPORT_RESERVED && node < targets->process_count; node++) {
        if (http_client_targets_seen(targets, node)->place->port == port ||
            http_client_targets_own(targets, node)->place->port == port) {
            found = node;
            count++;
        }
    }
    return count == 1 ? found : NODE_NONE;
}

static bool has_other_scheme(const char *url, const struct node_place *place)
{
    const char *other = place->is_tls ? "http:" : "https:";
    return strncasecmp(url, other, strlen(other)) == 0;
}

/* Is it a host that no caller from elsewhere can reach? An unset variable leaves an empty label,
   and what begins with "::" is the address of a socket, not of a site. */
static bool is_inward(const char *host)
{
    return address_of(host) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET || strcmp(host, "0.0.0.0") == 0 ||
           strncmp(host, "[::", 3) == 0 || strpbrk(host, ".:") == nullptr || host[0] == '.' ||
           strstr(host, "..") != nullptr;
}

static void follow(const struct http_client_targets *targets, const char *host, unsigned long port,
                   const char *url, struct answer_facts *facts)
{
    const struct node_place *direct = http_client_targets_seen(targets, NODE_NONE)->place;
    uint16_t node = 0;
    while (node < targets->process_count &&
           !is_at(http_client_targets_seen(targets, node)->place, host, port) &&
           !is_at(http_client_targets_own(targets, node)->place, host, port)) {
        node++;
    }
    node = node < targets->process_count ? node : find_by_port(targets, port);
    if (node >= targets->node_count && direct->authority != nullptr && is_at(direct, host, port)) {
        facts->flags |= ANSWER_LEADS_BACK | (has_other_scheme(url, direct) ? ANSWER_LEADS_AWAY : 0);
    } else if (node == NODE_NONE) {
        facts->flags |=
            ANSWER_LEADS_AWAY | (port == 0 || is_inward(host) ? ANSWER_LEADS_INWARD : 0);
    } else {
        facts->leads_to = node & ANSWER_LEADS_TO_MASK;
        facts->flags |= ANSWER_LEADS_ON;
        /* The other scheme needs that node, and a front that the scenario does not have. */
        if (node < targets->node_count &&
            has_other_scheme(url, http_client_targets_seen(targets, node)->place)) {
            facts->flags |= ANSWER_LEADS_AWAY;
        }
    }
}

void http_client_targets_follow(const struct http_client_targets *targets, const char *url,
                                struct answer_facts *facts)
{
    CURLU *parts = curl_url();
    char *host = nullptr;
    char *port = nullptr;
    CHECK_MEMORY(parts != nullptr);
    /* "//host/path" takes its scheme from the request. */
    CHECK_MEMORY(curl_url_set(parts, CURLUPART_URL, "http://localhost/", 0) == CURLUE_OK);
    if (strstr(url, "//") != nullptr && curl_url_set(parts, CURLUPART_URL, url, 0) == CURLUE_OK &&
        curl_url_get(parts, CURLUPART_HOST, &host, 0) == CURLUE_OK &&
        curl_url_get(parts, CURLUPART_PORT, &port, CURLU_DEFAULT_PORT) == CURLUE_OK) {
        follow(targets, host, strtoul(port, nullptr, 10), url, facts);
    } else {
        facts->flags |= ANSWER_LEADS_AWAY | ANSWER_LEADS_INWARD;
    }
    curl_free(host);
    curl_free(port);
    curl_url_cleanup(parts);
}

/* Returns path and query of a URL, which may lack its scheme, or its host too. */
static const char *path_of(const char *url)
{
    const char *slash = url + strcspn(url, "/");
    return strncmp(slash, "//", 2) == 0 ? slash + 2 + strcspn(slash + 2, "/") : slash;
}

/* Is that the host of the URL, with the same port or none on both sides? */
static bool has_authority(const char *url, const char *authority)
{
    const char *slashes = strstr(url, "//");
    return slashes != nullptr && strcspn(slashes + 2, "/") == strlen(authority) &&
           strncasecmp(slashes + 2, authority, strlen(authority)) == 0;
}

void http_client_mark_circle(const char *asked, const char *host, uint16_t node,
                             const char *location, struct answer_facts *facts)
{
    bool stays = path_of(location) == location || (facts->flags & ANSWER_LEADS_BACK) != 0 ||
                 (host != nullptr && has_authority(location, host)) ||
                 ((facts->flags & ANSWER_LEADS_ON) != 0 && facts->leads_to == node);
    size_t length = strcspn(path_of(location), "#");
    if (stays && strlen(path_of(asked)) == length &&
        strncmp(path_of(asked), path_of(location), length) == 0) {
        facts->flags |= ANSWER_LEADS_BACK;
        facts->is_circle = true;
    }
}
