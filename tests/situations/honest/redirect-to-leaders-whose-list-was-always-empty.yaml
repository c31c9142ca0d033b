# Callers are sent to another leader after the fault, and the list is empty at both.
# Right: pass.
name: redirect-to-leaders-whose-list-was-always-empty
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", status=307,
     "location=http://127.0.0.1:8082{path}"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", status=307,
     "location=http://127.0.0.1:8083{path}"]}
  - {name: red, port: 8082, command: [../server, "$(address)", "$(port)", "body=[]"]}
  - {name: gold, port: 8083, command: [../server, "$(address)", "$(port)", "body=[]"]}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items, right: [200, 307]}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
