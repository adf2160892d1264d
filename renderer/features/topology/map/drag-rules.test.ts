import { expect, test } from 'vitest';
import { dragAcross, dragAlong, dragHint, dragMember } from './drag-rules.ts';

const at = (x, y) => ({ x, y });
const link = { key: 'm1~m2', a: 'm1', b: 'm2' };
const targets = {
  spots: new Map([
    ['m1', at(0, 0)],
    ['m2', at(200, 0)],
  ]),
  links: [link],
  center: at(100, 0),
};

test.each([
  [dragAcross(targets, at(100, -2), at(100, 2)), null],
  [dragAcross(targets, at(100, -50), at(100, -10)), 'Drag across a link to cut it'],
  [dragAcross(targets, at(100, -50), at(100, 50)), 'Cut the link between 1 and 2'],
  [dragAlong(targets, link, at(100, 0), at(110, 90)), 'Drag toward a member to cut the link in that direction'],
  [dragAlong(targets, link, at(100, 0), at(130, 0)), 'Cut towards 2'],
  [dragAlong(targets, link, at(100, 0), at(70, 0)), 'Cut towards 1'],
  [dragMember(targets, 'm1', at(0, 0), at(3, 0)), null],
  [dragMember(targets, 'm1', at(0, 0), at(70, 0)), 'Pull m1 outward for a network partition'],
  [dragMember(targets, 'm1', at(0, 0), at(-70, 0)), 'Cut m1 off from the other members'],
])('the drag %j has the hint %s', (drag, hint) => {
  expect(drag && dragHint(drag, [link])).toBe(hint);
});
