import { describe, expect, test } from 'vitest';
import { CopyingScript } from '../../testing/copying-script.ts';

const sum = (field: string): string => `|window().period(5m).every(1m).align()|sum('${field}')`;
const relative = `data|shift(1h)|join(data).as('a', 'b')`;

/** Writes a point in each of these minutes, and returns the results. */
function feed(script: CopyingScript, first: number, end: number) {
  return Array.from({ length: end - first }, (_, index) => {
    script.world.nowMs = 60_000 * (first + index);
    return script.write('m,h=a v=1');
  }).flat();
}

describe.each([
  `${relative}${sum('a.v')}`,
  `${relative}.fill(0.0)${sum('a.v')}`,
  `var sums = data${sum('v')}\nsums|shift(1h)|join(sums).as('a', 'b')`,
])('%s', (nodes) => {
  test.each(['nothing', 'an edit', 'a copy'])('is cold only while a gap comes round, with %s in between', (step) => {
    const right = feed(new CopyingScript(nodes), 0, 160).map(({ text }) => text);
    let script = new CopyingScript(nodes);
    feed(script, 0, 80);
    script.world.nowMs = 60_000 * 82;
    script.noteGap();
    feed(script, 82, 110);

    if (step === 'an edit') script.edit();
    if (step === 'a copy') {
      const page = script.copy.give([], Infinity).next().value;
      script = new CopyingScript(nodes, true);
      script.copy.beginTaking();
      feed(script, 109, 110);
      script.copy.take(page, Infinity);
    }

    const before = feed(script, 110, 139);
    const wrong = feed(script, 139, 149).filter(({ text }) => !right.includes(text));
    const after = feed(script, 149, 160);
    expect(new Set(wrong.map(({ isWarm }) => isWarm))).toEqual(new Set([false]));
    expect(new Set([...before, ...after].map(({ isWarm }) => isWarm))).toEqual(new Set([true]));
  });
});
