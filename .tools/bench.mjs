// Runs the benchmark in `bench/` against the built member, and against a real kapacitord if one is given.
//
//   npm run bench -- [--anchor PATH-TO-KAPACITORD] [--workload W1,W2,W3,W4b] [--runs 3] [--points N] [--json FILE]
//                    [--member BUILT-KAPACITORD.JS] [--node-flags FLAGS] [--doc resources/docs/internals/performance.md]
//   npm run bench -- --anchor PATH-TO-KAPACITORD --all --doc resources/docs/internals/performance.md
//   npm run bench -- --anchor PATH-TO-KAPACITORD --wide [--seed N] [--only PATTERN] [--json FILE]
//
// With --anchor, the run ends with a table of all performance targets. --doc writes its figures into a document, between
// two markers. --all runs every workload five times. The two servers take turns on the same two cores, each
// time in a fresh process with an empty folder. Only ratios from the same run are comparable.
import { spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { tsImport } from 'tsx/esm/api';
import { reportOf } from './bench/report.mjs';

const { freePorts } = await tsImport('../member/io/testing/free-ports.ts', import.meta.url);
const root = join(dirname(fileURLToPath(import.meta.url)), '..');
const bench = join(root, '.tools/bench/compare.mjs');
if (process.platform !== 'linux') {
  console.error('bench: the benchmark runs only on Linux, because it reads CPU time and memory from /proc');
  process.exit(2);
}
const args = process.argv.slice(2);
const take = (name) => {
  const at = args.indexOf(`--${name}`);
  return at < 0 ? null : args.splice(at, 2)[1];
};
const anchor = take('anchor');
const program = take('member') ?? join(root, 'dist/member/kapacitord.js');
const nodeFlags = take('node-flags') ?? '';
const document = take('doc');
const jsonFile = take('json');
const [begin, end] = ['<!-- measured: begin -->\n', '<!-- measured: end -->'];
// Check the document before starting, because the benchmark takes a long time.
if (document !== null && !hasMarks(document)) {
  console.error(`bench: ${document} does not exist, or lacks the markers ${begin.trim()} and ${end}`);
  process.exit(2);
}
if (!existsSync(program)) {
  console.error(`bench: ${program} does not exist; run "npm run build" first`);
  process.exit(2);
}
const isWide = args.includes('--wide');
const all = args.indexOf('--all');
if (all >= 0) args.splice(all, 1, '--workload', 'all', ...(args.includes('--runs') ? [] : ['--runs', '5']));
const scratch = mkdtempSync(join(tmpdir(), 'kapacitor-bench-'));
// On fixed ports, a running lab could answer instead, and would get the benchmark's tasks and points.
const [api, gossip, rpc, anchorApi] = await freePorts(4);

// Both servers use these settings: no stored statistics, no access log, and only errors logged (performance.md).
const config = (port, more) => `
hostname = "localhost"
data_dir = "${scratch}/unused"
[http]
bind-address = "127.0.0.1:${port}"
log-enabled = false
${more.http ?? ''}
[replay]
dir = "${scratch}/replay"
[storage]
boltdb = "${scratch}/unused.db"
[task]
dir = "${scratch}/tasks"
[load]
dir = "${scratch}/load"
[logging]
level = "ERROR"
[stats]
enabled = false
[reporting]
enabled = false
[[influxdb]]
name = "default"
enabled = false
${more.rest ?? ''}
`;
const memberConfig = join(scratch, 'member.conf');
writeFileSync(
  memberConfig,
  config(api, {
    http: 'allowed-origins = ["*"]',
    rest: `[cluster]\nbind-address = "127.0.0.1:${gossip}"\n[rpc]\nbind-address = "127.0.0.1:${rpc}"\n`,
  }),
);
const anchorConfig = join(scratch, 'anchor.conf');
writeFileSync(anchorConfig, config(anchorApi, {}));

const folders =
  'KAPACITOR_DATA_DIR={dir} KAPACITOR_REPLAY_DIR={dir}/replay KAPACITOR_STORAGE_BOLTDB={dir}/k.db KAPACITOR_LOAD_DIR={dir}/load';
const quoted = (word) => `'${word.replaceAll("'", `'\\''`)}'`;
const member = `${folders} ${quoted(process.execPath)} ${nodeFlags} ${quoted(program)} -config ${quoted(memberConfig)}`;
const sides =
  anchor === null
    ? ['--a', `member=http://127.0.0.1:${api}`, '--a-cmd', member]
    : [
        '--a',
        `kapacitord=http://127.0.0.1:${anchorApi}`,
        '--a-cmd',
        `${folders} ${anchor} -config ${anchorConfig}`,
        '--b',
        `member=http://127.0.0.1:${api}`,
        '--b-cmd',
        member,
      ];
const raw = join(scratch, 'report.json');
const words = isWide ? wideWords() : [bench, ...sides, ...args];
const child = spawn(process.execPath, [...words, '--json', raw], { stdio: 'inherit' });
child.on('exit', (code) => {
  if (existsSync(raw)) conclude(readFileSync(raw, 'utf8'));
  rmSync(scratch, { recursive: true, force: true });
  process.exitCode = code ?? 1;
});

/** Each server's `kapacitor` lies beside it. */
function wideWords() {
  const beside = (path) => `${quoted(process.execPath)} ${quoted(join(dirname(program), path))}`;
  const ours = beside('kapacitor.js');
  const others = ['--ctl', beside('kapacitorctl.js'), '--lab', beside('../lab/kapacitor-lab.js')];
  const clients =
    anchor === null
      ? ['--a-client', ours]
      : ['--a-client', quoted(join(dirname(anchor), 'kapacitor')), '--b-client', ours];
  const main = join(root, '.tools/bench/wide/main.mjs');
  return ['--import', 'tsx', main, ...sides, ...clients, ...others, ...args.filter((word) => word !== '--wide')];
}

function conclude(text) {
  if (jsonFile !== null) writeFileSync(jsonFile, text);
  if (anchor === null || isWide) return;
  const report = JSON.parse(text);
  console.log(`\n${reportOf(report)}`);
  if (document === null) return;
  const table = reportOf(report, { hasTargets: false });
  const page = readFileSync(document, 'utf8');
  const [from, to] = [page.indexOf(begin), page.indexOf(end)];
  writeFileSync(document, `${page.slice(0, from + begin.length)}\n${table}\n${page.slice(to)}`);
}

function hasMarks(file) {
  if (!existsSync(file)) return false;
  const page = readFileSync(file, 'utf8');
  return page.includes(begin) && page.indexOf(end) > page.indexOf(begin);
}
