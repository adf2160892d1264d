# The second set. kustomization.yaml gives it the spec of the first one.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kapacitor-b
  labels:
    set: b
spec: {}
