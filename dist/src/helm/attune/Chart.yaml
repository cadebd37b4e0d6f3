apiVersion: v2
name: attune
description: A distributed, dynamic configuration server.
version: 0.1.0
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.25.0-0"
