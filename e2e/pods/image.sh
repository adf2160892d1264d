# Builds the unchanged Containerfile on a stand-in for its base image, and saves it to PODS_DIR, with stand-ins
# for InfluxDB and for Kubernetes' pause image. Only `npm ci` uses the network.
. "$(dirname "$0")/namespaces.sh"
isolate
base=$(sed -n 's/^ARG NODE_IMAGE=//p' "$checkout/resources/server/Containerfile")

c=$(buildah from scratch) && root=$(buildah mount "$c")
cp -a "$work/debian/." "$root" && cp -a "$work/node" "$root/opt/node"
ln -s /opt/node/bin/{node,npm,npx} "$root/usr/local/bin"
useradd --prefix "$root" -u 1000 -U -m node
cp "${NODE_EXTRA_CA_CERTS:-/etc/ssl/certs/ca-certificates.crt}" "$root/etc/ca.crt"
buildah config --env PATH=/usr/local/bin:/usr/bin:/bin --env NODE_EXTRA_CA_CERTS=/etc/ca.crt "$c"
buildah commit -q --format docker "$c" "$base"

c=$(buildah from scratch) && root=$(buildah mount "$c")
install -D /bin/busybox "$root/bin/busybox"
buildah config --entrypoint '["/bin/busybox", "sleep", "100d"]' "$c"
buildah commit -q --format docker "$c" localhost/pause

c=$(buildah from --pull-never "$base") && buildah copy -q "$c" /usr/bin/influxd /usr/bin/influxd
buildah config --cmd /usr/bin/influxd --env INFLUXDB_REPORTING_DISABLED=true --env HOME=/tmp "$c"
buildah commit -q --format docker "$c" localhost/influxdb

cd "$checkout"
buildah build --format docker --pull-never --isolation chroot -f resources/server/Containerfile -t kapacitor-member .
rm -rf "$work/images" && mkdir "$work/images"
for name in kapacitor-member influxdb pause; do podman save -q -o "$work/images/$name.tar" localhost/$name; done
say built
