name: aliases
nodes:
  - {name: a, url: "http://127.0.0.1:8081", external: true}
  - {name: b, url: "http://localhost:8081", external: true}
