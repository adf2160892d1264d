/** The routes about a member's load (http-api.md#cluster). Each `cpu` is a share of one core. */
import { z } from 'zod';
import { loadHistoryPath, taskCostsPath } from '../paths.ts';
import { read } from './route.ts';

/** The rates are averages up to `time`. A member knows all figures; the app's own record of an original has gaps. */
const loadSample = z.object({
  time: z.string(),
  'points-per-second': z.number().nullable(),
  cpu: z.number().nullable(),
  'memory-bytes': z.number().nullable(),
  'waiting-alerts': z.number().nullable(),
});

/** Both lists begin with the oldest. */
export const loadHistory = z.object({
  samples: z.array(loadSample).readonly(),
  starts: z.array(z.string()).readonly(),
});

export const taskCosts = z.object({ tasks: z.array(z.object({ id: z.string(), cpu: z.number() })) });

export const getLoadHistory = read(loadHistoryPath, loadHistory);
export const getTaskCosts = read(taskCostsPath, taskCosts);

export type LoadSample = z.infer<typeof loadSample>;
export type LoadHistory = z.infer<typeof loadHistory>;
export type TaskCosts = z.infer<typeof taskCosts>;
