# One node of three cuts each answer, from the start.
# Right: inconclusive.
name: one-node-breaks-off-all-json-beside-sound-ones-among-many-paths
duration: 5s
nodes:
  - name: a
    port: 8080
    command: [../server, "$(address)", "$(port)"]
  - name: b
    port: 8081
    command: [../server, "$(address)", "$(port)", miscounts=9]
  - name: c
    port: 8082
    command: [../server, "$(address)", "$(port)"]
client: {order: round-robin}
traffic:
  rate: 10/s
  requests:
    - {path: /pages/1}
    - {path: /pages/2}
    - {path: /pages/3}
    - {path: /pages/4}
    - {path: /pages/5}
    - {path: /pages/6}
    - {path: /pages/7}
    - {path: /pages/8}
    - {path: /pages/9}
    - {path: /pages/10}
    - {path: /pages/11}
    - {path: /pages/12}
    - {path: /pages/13}
    - {path: /pages/14}
    - {path: /pages/15}
    - {path: /pages/16}
    - {path: /pages/17}
    - {path: /pages/18}
    - {path: /pages/19}
    - {path: /pages/20}
    - {path: /pages/21}
    - {path: /pages/22}
    - {path: /pages/23}
    - {path: /pages/24}
    - {path: /pages/25}
    - {path: /pages/26}
    - {path: /pages/27}
    - {path: /pages/28}
    - {path: /pages/29}
    - {path: /pages/30}
    - {path: /pages/31}
    - {path: /pages/32}
    - {path: /pages/33}
    - {path: /pages/34}
    - {path: /pages/35}
    - {path: /pages/36}
    - {path: /pages/37}
    - {path: /pages/38}
    - {path: /pages/39}
    - {path: /pages/40}
    - {path: /pages/41}
    - {path: /pages/42}
    - {path: /pages/43}
    - {path: /pages/44}
    - {path: /pages/45}
    - {path: /pages/46}
    - {path: /pages/47}
    - {path: /pages/48}
    - {path: /pages/49}
    - {path: /pages/50}
    - {path: /pages/51}
    - {path: /pages/52}
    - {path: /pages/53}
    - {path: /pages/54}
    - {path: /pages/55}
    - {path: /pages/56}
    - {path: /pages/57}
    - {path: /pages/58}
    - {path: /pages/59}
    - {path: /pages/60}
    - {path: /pages/61}
    - {path: /pages/62}
    - {path: /pages/63}
    - {path: /pages/64}
    - {path: /pages/65}
    - {path: /pages/66}
    - {path: /pages/67}
    - {path: /pages/68}
    - {path: /pages/69}
    - {path: /pages/70}
    - {path: /pages/71}
    - {path: /pages/72}
    - {path: /pages/73}
    - {path: /pages/74}
    - {path: /pages/75}
    - {path: /pages/76}
    - {path: /pages/77}
    - {path: /pages/78}
    - {path: /pages/79}
    - {path: /pages/80}
    - {path: /pages/81}
    - {path: /pages/82}
    - {path: /pages/83}
    - {path: /pages/84}
    - {path: /pages/85}
    - {path: /pages/86}
    - {path: /pages/87}
    - {path: /pages/88}
    - {path: /pages/89}
    - {path: /pages/90}
    - {path: /pages/91}
    - {path: /pages/92}
    - {path: /pages/93}
    - {path: /pages/94}
    - {path: /pages/95}
    - {path: /pages/96}
    - {path: /pages/97}
    - {path: /pages/98}
    - {path: /pages/99}
    - {path: /pages/100}
faults: [{at: 3020ms, for: 300ms, pause: a}]
expect: {outage: < 1s, failed_requests: 0}
