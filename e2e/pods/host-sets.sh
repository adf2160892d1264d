# Follows the manual's steps that split the hosts on Kubernetes: a running cluster gets the overlay, and each set gets
# its own hosts. Only the image's name is changed, and a handler added.
. "$(dirname "$0")/namespaces.sh"
isolate --user --net
. "$here/kubelet.sh"
. "$here/traffic.sh"
cluster_for_members

first=(kapacitor-{0,1,2})
second=(kapacitor-b-{0,1,2})
addresses() { printf 'http://%s.kapacitor.alerts.svc.cluster.local:9092\n' "$@" | paste -sd,; }
answers() { for address in $(addresses "$@" | tr , ' '); do curl -fsm 2 "$address/ready" || return 1; done; }
# Prints how many hosts the task has seen on these members, each count once.
seen() {
  for pod in "$@"; do ask_pod "$pod" kapacitor/v1/tasks/cpu | jq '.stats["node-stats"].alert2.working_cardinality'; done | sort -u
}
warns() { ask_pod kapacitor-0 kapacitor/v1/cluster | jq -e --arg code "$1" 'any(.report.warnings[]; .code == $code)'; }

kubectl apply --validate=strict --warnings-as-errors -f server/kubernetes.yml
rolled
cp -r "$checkout/resources/host-sets" .
kubectl apply --validate=strict --warnings-as-errors -k host-sets
rolled
rolled kapacitor-b
within 60 alive 6
say "one cluster: $(ctl member list)"
# As Telegraf does, the writer finds the members through DNS.
within 120 answers "${first[@]}" "${second[@]}"
start_traffic "$(addresses "${first[@]}")" "$(addresses "${second[@]}")"
counted "two sets" "$flawless" true

# The writer has given the hosts to the sets in turn, and each host has failed once. Both sets also have a calm one.
hosts=$(($(traffic count | jq .written) / 2))
say "$hosts hosts and the calm one; seen by the first set: $(seen "${first[@]}" | xargs), by the second: $(seen "${second[@]}" | xargs)"
[ "$(seen "${first[@]}")" = $(((hosts + 1) / 2 + 1)) ]
[ "$(seen "${second[@]}")" = $((hosts / 2 + 1)) ]

stop_traffic
if warns host-set-down > /dev/null; then say "FAILED: a set counts as down"; exit 1; fi
kubectl scale statefulset kapacitor-b --replicas 0
within 180 warns host-set-down
say passed
