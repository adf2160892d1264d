#!/bin/sh
# Makes this server a member of the cluster. Run it as root.
# On a server that is a member already, it replaces only the certificates.
set -eu
cd "$(dirname "$0")"

config=/etc/kapacitor
data=/var/lib/kapacitor
shipped=/usr/share/kapacitor-member
name=$(hostname)

refuse() {
  printf '%s: nothing was installed. %s\n' "$name" "$1" >&2
  exit 1
}

package_state() {
  dpkg-query --show --showformat='${db:Status-Status}' "$1" 2>/dev/null || true
}

has_member() {
  [ "$(package_state kapacitor-member)" = installed ] || [ -e /opt/kapacitor/dist/member/kapacitord.js ]
}

install_certificates() {
  install -C -o kapacitor -m 600 key.pem $config/
  install -C -m 644 cert.pem ca.pem $config/
}

# A fresh server often runs apt by itself. apt's own timeout doesn't cover the locks of its lists and downloads.
patient_apt() {
  tries=0
  until complaint=$(LC_ALL=C DEBIAN_FRONTEND=noninteractive apt-get -qq "$@" 2>&1 >/dev/null); do
    case $complaint in *'Could not get lock'*) ;; *) return 1 ;; esac
    tries=$((tries + 1))
    [ $tries -le 600 ] || refuse "apt has been locked for ten minutes. $complaint"
    [ $tries -gt 1 ] || echo "$name waits for another program that holds apt's lock."
    sleep 1
  done
}

apt_install() {
  patient_apt install --no-remove "./$package"
}

install_package() {
  command -v apt-get >/dev/null || refuse 'This server has no apt. Install the archive for servers, and repeat this.'
  architecture=$(dpkg --print-architecture)
  package=$(printf '%s\n' kapacitor-member_*_"$architecture".deb | sort -V | tail -n 1)
  [ -e "$package" ] ||
    refuse "This folder has no package for $architecture. Build it with 'npm run dist -- server-deb', and copy it here."

  # A fresh server's lists may be missing or too old for what the package depends on.
  apt_install || { patient_apt update && apt_install; } ||
    refuse "apt has failed. Install $package yourself, and repeat this. $complaint"
}

[ "$(id -u)" = 0 ] || refuse 'Run this script as root, for example with sudo.'
# scp puts a second copy inside the first, and this script would then install the old files.
[ ! -e server/install.sh ] || refuse "$PWD holds a later copy of itself, in server. Delete the folder, and copy it again."
# A copy that comes from Windows has lost its permissions.
chmod go= .

grep -qixF -- "$name" servers.txt ||
  refuse "The certificate is for $(paste -s -d ' ' servers.txt). Repeat kapacitor-lab setup with $name, or rename this server."
addresses=$(getent ahosts "$name") || refuse "The name $name has no address. Add it to DNS, or to /etc/hosts."
if printf '%s\n' "$addresses" | grep -qE '^(127\.|::1 )'; then
  refuse "The name $name leads to a loopback address, where the others can't reach it. Correct its line in /etc/hosts. With cloud-init, also set manage_etc_hosts to false, or the next boot brings that line back."
fi

for other in kapacitor kapacitor-enterprise; do
  case $(package_state $other) in
    '' | not-installed) ;;
    *) refuse "This server has InfluxData's Kapacitor. Migrate on other servers, or first run 'apt purge $other', which stops its alerts." ;;
  esac
done
if ! has_member; then
  ! command -v kapacitord >/dev/null ||
    refuse "This server has another Kapacitor, $(command -v kapacitord). Migrate on other servers, or remove it first."
  [ ! -e $data/kapacitor.db ] || refuse "$data holds the data of an earlier Kapacitor. Move that folder away first."
fi

if [ -e $data/kapacitor.db ]; then
  cmp -s ca.pem $config/ca.pem || echo "$name has had another CA. It gets points only if InfluxDB trusts the new ca.pem."
  install_certificates
  echo "$name has the certificate. Everything else stays as it was."
  systemctl is-active --quiet kapacitor || echo "Its member is not running. Start it with 'systemctl enable --now kapacitor'."
  exit
fi

has_member || install_package
install_certificates

# This folder decides what runs, so the package's untouched examples go. An edited configuration gets a backup.
if cmp -s $shipped/kapacitor.conf $config/kapacitor.conf; then rm $config/kapacitor.conf; fi
for script in problems.tick store.tick; do
  if cmp -s $shipped/monitoring/$script $config/load/tasks/$script; then rm $config/load/tasks/$script; fi
done
install -C --backup=numbered -o kapacitor -m 600 kapacitor.conf $config/

install -d -m 755 $config/load
for file in load/*/*; do
  [ ! -f "$file" ] || install -C -D -o kapacitor -m 600 "$file" "$config/$file"
done

# Without this file, the member copies the users of the cluster that it joins.
install -d -o kapacitor -m 700 $data
[ ! -e users.json ] || install -C -o kapacitor -m 600 users.json $data/

if ! systemctl enable --now --quiet kapacitor; then
  echo "$name: the member did not start. See 'journalctl -u kapacitor' and /var/log/kapacitor/kapacitor.log." >&2
  exit 1
fi
echo "$name is running."
