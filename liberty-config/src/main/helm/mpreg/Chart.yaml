apiVersion: v2
name: mpreg
description: A secured cluster of MPREG nodes, on Open Liberty or WildFly
type: application
version: 0.1.0-SNAPSHOT
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.27.0-0"
