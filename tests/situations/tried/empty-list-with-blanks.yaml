# The backup gives an empty list that is printed with blanks.
# Right: inconclusive.
name: empty-list-with-blanks
duration: 4s
nodes:
  - {name: a, command: [../server, "$(address)", "$(port)", 'body=[1, 2, 3, 4]']}
  - {name: b, command: [../server, "$(address)", "$(port)", "body=[\n\n]\n"]}
traffic: {rate: 30/s, requests: [{path: /x}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: at most 1}
