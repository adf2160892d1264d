/**
 * The names of script topics (rule D13). Between members, one is `script:TASK:NODE:HANDLERS`, with two hashes. The second
 * covers the handlers' secrets, so it would confirm a guessed password, and no answer, link or log has it. Everybody
 * sees `script:TASK`, which stands for all script topics of that task.
 */

export const sharingOption = '[alert] share-script-handlers = true';

/** The default of `per-member-handlers`. Each member has its own disk, so each writes its own log. */
export const perMemberKinds: readonly string[] = ['log'];

const wholeName = /^script:[^:]+:[0-9a-f]{8}:[0-9a-f]{8}$/;
/** With its colon. */
const hashLength = 9;

/** False for the name that people see. */
export function isScriptTopic(topic: string): boolean {
  return topic.startsWith('script:') && wholeName.test(topic);
}

export function shownTopic(topic: string): string {
  return isScriptTopic(topic) ? topic.slice(0, -2 * hashLength) : topic;
}

/** For keys that people can read, and that must tell a task's alert nodes apart. */
export function withoutHandlersHash(topic: string): string {
  return isScriptTopic(topic) ? topic.slice(0, -hashLength) : topic;
}

/** The topic that holds the handlers in an alert node's script. In a replay, `taskMaster` is the replay's ID. */
export function inlineTopicName(task: string, node: string, taskMaster = 'main'): string {
  return `${taskMaster}:${task}:${node}`;
}

/** The task whose script has the handlers of `main:TASK:NODE` or `script:TASK`. */
export function taskOfTopic(shown: string): string | undefined {
  const [, own, shared] = /^(?:main:(.+):alert\d+|script:([^:]+))$/.exec(shown) ?? [];
  return own ?? shared;
}
