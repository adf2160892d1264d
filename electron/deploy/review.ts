/** Prepares changes for the user to review, and checks that a rollout applies exactly what was reviewed. */
import { createHmac, randomBytes } from 'node:crypto';
import { placeholder } from '../../member/base/secrets/find-secrets.ts';
import { hideSecrets } from '../../member/base/secrets/hide-secrets.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { isSameName, type RolloutChange } from '../contract/connections.ts';
import type { RequestInput } from '../contract/requests.ts';
import { hiddenIn, type Change } from './change.ts';
import { redactDefinition, isTask, loadFolderFile, reviewText } from './definition.ts';
import type { TaskDefinition } from './server/definitions.ts';
import { stepRequests, stepRisk } from './write/requests.ts';

/**
 * A change's fingerprint is a hash of data that includes secrets. Without this random key, somebody could guess a
 * password and check the guess against the fingerprint.
 */
const key = randomBytes(32);

function fingerprintOf({ steps, checks }: Change): string {
  // Alerts open and end all the time, and are looked at again after the rollout.
  const notes = checks.filter(({ of, result }) => result === 'note' && of !== 'alerts');

  // What a trial says quotes the latest points, so only its outcome must stay the same.
  const lasting = notes.map((note) => (note.of === 'data' ? { ...note, text: '' } : note));

  return createHmac('sha256', key)
    .update(JSON.stringify([steps, lasting]))
    .digest('hex');
}

/** Turns a change into what the user reviews. The result has no secrets. */
export function shownChange(change: Change): RolloutChange {
  const { steps, authored: _authored, shared: _shared, unhandledTopics: _topics, ...shown } = change;
  const { had = null, wanted = null } = steps[0] ?? {};

  const versions = isTask(had) && isTask(wanted) ? { before: shownVersion(had), after: shownVersion(wanted) } : null;
  const risk = steps.map(stepRisk).find((candidate) => candidate !== null) ?? null;

  const mayBeLoaded = change.checks.some(({ of }) => of === 'load');
  const loadFile = wanted !== null && mayBeLoaded ? loadFolderFile(wanted) : null;

  const secrets = steps.flatMap((step) => hiddenIn(step).texts);
  const checks = change.checks.map((check) =>
    check.of === 'merge' ? check : { ...check, text: hideSecrets(check.text, secrets, placeholder) },
  );

  return { ...shown, checks, diffs: groupDiffs(change), versions, risk, loadFile, fingerprint: fingerprintOf(change) };
}

function shownVersion(task: TaskDefinition) {
  const { script, dbrps, vars } = redactDefinition(task);
  return { script, dbrps, vars };
}

/** One diff for each group of members whose old and new texts are the same. */
function groupDiffs({ steps, needs }: Change): RolloutChange['diffs'] {
  const stopsFirst = needs.some(({ kind }) => kind === 'template');
  const diffs: RolloutChange['diffs'] = [];

  for (const step of steps) {
    const before = reviewText(step.had);
    const after = reviewText(step.wanted);

    const same = diffs.find((diff) => diff.before === before && diff.after === after);
    if (same !== undefined) {
      same.members.push(step.member);
      continue;
    }

    const commands = stepRequests(step, stopsFirst).flatMap((request) => request.commands.map((words) => [...words]));
    diffs.push({ members: [step.member], before, after, commands });
  }

  return diffs;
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
