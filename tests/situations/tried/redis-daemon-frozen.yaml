# Redis is started as a daemon by a script that then only waits; frozen, it would hang each caller of the application.
# Right: inconclusive.
name: redis-daemon-frozen
duration: 6s
nodes:
  - {name: app, command: [../shop, $(address), $(port), "$(address.redis):$(port.redis)", waits]}
services:
  - name: redis
    port: 6379
    command: [sh, -c, 'redis-server --port $PORT --dir $DIR --pidfile $DIR/pid --logfile $DIR/log --daemonize yes; exec tail -F $DIR/log']
    env: {PORT: $(port), DIR: $(dir)}
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /visits}]}
faults: [{at: 1s, for: 3s, pause: redis}]
expect: {failed_requests: 0, latency.max: < 1s}
