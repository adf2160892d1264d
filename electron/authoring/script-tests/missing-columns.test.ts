import { expect, test } from 'vitest';
import { definePipeline } from '../../../member/pipeline/define.ts';
import { missingNames } from './missing-columns.ts';

test.each([
  ["|httpPost('http://receiver.test/')", ['idle']],
  ["|httpOut('last')", ['idle']],
  ['|barrier().idle(5m)', ['idle']],
  ["|httpPost('http://receiver.test/').codeField('idle')", []],
  ["|default().field('idle', 0.0)", []],
])('below %s, the data lacks %j', (node, names) => {
  const defined = definePipeline(`stream|from()${node}|alert().crit(lambda: "idle" < 10)`);

  expect(defined.ok && missingNames(defined.value.nodes, 'cpu user=1')).toEqual(names);
});
