# The JSON of the standby, of a vendor type, breaks off.
# Right: fail.
name: body-vendor-json-breaks-off
duration: 4s
nodes:
  - {name: blue, command: [../server, $(address), $(port), type=Application/vnd.api+JSON; charset=utf-8]}
  - {name: green, command: [../server, $(address), $(port), type=Application/vnd.api+JSON;
         charset=utf-8, miscounts=4]}
traffic: {requests: [{path: /items}], rate: 20/s}
faults: [{at: 1s, kill: blue}]
expect: {switchover: < 1s, failed_requests: 0}
