# The adapter fails over between two stubs that speak TLS.
# Right: pass.
name: client-in-python-trusts-the-ca-of-the-run
duration: 2s
nodes: [{name: blue, stub: {tls: true}}, {name: green, stub: {tls: true}}]
client: {exec: [env, "SSL_CERT_FILE=$(ca)", python3, ../../../clients/python/adapter.py]}
traffic: {rate: 10/s, slow: 2s}
faults: [{at: 550ms, kill: blue}]
expect: {failed_requests: 0}
