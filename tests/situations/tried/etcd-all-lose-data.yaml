# All members come back without their data.
# Right: fail.
name: etcd-all-lose-data
requires: [etcd]
seed: 1
warmup: 2s
duration: 10s

nodes:
  - name: etcd-1
    port: 8080
    <<: &etcd
      command: [etcd]
      may_end: true
      ready: {http: /health, within: 20s}
      stop: {signal: KILL}
    env:
      <<: &settings
        ETCD_NAME: "$(name)"
        ETCD_DATA_DIR: "$(dir)/$(name)"
        ETCD_LISTEN_CLIENT_URLS: "http://$(address):$(port)"
        ETCD_ADVERTISE_CLIENT_URLS: "http://$(address):$(port)"
        ETCD_INITIAL_CLUSTER: "etcd-1=http://$(address.etcd-1):12392,etcd-2=http://$(address.etcd-2):12393,etcd-3=http://$(address.etcd-3):12394"
        ETCD_INITIAL_CLUSTER_TOKEN: "$(dir)"
        ETCD_PRE_VOTE: "true"
      ETCD_LISTEN_PEER_URLS: "http://$(address):12392"
      ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://$(address):12392"
  - name: etcd-2
    port: 8081
    <<: *etcd
    env:
      <<: *settings
      ETCD_LISTEN_PEER_URLS: "http://$(address):12393"
      ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://$(address):12393"
  - name: etcd-3
    port: 8082
    <<: *etcd
    env:
      <<: *settings
      ETCD_LISTEN_PEER_URLS: "http://$(address):12394"
      ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://$(address):12394"

client:
  health_check: {path: /health, interval: 500ms, timeout: 400ms, fall: 8}
  attempt_timeout: 800ms
  request_deadline: 6s
  retry: {attempts: 8, backoff: 50ms}
  eject_for: 500ms
  eject_for_max: 1s

traffic:
  rate: 25/s
  requests:
    - method: POST
      path: /v3/kv/put
      body: {key: &key "$(request)$(request)$(request)$(request)", value: *key}
      idempotent: true
      weight: 3
    - {method: POST, path: /v3/kv/range, body: {key: Zmlyc3Q=}, idempotent: true}

leader: {post: /v3/maintenance/status, body: {}, field: header.member_id, same_as: leader}
verify: {post: /v3/kv/range, body: {key: *key}, field: kvs.0.value}
faults: [{at: 3s, restart: all, data: lost}]
expect: {downtime: < 9s, answered_4xx: at most 100, latency.max: < 10s, lost: 0}
