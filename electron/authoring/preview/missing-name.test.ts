import { expect, test } from 'vitest';
import { preview } from './preview.ts';

test.for([
  ['where(lambda: "gone" > 1)', 'gone'],
  ['where(lambda: "v" > 0 AND float("gone") / 2.0 > 1.0)', 'gone'],
  ['alert().crit(lambda: !"gone")', 'gone'],
  [`eval(lambda: if("v" > 0, "gone", 1.0)).as('x')`, 'gone'],
  [`eval(lambda: "v").as('x').keep('gone')`, 'gone'],
  [`mean('gone')`, 'gone'],
  [`derivative('gone')`, 'gone'],
  [`changeDetect('gone')`, 'gone'],
  ['where(lambda: isPresent("gone") OR "v" + "text" > 1)', undefined],
  ['where(lambda: if("v" < 0, "gone", 1) + int("text") > 1)', undefined],
])('the error of %s names the missing field', ([node, missing]) => {
  const place = { db: 'd', rp: 'r' };
  const writes = [{ place, points: 'm v=1,text="is missing value" 1\nm v=2,text="missing" 2' }];
  const { nodes } = preview(
    { script: `stream|from()|${node}`, type: null, wallNs: 0n, dbrps: [place], writes },
    () => 0,
  );
  expect(nodes.filter(({ errors }) => errors > 0).map((one) => one.missing)).toEqual([missing]);
});
