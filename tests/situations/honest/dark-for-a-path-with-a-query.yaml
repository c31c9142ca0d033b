# All nodes fail one path for a second, which callers ask with a query.
# Right: pass.
name: dark-for-a-path-with-a-query
traffic: {rate: 20/s, requests: [{path: "/api/providers?page=1"}]}
client: {profile: none}
faults: [{at: 1s, for: 1s, respond: all, status: 500, path: /api/providers}]
expect: {failed_requests: 0, unavoidable: at most 22}
