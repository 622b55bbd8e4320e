apiVersion: v2
name: narses
description: Replicas of a Narses cluster
type: application
version: 1.1.0
# A pod's number is its replica id, which needs the field `ordinals` of a StatefulSet. The hold needs scheduling gates.
kubeVersion: ">=1.27.0-0"
