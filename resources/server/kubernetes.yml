# Three members that form a cluster by themselves. resources/docs/guides/containers.md explains how to use this file.
apiVersion: v1
kind: Service
metadata:
  name: kapacitor
spec:
  # Each member gets a name of its own. Don't put members behind a load balancer: each one needs every point.
  clusterIP: None
  # Members must find each other before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: kapacitor
  ports:
    - { name: gossip-tcp, port: 9090 }
    - { name: gossip-udp, port: 9090, protocol: UDP }
    - { name: rpc, port: 9091 }
    - { name: http, port: 9092 }
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kapacitor-tasks
data:
  cpu.tick: |
    dbrp "telegraf"."autogen"

    stream
        |from()
            .measurement('cpu')
            .where(lambda: "cpu" == 'cpu-total')
            .groupBy('host')
        |alert()
            .crit(lambda: "usage_idle" < 10.0)
            .stateChangesOnly()
            .topic('cpu')
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: kapacitor-handlers
data:
  cpu-log.yaml: |
    id: cpu-log
    topic: cpu
    kind: log
    options:
      path: /var/lib/kapacitor/alerts.log
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kapacitor
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kapacitor
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: kapacitor
spec:
  serviceName: kapacitor
  replicas: 3
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: kapacitor
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kapacitor
    spec:
      terminationGracePeriodSeconds: 40
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/name: kapacitor
      containers:
        - name: member
          # Replace this with the name under which you have pushed the image.
          image: registry.example.com/kapacitor-member:1.0.0
          env:
            - name: POD
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - name: DOMAIN
              value: kapacitor.$(NAMESPACE).svc.cluster.local
            - name: KAPACITOR_HOSTNAME
              value: $(POD).$(DOMAIN)
            - name: KAPACITOR_HTTP_ALLOWED_ORIGINS
              value: $(POD).kapacitor,$(POD).kapacitor.$(NAMESPACE),$(POD).kapacitor.$(NAMESPACE).svc
            - name: KAPACITOR_RPC_JOIN_ADDRESSES
              value: kapacitor-0.$(DOMAIN):9091,kapacitor-1.$(DOMAIN):9091,kapacitor-2.$(DOMAIN):9091
            - name: KAPACITOR_RPC_JOIN_SECRET
              valueFrom: { secretKeyRef: { name: kapacitor, key: join-secret } }
            - name: KAPACITOR_INFLUXDB_0_URLS_0
              value: http://influxdb:8086
          ports:
            - { name: gossip-tcp, containerPort: 9090 }
            - { name: gossip-udp, containerPort: 9090, protocol: UDP }
            - { name: rpc, containerPort: 9091 }
            - { name: http, containerPort: 9092 }
          # /health also fails on a full disk, where a restart would lose the alerts that are only in memory.
          startupProbe: { httpGet: { path: /ping, port: http }, periodSeconds: 2, failureThreshold: 60 }
          livenessProbe: { httpGet: { path: /ping, port: http }, timeoutSeconds: 5, failureThreshold: 6 }
          # A rolling update stops the next member only when this one has caught up.
          readinessProbe:
            httpGet: { path: /ready, port: http }
            timeoutSeconds: 5
            periodSeconds: 5
            # InfluxDB and Telegraf reach a new pod only once their DNS cache has expired. Before Kubernetes 1.35,
            # a parallel StatefulSet doesn't wait for minReadySeconds.
            initialDelaySeconds: 30
          # Enough for 1,000 hosts; see resources/docs/reference/sizing.md.
          resources:
            requests: { cpu: 250m, memory: 1Gi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/kapacitor }
            - { name: tasks, mountPath: /etc/kapacitor/load/tasks }
            - { name: handlers, mountPath: /etc/kapacitor/load/handlers }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - { name: tasks, configMap: { name: kapacitor-tasks } }
        - { name: handlers, configMap: { name: kapacitor-handlers } }
        - { name: tmp, emptyDir: {} }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 5Gi }
