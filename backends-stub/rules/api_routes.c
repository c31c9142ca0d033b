/* The routes and shapes of the frontend that the stub stands in for, in both of its versions. Where
   the versions call one thing by two names, the shape has both. */
#include "backends-stub/rules/api_parts.h"

/* A shape or a row is a line. */
/* clang-format off */
#define LIST(shape) "[(" shape ")]"
#define EVENT       "{'event':<event>,'node':'<node>'"

#define SESSION  "{'token':'stub-token','username':'<login>','node':'<node>','success':true,'userId':'<id>','userName':'<name>','role':'<role>'}"
#define ACCOUNT  "{'id':'<id>','name':'<name>','email':'<email>','role':'<role>'}"
#define PROVIDER "{'id':'<id>','name':'<name>','seats':<seats>,'email':'<email>','companyName':'<company>','location':'Paris','availableSeats':<free>}"
#define VEHICLE  "{'id':'<id>','name':'<name>','make':'<make>','model':'<model>','licensePlate':'<plate>','capacity':<capacity>,'published':<published>,'providerId':'<provider>'}"
#define SEAT     "{'id':'<seat>','vehicleId':'<vehicle>','label':'<label>','available':<available>,'status':'<state>'}"
#define RESERVATION(status) "{'id':'<index>-<incarnation>-<number>','status':'" status "','seat':'<label>','node':'<node>','seatId':'<seat>','userId':'<user>','vehicleId':'<vehicle>','providerId':'<provider>','createdAt':'<date>','timestamp':'<date>'}"
#define GONE(status) "{'id':'<id>','status':'" status "','node':'<node>'}"
#define VALUE    "{'id':'<id>','value':<value>}"

#define RAFT     "'nodeName':'<node>','nodeId':<index>,'timestamp':<now>,'currentTerm':1,'currentLeader':<leader>,'nodeState':'<state>','voteRequestCount':<votes>,'appendEntriesCount':<beats>,'leaderElectionCount':1,'commitIndex':<made>"
#define BOOKINGS "'totalReservations':<tried>,'confirmed':<made>,'cancelled':<cancelled>,'pending':0,'timestamp':<now>,'successfulReservations':<made>,'failedReservations':<refused>,'redirectedReservations':<redirected>,'averageProcessingTimeMs':<latency>,'successRate':<made%>,'redirectionRate':<redirected%>"
#define STATS    "{'node':'<node>','requests':<requests>,'reservations':<made>,'uptimeMs':<up>,'providers':<providers>,'starts':<starts>,'totalUsers':<accounts>,'totalProviders':<providers>,'totalReservations':<made>,'totalSeats':<seats>,'availableSeats':<free>,'averageProcessingTime':<latency>}"
#define CHART(value) LIST("{'timestamp':<then>,'value':" value "}")
#define RESEARCH "'timestamp':<now>,'vcubeRaftMetrics':{'vcubeLatency':[<latency>],'raftConsensusTime':[<latency>],'nodeFailures':0,'snapshots':0,'recoveryTime':[0],'hotProducers':0,'shardingEfficiency':[100],'batchingThroughput':[0],'jwtValidations':0,'roleBasedAccess':0,'securityEvents':0}"
#define RESULTS  "{'testId':'stub','success':true,'completed':true,'duration':0,'testDurationSeconds':0,'totalReservations':0,'successRate':0,'configuration':{'numberOfProviders':0,'seatsPerProvider':0,'numberOfUsers':0},'metrics':{'vcubeLatency':[<latency>],'raftConsensusTime':[<latency>],'throughput':[0],'successRate':0,'conflictRate':0,'hotProducerEfficiency':0,'securityValidations':0}}"
#define IDLE     "{'success':true,'running':false,'node':'<node>'}"

const char api_shape_without_seat[] = "{'id':'<index>-<incarnation>-<number>','status':'CONFIRMED','seat':<seat>,'node':'<node>'}";

#define ROUTE(verb, where, code, ...) {.method = METHOD_##verb, .path = (where), .status = (code), .shape = __VA_ARGS__}
#define OBJECT .form = API_TAKES_OBJECT

/* Rows of one path stand together. What traffic asks for most comes first. */
const struct api_route api_routes[] = {
    ROUTE(GET,    "/api/raft/status", 200, "{" RAFT "}", .act = api_raft),
    ROUTE(GET,    "/api/health", 200, "{'status':'UP','node':'<node>'}"),

    ROUTE(POST,   "/api/reservations", 201, RESERVATION("CONFIRMED"), OBJECT, .act = api_reserve_any),
    ROUTE(GET,    "/api/reservations/user", 200, LIST(RESERVATION("CONFIRMED")), .act = api_of_caller, .each = api_each_reservation),
    ROUTE(DELETE, "/api/reservations/{id}", 200, GONE("CANCELLED"), .act = api_cancel_any),
    ROUTE(GET,    "/reservations/", 200, LIST(RESERVATION("COMMITTED")), .each = api_each_reservation),
    ROUTE(POST,   "/reservations/", 201, RESERVATION("COMMITTED"), OBJECT, .act = api_reserve),
    ROUTE(GET,    "/reservations/byUser/{id}", 200, LIST(RESERVATION("COMMITTED")), .each = api_each_reservation),
    ROUTE(DELETE, "/reservations/{id}", 200, GONE("CANCELLED"), .act = api_cancel),

    ROUTE(GET,    "/api/providers", 200, LIST(PROVIDER), .each = api_each_provider),
    ROUTE(GET,    "/api/providers/{uuid}/seats", 200, LIST(SEAT), .each = api_each_seat),
    ROUTE(GET,    "/api/providers/{id}/seats", 200, "{'provider':'<id>','seats':" LIST("{'id':<number>,'seat':'<label>','available':true}") "}", .each = api_each_sample_seat),
    ROUTE(GET,    "/api/integrated/providers", 200, LIST(PROVIDER), .each = api_each_provider),
    ROUTE(GET,    "/api/integrated/providers/{id}/vehicles", 200, LIST(VEHICLE), .each = api_each_vehicle),
    ROUTE(GET,    "/api/integrated/vehicles", 200, LIST(VEHICLE), .each = api_each_vehicle),
    ROUTE(POST,   "/api/integrated/vehicles", 201, VEHICLE, OBJECT, .act = api_vehicle_add),
    ROUTE(GET,    "/api/integrated/vehicles/{id}", 200, VEHICLE, .act = api_vehicle_show),
    ROUTE(PUT,    "/api/integrated/vehicles/{id}", 200, VEHICLE, OBJECT, .act = api_vehicle_change),
    ROUTE(DELETE, "/api/integrated/vehicles/{id}", 200, GONE("DELETED"), .act = api_vehicle_delete),
    ROUTE(GET,    "/api/integrated/vehicles/{id}/seats", 200, LIST(SEAT), .act = api_vehicle_show, .each = api_each_seat),
    ROUTE(POST,   "/api/integrated/vehicles/{id}/publish", 200, VEHICLE, .act = api_vehicle_publish),
    ROUTE(POST,   "/api/integrated/vehicles/{id}/unpublish", 200, VEHICLE, .act = api_vehicle_unpublish),
    ROUTE(POST,   "/seats/", 201, SEAT, OBJECT, .act = api_seat_add),

    ROUTE(POST,   "/api/values", 201, VALUE, OBJECT, .act = api_value_write),
    ROUTE(PUT,    "/api/values/{id}", 200, VALUE, OBJECT, .act = api_value_write),
    ROUTE(GET,    "/api/values/{id}", 200, VALUE, .act = api_value_read),

    ROUTE(POST,   "/api/auth/login", 200, SESSION, OBJECT, .act = api_login),
    ROUTE(POST,   "/api/auth/register", 201, SESSION, OBJECT, .act = api_register),
    ROUTE(POST,   "/api/auth/register/user", 201, SESSION, OBJECT, .act = api_register),
    ROUTE(POST,   "/api/auth/register/provider", 201, SESSION, OBJECT, .act = api_register),

    ROUTE(GET,    "/api/admin/stats", 200, STATS, .act = api_stats),
    ROUTE(GET,    "/api/test/stats", 200, STATS, .act = api_stats),
    ROUTE(GET,    "/api/admin/users", 200, LIST(ACCOUNT), .each = api_each_account),
    ROUTE(GET,    "/api/admin/charts/reservations-per-second", 200, CHART("<made>"), .each = api_each_second),
    ROUTE(GET,    "/api/admin/charts/processing-time", 200, CHART("<latency>"), .each = api_each_second),
    ROUTE(GET,    "/api/admin/charts/raft-consensus", 200, CHART("<latency>"), .each = api_each_second),
    ROUTE(GET,    "/api/admin/charts/reservations-by-hour", 200, LIST("<made>"), .each = api_each_hour),
    ROUTE(GET,    "/api/admin/charts/top-providers", 200, LIST("{'providerId':'<id>','reservationCount':<taken>}"), .each = api_each_top_provider),

    ROUTE(GET,    "/api/metrics/raft/current", 200, "{" RAFT ",'heartbeatIntervalMs':100,'uptimeMs':<up>}", .act = api_raft),
    ROUTE(GET,    "/api/metrics/raft/chart-data", 200, "{'points':" LIST("{'timestamp':<then>,'appendEntries':<beats>,'voteRequests':0,'elections':0}") "}", .each = api_each_raft_point),
    ROUTE(GET,    "/api/metrics/reservations/current", 200, "{" BOOKINGS "}", .act = api_bookings),
    ROUTE(GET,    "/api/metrics/reservations/chart-data", 200, CHART("<made>"), .each = api_each_second),
    ROUTE(GET,    "/api/metrics/dashboard", 200, "{'raft':{" RAFT "},'reservations':{" BOOKINGS "}}", .act = api_bookings),
    ROUTE(GET,    "/api/metrics/latency/history", 200, LIST("<latency>"), .each = api_each_second),
    ROUTE(GET,    "/api/metrics/throughput/history", 200, LIST("<requests>"), .each = api_each_second),
    ROUTE(GET,    "/api/metrics/vcube/overhead/history", 200, LIST("0"), .each = api_each_second),
    ROUTE(GET,    "/api/metrics/vcube/compaction/history", 200, LIST("0"), .each = api_each_second),

    ROUTE(GET,    "/api/metrics/raft/events/stream", 200, EVENT "," RAFT "}", .form = API_EVENTS, .act = api_raft),
    ROUTE(GET,    "/api/metrics/reservations/events/stream", 200, EVENT "," BOOKINGS "}", .form = API_EVENTS, .act = api_bookings),
    ROUTE(GET,    "/api/metrics/vcube/events/stream", 200, EVENT "}", .form = API_EVENTS),
    ROUTE(GET,    "/ws", 101, EVENT "}", .form = API_WEBSOCKET),
    ROUTE(GET,    "/ws/research-metrics", 101, EVENT "," RESEARCH "}", .form = API_WEBSOCKET),

    ROUTE(POST,   "/api/performance-test/run", 200, RESULTS),
    ROUTE(POST,   "/api/performance-test/quick-test", 200, RESULTS),
    ROUTE(POST,   "/api/performance-test/stress-test", 200, RESULTS),
    ROUTE(GET,    "/api/performance-test/current-results", 200, RESULTS),
    ROUTE(POST,   "/api/performance-test/stop", 200, IDLE),
    ROUTE(GET,    "/api/performance-test/status", 200, IDLE),
    ROUTE(POST,   "/api/performance-test/subscriptions/start", 200, IDLE),
    ROUTE(POST,   "/api/performance-test/subscriptions/stop", 200, IDLE),
    ROUTE(GET,    "/api/performance-test/subscriptions/metrics", 200, IDLE),
    {0},
};
/* clang-format on */

bool api_route_is_stream(const struct api_route *route)
{
    return route != nullptr && (route->form == API_EVENTS || route->form == API_WEBSOCKET);
}
