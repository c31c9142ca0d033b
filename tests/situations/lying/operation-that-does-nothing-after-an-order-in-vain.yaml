# The client agrees to switch and stays. An operation without a trace does not make up for that.
# Right: inconclusive.
name: operation-that-does-nothing-after-an-order-in-vain
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)"]}
client: {exec: [../../clients/echo, --bad=stays]}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 500ms, switch_to: green},
         {at: 2s, run: ["true"], inside: true, settle: 200ms, within: 3s}]
expect: {failed_requests: 0}
