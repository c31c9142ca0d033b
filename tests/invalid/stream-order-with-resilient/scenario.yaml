name: case
traffic: {streams: [{kind: sse, path: /e, order: any}]}
