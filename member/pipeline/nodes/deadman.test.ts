import { expect, test } from 'vitest';
import type { DeadmanSettings } from '../task-types.ts';
import { FakeWorld } from '../testing/fake-world.ts';
import { RunningScript } from '../testing/run-script.ts';

const deadman: DeadmanSettings = {
  isGlobal: true,
  threshold: 2,
  intervalNs: 10_000_000_000n,
  id: 'NODE_NAME of {{ .TaskName }}, NODE_NAME',
  message: '{{ .ID }} {{ .Level }} {{ index .Fields "emitted" }}/INTERVAL',
};

test.each([
  ['stream|from()', ['stream0 -> from1;', 'stats2 -> derivative3;', 'derivative3 -> alert4;'], 'stream0'],
  // Kapacitor 1.5.4 counts no output for the `batch` node itself, so this deadman always sees a throughput of 0.
  ["batch|query('SELECT v FROM db.rp.m').every(1s)", ['stats2 -> derivative3;', 'derivative3 -> alert4;'], 'batch0'],
  ['var x = stream', ['stream0 -> noop2;', 'stats1 -> derivative3;', 'derivative3 -> alert4;'], 'stream0'],
])('a global deadman watches the source of %s, and its results are in the log', (text, edges, node) => {
  const script = new RunningScript(text, new FakeWorld(), { deadman });
  expect(script.definition.dot('task').split('\n').slice(1, -1)).toEqual(edges);
  script.passTo(40_000);
  const events = script.world.logs.filter(({ message }) => message === 'alert triggered');
  const id = `${node} of task, NODE_NAME`;
  expect(events.length).toBeGreaterThanOrEqual(2);
  expect(events[0]).toEqual({
    level: 'debug',
    message: 'alert triggered',
    node: 'alert4',
    fields: [
      ['level', 'CRITICAL'],
      ['id', id],
      ['event_message', `${id} CRITICAL 0/10s`],
    ],
  });
});

/** The script's condition holds until `endMs`. Returns the levels that each span has sent. */
function daytimeDeadman(endMs: number, more = '') {
  const world = new FakeWorld();
  const endNs = world.wallNs + BigInt(endMs) * 1_000_000n;
  const script = new RunningScript(
    `stream|from().groupBy('host')|deadman(0.0, 10s, lambda: isPresent("host"), lambda: unixNano("time") < ${endNs})${more}`,
    world,
  );
  const levelsUntil = (ms: number) => {
    script.passTo(ms);
    const events = world.logs.splice(0).filter(({ message }) => message === 'alert triggered');
    return events.map(({ fields }) => fields[0][1]);
  };
  return { script, levelsUntil };
}

test.each(['', '.warn(lambda: "emitted" == 0.0)'])(
  'a condition that turns false neither ends nor repeats an open deadman%s, but data ends it',
  (more) => {
    const { script, levelsUntil } = daytimeDeadman(65_000, more);
    script.write('m,host=a v=1 1');
    expect(levelsUntil(70_000).at(-1)).toBe('CRITICAL');
    expect(levelsUntil(3_600_000)).toEqual([]);

    script.write('m,host=a v=1 2');
    expect(levelsUntil(3_610_000)).toEqual(['OK']);
  },
);

test('a host that falls silent while the condition is false raises nothing', () => {
  const { script, levelsUntil } = daytimeDeadman(0);
  script.write('m,host=a v=1 1');
  expect(levelsUntil(600_000)).toEqual([]);
});
