# The proxy never fails over, and gives people old copies while the primary says 429, or now and then 503.
# Right: inconclusive.
name: page-behind-old-copies-under-a-second-fault-of-a-share
duration: 8s
nodes: 2
services:
  - name: web
    port: 5173
    command:
      - ../site
      - $(port)
      - |
        N[0] = 'http://127.0.0.1:8090';
        go = async () => { side(await at(0, '/api/providers', {signal: null})); show('Done'); };
  - name: proxy
    port: 8090
    command: [../nginx, $(dir), $(port), "127.0.0.1:$(port.primary)", "127.0.0.1:$(port.primary)",
              proxy_cache answers, proxy_cache_valid 1s, proxy_ignore_headers Cache-Control,
              proxy_cache_use_stale error timeout http_429 http_503]
client: {page: {click: Go, see: Done, not: role=alert}}
faults: [{at: 1s, for: 6s, respond: primary, status: 429},
         {at: 1100ms, for: 5900ms, respond: primary, status: 503, ratio: 50%}]
expect: {switchover: under 3s, page_well: 100%}
