import type { Result } from '../../../member/base/errors/result.ts';
import { memberConfig } from './member-config.ts';
import type { Plan, PlanOptions } from './plan.ts';
import { planOnFreePorts } from './port-probe.ts';

/**
 * Returns a plan that uses free ports. Also checks, before any file is written, that each member's configuration is
 * valid.
 */
export async function makeValidPlan(options: PlanOptions, saved: Plan | null): Promise<Result<Plan, string>> {
  const plan = await planOnFreePorts(options, saved);
  if (!plan.ok) return plan;

  for (const member of plan.value.members) {
    const config = memberConfig(plan.value, member);
    if (!config.ok) return config;
  }
  return plan;
}
