import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { applyChange } from '../../contract/apply-change.ts';
import { anAlert, aStep } from '../../contract/testing/states.ts';
import { hostState } from '../../testing/states.ts';
import { readPast } from './past.ts';
import { healthyLink } from '../../../member/api/link-settings.ts';

let dir = '';
beforeEach(() => void (dir = mkdtempSync(join(tmpdir(), 'past-test-'))));
afterEach(() => rmSync(dir, { recursive: true, force: true }));

const journal = () => join(dir, 'journal.jsonl');
const lines = (...entries: object[]) => entries.map((entry) => `${JSON.stringify(entry)}\n`).join('');
const lab = (at: number, status: string) => ({ at, kind: 'lab', status });
const process = (at: number, number: number, state: string, byFault = false) => ({
  at,
  kind: 'process',
  process: { name: `kapacitor-${number}`, pid: null, state, since: at, reason: null, byFault },
});
/** An observation that kapacitor-1 made about kapacitor-2. */
const noticed = (at: number, observation: object) => ({
  at,
  kind: 'observation',
  member: 'kapacitor-1',
  observation: { seq: at, run: 'r', at, observer: 'id-1', member: 'id-2', incarnation: 1, ...observation },
});
const status = (at: number, to: string) => noticed(at, { kind: 'status', status: to, previous: null, from: null });

test('restores members and faults as they were, starting with the older part of the journal', async () => {
  writeFileSync(
    `${journal()}.1`,
    lines(lab(0, 'starting'), process(100, 1, 'running'), process(110, 2, 'running'), status(1_000, 'alive')),
  );
  const cut = { from: 'kapacitor-1', to: 'kapacitor-2', ...healthyLink, cut: true };
  writeFileSync(
    journal(),
    lines(
      // This is the first observation that kapacitor-2 reports, and it reveals that `id-2` is kapacitor-2. Earlier
      // observations about `id-2` must get that name too.
      {
        ...status(1_100, 'alive'),
        member: 'kapacitor-2',
        observation: { ...status(1_100, 'alive').observation, observer: 'id-2' },
      },
      noticed(1_500, { kind: 'probe-started', seqNo: 1 }),
      process(2_000, 2, 'crashed', true),
      noticed(3_000, { kind: 'suspected', from: 'id-1', timeoutMs: 4_000 }),
      status(7_000, 'dead'),
      { at: 7_500, kind: 'links', links: [cut] },
    ),
  );
  const { changes } = await readPast(journal());
  const at = (time: number) =>
    changes
      .filter((one) => one.at <= time)
      .reduce((state, { change }) => applyChange(state, change), hostState({ members: [] }));
  const view = (time: number) =>
    at(time).members[0]?.views.map(({ member, status: seen, deadAt }) => [member, seen, deadAt]);
  expect([view(1_000), view(3_000), view(7_000)]).toEqual([
    [['kapacitor-2', 'alive', null]],
    [['kapacitor-2', 'suspect', 7_000]],
    [['kapacitor-2', 'dead', null]],
  ]);
  expect([1_900, 2_000, 7_500].map((time) => at(time).faults.map(({ kind, since }) => [kind, since]))).toEqual([
    [],
    [['crash', 2_000]],
    [
      ['crash', 2_000],
      ['cut', 7_500],
    ],
  ]);
});

test('members and faults end with their lab, even if the host was killed', async () => {
  const run = [lab(0, 'starting'), process(100, 1, 'running'), process(200, 1, 'frozen', true)];
  writeFileSync(journal(), `${lines(...run)}{"at":300,"kind":"lab","sta\n${lines(lab(9_000, 'starting'))}`);
  const { changes } = await readPast(journal());
  expect(changes.slice(-2)).toEqual([
    { at: 9_000, change: { part: 'member-gone', name: 'kapacitor-1' } },
    { at: 9_000, change: { part: 'faults', value: [] } },
  ]);
});

test('keeps the newest thousand alerts, each in its final state, newest first', async () => {
  const alerts = Array.from({ length: 1_005 }, (_, at) => ({
    at,
    kind: 'alert',
    alert: anAlert({ key: `${at}`, at }),
  }));
  const ended = { at: 2_000, kind: 'alert', alert: anAlert({ key: '1004', at: 1_004, outcome: 'lost' }) };
  writeFileSync(journal(), lines(...alerts, ended));
  const past = await readPast(journal());
  expect([past.alerts.length, past.alerts.at(-1)?.at]).toEqual([1_000, 5]);
  expect(past.alerts[0]).toEqual(ended.alert);
});

test('reads the journal of an earlier version: owners, failed attempts and events wrongly called lost', async () => {
  const { owners: _none, ...old } = anAlert({
    outcome: 'lost',
    steps: [
      aStep('published', 'kapacitor-1', 1, { note: 'to kapacitor-2, kapacitor-3' }),
      aStep('attempted', 'kapacitor-2', 2, { note: 'pager: post, connection refused' }),
      aStep('told', 'kapacitor-3', 3, { note: 'by kapacitor-2' }),
    ],
  });
  const delivered = anAlert({ key: 'd', outcome: 'once', deliveries: [{ member: 'kapacitor-2', at: 5, path: '/t' }] });
  const forgotten = anAlert({ key: 'd', outcome: 'lost' });
  writeFileSync(journal(), lines(...[old, delivered, forgotten].map((alert) => ({ at: 9, kind: 'alert', alert }))));
  expect((await readPast(journal())).alerts).toMatchObject([
    delivered,
    {
      owners: ['kapacitor-2', 'kapacitor-3'],
      outcome: 'failed',
      steps: [{ did: 'published' }, { did: 'failed' }, { did: 'told' }],
    },
  ]);
});

test('a lab without a journal has no history', async () => {
  expect(await readPast(journal())).toEqual({ alerts: [], changes: [], scenarios: new Map(), marks: [] });
});

test('remembers the last result of each scenario', async () => {
  const result = (at: number, outcome: string) => ({ at, outcome, step: 2, tookMs: 9_000, error: null });
  const ended = (at: number, name: string, outcome: string) => ({
    at,
    kind: 'scenario',
    name,
    result: result(at, outcome),
  });
  writeFileSync(journal(), lines(ended(1, 'join', 'failed'), ended(2, 'split', 'left'), ended(3, 'join', 'done')));
  const { scenarios } = await readPast(journal());
  expect(Object.fromEntries(scenarios)).toEqual({ join: result(3, 'done'), split: result(2, 'left') });
});
