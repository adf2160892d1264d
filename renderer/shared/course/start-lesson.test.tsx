import { expect, test } from 'vitest';
import { aHost } from '../../../electron/contract/testing/states.ts';
import { suits } from './start-lesson.ts';

test('a lab whose members share their tasks suits no lesson', () => {
  const host = aHost();
  const sharing = { ...host, lab: { ...host.lab, plan: { ...host.lab.plan, sharesTasks: true } } };
  expect([host, sharing].map((one) => suits(one, { name: 'inline', members: 3 }))).toEqual([true, false]);
});
