# Two sets of three members that form one cluster, and divide the hosts between them.
# resources/docs/reference/sizing.md explains how to use this overlay.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../server
  - set-b.yml

patches:
  - target: { kind: StatefulSet, name: kapacitor }
    patch: |
      # The first pattern that fits a member counts.
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: { name: KAPACITOR_CLUSTER_HOST_SETS, value: "kapacitor-b-*,kapacitor-*" }
      # A subscription would send every point to every member.
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: { name: KAPACITOR_INFLUXDB_0_DISABLE_SUBSCRIPTIONS, value: "true" }
      # Each set is spread over the nodes by itself. The selector stays, because a running StatefulSet can't change it.
      - { op: add, path: /spec/template/metadata/labels/set, value: a }
      - { op: add, path: /spec/template/spec/topologySpreadConstraints/0/labelSelector/matchLabels/set, value: a }

replacements:
  - source: { kind: StatefulSet, name: kapacitor, fieldPath: spec }
    targets:
      - select: { kind: StatefulSet, name: kapacitor-b }
        fieldPaths: [spec]
  - source: { kind: StatefulSet, name: kapacitor-b, fieldPath: metadata.labels.set }
    targets:
      - select: { kind: StatefulSet, name: kapacitor-b }
        fieldPaths:
          - spec.selector.matchLabels.set
          - spec.template.metadata.labels.set
          - spec.template.spec.topologySpreadConstraints.0.labelSelector.matchLabels.set
        options: { create: true }
