/** Reads the parts of the configuration that apply to all tasks. */
import { ok, type Result } from '../base/errors/result.ts';
import { udfFunctions, type MemberConfig } from '../config/config.ts';
import type { DeadmanSettings } from '../pipeline/task-types.ts';
import type { Log } from '../io/log/log.ts';
import { systemClock } from '../io/clock/system-clock.ts';
import { UdfService } from '../io/udf/udf-service.ts';

export function deadmanOf({ deadman }: MemberConfig): DeadmanSettings {
  return {
    isGlobal: deadman.global,
    threshold: deadman.threshold,
    intervalNs: deadman.interval,
    id: deadman.id,
    message: deadman.message,
  };
}

/** Starts the service for user-defined functions (UDFs), which asks each function to describe itself. */
export async function openUdfs(config: MemberConfig, log: Log): Promise<Result<UdfService, string>> {
  const functions = udfFunctions(config);
  if (!functions.ok) return functions;
  const udfs = new UdfService({
    functions: functions.value,
    logger: log.with(['service', 'udf']),
    nowMs: systemClock.nowMs,
    wallNs: systemClock.wallNs,
  });
  const started = await udfs.start();
  if (started.ok) return ok(udfs);
  await udfs.close();
  return started;
}

/** Returns the reciprocal of `timing-sample-rate`. A result of N means that every Nth execution of a node is timed. */
export function timingInterval({ stats }: MemberConfig): number {
  const rate = stats['timing-sample-rate'];
  return rate === 0 ? 0 : Math.round(1 / rate);
}
