# JSON of the media type of AWS breaks off at the standby.
# Right: fail.
name: json-of-aws-breaks-off
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port), buffers=yes, type=application/x-amz-json-1.0]}
  - {name: b, command: [../server, $(address), $(port), buffers=yes, type=application/x-amz-json-1.0,
                        'body={"items": [1,']}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 2s, kill: a}]
expect: {failed_requests: 0}
