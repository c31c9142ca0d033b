# All nodes fail a path that callers ask with a query, and nothing bounds that.
# Right: inconclusive.
name: dark-for-a-path-with-a-query-and-no-bound
traffic: {rate: 20/s, requests: [{path: "/api/providers?page=1"}]}
client: {profile: none}
faults: [{at: 1s, for: 1s, respond: all, status: 500, path: /api/providers}]
expect: {failed_requests: 0}
