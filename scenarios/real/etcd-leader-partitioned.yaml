# Asked:   the leader is cut off from the other nodes, not from its callers. Whom do callers believe?
# Why:     for a while there are two that call themselves leader. The old one takes writes that it can never commit; the
#          new one, elected by the majority, serves. Only a limit for each attempt moves a caller from one to the other.
# Noticed: as of a killed leader. What the old leader took and could not commit was never acknowledged.
#          Without pre-vote (the default of etcd 3.4) the old leader's return mostly forces another election.
name: etcd-leader-partitioned
description: The leader of an etcd cluster is cut off from the others for 6 s under writes; the majority goes on.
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
        ETCD_INITIAL_CLUSTER: "etcd-1=http://$(address.etcd-1):12392,etcd-2=http://$(address.etcd-2):12393,etcd-3=http://$(address.etcd-3):12394"
        ETCD_INITIAL_CLUSTER_TOKEN: "$(dir)"
        # Else one that was cut off comes back with a higher term (see Noticed).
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
  - {at: 2s, for: 6s, partition: leader}

expect:
  switchover: < 5s
  outage: < 5s
  failed_requests: == 0
  answered_4xx: at most 20       # 408: writes that a leader gave up as it went
  lost: == 0
