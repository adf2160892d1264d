# Sourced after namespaces.sh: runs traffic.mjs, and judges what its receiver has heard.
post_handler='{ id: post, topic: cpu, kind: post, options: { url: "http://10.99.0.1:8080/alert" } }'
traffic() { curl -s "http://10.99.0.1:8080/$1"; }
start_traffic() {
  node "$here/traffic.mjs" "$@" > heard.log &
  traffic_pid=$!
  within 10 traffic count
}
stop_traffic() { kill "$traffic_pid"; }
holds() { traffic count | jq -e "$1" > /dev/null; }

# A second copy may come two delays later, so the receiver must have been quiet for longer than that.
all_heard='.written > 0 and .lost == 0 and .open == 0 and .quietMs > 22000'
flawless='.doubled == 0 and .wrong == 0'
# One delay-per-member, and 2 s.
prompt='.slowestMs <= 12000'

# counted NAME DEMAND COMMAND...: runs the command under traffic. Fails if an alert is lost, or the demand is not met.
counted() {
  traffic reset && traffic on
  within 30 holds '.heard >= 3'
  "${@:3}"
  local heard=$(traffic count | jq .heard)
  within 30 holds ".heard >= $heard + 6"
  traffic off
  local status=0
  within 90 holds "$all_heard" && holds "$2" || status=1
  say "$1: $(traffic count)"
  [ $status = 0 ] || { cat heard.log; say "FAILED: $1 needs $all_heard and $2"; }
  return $status
}
