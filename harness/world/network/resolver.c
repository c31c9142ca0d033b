/* Answers questions for names over UDP, on our end of the first node's wire, which all networks of
   the run can reach. */
#include "world/network/resolver.h"

#include "base/check.h"
#include "world/network/isolation.h"
#include "world/network/resolver_files.h"

/* Unless this comes first, ldns defines `bool` as a signed char. */
#include <stdbool.h>

#include <errno.h>
#include <ldns/ldns.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

enum { QUESTION_BYTES_MAX = 4096 };

struct host_state {
    uint64_t asked;
    uint16_t node;
};

struct resolver {
    struct loop_watch watch; /* first */
    struct resolver_settings settings;
    struct resolver_files files;
    struct host_state *states; /* by host */
};

/* Nodes reach each other over their wires. All others are clients, and may have to pass the
   proxy. */
static uint32_t address_for(const struct node_places *places, uint32_t asker, uint16_t node)
{
    for (size_t i = 0; i < places->node_count; i++) {
        if (places->own[i].address == asker) {
            return places->own[node].address;
        }
    }
    return places->seen[node].address;
}

/* A name has an IPv4 address and nothing else, so other questions for it get an empty answer. */
static ldns_pkt_rcode look_up(struct resolver *resolver, const ldns_rr *question, uint32_t asker,
                              ldns_pkt *reply)
{
    const struct scenario *scenario = resolver->settings.scenario;
    char *name = ldns_rdf2str(ldns_rr_owner(question));
    const struct host *host = name == nullptr ? nullptr : scenario_host(scenario, name);
    ldns_rr_type type = ldns_rr_get_type(question);
    bool wants_address = type == LDNS_RR_TYPE_A || type == LDNS_RR_TYPE_ANY;

    free(name);
    if (host == nullptr) {
        return LDNS_RCODE_NXDOMAIN;
    }
    struct host_state *state = &resolver->states[host - scenario->hosts];
    state->asked += wants_address;
    if (state->node == NODE_NONE) {
        return LDNS_RCODE_NXDOMAIN;
    }
    if (wants_address) {
        ldns_rr *record = ldns_rr_clone(question);
        ldns_rdf *address = ldns_native2rdf_int32(
            LDNS_RDF_TYPE_A, address_for(resolver->settings.places, asker, state->node));
        CHECK_MEMORY(record != nullptr && address != nullptr);
        ldns_rr_set_question(record, false);
        ldns_rr_set_type(record, LDNS_RR_TYPE_A);
        ldns_rr_set_ttl(record, (uint32_t)(host->ttl / NANOS_PER_S));
        CHECK_MEMORY(ldns_rr_push_rdf(record, address) &&
                     ldns_pkt_push_rr(reply, LDNS_SECTION_ANSWER, record));
    }
    return LDNS_RCODE_NOERROR;
}

static void answer(struct resolver *resolver, const ldns_pkt *query,
                   const struct sockaddr_in *asker)
{
    ldns_rr *question = ldns_rr_clone(ldns_rr_list_rr(ldns_pkt_question(query), 0));
    ldns_pkt *reply = ldns_pkt_new();
    uint8_t *bytes = nullptr;
    size_t size = 0;

    CHECK_MEMORY(question != nullptr && reply != nullptr &&
                 ldns_pkt_push_rr(reply, LDNS_SECTION_QUESTION, question));
    ldns_pkt_set_id(reply, ldns_pkt_id(query));
    ldns_pkt_set_qr(reply, true);
    ldns_pkt_set_aa(reply, true);
    ldns_pkt_set_rd(reply, ldns_pkt_rd(query));
    ldns_pkt_set_ra(reply, true); /* There is no other server that the asker could turn to. */
    ldns_pkt_set_rcode(reply,
                       (uint8_t)look_up(resolver, question, ntohl(asker->sin_addr.s_addr), reply));
    if (ldns_pkt2wire(&bytes, reply, &size) == LDNS_STATUS_OK) {
        (void)sendto(resolver->watch.fd, bytes, size, 0, (const struct sockaddr *)asker,
                     sizeof *asker);
    }
    free(bytes);
    ldns_pkt_free(reply);
}

/* Takes one packet a call, so that a flood holds nothing else back. What is not one question gets
   no answer. */
static void question_came(struct loop_watch *watch, unsigned events)
{
    (void)events;
    uint8_t bytes[QUESTION_BYTES_MAX];
    struct sockaddr_in asker = {};
    ldns_pkt *query = nullptr;
    ssize_t size = recvfrom(watch->fd, bytes, sizeof bytes, 0, (struct sockaddr *)&asker,
                            &(socklen_t){sizeof asker});

    if (size <= 0 || ldns_wire2pkt(&query, bytes, (size_t)size) != LDNS_STATUS_OK) {
        return;
    }
    if (!ldns_pkt_qr(query) && ldns_pkt_get_opcode(query) == LDNS_PACKET_QUERY &&
        ldns_pkt_qdcount(query) == 1) {
        answer((struct resolver *)(void *)watch, query, &asker);
    }
    ldns_pkt_free(query);
}

struct resolver *resolver_new(const struct resolver_settings *settings, struct error *reterr)
{
    CHECK(isolation_is_inside());
    struct arena *arena = settings->arena;
    struct resolver *resolver = ARENA_NEW(arena, struct resolver);
    uint32_t address = node_networks_home_address(settings->places->networks, 0);
    const struct sockaddr_in place = {
        .sin_family = AF_INET, .sin_port = htons(LDNS_PORT), .sin_addr.s_addr = htonl(address)};
    int fd = socket(AF_INET, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);

    resolver->settings = *settings;
    resolver->watch = (struct loop_watch){.fd = fd, .ready = question_came};
    if (fd < 0 || bind(fd, (const struct sockaddr *)&place, sizeof place) < 0) {
        (void)error_os(reterr, errno, "cannot listen for questions about names");
        return resolver_free(resolver);
    }
    resolver->states = ARENA_ARRAY(arena, struct host_state, settings->scenario->host_count);
    for (size_t i = 0; i < settings->scenario->host_count; i++) {
        resolver->states[i].node = settings->scenario->hosts[i].node;
    }
    if (loop_watch(settings->loop, &resolver->watch, LOOP_READ, reterr) < 0 ||
        resolver_files_cover(&resolver->files, arena, settings->folder,
                             node_places_address_text(arena, address), reterr) < 0) {
        return resolver_free(resolver);
    }
    return resolver;
}

struct resolver *resolver_free(struct resolver *resolver)
{
    if (resolver != nullptr && resolver->watch.fd >= 0) {
        resolver_files_uncover(&resolver->files);
        loop_watch(resolver->settings.loop, &resolver->watch, 0, nullptr);
        close(resolver->watch.fd);
    }
    return nullptr;
}

uint64_t resolver_move(struct resolver *resolver, const struct host *host, uint16_t node)
{
    struct host_state *state = &resolver->states[host - resolver->settings.scenario->hosts];
    uint64_t asked = state->asked;

    *state = (struct host_state){.node = node};
    return asked;
}
