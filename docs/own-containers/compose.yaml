# A counter that tells another one of each count, and a place for the commands that put them to the test.
services:
  a:
    image: node:26-slim
    command: node /counter.mjs
    init: true
    environment: { PEER: b }
    volumes: [./counter.mjs:/counter.mjs:ro]
  b:
    image: node:26-slim
    command: node /counter.mjs
    init: true
    volumes: [./counter.mjs:/counter.mjs:ro]
  test:
    image: node:26-slim
    command: sleep infinity
    init: true
    volumes: [./test:/test:ro]
