import { expect, test } from 'vitest';
import { toShownReport } from './member-reports.ts';

test('reads the sentences of 0.5.0, and takes one that it does not know for a risk', () => {
  const warnings = [
    'handler "pager" of topic "infra" has given up on 2 events; last error: s3cr3t',
    'the HTTPS certificate expires soon: it is valid until May',
    'something new has happened',
  ];
  const report = toShownReport({ warnings, isReady: false }, null, 0);
  expect([report.tasks, report.startedAt]).toEqual([null, null]);
  expect(report.warnings.map(({ impact, summary }) => `${impact}: ${summary}`)).toEqual([
    'stops: handler "pager" of topic "infra" has given up on 2 events',
    'none: the HTTPS certificate expires soon',
    'risks: something new has happened',
    'risks: this member is not ready yet',
  ]);
});
