/** Answers a rule's view from the sample data, with the core that the host's program uses. */
import type { ViewAnswer } from '../../member/base/rules/rule-view.ts';
import { seeSample } from '../../electron/authoring/rule-view/see-sample.ts';
import { defaultPlace } from '../../member/pipeline/task-types.ts';
import { sampleWrites } from './sample-writes.ts';
import type { ViewJob } from '../../electron/contract/jobs/rule-view.ts';

/** A longer range would only slow the tests down. */
const seconds = 300;

export function sampleView(job: ViewJob): ViewAnswer {
  const writes = sampleWrites(job.toMs, seconds);
  const sample = {
    writes: [{ place: defaultPlace, points: writes.map(({ lines }) => lines).join('') }],
    wallNs: BigInt(job.toMs) * 1_000_000n,
  };
  return seeSample(job, sample, () => 0, { fromMs: job.toMs - seconds * 1_000, toMs: job.toMs });
}
