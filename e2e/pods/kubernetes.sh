# Runs the manifests on a real kubelet, and counts alerts during a rolling restart, the loss of a volume, and the guide's
# steps for scaling. Only the image's name is changed, and a handler added.
. "$(dirname "$0")/namespaces.sh"
isolate --user --net
. "$here/kubelet.sh"
. "$here/traffic.sh"
cluster_for_members
start_traffic "$influx"

# InfluxDB finds a new pod only when DNS does.
gets_points() { ask_pod "$1" kapacitor/v1/tasks/cpu | jq -e '.stats["task-stats"].throughput > 0'; }
settled() { within 120 gets_points "$1" && within 60 alive "$2" && rolled; }
log_has_no_warning() { ! kubectl logs "$1" | grep -E '^\(node:[0-9]+\) \w*Warning'; }

restart() { kubectl rollout restart statefulset kapacitor && rolled; }
lose_volume() { kubectl delete pvc "data-$1" --wait=false && kubectl delete pod "$1" && settled "$1" "$2"; }
grow() { kubectl scale statefulset kapacitor --replicas 4 && settled kapacitor-3 4; }
# This leaves out the guide's last two steps, so the volume and the subscription stay.
shrink() {
  ctl member remove "$(ctl member list | awk '/kapacitor-3\./ { print $1 }')"
  kubectl scale statefulset kapacitor --replicas 3
  kubectl wait pod/kapacitor-3 --for delete --timeout 60s
}
regrow() {
  kubectl scale statefulset kapacitor --replicas 4
  within 120 gets_points kapacitor-3
  ask_pod kapacitor-3 ready | grep 'was removed'
  [ "$(kubectl get pod kapacitor-3 -o 'jsonpath={.status.containerStatuses[0].ready}')" = false ]
}

kubectl apply --validate=strict --warnings-as-errors -f server/kubernetes.yml
settled kapacitor-0 3
counted "rolling restart" "$flawless and $prompt" restart
counted "lost volume" "$flawless" lose_volume kapacitor-1 3
counted "3 to 4" "$flawless" grow
counted "4 to 3" "$flawless" shrink
counted "3 to 4, on the old volume" "$flawless" regrow
counted "that volume is deleted" "$flawless" lose_volume kapacitor-3 4
for n in 0 1 2 3; do log_has_no_warning kapacitor-$n; done
say passed
