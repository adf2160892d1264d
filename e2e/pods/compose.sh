# Follows the guide's steps for Compose, on Podman, and counts alerts while members are killed and replaced.
. "$(dirname "$0")/namespaces.sh"
isolate --net
. "$here/traffic.sh"
network
for name in kapacitor-member influxdb; do podman load -qi "$work/images/$name.tar"; done
podman tag kapacitor-member kapacitor-kapacitor-{1,2,3}
podman system service -t 0 unix:///run/podman.sock > podman.log 2>&1 &
export DOCKER_HOST=unix:///run/podman.sock
mkdir -p rules/{tasks,handlers}
sed -n '/dbrp "telegraf"/,/\.topic(/p' "$checkout/resources/server/kubernetes.yml" > rules/tasks/cpu.tick
echo "$post_handler" > rules/handlers/post.yaml
printf 'JOIN_SECRET=%s\nLOAD_DIR=%s\nINFLUXDB_URL=%s\n' "$(openssl rand -hex 16)" "$PWD/rules" http://influxdb:8086 > kapacitor.env

compose() { docker-compose --progress quiet --env-file kapacitor.env -f "$checkout/resources/server/compose.yml" "$@"; }
ready() { for port in 9092 9192 9292; do curl -fm 2 127.0.0.1:$port/ready || return 1; done; }
warnings() { curl -s 127.0.0.1:9092/health | jq -e ".warnings | $1"; }
up() { compose up -d --no-build --pull never && within 60 ready; }
is_dead() { compose exec -T "$1" kapacitorctl member list | grep -w dead; }
kill_member() { compose kill "kapacitor-$1" && within 60 is_dead "kapacitor-$(($1 % 3 + 1))" && compose start "kapacitor-$1" && within 60 ready; }

within 20 test -S /run/podman.sock
up
within 60 warnings 'any(test("influxdb.*be reached"))'
say "an InfluxDB that can't be reached is a warning"
podman run -d --name influxdb --network kapacitor_default -p 127.0.0.1:8086:8086 localhost/influxdb
within 30 curl -f 127.0.0.1:8086/query --data-urlencode 'q=CREATE DATABASE telegraf'
for port in 9092 9192 9292; do curl -fsX POST 127.0.0.1:$port/kapacitor/v1/subscriptions; done
within 30 warnings 'length == 0'
[ "$(compose exec -T kapacitor-1 kapacitorctl member list | grep -c alive)" = 3 ]
podman healthcheck run kapacitor-kapacitor-1-1
start_traffic http://127.0.0.1:8086

counted calm "$flawless and $prompt" true
sender=$(tail -1 heard.log | cut -d' ' -f2)
for n in 1 2 3; do
  # The alert that it was sending may come twice.
  if podman inspect kapacitor-kapacitor-$n-1 | grep -F "\"$sender\"" > /dev/null; then
    counted "the sender is killed" ".doubled <= 2 and .wrong == 0 and $prompt" kill_member $n
  fi
done
compose down && up
counted "after down and up" "$flawless and $prompt" true
