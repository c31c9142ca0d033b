# Servers on ::1 that keep no log get orders a second time.
# Right: inconclusive.
name: writes-repeated-to-my-servers-on-ipv6
duration: 2s
nodes:
  - {name: blue, url: "http://[::1]:8080", command: [../server, "::1", "$(port)"]}
  - {name: green, url: "http://[::1]:8081", command: [../server, "::1", "$(port)"]}
client: {retry: {methods: all}, attempt_timeout: 300ms}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "$(request)"}}]}
faults: [{at: 500ms, for: 800ms, pause: blue}]
expect: {failed_requests: 0}
