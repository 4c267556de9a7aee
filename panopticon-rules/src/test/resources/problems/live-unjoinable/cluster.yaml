panopticon: 1
cluster: c
voters: 1
components:
  a:
    checks:
      lag: { queries: { newest: newest, done: done }, healthy: newest - done < 100 }
      joined: { queries: { done: done, newest: newest }, join-on: [topic], healthy: newest - done < 100 }
      twice: { queries: { used: used, limit: limit }, healthy: used < limit }
