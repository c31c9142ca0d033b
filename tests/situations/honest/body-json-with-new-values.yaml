# The JSON of the standby has other values, all of them valid.
# Right: pass.
name: body-json-with-new-values
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [../server, "$(address)", "$(port)", 'body=[1, 2]']}
  - {name: green, port: 8081, command: [../server, "$(address)", "$(port)", 'body=[-1E+3,true,false,null,"NaN"]']}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 725ms, kill: blue}]
expect: {failed_requests: at most 2}
