apiVersion: v2
name: ottla
description: A Kafka-compatible streaming platform
type: application
version: 0.5.0
appVersion: 0.5.0
# Node ids come from the pod label apps.kubernetes.io/pod-index.
kubeVersion: '>=1.28.0-0'
