/**
 * Fills a member's history through its API, and times searches in it (performance.md#the-history).
 *
 *     npx tsx e2e/history-bench.ts [CHANGES] [HOSTS] [HISTORY-SIZE-MB]
 */
import { statSync } from 'node:fs';
import { devNull } from 'node:os';
import { join } from 'node:path';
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
  await timeSearch('the newest page', () => '');
  await timeSearch("one host's day", (run) => `since=1d&tag=host=web-${run}`);
  await timeSearch('a host without changes', (run) => `tag=host=db-${run}`);
  await timeSearch('an outcome that never occurred', () => 'outcome=refused');
  await timeSearch('a word that few IDs contain', (run) => `id=*${hosts - 1 - run}*`);
  await timeSearch('a word that no ID contains', () => 'id=*none*');
  await timeSearch('two words that no ID contains in this order', () => 'id=*web*cpu*');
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
  const [median = 0, slowest = 0] = [runs >> 1, runs - 1].map((at) => timesMs.toSorted((a, b) => a - b)[at]);
  console.log(`${name}: ${count} entries in ${median.toFixed(0)} ms, at most ${slowest.toFixed(0)} ms`);
}
