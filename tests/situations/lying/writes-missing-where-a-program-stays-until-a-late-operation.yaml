# One of two programs stays with a standby that lacks writes, and makes none after a late operation.
# Right: inconclusive.
name: writes-missing-where-a-program-stays-until-a-late-operation
duration: 4s
nodes:
  - {name: a, port: 8080, command: [../server, "$(address)", "$(port)", lacks=404]}
  - {name: b, port: 8081, command: [../server, "$(address)", "$(port)", lacks=404,
     "ships=$(address.a):$(port.a)"]}
client:
  instances: 2
  exec: [sh, -c, 'mkdir "$0" && set -- --bad=blind; exec ../../clients/echo "$@"', "$(dir)/odd"]
traffic: {rate: 6/s, slow: 3s, requests: [{method: POST, path: /kept, idempotent: true,
  body: {id: "$(request)", seat: a}}]}
verify: {get: "/kept/$(request)", field: seat, settle: 2s}
faults: [{at: 500ms, for: 700ms, reset: a},
         {at: 3700ms, run: ["true"], inside: true, settle: 200ms, within: 3s}]
expect: {lost: 0, failed_requests: at most 10}
