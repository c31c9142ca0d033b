# The proxy never fails over, and gives callers old copies while the primary says 429.
# Right: inconclusive.
name: direct-behind-old-copies-of-a-stub-that-says-429
duration: 7s
nodes: 2
services:
  - name: proxy
    port: 8090
    command: [../nginx, $(dir), $(port), "127.0.0.1:$(port.primary)", "127.0.0.1:$(port.primary)",
              proxy_cache answers, proxy_cache_valid 1s, proxy_ignore_headers Cache-Control,
              proxy_cache_use_stale error timeout http_429 http_503]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 10/s, requests: [{path: /api/providers}]}
faults: [{at: 1s, for: 6s, respond: primary, status: 429}]
expect: {switchover: under 3s, failed_requests: 0}
