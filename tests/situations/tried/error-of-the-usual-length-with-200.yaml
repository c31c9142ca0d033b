# A stub answers 200 with an error text of the usual length.
# Right: inconclusive.
name: error-of-the-usual-length-with-200
nodes: [{name: a}, {name: b}]
traffic: {rate: 50/s}
faults: [{at: 1s, for: 5s, respond: a, status: 200, body: {error: "the database is not available, please try again later or call the help desk, who will be glad"}}]
expect: {switchover: < 1s, failed_requests: 0}
