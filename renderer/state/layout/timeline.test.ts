import { expect, test } from 'vitest';
import {
  agreeingMembers,
  aHandledAlert,
  aHost,
  anAlert,
  aStep,
  aTopic,
  idOf,
  memberName,
} from '../../../electron/contract/testing/states.ts';
import type { AlertRecord } from '../../../electron/contract/state.ts';
import { emptyStatusLog, type StatusLog } from '../status-log.ts';
import { axisTicks, timelineScene, type TimelineFrame } from './timeline.ts';

const anchor = 100_000;
const frame: TimelineFrame = { anchor, pxPerMs: 0.1, fromMs: -10_000, toMs: 3_000 };
const statusLog: StatusLog = {
  ...emptyStatusLog,
  since: 0,
  statuses: {
    [memberName(2)]: [
      { status: 'alive', from: 0, to: anchor - 2_000 },
      { status: 'suspect', from: anchor - 2_000, to: null },
    ],
  },
  faults: [
    { id: 'a', kind: 'cut', members: [memberName(1), memberName(3)], from: anchor - 5_000, to: null },
    { id: 'b', kind: 'crash', members: [memberName(2)], from: anchor - 4_000, to: null },
    { id: 'old', kind: 'stop', members: [memberName(2)], from: 0, to: 1_000 },
  ],
};

test('has lanes for faults, members and the topic', () => {
  expect(timelineScene(aHost(), statusLog, 'cpu-alerts', frame, anchor).lanes.map((lane) => lane.title)).toEqual([
    'Faults',
    'kapacitor-1',
    'kapacitor-2',
    'kapacitor-3',
    'cpu-alerts',
  ]);
});

test('with many members, those with news have their own lane, owners of the topic first; the rest share one', () => {
  const host = aHost({ members: agreeingMembers(9), topics: [aTopic({ owners: [idOf(8), idOf(5)] })] });
  const scene = timelineScene(host, statusLog, 'cpu-alerts', frame, anchor);
  expect(scene.lanes.map((lane) => lane.title)).toEqual([
    'Faults',
    'kapacitor-8',
    'kapacitor-5',
    'kapacitor-2',
    '6 others',
    'cpu-alerts',
  ]);
});

test('alerts stay visible however many faults there are', () => {
  const faults = Array.from({ length: 12 }, (_, index) => ({
    id: `fault-${index}`,
    kind: index % 2 === 0 ? ('crash' as const) : ('freeze' as const),
    members: [memberName((index % 3) + 1)],
    from: anchor - 5_000 + index * 100,
    to: null,
  }));
  expect(timelineScene(aHost(), { ...statusLog, faults }, 'cpu-alerts', frame, anchor).height).toBeLessThanOrEqual(176);
});

test('overlapping faults are drawn below each other, and hidden ones are not drawn', () => {
  const faults = timelineScene(aHost(), statusLog, null, frame, anchor).past.flatMap((mark) =>
    mark.kind === 'span' && mark.look === 'fault' ? [mark] : [],
  );
  expect(faults.map((mark) => mark.label)).toEqual(['cut 1–3', 'crash kapacitor-2']);
  expect(faults[1]?.y).toBeGreaterThan(faults[0]?.y ?? 0);
  expect(faults.map((mark) => [mark.x1, mark.seenTo])).toEqual([
    [-500, 0],
    [-400, 0],
  ]);
});

test('a third fault at the same time joins the bar in the second row instead of covering it', () => {
  const third = {
    id: 'c',
    kind: 'freeze' as const,
    members: [memberName(3)],
    from: anchor - 3_000,
    to: anchor - 2_000,
  };
  const scene = timelineScene(aHost(), { ...statusLog, faults: [...statusLog.faults, third] }, null, frame, anchor);
  const bars = scene.past.flatMap((mark) => (mark.kind === 'span' && mark.look === 'fault' ? [mark] : []));
  expect(bars.map(({ label, x1, seenTo }) => [label, x1, seenTo])).toEqual([
    ['cut 1–3', -500, 0],
    ['crash kapacitor-2, then freeze kapacitor-3', -400, 0],
  ]);
});

test('if labels of alerts are too close, the later one wins', () => {
  const alerts = [anchor - 1_000, anchor - 1_100, anchor - 6_000].map((at) => aHandledAlert(at));
  const marks = timelineScene(aHost({ alerts }), statusLog, 'cpu-alerts', frame, anchor).past.flatMap((mark) =>
    mark.kind === 'alert' ? [[mark.x, mark.label]] : [],
  );
  expect(marks).toEqual([
    [-600, 'web-03'],
    [-110, null],
    [-100, 'web-03'],
  ]);
});

test('an owner that delivers after another owner is labelled "delivered too"', () => {
  const labelsOf = (deliverers: readonly number[]) => {
    const alert = anAlert({
      at: anchor - 6_000,
      outcome: 'duplicate',
      deliveries: deliverers.map((number, index) => ({ member: idOf(number), at: anchor - 3_990 + index, path: '/' })),
      steps: [aStep('took-over', memberName(3), anchor - 4_000, { rank: 1 })],
    });
    const { past } = timelineScene(aHost({ alerts: [alert] }), statusLog, 'cpu-alerts', frame, anchor);
    return past.flatMap((mark) => (mark.kind === 'takeover' ? [mark.label] : []));
  };
  expect(labelsOf([2, 3])).toEqual(['delivered too']);
  expect(labelsOf([3, 2])).toEqual(['took over']);
});

test('takeovers close together have one label, and so does a takeover just before a deadline', () => {
  const takeover = (ago: number) =>
    anAlert({
      key: `taken-${ago}`,
      at: anchor - ago - 2_000,
      outcome: 'once',
      steps: [aStep('took-over', memberName(3), anchor - ago, { rank: 1 })],
    });
  const labelsOf = (alerts: readonly AlertRecord[]) => {
    const { past, ahead } = timelineScene(aHost({ alerts: [...alerts] }), statusLog, 'cpu-alerts', frame, anchor);
    return [...past, ...ahead].flatMap((mark) => (mark.kind.startsWith('takeover') ? [mark.label] : []));
  };
  expect(labelsOf([takeover(400), takeover(450), takeover(4_000)])).toEqual(['took over', null, 'took over']);
  const held = anAlert({ at: anchor - 1_400, steps: [aStep('waiting', memberName(3), anchor - 1_400, { rank: 1 })] });
  expect(labelsOf([held, takeover(100)])).toEqual([null, 'takes over, in 0.6 s']);
});

test('shows deadlines right of the current time', () => {
  const held = anAlert({ at: anchor - 1_400, steps: [aStep('waiting', memberName(3), anchor - 1_400, { rank: 1 })] });
  const members = aHost().members.map((member) => ({
    ...member,
    views: member.views.map((view) =>
      view.member === memberName(2)
        ? { ...view, status: 'suspect' as const, since: anchor - 2_000, deadAt: anchor + 2_200 }
        : view,
    ),
  }));
  const ahead = timelineScene(aHost({ members, alerts: [held] }), statusLog, 'cpu-alerts', frame, anchor).ahead;
  expect(ahead.flatMap((mark) => (mark.kind === 'span' ? [] : [[mark.kind, mark.label]]))).toEqual([
    ['dead-ahead', 'dead, in 2.2 s'],
    ['takeover-ahead', 'takes over, in 0.6 s'],
  ]);
});

test('grid lines are at round times with room for their labels', () => {
  expect(axisTicks(1_500, 6_500, 0.2).map((tick) => tick.at)).toEqual([2_000, 3_000, 4_000, 5_000, 6_000]);
  expect(
    axisTicks(0, 10_000, 0.07)
      .filter((tick) => tick.isLabelled)
      .map((tick) => tick.at),
  ).toEqual([0, 2_000, 4_000, 6_000, 8_000, 10_000]);
});

test("a fault's label ends before the next fault in its row", () => {
  const fault = (id: string, from: number, to: number) => ({
    id,
    kind: 'crash' as const,
    members: [memberName(2)],
    from,
    to,
  });
  const two = {
    ...statusLog,
    faults: [fault('a', anchor - 6_000, anchor - 5_500), fault('b', anchor - 5_000, anchor - 4_500)],
  };
  const labels = timelineScene(aHost(), two, null, frame, anchor).past.flatMap((mark) =>
    mark.kind === 'span' && mark.look === 'fault' ? [mark.label] : [],
  );
  expect(labels).toEqual([null, 'crash kapacitor-2']);
});

test('the label before a fault that has not ended does not cover an earlier fault', () => {
  const fault = (id: string, ago: number, to: number | null) => ({
    id,
    kind: 'freeze' as const,
    members: [memberName(3)],
    from: anchor - ago,
    to,
  });
  const labelsAfter = (ended: number) => {
    const faults = [fault('a', ended + 200, anchor - ended), fault('b', 300, null)];
    return timelineScene(aHost(), { ...statusLog, faults }, null, frame, anchor).past.flatMap((mark) =>
      mark.kind === 'span' && mark.look === 'fault' ? [mark.label] : [],
    );
  };
  expect(labelsAfter(500)).toEqual([null, null]);
  expect(labelsAfter(2_000)).toEqual([null, 'freeze kapacitor-3']);
  expect(labelsAfter(5_000)).toEqual(['freeze kapacitor-3', 'freeze kapacitor-3']);
});

test("draws nothing before a member's first start, and hatches the time before the recording", () => {
  const looksFrom = (...statuses: readonly ('unknown' | 'starting' | 'alive')[]) => {
    const spans = statuses.map((status, index) => ({
      status,
      from: anchor - 5_000 + index * 500,
      to: index === statuses.length - 1 ? null : anchor - 4_500 + index * 500,
    }));
    const recorded: StatusLog = { ...emptyStatusLog, since: anchor - 5_000, statuses: { [memberName(1)]: spans } };
    return timelineScene(aHost(), recorded, null, frame, anchor).past.flatMap((mark) =>
      mark.kind === 'span' ? [mark.look] : [],
    );
  };
  expect(looksFrom('unknown', 'starting', 'alive')).toEqual(['starting', 'alive']);
  expect(looksFrom('alive')).toEqual(['unrecorded', 'alive']);
});

test('a member elsewhere that does not answer is not said to be down, and something has happened', () => {
  const [name, ...rest] = [memberName(1), memberName(2), memberName(3)];
  const host = aHost({
    members: agreeingMembers(3).map((member) =>
      member.name === name ? { ...member, process: 'unreachable' } : member,
    ),
  });
  const alive = Object.fromEntries(rest.map((other) => [other, [{ status: 'alive' as const, from: 0, to: null }]]));
  const seen = {
    ...emptyStatusLog,
    since: 0,
    statuses: { ...alive, [name]: [{ status: 'unknown' as const, from: 0, to: null }] },
  };
  const scene = timelineScene(host, seen, null, frame, anchor);
  expect(scene.past.map(({ label }) => label)).toEqual(['no response', null, null]);
  expect(scene.isEmpty).toBe(false);
  expect(timelineScene(aHost(), { ...seen, statuses: alive }, null, frame, anchor).isEmpty).toBe(true);
});

test('draws a backlog of a thousand alerts with a few marks', () => {
  const alerts = Array.from({ length: 1_000 }, (_, index) => {
    const at = anchor - index / 10;
    return anAlert({ key: String(index), at, steps: [aStep('waiting', memberName(3), at, { rank: 1 })] });
  });
  const { past, ahead } = timelineScene(aHost({ alerts }), statusLog, 'cpu-alerts', frame, anchor + 500);
  expect(past.length).toBeLessThan(20);
  expect(ahead).toMatchObject([{ kind: 'takeover-ahead', x: expect.closeTo(190.01) }]);
});
