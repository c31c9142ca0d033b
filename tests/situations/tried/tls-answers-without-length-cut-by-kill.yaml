# Over TLS a kill cuts answers that have no length, and callers get half of them.
# Right: fail.
name: tls-answers-without-length-cut-by-kill
duration: 4s
tls: {verify: false}
nodes:
  - {name: a, url: "https://127.0.0.1:8080",
     command: [../secure, server, "$(address)", "$(port)", whole=no, type=text/plain]}
  - {name: b, url: "https://127.0.0.1:8081",
     command: [../secure, server, "$(address)", "$(port)", whole=no, type=text/plain]}
client: {profile: resilient, retry: {attempts: 1}}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 1}
