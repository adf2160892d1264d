/**
 * How the page changes a rule, which is its task, its handler `rule-NAME` and its open alerts. The page states an intent,
 * and the host plans it. The page then asks its questions, and the host writes. Nothing is asked in the middle.
 */
import { z } from 'zod';
import { handlerBody } from '../../member/api/routes/topics.ts';
import { taskSchema, templateSchema } from '../../member/api/routes/definitions.ts';
import { taskVersion } from '../../member/api/routes/task-past.ts';
import { dbrp, taskBody } from '../../member/api/routes/tasks.ts';
import { call, nothing } from './call.ts';
import { memberName } from './configuration.ts';

const name = z.string().min(1);
const names = z.array(name).readonly();
const members = z.array(memberName).readonly();

const ruleHandler = handlerBody.extend({ topic: name, options: z.record(z.string(), z.unknown()).nullable() });

/** What the app saves as a task or a template. */
const taskContent = z.object({
  id: name,
  /** True for a template. Only `id` and `script` then count. Changing a template also changes its tasks. */
  isTemplate: z.boolean().exactOptional(),
  /** Ignored for a task with a template. */
  script: z.string(),
  /** Empty for a task with its own script. */
  templateId: z.string(),
  /** Empty if the script has `dbrp` statements. */
  dbrps: z.array(dbrp).readonly(),
  vars: taskBody.shape.vars,
});

/** The versions of a rule that a change has seen. It leaves any other one alone. */
const seenVersions = z.object({
  /** The members that have been read. */
  members,
  digests: z.array(z.string()).readonly(),
});

const targets = z.object({
  id: name,
  /** The members that get the request for the task. If it is `isShared`, that is only one. */
  members,
  isShared: z.boolean(),
  /** The members that keep the task as it is. Its alerts and its old handler then stay too. */
  staying: members.optional(),
  /** True if an earlier attempt may have done a part. */
  isRetry: z.boolean().optional(),
  /** True if handlers go even though a receiver has refused an OK. No alert is then cleared. */
  isForced: z.boolean().optional(),
  /** True if the task goes even though its script's handlers have alerts left to send. No retry inherits this. */
  givesUpAlerts: z.boolean().optional(),
  /** The host sets it in each intent that it hands out. */
  seen: seenVersions.optional(),
  /** The members on which the task ran before an earlier attempt, which may have left it disabled. */
  enabledOn: members.optional(),
});

/** The topics in which the rule may have a handler or open alerts, including those of its script's own handlers. */
const topics = names;

const saveIntent = targets.extend({
  kind: z.literal('save'),
  content: taskContent,
  /** The status of a new task. An existing task keeps its own. */
  status: taskBody.shape.status,
  /** The saved tasks that it replaces, as the user has seen them. A template changes all that use it. */
  replaced: z
    .array(taskContent.pick({ id: true, script: true, dbrps: true, vars: true }))
    .readonly()
    .optional(),
  /** The rule's handler before and after. Both are missing if it stays as it is. */
  oldHandler: ruleHandler.optional(),
  newHandler: ruleHandler.optional(),
  /** The alerts that an earlier attempt may have cleared in a topic that the rule has left. */
  cleared: z
    .array(z.object({ topic: z.string(), id: z.string() }))
    .readonly()
    .optional(),
});

/** These intents have no script and no secret, so they may be stored. */
const plainIntents = [
  targets.extend({ kind: z.literal('rename'), newName: name, topics }),
  targets.extend({ kind: z.literal('delete'), topics }),
  targets.extend({ kind: z.literal('disable'), topics }),
  targets.extend({ kind: z.literal('enable') }),
  targets.extend({ kind: z.literal('reload') }),
  targets.extend({ kind: z.literal('delete-template') }),
] as const;

/** Undoes a deletion. Each member gets back its own version. */
const restoreIntent = targets.extend({
  kind: z.literal('restore'),
  definitions: z.array(z.object({ member: memberName, definition: z.union([taskSchema, templateSchema]) })).readonly(),
  handlers: z.array(z.object({ member: memberName, handler: ruleHandler })).readonly(),
});

/** Gives a topic's handler another address. `id` is the handler's. */
const readdressIntent = targets.extend({
  kind: z.literal('readdress'),
  oldHandler: ruleHandler,
  newHandler: ruleHandler,
});

export const plainIntent = z.discriminatedUnion('kind', plainIntents);
const ruleIntent = z.discriminatedUnion('kind', [saveIntent, restoreIntent, readdressIntent, ...plainIntents]);

const ruleAlert = z.object({
  topic: z.string(),
  id: z.string(),
  level: z.enum(['INFO', 'WARNING', 'CRITICAL']),
  /** An original says none of these. */
  since: z.string().optional(),
  task: z.string().optional(),
  tags: z.record(z.string(), z.string()).optional(),
  /** Set if a task that is not being changed has this ID open too. A clear must then name each of these tasks. */
  ownTasks: z.array(z.string()).optional(),
  /** True if it is silenced or acknowledged. */
  isQuiet: z.boolean().optional(),
  /** The members that list it. */
  members,
  /** False on an original, where the same request would wipe the whole topic, and if it vanishes with its task. */
  canClear: z.boolean(),
  /** For a save: why it leaves the alert behind, and whether that is certain. */
  reason: z.object({ why: z.string(), isCertain: z.boolean() }).optional(),
});

/** A request that has failed, or a handler that has not delivered. */
const ruleFailure = z.object({
  member: memberName.nullable(),
  message: z.string(),
  /** True if a handler may still have alerts to send. */
  isWaiting: z.boolean().optional(),
  /** True if somebody else has changed the rule. No retry gets past that. */
  isOutdated: z.boolean().optional(),
});

/** What has become of the task on one member. */
const memberOutcome = z.object({
  member: memberName,
  /** It is `unknown` if the member may have taken the change, as when its answer is lost. */
  result: z.enum(['done', 'refused', 'unknown']),
  /** The server's error, or what was done. */
  text: z.string(),
  /** True if the task is new on this member, and has started. */
  isNewlyStarted: z.boolean().optional(),
  ms: z.number(),
});

const ruleCommand = z.object({
  member: memberName,
  line: z.string(),
  /** Set if it is sent only for this answer about the open alerts. */
  when: z.enum(['end', 'unless-kept']).optional(),
  /** Set if it clears an alert. This is the alert's `firingKey`. */
  alert: z.string().optional(),
  /** True if it writes the task or the template. */
  isDefinition: z.boolean().optional(),
});

const rulePlan = z.object({
  /** Names this plan for `rule.run`, which takes it only once. */
  fingerprint: z.string(),
  commands: z.array(ruleCommand).readonly(),
  /** The open alerts that the change leaves behind. */
  alerts: z.array(ruleAlert).readonly(),
  /** Why there may be more. Null if every member that responds has been read. */
  unknown: ruleFailure.nullable(),
  /** The members whose task could not be read. They will not be changed. */
  unread: z.array(ruleFailure).readonly(),
  /** The rule's own handlers that go, if nothing needs them. */
  leaving: z.array(ruleHandler).readonly(),
  /** The IDs of the handlers that match only the rule's old name. */
  cutOff: names,
});

const ruleChoice = z.object({
  /** The `firingKey` of each alert that the user was shown. No other is cleared. */
  shown: names,
  /** It is `none` if there was nothing that the app could end. */
  alerts: z.enum(['end', 'keep', 'none']),
});

/** What a change was to do, and has not done. */
const unfinishedChange = z.object({
  id: name,
  /** Such as `Renaming cpu_high to busy`. */
  title: z.string(),
  /** Sentences. */
  left: z.array(z.string()).readonly(),
  /** An earlier release may have stored a kind that is gone. */
  retry: plainIntent.nullable().catch(null),
});

const ruleOutcome = unfinishedChange.extend({
  members: z.array(memberOutcome).readonly(),
  /** The one of `left` that is about the task itself. `members` says the same for each member. */
  leftOfTask: z.string().optional(),
  /** The alerts that have opened since the plan, and that it leaves behind. */
  opened: z.array(ruleAlert).readonly(),
  /** Why something is left. */
  failures: z.array(ruleFailure).readonly(),
  /** What else the user should know. It needs no retry. */
  notes: z
    .array(z.object({ text: z.string(), isBad: z.boolean(), code: z.literal('not-recorded').optional() }))
    .readonly(),
  retry: ruleIntent.nullable(),
  /** Set if the user can go on in spite of the failures. It loses a page only with `givesUpAlerts`. */
  force: ruleIntent.nullable(),
  undo: ruleIntent.nullable(),
});

/** What the user is told if a change was made, and its record could not be written. The cause follows. */
export const notRecorded = 'This change was not recorded on your computer.';

/** Why a new task or template can't have this name, or null. A URL's path reads one or two dots as a folder. */
export function unreachableName(id: string): string | null {
  return id === '.' || id === '..' ? `Choose another name, because no request can reach one named "${id}".` : null;
}

export const unfinishedChanges = z.array(unfinishedChange).readonly();

export const ruleRequests = {
  /** Reads what a change concerns, and says what it would send. It changes nothing. */
  'rule.plan': call(ruleIntent, rulePlan, false),
  /** Carries a plan out, as far as it gets. `confirmed` is as for `api.change`. */
  'rule.run': call(
    z.object({ fingerprint: z.string(), choice: ruleChoice, confirmed: z.string().optional() }),
    ruleOutcome,
    true,
  ),
  /** The changes whose end nobody has seen, because the app has quit. It waits for those that are running. */
  'rule.unfinished': call(nothing, unfinishedChanges, false),
  /** A rule's versions, newest first. With `isFromApp`, the server keeps none, and these are the app's own saves. */
  'rule.versions': call(
    z.object({ id: name }),
    z.object({ versions: z.array(taskVersion).readonly(), isFromApp: z.boolean() }),
    false,
  ),
  /** Says that the user knows what is left of this rule's change. */
  'rule.dismiss': call(z.object({ id: name }), nothing, false),
} as const;

export type TaskContent = Readonly<z.infer<typeof taskContent>>;
export type RuleHandler = z.infer<typeof ruleHandler>;
export type RuleIntent = z.infer<typeof ruleIntent>;
export type IntentOf<Kind extends RuleIntent['kind']> = Extract<RuleIntent, { kind: Kind }>;
export type RuleTargets = z.infer<typeof targets>;
export type SeenVersions = z.infer<typeof seenVersions>;
export type MemberOutcome = z.infer<typeof memberOutcome>;
export type RuleAlert = z.infer<typeof ruleAlert>;
export type RuleFailure = z.infer<typeof ruleFailure>;
export type RuleCommand = z.infer<typeof ruleCommand>;
export type RulePlan = z.infer<typeof rulePlan>;
export type RuleChoice = z.infer<typeof ruleChoice>;
export type RuleOutcome = z.infer<typeof ruleOutcome>;
export type UnfinishedChange = z.infer<typeof unfinishedChange>;
