import { expect, test } from 'vitest';
import { compareWithHead, isBehindHead, mayJudgeAgain } from './head-position.ts';

const [OK, WARN, CRIT] = [0, 2, 3];
/** It has published WARNING in the place 10, and has had data up to 20. */
const node = { level: WARN, sent: WARN, sentNs: 10n, placeNs: 20n, passedNs: 0n, isFlapping: false, isLagging: false };
const nodeWith = (unusual) => ({ ...node, ...unusual });
const at = ([level, placeNs]) => ({ level, placeNs });

test.for([
  // the head, the evaluation, what is unusual about the node, the position
  ['lies between its last event and the evaluation', [CRIT, 15n], [OK, 21n], {}, 'reached'],
  ['has the same place and a lower level', [OK, 21n], [CRIT, 21n], {}, 'reached'],
  ['has the same place and a higher level', [CRIT, 21n], [OK, 21n], {}, 'disputed'],
  ['is ahead, with another level', [CRIT, 30n], [OK, 21n], {}, 'disputed'],
  ['is ahead, with the same level', [OK, 30n], [OK, 21n], {}, 'apart'],
  ['is older than its last event', [OK, 5n], [WARN, 21n], {}, 'disputed'],
  ['has been overtaken before', [CRIT, 30n], [OK, 21n], { passedNs: 30n }, 'apart'],
  ['is ahead of a node that flaps', [CRIT, 30n], [OK, 21n], { isFlapping: true }, 'apart'],
])('a head that %s', ([, head, computed, unusual, position]) => {
  expect(compareWithHead(nodeWith(unusual), { ...at(computed), isSwapped: false }, at(head))).toBe(position);
});

test.for([
  ['after everything', [OK, 31n], {}, false],
  ['before its own data', [CRIT, 15n], {}, true],
  ['before a head with another level', [OK, 25n], {}, true],
  ['before a head with its level', [CRIT, 25n], {}, false],
  ['that the others have denied', [OK, 25n], { isLagging: true }, false],
])('a change %s', ([, computed, unusual, isBehind]) => {
  expect(isBehindHead(nodeWith(unusual), at(computed), at([CRIT, 30n]))).toBe(isBehind);
});

test.for([
  ['lower head', [OK, 30n], true],
  ['higher head whose data it has had', [CRIT, 20n], true],
  ['higher head whose data it has not had', [CRIT, 30n], false],
  ['head before it', [OK, 15n], false],
])('the last evaluation, against a %s', ([, head, isJudged]) => {
  expect(mayJudgeAgain(node, { level: WARN, timeNs: 18n }, at(head))).toBe(isJudged);
});
