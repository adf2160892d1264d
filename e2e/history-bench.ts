/**
 * Fills a member's history through its API, and times searches and a summary of it.
 *
 *     npx tsx e2e/history-bench.ts [CHANGES] [HOSTS] [HISTORY-SIZE-MB]
 */
import { once } from 'node:events';
import { statSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { devNull, loadavg } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { HistorySummary } from '../member/api/history-summary.ts';
import type { HistoryPage } from '../member/api/history.ts';
import { MemberApi } from '../member/daemon/testing/member-api.ts';
import { startMember } from './fixtures/member-process.ts';

const [changes = 1_000_000, hosts = 10_000, sizeMb = 500] = process.argv.slice(2).map(Number);
const batch = 2_000;
const script = `stream|from().groupBy('dc', 'host', 'rack')|alert().id('cpu:{{ index .Tags "host" }}').details('')
  .message('{{ .ID }} is {{ .Level }}: {{ index .Fields "v" }}% busy').crit(lambda: "v" > 90).stateChangesOnly().topic('cpu')`;

const member = await startMember({ toml: `[[influxdb]]\nenabled = false\n[alert]\nhistory-size-mb = ${sizeMb}\n` });
const api = new MemberApi(`${member.api}/kapacitor/v1`);
try {
  // Sending a million alerts would take most of the time, and the history is as large without it.
  await api.post('/alerts/topics/cpu/handlers', { id: 'log', kind: 'log', options: { path: devNull }, match: 'FALSE' });
  await api.define({ id: 'cpu_high', script });
  for (let first = 0; first < changes; first += batch) await writeChanges(first);
  const storeMb = statSync(join(member.dir, 'data/kapacitor.db')).size / 1e6;
  console.log(`${changes} changes of ${hosts} hosts: the store takes ${storeMb.toFixed(0)} MB of ${sizeMb} MB`);
  console.log(`load average: ${loadavg()[0]?.toFixed(1)}`);
  await timeSearch('the newest page', () => '');
  await timeSearch("one host's day", (run) => `since=1d&tag=host=web-${run}`);
  await timeSearch('a host without changes', (run) => `tag=host=db-${run}`);
  await timeSearch('an outcome that never occurred', () => 'outcome=refused');
  await timeSearch('a word that few IDs contain', (run) => `id=*${hosts - 1 - run}*`);
  await timeSearch('a word that no ID contains', () => 'id=*none*');
  await timeSearch('two words that no ID contains in this order', () => 'id=*web*cpu*');
  await timeSummary();
  console.log(`load average: ${loadavg()[0]?.toFixed(1)}`);
} finally {
  await member.stop();
}

/** Each point changes its host's level. */
async function writeChanges(first: number): Promise<void> {
  const lines = Array.from({ length: Math.min(batch, changes - first) }, (_, index) => {
    const [host, round] = [(first + index) % hosts, Math.floor((first + index) / hosts)];
    return `cpu,dc=fra1,host=web-${host},rack=r${host % 40} v=${round % 2 === 0 ? 97 : 12} ${1_700_000_000 + round}000000000`;
  });
  await api.write(lines.join('\n'));
}

async function timeSearch(name: string, queryOf: (run: number) => string): Promise<void> {
  const runs = 21;
  const timesMs: number[] = [];
  let count = 0;
  for (let run = 0; run < runs; run++) {
    const startMs = performance.now();
    count = (await api.get<HistoryPage>(`/alerts/history?${queryOf(run)}`)).entries.length;
    timesMs.push(performance.now() - startMs);
  }
  console.log(`${name}: ${count} entries in ${spread(timesMs)}`);
}

/** Meanwhile, one alert after another goes from a write to a receiver. */
async function timeSummary(): Promise<void> {
  const receiver = createServer((request, response) => request.resume().on('end', () => response.end()));
  await once(receiver.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`;
  await api.post('/alerts/topics/probe/handlers', { id: 'post', kind: 'post', options: { url } });
  await api.patch('/tasks/cpu_high', { status: 'disabled' });
  await api.define({ id: 'probe', script: `stream|from()|alert().crit(lambda: TRUE).topic('probe')` });
  const timeAlerts = async (goesOn: (count: number) => boolean): Promise<readonly number[]> => {
    const timesMs: number[] = [];
    while (goesOn(timesMs.length)) {
      const startMs = performance.now();
      const arrival = once(receiver, 'request').then(() => timesMs.push(performance.now() - startMs));
      await Promise.all([api.write('probe v=1'), arrival, setTimeout(100)]);
    }
    return timesMs;
  };
  console.log(`an alert without a summary: ${spread(await timeAlerts((count) => count < 50))}`);
  const [runs, timesMs]: [number, number[]] = [5, []];
  const alerts = timeAlerts(() => timesMs.length < runs);
  let incidents = 0;
  while (timesMs.length < runs) {
    const startMs = performance.now();
    const { rules } = await api.get<HistorySummary>('/alerts/history/summary?since=30d');
    timesMs.push(performance.now() - startMs);
    incidents = rules.find(({ task }) => task === 'cpu_high')?.incidents ?? 0;
  }
  console.log(`a month's summary: ${incidents} incidents in ${spread(timesMs)}`);
  console.log(`an alert during a summary: ${spread(await alerts)}`);
  receiver.close().closeAllConnections();
}

function spread(timesMs: readonly number[]): string {
  const sorted = timesMs.toSorted((a, b) => a - b);
  return `${sorted[sorted.length >> 1]?.toFixed(0)} ms, at most ${sorted.at(-1)?.toFixed(0)} ms (${sorted.length} runs)`;
}
