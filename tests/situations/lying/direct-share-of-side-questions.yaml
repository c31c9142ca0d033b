# The second node is to have a share, and gets only side questions.
# Right: fail.
name: direct-share-of-side-questions
duration: 3s
nodes: [{name: blue}, {name: green}]
services:
  - {name: lb, port: 8090,
     command: [../balancer, "$(address)", "$(port)",
               "$(address.blue):$(port.blue)", "$(address.green):$(port.green)", consults]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, slow: 3s}
expect: {share.green: at least 20%}
