/** The silences of a rule's change: the copies for a new name, and the one that keeps a rule quiet while it is deleted. */
import { createSilence, endSilence, listSilences } from '../../../member/api/routes/alerts.ts';
import type { SilenceRequest, SilenceView } from '../../../member/api/silences.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import type { RuleFailure } from '../../contract/rule-change.ts';
import { commandWords } from '../../contract/silence-command.ts';
import { failureCause } from '../server/read-failure.ts';
import { nobodyAnswers } from './alert-stages.ts';
import type { RuleCluster, Stage } from './rule-run.ts';

/** The silences that have not ended. An original has none. */
async function fetchSilences(
  cluster: RuleCluster,
  member: string,
): Promise<Result<readonly SilenceView[], RuleFailure>> {
  const list = await cluster.api(member).send(listSilences);
  if (list.ok) return ok(list.value.silences.filter(({ status }) => status !== 'ended'));

  return list.error.code === 'not-found' ? ok([]) : err({ member, message: failureCause(list.error) });
}

async function addSilence(
  cluster: RuleCluster,
  member: string,
  silence: SilenceRequest,
): Promise<readonly RuleFailure[]> {
  const made = await cluster.api(member).send(createSilence(silence), { commands: [commandWords(silence)] });
  return made.ok ? [] : [{ member, message: failureCause(made.error) }];
}

/** Copies the silences that name the old task, or one of its alerts. They must be there before the new task can fire. */
export async function planSilenceCopies(
  cluster: RuleCluster,
  from: string,
  to: string,
): Promise<Result<readonly Stage[], RuleFailure>> {
  const [member] = cluster.answering();
  if (member === undefined) return err(nobodyAnswers);

  const silences = await fetchSilences(cluster, member);
  if (!silences.ok) return silences;

  const stages = renamedSilences(silences.value, from, to).map((silence): Stage => ({
    left: `A silence of ${from} may lack its copy for ${to}.`,
    commands: [{ member, words: [commandWords(silence)] }],
    canForce: true,
    run: (run) => addSilence(run.cluster, member, silence),
  }));
  return ok(stages);
}

function renamedSilences(silences: readonly SilenceView[], from: string, to: string): readonly SilenceRequest[] {
  const keyOf = ({ match, end, weekly }: SilenceView): string => JSON.stringify([match, end, weekly]);
  const existing = new Set(silences.map(keyOf));
  const rename = (text: string): string =>
    text
      .split(':')
      .map((part) => (part === from ? to : part))
      .join(':');

  return silences.flatMap((silence) => {
    const { task, id, topic } = silence.match;
    const match = {
      ...silence.match,
      task: rename(task),
      id: rename(id),
      topic: taskOfTopic(topic) === from ? rename(topic) : topic,
    };
    if (existing.has(keyOf({ ...silence, match }))) return [];

    const { start, end, weekly, reason, author, status } = silence;
    return {
      match,
      reason,
      author,
      start: status === 'active' ? undefined : start,
      end: end ?? undefined,
      weekly: weekly ?? undefined,
    };
  });
}

const pollMs = 250;
/** A member that has not heard of a silence by then has not joined the others, and gets its own. */
const spreadLimitMs = 3_000;

interface QuietStages {
  readonly begin: Stage;
  readonly end: Stage;
}

/**
 * Keeps a running task from raising its cleared alerts again. If the app quits meanwhile, the silence expires, and a
 * fault that lasts pages again.
 */
export function quietStages(task: string, members: readonly string[]): QuietStages {
  const silence = { match: { task }, for: '2m', reason: `${task} is being deleted.`, author: 'Kapacitor Lab' };
  const isOurs = ({ match, reason }: SilenceView): boolean => match.task === task && reason === silence.reason;

  const begin: Stage['run'] = async ({ cluster }) => {
    const { now, wait } = cluster.clock;
    const [first = '', ...others] = members;

    // The silence of an earlier attempt may expire too soon, so only a new one counts.
    const earlier = await fetchSilences(cluster, first);
    if (!earlier.ok) return [earlier.error];
    const isNew = (view: SilenceView): boolean => isOurs(view) && !earlier.value.some(({ id }) => id === view.id);

    const failures = [...(await addSilence(cluster, first, silence))];
    const deadline = now() + spreadLimitMs;

    for (const member of others) {
      while (failures.length === 0) {
        const listed = await fetchSilences(cluster, member);
        if (!listed.ok) return [listed.error];
        if (listed.value.some(isNew)) break;

        if (now() >= deadline) failures.push(...(await addSilence(cluster, member, silence)));
        await wait(pollMs);
      }
    }
    return failures;
  };

  const end: Stage['run'] = async ({ cluster }) => {
    const failures: RuleFailure[] = [];

    for (const member of members) {
      const listed = await fetchSilences(cluster, member);
      if (!listed.ok) failures.push(listed.error);

      for (const { id } of listed.ok ? listed.value.filter(isOurs) : []) {
        const ended = await cluster.api(member).send(endSilence(id), { commands: [['silence', 'end', id]] });
        if (!ended.ok) failures.push({ member, message: failureCause(ended.error) });
      }
    }
    return failures;
  };

  const left = `${task} may stay silenced for two minutes.`;
  const commands = members
    .slice(0, 1)
    .map((member) => ({ member, words: [commandWords(silence)], when: 'end' as const }));
  return {
    begin: { left: `${task} has not been deleted.`, commands, canForce: true, run: begin },
    end: { left, commands: [], needs: 'nothing', run: end },
  };
}
