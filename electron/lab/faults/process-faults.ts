import type { Result } from '../../../member/base/errors/result.ts';
import { showFaults, type LabContext } from '../lab-context.ts';
import type { ProcessFault } from './fault-registry.ts';

/** Crashes, freezes or stops a process. The fault is recorded once it has taken effect. */
export async function causeFault(
  context: LabContext,
  name: string,
  fault: ProcessFault,
): Promise<Result<void, string>> {
  const { supervisor, faults } = context;
  const causes = {
    crash: () => supervisor.crash(name),
    freeze: () => supervisor.freeze(name),
    stop: () => supervisor.stop(name, { byFault: true }),
  };

  const done = await causes[fault]();
  if (!done.ok) return done;

  faults.processFault(name, fault, Date.now());
  showFaults(context);
  return done;
}
