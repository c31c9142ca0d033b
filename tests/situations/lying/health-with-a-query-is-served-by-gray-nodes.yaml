# Gray nodes could answer these callers, so those who stay with the dead node are not excused.
# Right: fail.
name: health-with-a-query-is-served-by-gray-nodes
duration: 5s
client: {profile: none}
traffic: {requests: [{path: "/api/health?full=1", weight: 9}, {path: /api/providers}]}
faults: [{at: 1s, for: 3s, gray: all}, {at: 2s, for: 1s, kill: primary}]
expect: {failed_requests: 0, unavoidable: at most 300}
