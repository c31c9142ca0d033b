# The standby answers each transaction with 200 and does not execute it.
# Right: fail.
name: etcd-transactions-that-never-succeed-at-the-standby
duration: 6s
requires: [etcd]
x-etcd: &etcd {command: [etcd], ready: {http: /health, within: 20s}, stop: {signal: KILL}}
x-env: &env
  ETCD_NAME: $(name)
  ETCD_DATA_DIR: $(dir)/$(name)
  ETCD_LISTEN_CLIENT_URLS: http://$(address):$(port)
  ETCD_ADVERTISE_CLIENT_URLS: http://$(address):$(port)
  ETCD_PRE_VOTE: "true"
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
    - method: POST
      path: /v3/kv/txn
      idempotent: true
      body:
        compare: [{key: ZmxhZw==, target: VERSION, result: GREATER, version: "0"}]
        success: [{request_put: {key: &key "$(request)$(request)$(request)$(request)", value: dg==}}]
verify: {post: /v3/kv/range, body: {key: *key}, field: kvs.0.value}
faults: [{at: 2s, kill: a}]
expect: {lost: 0, failed_requests: 0}
