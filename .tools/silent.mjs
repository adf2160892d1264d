// Runs a command without network access, and counts the packets that it tries to send to non-loopback addresses.
//
//   node .tools/silent.mjs COMMAND…       exits with 1 if there were any, otherwise with the command's own status
//
// Linux only. The command gets its own network namespace, where non-loopback packets are counted and then dropped.
import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const setup = `set -e
ip link set lo up
ip link add out type veth peer name nowhere
# Otherwise the kernel itself looks for routers.
for end in out nowhere; do ip link set $end addrgenmode none arp off; done
ip link set nowhere up
ip addr add 10.255.255.1/24 dev out
ip link set out up
ip route add default dev out
count() { ip -j -s link show out >"$REPORT"; }
count
cp "$REPORT" "$REPORT.before"
set +e
"$@"
code=$?
count
exit $code`;

const [, , ...command] = process.argv;
const folder = mkdtempSync(join(tmpdir(), 'silent-'));
const report = join(folder, 'link.json');
// Non-root users need a user namespace to create a network namespace. Root does not use one, because it would lose
// access to other users' files.
const namespaces = process.getuid?.() === 0 ? ['--net'] : ['--net', '--map-root-user'];
const child = spawn('unshare', [...namespaces, 'sh', '-c', setup, 'silent', ...command], {
  stdio: 'inherit',
  env: { ...process.env, REPORT: report },
});
child.on('error', ({ message }) => {
  process.stderr.write(`silent: ${message}\n`);
  process.exitCode = 2;
});
child.on('exit', (code) => {
  try {
    const sent = (file) => JSON.parse(readFileSync(file, 'utf8'))[0].stats64.tx.packets;
    const packets = sent(report) - sent(`${report}.before`);
    process.stdout.write(`${packets} packets were sent beyond loopback\n`);
    process.exitCode = code === 0 && packets > 0 ? 1 : (code ?? 1);
  } catch (error) {
    process.stderr.write(`silent: this network could not be made: ${error.message}\n`);
    process.exitCode = 2;
  }
  rmSync(folder, { recursive: true });
});
