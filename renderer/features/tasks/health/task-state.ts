/** A task's state in a few words, for its row and its page. */
import { Check, CircleAlert, CircleHelp, CirclePause, CircleX } from 'lucide-react';
import { useMemo } from 'react';
import { severity, type Firing } from '../../../../member/api/firing-account.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import { useFiring } from '../../../shared/alerts/use-firing.ts';
import { figure, listed } from '../../../state/selectors/words.ts';
import { alertSubject } from '../../../../member/health/routes/consequences.ts';
import { isProblem, isSevere, needsAttention, problems, type Diagnosis } from './diagnosis.ts';
import type { HealthRow } from './health-rows.ts';

/** The icon and the colour for a task's worst diagnosis. */
export function lookOf(diagnosis: Diagnosis) {
  if (needsAttention(diagnosis))
    return isSevere(diagnosis) ? { icon: CircleX, ink: 'text-dead' } : { icon: CircleAlert, ink: 'text-suspect' };
  if (diagnosis.kind === 'well') return { icon: Check, ink: 'text-alive' };
  return { icon: diagnosis.kind === 'disabled' ? CirclePause : CircleHelp, ink: 'text-ink-2' };
}

/** The icon and the colour beside `stateLabel`. */
export function stateLook({ diagnoses: [diagnosis], mayBeFiring }: HealthRow) {
  return diagnosis.kind === 'well' && mayBeFiring ? { icon: CircleHelp, ink: 'text-suspect' } : lookOf(diagnosis);
}

/** True if all open alerts have been read, and each names its task. A task for which none is listed then has none. */
export function useKnowsAllAlerts(): boolean {
  const { isWhole, alerts } = useFiring();
  return useMemo(() => isWhole && alerts?.every(({ task }) => task !== undefined) === true, [alerts, isWhole]);
}

/** The state to show for a task that has a problem, or for which no open alert is listed. */
export function stateLabel(
  { diagnoses: [{ kind }], firing, mayBeFiring, facts }: HealthRow,
  knowsAllAlerts: boolean,
): string {
  // The label names the measurements, because other points may be arriving all the while.
  if (kind === 'waiting' && facts.measurements.length > 0) return `Waiting for ${listed(facts.measurements)}`;
  if (isProblem(kind)) return problems[kind];
  if (kind === 'unknown') return 'Unknown';
  if (kind === 'disabled') return 'Disabled';
  if (mayBeFiring) return 'May be firing';

  // `OK` promises that the task has no open alert. `firing` lists those, and is null while they are unknown.
  const canAlert = facts.topics.length > 0 || facts.hasHandlers;
  const areAlertsKnown = firing !== null && knowsAllAlerts;
  return canAlert && areAlertsKnown ? 'OK' : 'Running';
}

/** An alert node with both a topic and a handler lists each alert twice. Here it appears once. */
export function worstFirst(alerts: readonly Firing[]): readonly Firing[] {
  const byId = grouped(
    alerts.toSorted((a, b) => severity[b.level] - severity[a.level]),
    ({ id }) => id,
  );
  return [...byId.values()].flatMap(([first]) => first ?? []);
}

/** Such as `db-02 and 2 more`. */
export function subjectsText(alerts: readonly Firing[]): string {
  const [worst, ...others] = worstFirst(alerts);
  if (worst === undefined) return '';
  return others.length === 0 ? alertSubject(worst) : `${alertSubject(worst)} and ${figure(others.length)} more`;
}
