/**
 * Keeps a change from acting on a version of a rule that it has not seen. Somebody may define another one while the
 * user is asked, or before a retry, *Finish* or *Undo*. Versions are known by short digests, so that they can be stored.
 */
import { createHash } from 'node:crypto';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import type { RuleFailure, RuleHandler, RuleIntent, SeenVersions } from '../../contract/rule-change.ts';
import { handlerIdOf, renamedHandler } from '../../contract/rule-handler.ts';
import { isHandler, isTask, withSortedKeys, type Definition } from '../definition.ts';
import { fetchDefinition } from '../write/writer.ts';
import { fetchHandlers } from './handler-stages.ts';
import type { RuleCluster } from './rule-run.ts';
import { fetchTask } from './task-stages.ts';

/** A part of the rule, as one member has it now. */
interface Part {
  readonly member: string;
  /** Such as `the handler rule-cpu`. */
  readonly name: string;
  readonly digest: string;
  /** The digest of what the change makes of this part. */
  readonly successor?: string;
  /** True if a save may have left it so. A member stores a task in another form than it was sent in. */
  readonly mayBeSaved?: boolean;
}

export interface PresentVersions {
  readonly parts: readonly Part[];
  readonly read: readonly string[];
  readonly unread: readonly RuleFailure[];
}

/** Reads the definitions that this intent may change or delete. */
export async function fetchVersions(cluster: RuleCluster, intent: RuleIntent): Promise<PresentVersions> {
  const answers = await Promise.all(
    intent.members.map(async (member) => ({ member, parts: await fetchParts(cluster, member, intent) })),
  );

  return {
    parts: answers.flatMap(({ parts }) => (parts.ok ? parts.value : [])),
    read: answers.flatMap(({ member, parts }) => (parts.ok ? member : [])),
    unread: answers.flatMap(({ member, parts }) => (parts.ok ? [] : { member, message: parts.error })),
  };
}

/** What the intent has seen, together with the present versions and those that it writes itself. */
export function withVersions(intent: RuleIntent, { parts, read }: PresentVersions): SeenVersions {
  const { members = [], digests = [] } = intent.seen ?? {};
  const present = parts.flatMap(({ digest, successor = digest }) => [digest, successor]);
  const written = intent.kind === 'save' && intent.newHandler !== undefined ? [digestOf(intent.newHandler)] : [];

  return { members: [...new Set([...members, ...read])], digests: [...new Set([...digests, ...present, ...written])] };
}

/** What the undo of a deletion may find. Anything else has been defined since. */
export function onlyVersions(members: readonly string[], definitions: readonly Definition[]): SeenVersions {
  return { members, digests: definitions.map(digestOf) };
}

/** Names what somebody else has changed. `hasWritten` is true if the change may have saved the task by now. */
export function findUnseen(
  { parts }: PresentVersions,
  { members, digests }: SeenVersions,
  hasWritten: boolean,
): RuleFailure | null {
  const isUnseen = ({ member, digest, mayBeSaved = false }: Part): boolean =>
    members.includes(member) && !digests.includes(digest) && !(hasWritten && mayBeSaved);

  const unseen = parts.find(isUnseen);
  if (unseen === undefined) return null;
  return { member: null, message: `Somebody else has changed ${unseen.name} meanwhile`, isOutdated: true };
}

type Parts = Result<readonly Part[], string>;

async function fetchParts(cluster: RuleCluster, member: string, intent: RuleIntent): Promise<Parts> {
  if (isOfTemplate(intent)) return fetchTemplateParts(cluster, member, intent);

  const tasks = intent.kind === 'readdress' ? ok([]) : await fetchTaskParts(cluster, member, intent);
  if (!tasks.ok) return tasks;

  const topics = handlerTopics(intent).filter((topic) => taskOfTopic(topic) === undefined);
  const inTopics = await fetchHandlers(cluster, topics, [member]);
  if (!inTopics.ok) return err(inTopics.error.message);

  const handlers = inTopics.value.map(({ handler }) => handler).filter((handler) => isAffected(handler, intent));
  const parts = handlers.map((handler): Part => {
    const isRenamed = intent.kind === 'rename' && handler.id === handlerIdOf(intent.id);
    const successor = isRenamed ? renamedHandler(handler, intent.id, intent.newName) : handler;
    return { member, name: `the handler ${handler.id}`, digest: digestOf(handler), successor: digestOf(successor) };
  });
  return ok([...tasks.value, ...parts]);
}

async function fetchTaskParts(cluster: RuleCluster, member: string, intent: RuleIntent): Promise<Parts> {
  const parts: Part[] = [];

  for (const id of intent.kind === 'rename' ? [intent.id, intent.newName] : [intent.id]) {
    const held = await fetchTask(cluster.api(member), id);
    if (!held.ok) return held;

    const part = { member, name: `the task ${id}` };
    if (held.value === null) {
      // A save would bring a deleted task back. On an original, it may have deleted the task itself.
      if (intent.kind === 'save') parts.push({ ...part, digest: hash([member]), mayBeSaved: true });
      continue;
    }

    const { task, created } = held.value;
    parts.push({ ...part, digest: digestOf(task), mayBeSaved: isSavedBy(intent, task.script, task['template-id']) });

    // A task that is defined again after its deletion is another one, even with the same script.
    const isRemoved = id === intent.id && (intent.kind === 'delete' || intent.kind === 'rename');
    if (isRemoved) parts.push({ ...part, digest: hash([member, created]) });
  }
  return ok(parts);
}

async function fetchTemplateParts(cluster: RuleCluster, member: string, intent: RuleIntent): Promise<Parts> {
  const { id } = intent;
  const held = await fetchDefinition(cluster.api(member), { kind: 'template', id, topic: null });
  if (!held.ok) return err(held.error.text);
  if (held.value === null || isHandler(held.value)) return ok([]);

  const mayBeSaved = isSavedBy(intent, held.value.script, '');
  return ok([{ member, name: `the template ${id}`, digest: digestOf(held.value), mayBeSaved }]);
}

function isSavedBy(intent: RuleIntent, script: string, templateId: string): boolean {
  if (intent.kind !== 'save') return false;

  const { content } = intent;
  const hasTemplate = content.isTemplate !== true && content.templateId !== '';
  return hasTemplate ? templateId === content.templateId : script === content.script;
}

function isOfTemplate(intent: RuleIntent): boolean {
  if (intent.kind === 'save') return intent.content.isTemplate === true;
  if (intent.kind === 'restore') return intent.definitions.some(({ definition }) => !isTask(definition));
  return intent.kind === 'delete-template';
}

function handlerTopics(intent: RuleIntent): readonly string[] {
  if (intent.kind === 'save') return [intent.oldHandler, intent.newHandler].flatMap((handler) => handler?.topic ?? []);
  if (intent.kind === 'readdress') return [intent.oldHandler.topic];
  if (intent.kind === 'restore') return intent.handlers.map(({ handler }) => handler.topic);
  return intent.kind !== 'disable' && 'topics' in intent ? intent.topics : [];
}

function isAffected(handler: RuleHandler, intent: RuleIntent): boolean {
  if (intent.kind === 'readdress') return handler.id === intent.id;
  if (intent.kind === 'rename' && handler.id === handlerIdOf(intent.newName)) return true;
  return handler.id === handlerIdOf(intent.id);
}

/** A task's digest leaves out its name and its status, which changes alter. */
function digestOf(definition: Definition): string {
  if (isHandler(definition)) return hash([definition.id, definition.kind, definition.match, definition.options ?? {}]);
  if (!isTask(definition)) return hash(definition.script);

  const { script, dbrps, vars, members = [], 'template-id': template } = definition;
  return hash([template, script, dbrps, vars, members]);
}

/** It is short, so that it can't confirm a guessed secret. */
function hash(value: unknown): string {
  return createHash('sha256').update(JSON.stringify(value, withSortedKeys)).digest('hex').slice(0, 8);
}
