/** Installs, upgrades and removes the servers' package, under a real systemd. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { root } from '../fixtures/lab-process.ts';
import { build, nextVersionOf, test, type Debian } from './debian.ts';

const { version }: { version: string } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const deb = `/release/kapacitor-member_${version}_*.deb`;
const install = (file = deb): string => `apt-get install -y --no-install-recommends ${file}`;
const conf = '/etc/kapacitor/kapacitor.conf';
const unit = '/etc/systemd/system/kapacitor.service';
const mainPid = 'systemctl show --value --property=MainPID kapacitor';

/** The container has no InfluxDB, and nobody knows its name. */
const configure = `
  sed -i -e 's/CHANGE ME/our secret/' -e '/influxdb]]/,$ s/enabled = true/enabled = false/' ${conf}
  echo "127.0.0.1 localhost $(hostname) member-7" >/etc/hosts`;
const defineTask = `
  echo "stream|from()|httpOut('last')" >own.tick
  kapacitor define own -tick own.tick -dbrp telegraf.autogen
  kapacitor enable own`;

/** What the manual says for systems without apt. */
function installArchive(debian: Debian): void {
  const guide = readFileSync(join(root, 'resources/docs/reference/servers.md'), 'utf8');
  const [steps = 'false'] = /(?<=## Without apt\n[^]*?\n\n)( {4}.*\n)+/.exec(guide) ?? [];
  debian.run(`
    dpkg-deb --extract ${deb} unpacked
    cp unpacked/usr/lib/kapacitor-member/node /usr/local/bin/
    cp /release/kapacitor-${version}-linux-*.tar.gz .
    ${steps}${configure}`);
}

test.beforeAll(() => build('server', 'server-deb'));
test.beforeEach(async ({ debian }) => {
  debian.prepare(`apt-get update; ${install()} --download-only logrotate`);
  await debian.boot('own');
});

test('an upgrade restarts the member with its configuration and data, and a purge keeps the data', async ({
  debian: { run },
}) => {
  run(`${install()} logrotate`);
  expect(run('command -v node || systemctl show --value --property=ActiveState kapacitor')).toBe('inactive');
  expect(run(`stat -c '%U %a' ${conf}`)).toBe('kapacitor 600');
  run(`${configure}; systemctl enable --now kapacitor; ${defineTask}; rm /etc/kapacitor/load/tasks/store.tick`);
  expect(run(`stat -c %U /proc/$(${mainPid})`)).toBe('kapacitor');
  expect(run('kapacitor list tasks')).toMatch(/^problems +stream +enabled +true/m);
  expect(run('ls /usr/share/kapacitor-member/rules/tasks')).toContain('disk_full.tick');
  run('systemctl reload kapacitor; logrotate --force /etc/logrotate.d/kapacitor');
  await expect.poll(() => run('cat /var/log/kapacitor/kapacitor.log || true')).toContain('log file reopened');

  const kept = `cat ${conf}; ls /etc/kapacitor/load/tasks; kapacitorctl member list; kapacitor list tasks own`;
  const [before, pid] = [run(kept), run(mainPid)];
  expect(before).toMatch(/^own +stream +enabled +true/m);
  run(`${nextVersionOf(deb)}; ${install('/root/next.deb')}`);
  expect(run(mainPid)).not.toBe(pid);
  expect(run(kept)).toBe(before);

  run('apt-get remove -y kapacitor-member');
  expect(run(`${mainPid}; ls /usr/bin /usr/lib | grep kapacitor || true`)).toBe('0');
  run(`${install()}; systemctl start kapacitor`);
  expect(run(kept)).toBe(before);

  run('apt-get purge -y kapacitor-member');
  expect(run('ls /etc/kapacitor; find /etc/systemd /etc/logrotate.d -name "kapacitor*"')).toBe('load');
  expect(run('ls /var/lib/kapacitor')).toContain('kapacitor.db');
});

test('it takes over a running installation from the archive, with the variables in its unit', ({ debian }) => {
  const { run } = debian;
  run('apt-get install -y --no-install-recommends libatomic1 logrotate');
  installArchive(debian);
  run(`sed -i 's/=%H/=member-7/' ${unit}; systemctl enable --now kapacitor; ${defineTask}`);
  const kept = `cat ${conf}; kapacitorctl member list; kapacitor list tasks own`;
  const before = run(kept);
  expect(before).toContain('member-7:9091');

  run(`${install()}; rm -r /opt/kapacitor /usr/local/bin/node`);
  expect(run(`readlink /proc/$(${mainPid})/exe`)).toBe('/usr/lib/kapacitor-member/node');
  expect(run('systemctl show --value --property=FragmentPath kapacitor')).toMatch(/\/lib\/systemd\/system\//);
  expect(run('systemctl is-enabled kapacitor')).toBe('enabled');
  expect(run(kept)).toBe(before);
  expect(run('apt-get remove -y kapacitor-member >/dev/null; ls /usr/local/bin')).toBe('');
});

test("it refuses while a changed unit or another command would hide its own, and conflicts with the original's package", ({
  debian,
}) => {
  const { run } = debian;
  run('apt-get install -y --no-install-recommends libatomic1 logrotate');
  installArchive(debian);
  const changed = run(`sed -i 's/^User=.*/User=alerts/' ${unit}; cat ${unit}`);
  expect(() => run(install())).toThrow(`${unit} has changes of your own`);
  expect(run(`cat ${unit}`)).toBe(changed);

  run(`rm ${unit} /usr/local/bin/kapacitord; touch /usr/local/bin/kapacitord`);
  expect(() => run(install())).toThrow("/usr/local/bin/kapacitord would hide this package's command");

  run(`
    rm /usr/local/bin/kapacitord
    mkdir -p original/DEBIAN
    printf 'Package: kapacitor\\nVersion: 1.5.4\\nArchitecture: all\\nMaintainer: none\\nDescription: a stand-in\\n' >original/DEBIAN/control
    dpkg-deb --build original original.deb
    dpkg --install original.deb`);
  expect(() => run(`${install()} --no-remove`)).toThrow('Packages need to be removed');
});
