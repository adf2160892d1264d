/**
 * Makes a Debian package: `tsx .tools/package/debs.ts desktop|server FILES OUTPUT`. FILES is the folder of the packed app,
 * or that of the server archive. The control files and scripts are in `linux/`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { DebTree } from './deb-tree.ts';
import { expiredNodeWarning } from './node-support.ts';
import { ownNode } from './own-node.ts';

const root = join(import.meta.dirname, '../..');
const read = (...path: readonly string[]): string => readFileSync(join(...path), 'utf8');

/** Each of these adds the package's files, and returns the end of its copyright file. */
const packages: Readonly<Record<string, (tree: DebTree, files: string, recipe: string) => string>> = {
  desktop(tree, files, recipe) {
    // Chromium's setuid sandbox crashes if this path has a space.
    const home = '/usr/lib/kapacitor-lab';
    tree.copy(files, home);
    tree.link('/usr/bin/kapacitor-lab', `${home}/bin/kapacitor-lab`);
    tree.copy(join(recipe, 'kapacitor-lab.desktop'), '/usr/share/applications/kapacitor-lab.desktop');
    tree.copy(join(recipe, 'apparmor-profile'), '/usr/share/kapacitor-lab/apparmor-profile');
    tree.copy(join(root, 'resources/icons/icon-256.png'), '/usr/share/icons/hicolor/256x256/apps/kapacitor-lab.png');
    tree.copy(join(root, 'resources/icons/icon.svg'), '/usr/share/icons/hicolor/scalable/apps/kapacitor-lab.svg');
    return `The licences of the bundled programs are in ${home}:\nLICENSE.electron.txt, LICENSES.chromium.html and resources/notices.\n`;
  },

  server(tree, files) {
    const [home, share] = ['/usr/lib/kapacitor-member', '/usr/share/kapacitor-member'];
    const node = ownNode();
    if (!node.ok) throw new Error(node.error);

    const expiry = expiredNodeWarning(process.versions.node, new Date());
    if (expiry !== null) console.warn(`dist: warning: ${expiry}`);

    tree.copy(node.value.program, `${home}/node`);
    tree.copy(node.value.licence, `${home}/LICENSE.node.txt`);
    tree.copy(join(files, 'dist'), `${home}/dist`);
    tree.copy(join(files, 'node_modules'), `${home}/node_modules`, (path) => !isUnused(path));
    for (const name of ['kapacitord', 'kapacitorctl', 'kapacitor'])
      tree.write(`/usr/bin/${name}`, `#!/bin/sh\nexec ${home}/node ${home}/dist/member/${name}.js "$@"\n`, 0o755);
    const server = join(files, 'resources/server');
    const unit = read(server, 'kapacitor.service').replace('/usr/local/bin/', '/usr/bin/');
    tree.write('/usr/lib/systemd/system/kapacitor.service', unit);
    tree.copy(join(server, 'kapacitor.logrotate'), '/etc/logrotate.d/kapacitor');
    tree.copy(join(server, 'kapacitor.conf'), `${share}/kapacitor.conf`);
    for (const name of ['monitoring', 'rules']) tree.copy(join(files, 'resources', name), `${share}/${name}`);
    return `The licences of the bundled programs are in ${home}:\nLICENSE.node.txt, dist/member/NOTICES.txt and node_modules.\n`;
  },
};

/** The sources of native modules, and their builds for musl or another Node. */
function isUnused(path: string): boolean {
  const abi = /\.abi(\d+)\.[^/]*node$/.exec(path)?.[1] ?? process.versions.modules;
  return abi !== process.versions.modules || /\.musl\.node$|\/lmdb\/(dependencies|src)$/.test(path);
}

const [kind = '', files = '', output = ''] = process.argv.slice(2);
const addFiles = packages[kind];
if (addFiles === undefined) throw new Error(`There is no package ${kind}. Choose desktop or server.`);
const recipe = join(import.meta.dirname, 'linux', kind);
const { version }: { version: string } = JSON.parse(read(root, 'package.json'));
const tree = new DebTree();
try {
  const copyright = `${read(root, 'LICENSE')}\n${addFiles(tree, files, recipe)}`;
  console.log(tree.pack(recipe, { version, copyright, output }));
} finally {
  tree.remove();
}
