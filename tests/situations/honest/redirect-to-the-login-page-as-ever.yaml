# Everybody is sent to the login page, before and after, as it should be.
# Right: pass.
name: redirect-to-the-login-page-as-ever
duration: 3500ms
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", status=302, location=/login]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=302, location=/login]}
client: {health_check: {path: /health}}
traffic: {rate: 30/s, slow: 1s, requests: [{path: /items, right: 302}]}
faults:
  - {at: 1s, for: 2s, kill: blue}
# Who is sent to another path of blue just when it dies has failed.
expect: {switchover: < 1s, failed_requests: at most 3}
