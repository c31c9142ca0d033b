# The new version does not find the old data; callers who are spread lose every earlier write.
# Right: fail.
name: upgrade-before-any-write-new-folder
duration: 5s
nodes:
  - {name: a, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
  - {name: b, command: [../vault, "$(address)", "$(port)", "$(dir)/$(name)"]}
client: {order: round-robin}
traffic: {rate: 20/s, requests: [{path: /items}, {method: POST, path: /orders, body: {id: "$(request)"}}]}
verify: {get: "/kept/$(request)", field: seat}
faults:
  - {at: 1s, upgrade: all, each: 800ms, back: true,
     to: {command: [../vault, "$(address)", "$(port)", "$(dir)/v2"]}}
expect: {lost: 0, failed_requests: at most 3}
