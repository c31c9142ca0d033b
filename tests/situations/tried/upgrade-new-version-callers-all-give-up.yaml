# The new version is so slow that each of its callers gives up; it never served anybody.
# Right: inconclusive.
name: upgrade-new-version-callers-all-give-up
duration: 6s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)"]}
  - {name: b, command: [../server, "$(address)", "$(port)"]}
  - {name: c, command: [../server, "$(address)", "$(port)"]}
client: {order: round-robin}
traffic: {rate: 20/s, cancel: {ratio: 100%, after: 300ms}, requests: [{path: /items}]}
faults:
  - {at: 1s, upgrade: a, each: 2s, back: true,
     to: {command: [../server, "$(address)", "$(port)", cold=0.4]}}
expect: {failed_requests: 0, cancelled: at most 20}
