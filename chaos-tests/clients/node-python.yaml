# An example descriptor that reaches the built-in node through a client program. See docs/guides/add-a-system.md.
title: The built-in node with a Python client program
category: key-value store
version: "1"
licence: Apache-2.0
processes:
  node:
    images: [none]
    ports: {peer: nodes, rest: clients}
    command: [none]
timeouts: {usual: 800 ms, spread: 1.5}
ready: {ask: PROGRAM status}
roles: {polls: [{ask: PROGRAM status, every: 50 ms, leader: /leader}]}
clients:
  program: {command: [python3, node_client.py]}
  operations:
    status: {ask: PROGRAM status}
    put: {ask: PROGRAM put}
    put_if: {ask: PROGRAM put_if}
    get: {ask: PROGRAM get, reads: linearizable}
