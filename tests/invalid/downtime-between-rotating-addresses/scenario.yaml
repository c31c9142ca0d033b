name: x
nodes: [{name: shop, external: true, url: "http://127.0.0.1:3000"}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /cart, node: shop}, {path: /login, node: shop}]}
expect: {downtime: < 120ms}
