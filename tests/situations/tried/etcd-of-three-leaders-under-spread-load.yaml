# Three members each lead a cluster of their own, and each has a third of the writes.
# Right: fail.
name: etcd-of-three-leaders-under-spread-load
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
         retry: {attempts: 8, backoff: 50ms}, order: round-robin}
traffic:
  rate: 30/s
  requests:
    - {method: POST, path: /v3/kv/put, idempotent: true,
       body: {key: &key "$(request)$(request)$(request)$(request)", value: dg==}}
leader: {post: /v3/maintenance/status, body: {}, field: header.member_id, same_as: leader}
verify: {post: /v3/kv/range, body: {key: *key}, field: kvs.0.value}
faults: [{at: 2s, for: 2s, kill: a}]
expect: {lost: 0, failed_requests: 0}
