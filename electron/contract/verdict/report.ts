/** What a member has reported about itself. Times are by this computer's clock. Null is what a surveyed server doesn't say. */
import { z } from 'zod';
import { memberReport, warningRecord } from '../../../member/api/member-report.ts';
import { impacts } from '../../../member/health/warnings/warning-kind.ts';

const reportedWarning = z.object({
  code: z.string(),
  subjects: z.array(z.string()),
  /** True if it has more subjects than are listed. */
  hasMore: z.boolean(),
  summary: z.string(),
  detail: z.string(),
  since: z.number().nullable(),
  impact: z.enum(impacts),
  effect: z.string(),
  remedy: z.string(),
  facts: warningRecord.shape.facts,
  explainedBy: warningRecord.shape['explained-by'],
});

export const shownReport = z.object({
  startedAt: z.number().nullable(),
  isReady: z.boolean().nullable(),
  /** When a point has last reached a task with alerts. Also null if no point has come since the start. */
  lastPointAt: z.number().nullable(),
  cpu: z.number().nullable(),
  memoryBytes: z.number().nullable(),
  tasks: memberReport.shape.tasks.nullable(),
  warnings: z.array(reportedWarning),
  /** How many more warnings the member has than it lists. */
  unlisted: z.number(),
});

export type ReportedWarning = z.infer<typeof reportedWarning>;
export type ShownReport = z.infer<typeof shownReport>;
