# Sourced by the steps of .ci/pods, which set PODS_DIR. Needs root.
set -euo pipefail
here=$(dirname "$(realpath "$0")")
checkout=$(realpath "$here/../..")
work=$(realpath "$PODS_DIR")
export PATH=$work/tools/bin:$PATH

# Runs the script again in new namespaces. When it ends, so do all of its processes, mounts and links.
# Cgroups and global sysctls are read-only in there, and the tools' usual folders lie in $state.
isolate() {
  if [ $$ != 1 ]; then
    export state=$(mktemp -d "$work/run.XXXX")
    export -f enter
    trap 'rm -rf "$state"' EXIT
    unshare --mount bash -ec 'enter "$@"' - "$@" --mount --pid --uts --ipc --fork --kill-child --mount-proc bash "$0"
    exit
  fi
  mount -t tmpfs tmpfs /run
  mount -t tmpfs tmpfs /dev/shm
  for folder in /var/{lib,log,tmp,cache}; do mkdir -p "$state$folder" && mount --bind "$state$folder" $folder; done
  for folder in /proc/sys/{vm,kernel,fs}; do mount --bind -o ro $folder $folder; done
  export HOME=$state TMPDIR=/var/tmp CONTAINERS_CONF=$state/containers.conf
  cat > "$CONTAINERS_CONF" <<END
[containers]
cgroups = "disabled"
default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
log_driver = "k8s-file"
pids_limit = 0
[engine]
runtime = "crun"
cgroup_manager = "cgroupfs"
events_logger = "file"
pull_policy = "never"
[network]
network_backend = "netavark"
network_config_dir = "$state/networks"
END
  cd "$state"
}

enter() {
  if mountpoint -q /sys/fs/cgroup/unified; then umount /sys/fs/cgroup/unified; fi # crun refuses a mix of v1 and v2.
  for folder in $(findmnt -Rlno TARGET /sys/fs/cgroup); do mount -o remount,bind,ro "$folder"; done
  [ "$1" = --user ] || exec unshare "$@"
  (
    while [ /proc/$$/ns/user -ef /proc/self/ns/user ]; do sleep 0.1; done
    for map in uid_map gid_map; do echo '0 0 65536' > /proc/$$/$map; done
  ) &
  exec unshare --user sh -c 'until grep -q . /proc/self/gid_map; do sleep 0.1; done; exec unshare "$@"' - "${@:2}"
}

say() { echo "[${SECONDS}s] $*"; }
# within SECONDS COMMAND...
within() {
  local end=$((SECONDS + $1))
  until "${@:2}" > /dev/null 2>&1; do
    [ $SECONDS -lt $end ] || { say "FAILED: timed out on ${*:2}"; return 1; }
    sleep 1
  done
}

# An address inside the namespace, for the receiver and DNS.
network() {
  ip link set lo up
  ip link add node0 type bridge && ip address add 10.99.0.1/24 dev node0 && ip link set node0 up
  echo 'nameserver 10.99.0.1' > resolv.conf && mount --bind resolv.conf /etc/resolv.conf
}
