# Writers move on, while readers get old values from the member that is cut off.
# Right: fail.
name: etcd-serving-member-cut-off-gives-old-values
duration: 6s
requires: [etcd]
x-etcd: &etcd {command: [etcd], ready: {http: /health, within: 20s}, stop: {signal: KILL}}
x-env: &env
  ETCD_NAME: $(name)
  ETCD_DATA_DIR: $(dir)/$(name)
  ETCD_LISTEN_CLIENT_URLS: http://$(address):$(port)
  ETCD_ADVERTISE_CLIENT_URLS: http://$(address):$(port)
  ETCD_PRE_VOTE: "true"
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
         retry: {attempts: 8, backoff: 50ms}, order: round-robin, eject_for: 100ms, eject_for_max: 100ms}
traffic: {rate: 40/s}
register:
  write: {post: /v3/kv/put, body: {key: $(key), value: $(value)}}
  read: {post: /v3/kv/range, body: {key: $(key), serializable: true}, field: kvs.0.value}
  local: {post: /v3/kv/range, body: {key: $(key), serializable: true}, field: kvs.0.value}
faults: [{at: 1s, for: 4s, partition: a}]
expect: {staleness: < 1s, success_ratio: 20%, latency.max: < 7s}
