import { expect, test } from 'vitest';
import { dataStatus, dataTitle } from './data-card-texts.ts';

const data = {
  state: 'running',
  kind: 'generator',
  title: 'Six sample hosts',
  hosts: [],
  writing: [{ from: 0, until: null }],
  pointsPerSecond: 20,
};
const member = (process, isDataCut = false) => ({ process, faults: { isDataCut } });
const hot = (host) => ({ host, incident: 'hot' });

test.each([
  [{}, 'Six sample hosts'],
  [{ own: { measurements: 2 } }, '2 measurements'],
  [{ hosts: [hot('a'), hot('b')] }, '2 hosts changed'],
])('the title for %j', (changed, title) => {
  expect(dataTitle({ ...data, ...changed })).toBe(title);
});

test.each([
  [{}, {}, '20 points/s'],
  [{ own: { pointsPerSecond: 5 } }, {}, '25 points/s'],
  [{ state: 'failed' }, {}, 'failed'],
  [{ kind: 'none' }, {}, 'no data'],
  [{}, { members: [member('crashed')] }, 'unread'],
  [{}, { members: [member('running'), member('running', true)] }, 'to 1 of 2'],
  [{}, { sideCount: 2 }, 'to both sides'],
  [{}, { sideCount: 3 }, 'to all three sides'],
])('the status for %j and %j', (changed, readers, status) => {
  expect(dataStatus({ ...data, ...changed }, { members: [member('running')], sideCount: 0, ...readers })).toBe(status);
});
