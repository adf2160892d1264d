import { expect, test } from 'vitest';
import { listTopics } from '../../../member/api/routes/topics.ts';
import { stubClient } from '../../deploy/testing/stub-client.ts';
import { clusterReader } from './member-reading.ts';

test.for([
  [502, true],
  [403, false],
])('a read that gets status %i is retried: %s', async ([status, isRetried]) => {
  const answers = [status, { topics: [] }];
  const api = stubClient(() => answers.shift());
  const read = clusterReader({ endpoint: () => ({ api }) });

  expect((await read('a', listTopics)).ok).toBe(isRetried);
});
