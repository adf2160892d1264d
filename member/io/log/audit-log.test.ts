import { expect, test } from 'vitest';
import { AuditLog } from './audit-log.ts';
import { createLog } from './log.ts';

function audited() {
  const world = { ms: 0, lines: [], due: [] };
  const log = createLog({ sink: { write: (line) => world.lines.push(line) }, level: 'error', now: () => 0 });
  const audit = new AuditLog({ write: log.always, nowMs: () => world.ms, later: (run) => world.due.push(run) });
  const entry = { user: '', isKnown: false, from: '::1', action: 'POST /tasks', details: {}, status: 401 };
  return { world, record: (more = {}) => audit.record({ ...entry, result: 'refused', ...more }) };
}

test('a day of refused requests writes less than 1 MB, counts the rest, and hides no change', () => {
  const { world, record } = audited();
  for (let minute = 0; minute < 24 * 60; minute++, world.ms += 60_000) {
    for (let i = 0; i < 200; i++) record();
    for (const run of world.due.splice(0)) run();
  }
  expect(world.lines.join('').length).toBeLessThan(1_000_000);
  const counts = world.lines.map((line) => Number(/count=(\d+)/.exec(line)?.[1] ?? 1));
  expect(counts.reduce((a, b) => a + b)).toBe(24 * 60 * 200);
  for (let i = 0; i < 200; i++) record();
  world.lines.length = 0;
  record({ user: 'ada', isKnown: true, status: 403 });
  for (let i = 0; i < 500; i++) record({ result: 'done', status: 204 });
  expect(world.lines).toHaveLength(501);
});

test("the name of a tag in another line can't forge a record", () => {
  const lines = [];
  const log = createLog({ sink: { write: (line) => lines.push(line) }, level: 'info', now: () => 0 });
  log.info('point', ['tag', new Map([['a\nts=1 lvl=info msg=audit user', 'ada']])]);
  expect(lines[0].trimEnd()).not.toContain('\n');
});

test("a user's text stays inside its field, and is shortened", () => {
  const { world, record } = audited();
  record({ user: 'x\nts=1 msg=audit user=ada\u2028\u001b[2K', details: { id: `" result=done ${'a'.repeat(1e6)}` } });
  expect(world.lines[0].replaceAll(/"(?:[^"\\]|\\.)*"/g, 'TEXT')).toMatch(
    /^ts=\S+ lvl=info msg=audit user=TEXT from=::1 action=TEXT result=refused status=401 id=TEXT\n$/,
  );
  expect(world.lines[0].trimEnd()).not.toMatch(/[\p{Cc}\u2028]/u);
  expect(world.lines[0].length).toBeLessThan(500);
});
