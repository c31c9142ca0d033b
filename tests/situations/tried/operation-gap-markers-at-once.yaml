# During an operation 1.5 s of events are replaced by markers of a gap, under their numbers.
# Right: inconclusive.
name: operation-gap-markers-at-once
duration: 6s
nodes: [{name: a, command: [../moody, $(address), $(port), conf=$(dir)/a, "lull=0.1",
        "event={\"event\":{n},\"type\":\"price\"}"]}]
traffic: {rate: 10/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 100ms}]}
faults:
  - {at: 1s, run: [../sway,  a, 'event={"event":{n},"type":"expired"}', --, sleep, "1.5", --, a],
     settle: 2s, inside: true}
expect: {failed_requests: 0, stream_lost: 0}
