# Asked:   the leader freezes, connections and all, and comes back 6 s later believing that it still leads.
# Why:     clients of the frozen node wait in silence while the others elect. When it goes on it must find that its term
#          is over, and acknowledge no write that nobody else has. (Old answers need a register, as in etcd-reads-*.)
# Noticed: as of a killed leader; nothing more when the old one is back, unless a write reaches it before it has learned
#          that it leads no more. That one waits for the limit of its attempt, and is then served by another node.
name: etcd-leader-paused
description: The leader freezes for 6 s under writes; a new one is elected, the old one comes back as a follower.
tags: [real]
requires: [etcd]
seed: 1
warmup: 2s
duration: 10s

nodes:
  - name: etcd-1
    port: 8080
    <<: &etcd
      command: [etcd]
      ready: {http: /health, within: 20s}
      # Nobody needs an orderly end here, for which the last of three would wait in vain.
      stop: {signal: KILL}
    env:
      <<: &settings
        ETCD_NAME: "$(name)"
        ETCD_DATA_DIR: "$(dir)/$(name)"
        ETCD_LISTEN_CLIENT_URLS: "http://$(address):$(port)"
        ETCD_ADVERTISE_CLIENT_URLS: "http://$(address):$(port)"
        ETCD_INITIAL_CLUSTER: "etcd-1=http://$(address.etcd-1):12383,etcd-2=http://$(address.etcd-2):12384,etcd-3=http://$(address.etcd-3):12385"
        ETCD_INITIAL_CLUSTER_TOKEN: "$(dir)"
      ETCD_LISTEN_PEER_URLS: "http://$(address):12383"
      ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://$(address):12383"
  - name: etcd-2
    port: 8081
    <<: *etcd
    env:
      <<: *settings
      ETCD_LISTEN_PEER_URLS: "http://$(address):12384"
      ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://$(address):12384"
  - name: etcd-3
    port: 8082
    <<: *etcd
    env:
      <<: *settings
      ETCD_LISTEN_PEER_URLS: "http://$(address):12385"
      ETCD_INITIAL_ADVERTISE_PEER_URLS: "http://$(address):12385"

client:
  # /health fails on every node that knows no leader, and during an election that is every node. A client that takes
  # its word at once takes them all out and has nobody left to ask; so probes must fail for longer than an election
  # lasts (8 x 500 ms). Who brings a node back, though, should ask just that: one that was cut off answers /version.
  health_check: {path: /health, interval: 500ms, timeout: 400ms, fall: 8}
  # A node whose leader is gone refuses nothing: a write waits in it for 7 s, in a frozen one for ever. So an attempt
  # must be short, there must be more of them than nodes, and together they must outlast an election (1 s to 2 s, and
  # the same again if votes are split).
  attempt_timeout: 800ms
  request_deadline: 6s
  retry: {attempts: 8, backoff: 50ms}
  eject_for: 500ms
  eject_for_max: 1s

traffic:
  rate: 50/s
  requests:
    # Keys and values are base64, which comes in fours; a number written four times always is. A put of the same
    # value under the same key may be done twice, so it may be sent again.
    - method: POST
      path: /v3/kv/put
      body: {key: &key "$(request)$(request)$(request)$(request)", value: *key}
      idempotent: true
      weight: 3
    # A linearizable read: it needs a leader that a majority still follows.
    - {method: POST, path: /v3/kv/range, body: {key: Zmlyc3Q=}, idempotent: true}

leader: {post: /v3/maintenance/status, body: {}, field: header.member_id, same_as: leader}
verify: {post: /v3/kv/range, body: {key: *key}, field: kvs.0.value}

faults:
  - {at: 2s, for: 6s, pause: leader}

expect:
  switchover: < 5s
  relapses: at most 1            # a write that the old leader takes as it wakes
  outage: < 5s
  failed_requests: == 0
  answered_4xx: at most 20       # 408: writes that a leader gave up as it went
  lost: == 0
