apiVersion: v2
name: panopticon
description: Tells from Prometheus metrics whether a cluster works, and if not, why.
version: 0.1.0
appVersion: 0.1.0
