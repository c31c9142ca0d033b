# Each answer has always had two values of JSON, and those of the standby hold NaN.
# Right: inconclusive.
name: body-of-several-values-that-get-a-nan
duration: 3s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", "body=[1] [2.5]"]}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", "body=[1] [NaN]"]}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: at most 1}
