import { describe, expect, test } from 'vitest';
import { aHandledAlert, aHost, anAlert, aStep, idOf, memberName } from '../../../electron/contract/testing/states.ts';
import { takenOver } from '../../testing/scenes.ts';
import { emptyStatusLog, type StatusLog } from '../status-log.ts';
import { lifeOfAlert, type LifePicture } from './life-of-alert.ts';

const event = 100_000;
const [two, three] = [memberName(2), memberName(3)];
const statusLog: StatusLog = {
  since: 0,
  statuses: {
    [memberName(1)]: [{ status: 'alive', from: 0, to: null }],
    [two]: [
      { status: 'alive', from: 0, to: event - 400 },
      { status: 'suspect', from: event - 400, to: event + 3_600 },
      { status: 'dead', from: event + 3_600, to: null },
    ],
    [three]: [{ status: 'alive', from: 0, to: null }],
  },
  faults: [{ id: 'f', kind: 'crash', members: [two], from: event - 2_000, to: null }],
};

const drawn = (picture: LifePicture, kind: string) => picture.marks.filter((mark) => mark.kind === kind);
const texts = (picture: LifePicture) => picture.marks.flatMap((mark) => (mark.kind === 'text' ? [mark.text] : []));
const bars = (picture: LifePicture, look: string) =>
  picture.marks.flatMap((mark) => (mark.kind === 'bar' && mark.look === look ? [mark] : []));

describe('an owner took over', () => {
  const picture = lifeOfAlert(aHost(), statusLog, takenOver(event), 858, event + 60_000);

  test('has a row for the data, each publisher, the owners by rank, and the inbox', () => {
    expect(picture.rows.map((row) => `${row.title}${row.sub === null ? '' : `, ${row.sub}`}`)).toEqual([
      'Data',
      'kapacitor-1, publishes only',
      'kapacitor-2, 1st owner',
      'kapacitor-3, 2nd owner',
      'Inbox',
    ]);
  });

  test('shows how others saw the silent owner, its process below that, and a cross where it was asked', () => {
    expect(bars(picture, 'suspect').map((bar) => bar.label)).toEqual(['suspect, 4 s']);
    expect(bars(picture, 'fault').map((bar) => bar.label)).toEqual(['you crashed it']);
    expect(drawn(picture, 'cross')).toHaveLength(1);
  });

  test('the wait ends at the diamond, with the delivery below it', () => {
    const [wait] = bars(picture, 'wait');
    const [diamond] = drawn(picture, 'takeover');
    expect(wait?.label).toBe('waits 2 s for the first owner');
    expect(diamond !== undefined && 'x' in diamond ? diamond.x : 0).toBeCloseTo(wait?.x2 ?? -1);
    expect(texts(picture)).toEqual(
      expect.arrayContaining([
        'takes over',
        'delivered once, +2.034 s',
        'published after 14 ms, sent to both owners',
        'no response, queued',
      ]),
    );
  });
});

test('an event that was handled at once has no cross and one tick', () => {
  const picture = lifeOfAlert(aHost(), emptyStatusLog, aHandledAlert(event), 858, event + 60_000);
  expect([drawn(picture, 'cross'), drawn(picture, 'tick')].map((marks) => marks.length)).toEqual([0, 1]);
  expect(texts(picture)).toContain('delivered once, +38 ms');
});

test('inline handlers have one tick per member', () => {
  const inline = anAlert({
    at: event,
    inline: true,
    outcome: 'inline',
    topic: 'main:cpu:alert2',
    deliveries: [1, 2, 3].map((number) => ({ member: idOf(number), at: event + 30, path: '/' })),
    steps: [1, 2, 3].map((number) => aStep('inline', memberName(number), event + 30)),
  });
  const picture = lifeOfAlert(aHost(), emptyStatusLog, inline, 858, event + 60_000);
  expect(drawn(picture, 'tick')).toHaveLength(3);
  expect(picture.rows.map((row) => row.sub)).toEqual([null, 'runs the task', 'runs the task', 'runs the task', null]);
});

test('nothing is drawn outside the picture', () => {
  for (const alert of [takenOver(event), aHandledAlert(event), anAlert({ at: event })]) {
    const picture = lifeOfAlert(aHost(), statusLog, alert, 600, event + 1_000);
    for (const mark of picture.marks) {
      const xs = mark.kind === 'bar' ? [mark.x1, mark.x2] : 'x' in mark ? [mark.x] : [];
      for (const x of xs) expect(x).toBeGreaterThanOrEqual(100);
      for (const x of xs) expect(x).toBeLessThanOrEqual(600);
    }
  }
});

describe('labels cover neither each other nor a line', () => {
  /**
   * Recorded from a real lab. The second owner was the only member to publish the event, and then waited for the first
   * owner to handle it.
   */
  const alone = anAlert({
    at: event,
    owners: [three, memberName(1)],
    outcome: 'unsent',
    steps: [
      aStep('published', memberName(1), event, { rank: 1 }),
      aStep('waiting', memberName(1), event + 3, { rank: 1 }),
      aStep('received', three, event + 13, { rank: 0 }),
      aStep('handled', three, event + 13, { rank: 0 }),
      aStep('told', memberName(1), event + 33, { rank: 1 }),
    ],
  });
  /** The first owner is dead, so only the second owner publishes the event. It waits, then takes over. */
  const lonely = anAlert({
    at: event,
    owners: [two, three],
    outcome: 'once',
    deliveries: [{ member: idOf(3), at: event + 2_034, path: '/' }],
    steps: [
      aStep('published', three, event + 12, { rank: 1 }),
      aStep('waiting', three, event + 12, { rank: 1 }),
      aStep('took-over', three, event + 2_013, { rank: 1 }),
    ],
  });

  for (const [name, alert] of Object.entries({ alone, lonely, takenOver: takenOver(event) }))
    for (const width of [480, 640, 858, 1_400])
      test(`${name}, ${width} px wide`, () => {
        const { marks } = lifeOfAlert(aHost(), statusLog, alert, width, event + 60_000);
        const boxes = marks.flatMap((mark) => {
          if (mark.kind !== 'text') return [];
          const [length, isEnd] = [mark.text.length * 6, mark.isEnd === true];
          return [
            {
              text: mark.text,
              left: isEnd ? mark.x - length : mark.x,
              right: isEnd ? mark.x : mark.x + length,
              y: mark.y,
            },
          ];
        });
        expect(boxes.length).toBeGreaterThan(0);
        for (const box of boxes) {
          const covered = boxes.filter(
            (other) =>
              other !== box && Math.abs(other.y - box.y) < 12 && other.left < box.right && box.left < other.right,
          );
          const crossed = marks.filter(
            (mark) =>
              (mark.kind === 'arrow' &&
                mark.x > box.left &&
                mark.x < box.right &&
                Math.min(mark.y1, mark.y2) < box.y - 4 &&
                Math.max(mark.y1, mark.y2) > box.y - 4) ||
              (mark.kind === 'bar' &&
                mark.look === 'wait' &&
                Math.abs(mark.y - box.y) < 10 &&
                mark.x1 < box.right &&
                box.left < mark.x2),
          );
          expect({ text: box.text, covered, crossed }).toEqual({ text: box.text, covered: [], crossed: [] });
        }
      });
});

test('the label of a wait is beside the copies that were dropped meanwhile, and beside the delivery', () => {
  /** Recorded from a real lab. */
  const quick = anAlert({
    at: event,
    owners: [two, three],
    outcome: 'once',
    deliveries: [{ member: idOf(2), at: event + 79, path: '/' }],
    steps: [
      aStep('published', memberName(1), event + 9),
      aStep('published', three, event + 20, { rank: 1 }),
      aStep('waiting', three, event + 20, { rank: 1 }),
      aStep('published', two, event + 27, { rank: 0 }),
      aStep('dropped', three, event + 39, { rank: 1 }),
      aStep('dropped', three, event + 60, { rank: 1 }),
      aStep('handled', two, event + 120, { rank: 0 }),
      aStep('told', three, event + 167, { rank: 1 }),
    ],
  });
  const picture = lifeOfAlert(aHost(), emptyStatusLog, quick, 858, event + 60_000);
  const [wait] = bars(picture, 'wait');
  const half = ((wait?.label?.length ?? 0) * 6) / 2;
  const middle = wait?.labelX ?? 0;
  expect(wait?.label).toMatch(/^(waits )?up to 2 s$/);
  for (const mark of [...drawn(picture, 'dropped'), ...drawn(picture, 'tick')])
    expect('x' in mark && Math.abs(mark.x - middle)).toBeGreaterThan(half);
});

test('a wait that ends early shows its delay as a limit', () => {
  const steps = [aStep('waiting', three, event + 14, { rank: 1 }), aStep('told', three, event + 40, { rank: 1 })];
  const alert = anAlert({ at: event, owners: [two, three], outcome: 'once', steps });
  const picture = lifeOfAlert(aHost(), emptyStatusLog, alert, 858, event + 60_000);
  expect(bars(picture, 'wait').map((bar) => bar.label)).toEqual(['waits up to 2 s']);
});

test('a duplicate from another publisher does not end a wait', () => {
  const [at, second] = [event, memberName(3)];
  const alert = takenOver(at);
  const dropped = aStep('dropped', second, at + 66, { rank: 1, note: 'from kapacitor-1: the same event' });
  const picture = lifeOfAlert(
    aHost(),
    statusLog,
    { ...alert, steps: [...alert.steps.slice(0, 3), dropped, ...alert.steps.slice(3)] },
    858,
    at + 60_000,
  );
  expect(bars(picture, 'wait').map((bar) => bar.label)).toEqual(['waits 2 s for the first owner']);
});
