apiVersion: v2
name: mpreg
description: A secured cluster of MPREG nodes, on Open Liberty or WildFly
type: application
version: 0.6.0
appVersion: 0.6.0
kubeVersion: ">=1.27.0-0"
