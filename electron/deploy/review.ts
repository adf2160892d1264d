/** Prepares changes for the user to review, and checks that a rollout applies exactly what was reviewed. */
import { createHmac, randomBytes } from 'node:crypto';
import { hideSecrets } from '../../member/base/hide-secrets.ts';
import { err, ok, type Result } from '../../member/base/result.ts';
import { isSameName, type RolloutChange } from '../contract/connections.ts';
import type { RequestInput } from '../contract/requests.ts';
import type { TaskDefinition } from './server/definitions.ts';
import { redactDefinition, isTask, loadFolderFile, reviewText } from './definition.ts';
import { hiddenIn, type Change } from './change.ts';
import { placeholder } from '../../member/base/find-secrets.ts';
import { stepRequests, stepRisk } from './write/requests.ts';

/**
 * A change's fingerprint is a hash of data that includes secrets. Without this random key, somebody could guess a
 * password and check the guess against the fingerprint.
 */
const key = randomBytes(32);

function fingerprintOf({ steps, checks }: Change): string {
  // Alerts open and end all the time, and are looked at again after the rollout.
  const notes = checks.filter(({ of, result }) => result === 'note' && of !== 'alerts');
  return createHmac('sha256', key)
    .update(JSON.stringify([steps, notes]))
    .digest('hex');
}

export function shownChange(change: Change): RolloutChange {
  const { steps, own: _own, shared: _shared, ...shown } = change;
  const diffs: RolloutChange['diffs'] = [];
  const stopsFirst = change.needs.some(({ kind }) => kind === 'template');
  for (const step of steps) {
    const { member, had, wanted } = step;
    const [before, after] = [reviewText(had), reviewText(wanted)];
    const same = diffs.find((diff) => diff.before === before && diff.after === after);
    const commands = stepRequests(step, stopsFirst).map(({ command }) => [...command]);
    if (same === undefined) diffs.push({ members: [member], before, after, commands });
    else same.members.push(member);
  }
  const { had = null, wanted = null } = steps[0] ?? {};
  const version = ({ script, dbrps, vars }: TaskDefinition) => ({ script, dbrps, vars });
  const versions =
    isTask(had) && isTask(wanted)
      ? { before: version(redactDefinition(had)), after: version(redactDefinition(wanted)) }
      : null;
  const risk = steps.map(stepRisk).find((one) => one !== null) ?? null;
  const loadFile = wanted !== null && change.checks.some(({ of }) => of === 'load') ? loadFolderFile(wanted) : null;
  const secrets = steps.flatMap((step) => hiddenIn(step).texts);
  const checks = change.checks.map((check) =>
    check.of === 'merge' ? check : { ...check, text: hideSecrets(check.text, secrets, placeholder) },
  );
  return { ...shown, checks, diffs, versions, risk, loadFile, fingerprint: fingerprintOf(change) };
}

/**
 * Finds the `items` that the user reviewed among the freshly computed `changes`. Returns an error if one has changed
 * since the review, fails a check, or depends on an item that was not selected.
 */
export function reviewedChanges(
  changes: readonly Change[],
  items: RequestInput<'rollout.start'>['items'],
): Result<readonly Change[], string> {
  for (const item of items) {
    const change = changes.find((one) => isSameName(one, item));
    if (change === undefined || fingerprintOf(change) !== item.fingerprint)
      return err(`${item.id} has changed in the lab or the cluster since you compared them; compare again`);
    const problem = change.checks.find(({ result }) => result === 'error');
    if (problem !== undefined) return err(`${item.id}: ${problem.text}`);
    const missing = change.needs.find((name) => !items.some((one) => isSameName(one, name)));
    if (missing !== undefined)
      return err(`${item.id} can only be rolled out with the ${missing.kind} ${missing.id}; choose both`);
  }
  return ok(changes.filter((change) => items.some((item) => isSameName(item, change))));
}
