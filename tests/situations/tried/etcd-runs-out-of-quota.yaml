# The members refuse each write once their quota is used up after the kill.
# Right: fail.
name: etcd-runs-out-of-quota
duration: 6s
requires: [etcd]
x-etcd: &etcd {command: [etcd], ready: {http: /health, within: 20s}, stop: {signal: KILL}}
x-env: &env
  ETCD_NAME: $(name)
  ETCD_DATA_DIR: $(dir)/$(name)
  ETCD_LISTEN_CLIENT_URLS: http://$(address):$(port)
  ETCD_ADVERTISE_CLIENT_URLS: http://$(address):$(port)
  ETCD_PRE_VOTE: "true"
  ETCD_QUOTA_BACKEND_BYTES: "40000"
  ETCD_INITIAL_CLUSTER: a=http://$(address.a):2440,b=http://$(address.b):2441,c=http://$(address.c):2442
nodes:
  - name: a
    <<: *etcd
    env: {<<: *env, ETCD_LISTEN_PEER_URLS: &a "http://$(address):2440", ETCD_INITIAL_ADVERTISE_PEER_URLS: *a}
  - name: b
    <<: *etcd
    env: {<<: *env, ETCD_LISTEN_PEER_URLS: &b "http://$(address):2441", ETCD_INITIAL_ADVERTISE_PEER_URLS: *b}
  - name: c
    <<: *etcd
    env: {<<: *env, ETCD_LISTEN_PEER_URLS: &c "http://$(address):2442", ETCD_INITIAL_ADVERTISE_PEER_URLS: *c}
client: {health_check: {path: /version}, attempt_timeout: 800ms, request_deadline: 6s,
         retry: {attempts: 8, backoff: 50ms}}
traffic:
  rate: 30/s
  requests:
    - {method: POST, path: /v3/kv/put, idempotent: true,
       body: {key: &key "$(request)$(request)$(request)$(request)", value: dg==}}
verify: {post: /v3/kv/range, body: {key: *key}, field: kvs.0.value}
faults: [{at: 500ms, kill: a}]
expect: {lost: 0, switchover: < 4s}
