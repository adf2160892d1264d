# Sourced after `isolate --user --net`: a Kubernetes cluster of one node that needs no cgroups and sets no global sysctl.
start() { "$@" >> "$1.log" 2>&1 & }

control_plane() {
  network
  export KUBECONFIG=$state/kubeconfig
  local token=$(openssl rand -hex 16)
  echo "$token,admin,admin,system:masters" > tokens.csv
  openssl genrsa -out accounts.key 2048
  start etcd --data-dir etcd
  start kube-apiserver --etcd-servers http://127.0.0.1:2379 --cert-dir certs --advertise-address 10.99.0.1 \
    --kubelet-preferred-address-types InternalIP --token-auth-file tokens.csv --authorization-mode RBAC --service-cluster-ip-range 10.96.0.0/24 \
    --service-account-issuer test --service-account-key-file accounts.key --service-account-signing-key-file accounts.key
  within 30 test -s certs/apiserver.crt
  {
    kubectl config set-cluster test --server https://10.99.0.1:6443 --certificate-authority certs/apiserver.crt
    kubectl config set-credentials test --token "$token"
    kubectl config set-context test --cluster test --user test --namespace alerts
    kubectl config use-context test
  } > /dev/null
  within 90 kubectl get --raw /readyz
  kubectl create namespace alerts
  kubectl label namespace alerts pod-security.kubernetes.io/{enforce,warn}=restricted
}

one_node() {
  hostname node
  mount --make-rshared / # Only within this namespace: unshare has made all mounts private.
  mkdir -p cni
  echo '{ "cniVersion": "0.4.0", "name": "pods", "plugins": [{ "type": "bridge", "bridge": "pods0", "isGateway": true,
    "ipam": { "type": "host-local", "subnet": "10.98.0.0/24", "routes": [{ "dst": "0.0.0.0/0" }] } }] }' > cni/pods.conflist
  printf '#!/bin/sh\nexec crun --cgroup-manager=disabled "$@"\n' > runtime && chmod +x runtime
  cat > containerd.toml <<END
version = 2
disabled_plugins = ["io.containerd.internal.v1.opt"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:latest"
disable_cgroup = true
disable_apparmor = true
restrict_oom_score_adj = true
cni = { bin_dir = "/usr/lib/cni", conf_dir = "$state/cni" }
containerd.runtimes.runc = { runtime_type = "io.containerd.runc.v2", options = { BinaryName = "$state/runtime" } }
END
  cat > kubelet.yml <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
featureGates: { KubeletInUserNamespace: true } # In a user namespace, it then leaves the sysctls alone.
cgroupsPerQOS: false
enforceNodeAllocatable: []
failCgroupV1: false
failSwapOn: false
oomScoreAdj: 0
makeIPTablesUtilChains: false
imageGCHighThresholdPercent: 100
evictionHard: { nodefs.available: 0%, imagefs.available: 0% }
authentication: { anonymous: { enabled: true }, webhook: { enabled: false } }
authorization: { mode: AlwaysAllow }
clusterDNS: [10.99.0.1]
clusterDomain: cluster.local
volumePluginDir: $state/plugins
END
  # Answers are cached for 30 s, as in most clusters.
  cat > Corefile <<END
.:53 {
  bind 10.99.0.1
  errors
  kubernetes cluster.local in-addr.arpa {
    kubeconfig $KUBECONFIG test
    ttl 30
  }
  cache 30
}
END
  start containerd --config containerd.toml
  start kube-controller-manager --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
  start kube-scheduler --kubeconfig "$KUBECONFIG" --leader-elect=false --secure-port 0
  start coredns
  within 30 ctr version
  for image in "$work"/images/*.tar; do ctr -n k8s.io images import "$image" > /dev/null; done
  start kubelet --config kubelet.yml --kubeconfig "$KUBECONFIG" --node-ip 10.99.0.1
  within 90 kubectl wait node/node --for condition=Ready
}

# Adds an empty local volume.
volume() {
  mkdir -p "volumes/$1"
  kubectl apply -f - <<END
{ "apiVersion": "v1", "kind": "PersistentVolume", "metadata": { "name": "$1" }, "spec": {
  "capacity": { "storage": "5Gi" }, "accessModes": ["ReadWriteOnce"], "local": { "path": "$state/volumes/$1" },
  "nodeAffinity": { "required": { "nodeSelectorTerms": [{ "matchExpressions": [{ "key": "kubernetes.io/hostname", "operator": "Exists" }] }] } } } }
END
}

influxdb() {
  kubectl run influxdb --image localhost/influxdb:latest --image-pull-policy Never --override-type strategic --overrides '{ "spec": {
    "automountServiceAccountToken": false, "enableServiceLinks": false,
    "securityContext": { "runAsNonRoot": true, "runAsUser": 1000, "seccompProfile": { "type": "RuntimeDefault" } },
    "containers": [{ "name": "influxdb", "securityContext": { "allowPrivilegeEscalation": false, "capabilities": { "drop": ["ALL"] } } }] } }'
  kubectl expose pod influxdb --port 8086 --cluster-ip None
  kubectl wait pod/influxdb --for condition=Ready --timeout 60s
  influx=http://$(kubectl get pod influxdb -o 'jsonpath={.status.podIP}'):8086
  within 30 curl -f "$influx/query" --data-urlencode 'q=CREATE DATABASE telegraf'
}

# Starts all of that, and puts the manifests into the folder server, with the test's image and one more handler.
cluster_for_members() {
  control_plane
  one_node
  influxdb
  for n in 0 1 2 3 4 5; do volume data-$n; done
  ctr -n k8s.io images tag localhost/kapacitor-member:{latest,test}
  kubectl create secret generic kapacitor --from-literal=join-secret="$(openssl rand -hex 16)"
  cp -r "$checkout/resources/server" .
  sed -i -e 's|image: .*/kapacitor-member.*|image: localhost/kapacitor-member:test|' \
    -e "/^  cpu-log.yaml:/i\\  post.yaml: |\\n    $post_handler" server/kubernetes.yml
}

ctl() { kubectl exec kapacitor-0 -- kapacitorctl "$@"; }
alive() { [ "$(ctl member list | grep -c '^[0-9a-f-]\{36\} ')" = "$1" ] && [ "$(ctl member list | grep -c alive)" = "$1" ]; }
rolled() { kubectl rollout status statefulset "${1:-kapacitor}" --timeout 400s > /dev/null; }
# A member without logins serves only its own pod, and the image has no curl.
ask_pod() {
  kubectl exec "$1" -- node -e "fetch('http://127.0.0.1:9092/$2', { signal: AbortSignal.timeout(2000) }).then((answer) => answer.text()).then(console.log)"
}
