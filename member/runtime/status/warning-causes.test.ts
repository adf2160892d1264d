import { expect, test } from 'vitest';
import { finding } from '../../health/warnings/warning.ts';
import { withCauses } from './warning-causes.ts';

test('the advice on missing data names refused logins first, and nothing else about it changes', () => {
  const noData = finding('no-data', ['t'], 'the task t gets no data');
  const refused = finding('write-logins-refused', [], 'writes were refused because of their login: no valid login');

  expect(withCauses([noData, refused], { tasks: [], handlers: () => [], influxCauses: undefined })).toEqual([
    {
      ...noData,
      remedy:
        'In the last five minutes, writes were refused because of their login: no valid login. Correct that first. ' +
        "If it is not the cause: Check the writers, and InfluxDB's subscriptions.",
    },
    refused,
  ]);
});
