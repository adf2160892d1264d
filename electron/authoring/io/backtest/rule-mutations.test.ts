/** Breaks the ready-made rules mechanically, and edits them correctly. A plan must notice the first, and allow the second. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { seriesToLines } from '../../../contract/series/series-points.ts';
import { findProblems } from '../../check/check-script.ts';
import { startMemoryInflux } from './testing/memory-influx.ts';
import { breaks, correctEdits, factsIn } from './testing/mutations.ts';
import { runTrials } from './trial.ts';

const fleet = `every 30s
cpu,cpu=cpu-total,host=a|b|c usage_idle: 70 for 30m
mem,host=a|b|c available_percent: 40
swap,host=a|b|c used_percent: 10
ping,host=a|b|c,url=gateway percent_packet_loss: 0
systemd_units,host=a|b|c,name=nginx.service active_code: 0i
docker_container_health,host=a|b|c,container_name=shop health_status: "healthy"
x509_cert,host=a|b|c,source=shop,common_name=shop,type=leaf expiry: 7776000i
system,host=a|b|c,rack=r1
  load5: 1
  n_cpus: 4i
  uptime: 864000i rising 1/s
disk,host=a|b|c,path=/var,fstype=ext4,mode=rw
  used_percent: 60
  inodes_total: 1000000i
  inodes_used: 200000i
http_response,host=a|b|c,method=GET,server=shop,result=success
  result_code: 0i
  http_response_code: 200i
  response_time: 0.2
net,host=a|b|c,interface=eth0
  packets_recv: 0i rising 600/s
  packets_sent: 0i rising 380/s
  err_in: 0i
  err_out: 0i
`;
const toMs = Date.UTC(2026, 2, 2);
const influx = await startMemoryInflux(seriesToLines(fleet, { endMs: toMs }).value, toMs);
afterAll(influx.close);

const folder = join(import.meta.dirname, '../../../../resources/rules/tasks');
const version = (script: string) => ({ task: 't', script, dbrps: [], vars: {} });
const tryAll = (tasks) => runTrials({ toMs, tasks, matches: [], places: [] }, influx.reader);

async function tryEdits(script: string, edits, facts) {
  const edited = Object.entries(edits)
    .map(([name, edit]) => ({ name, draft: version(edit(script, facts)), deployed: version(script) }))
    .filter(({ draft }) => draft.script !== script);
  const results = await tryAll(edited);

  return edited.map(({ name, draft }, index) => {
    const { result, isWarning, alerts = [] } = results[index];
    const lints = findProblems(draft.script).map(({ rule }) => rule);
    const warns = result === 'error' || isWarning === true || alerts.some(({ fault }) => fault !== undefined);
    return {
      name,
      isBlocked: warns || lints.includes('no-condition') || lints.includes('level-twice'),
      isNoticed: warns || lints.length > 0 || alerts.some(({ grade }) => grade !== 'shown'),
    };
  });
}

/** The breaks after which the rule still fires for its old incident, and recovers. A reversed hold only fires sooner. */
const unnoticed = {
  'container_unhealthy.tick': ['reversed'],
  'cpu_busy.tick': ['min for mean'],
  'http_failing.tick': ['reversed'],
  'unit_failed.tick': ['reversed'],
};

test.for(readdirSync(folder))('%s is shown, its breaks are noticed, and correct edits pass', async (file) => {
  const script = readFileSync(join(folder, file), 'utf8');
  const [{ alerts }] = await tryAll([{ draft: version(script), deployed: null }]);
  expect(alerts.filter(({ grade }) => grade !== 'shown')).toEqual([]);

  const facts = factsIn(alerts[0].text);
  const broken = await tryEdits(script, breaks, facts);
  expect(broken.length).toBeGreaterThan(2);
  expect(broken.filter(({ isNoticed }) => !isNoticed).map(({ name }) => name)).toEqual(unnoticed[file] ?? []);

  const correct = await tryEdits(script, correctEdits, facts);
  expect(correct.filter(({ isBlocked }) => isBlocked)).toEqual([]);
});
