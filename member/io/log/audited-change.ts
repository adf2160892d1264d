/** Says what an audited request has changed, for the timeline. It uses only what the record has, so it holds no secret. */
import type { MemberChange } from '../../api/member-events.ts';
import { basePath, previewPath } from '../../api/paths.ts';
import type { AuditEntry } from './audit-log.ts';

export type AuditedChange = Omit<MemberChange, 'time'>;

/** The first match counts. Its group is the name in the path, which a request to create something lacks. */
const kinds: readonly (readonly [kind: string, path: RegExp])[] = [
  ['task', /^(?:\/cluster)?\/tasks(?:\/(?<name>.+))?$/],
  ['template', /^\/templates(?:\/(?<name>.+))?$/],
  ['handler', /^\/alerts\/topics\/(?<topic>.+)\/handlers(?:\/(?<name>.*))?$/s],
  ['topic', /^\/alerts\/topics\/(?<name>.+)$/],
  ['silence', /^\/alerts\/silences(?:\/(?<name>.+))?$/],
  ['configuration', /^\/config\/(?<name>.+?)\/?$/],
  ['user', /^\/users(?:\/(?<name>[^/]+)(?:\/.*)?)?$/],
];
/** Tests change nothing, and a task's past changes along with the task. The history has what people do with single alerts, and the events have the members. */
const toldElsewhere =
  /^\/(service-tests|cluster\/(handler-tests|members|task-versions|task-backlogs)|alerts\/(acknowledgements|send-again|topics\/.+\/events\/))/;
const longestText = 200;

const clipped = (text = ''): string => text.slice(0, longestText);

const definingFields: ReadonlySet<string> = new Set(['script', 'vars', 'template-id', 'dbrps']);

/** What a request has changed, in order. Chronograf edits a rule and disables it in one request, and then enables it. */
export function changesOf(entry: AuditEntry): readonly AuditedChange[] {
  const change = changeOf(entry);
  if (change === null) return [];

  const fields = clipped(entry.details['fields']).split(',');
  const isEdit = entry.action.startsWith('PATCH') && fields.some((field) => definingFields.has(field));
  return isEdit && change.act === 'disabled' ? [{ ...change, act: 'changed', fields }, change] : [change];
}

/** Null for a request that has changed nothing. */
function changeOf({ user, action, details, result }: AuditEntry): AuditedChange | null {
  const [, method, whole = ''] = /^(POST|PUT|PATCH|DELETE) (.*)/s.exec(action) ?? [];
  const path = whole.replace(previewPath, '').replace(basePath, '');
  if (method === undefined || result !== 'done' || toldElsewhere.test(path)) return null;
  const who = user === '' ? {} : { user: clipped(user) };
  if (path === '/cluster/intended')
    return details['tasks'] ? { ...who, kind: 'task', act: 'intended', subject: clipped(details['tasks']) } : null;
  const [kind, pattern] = kinds.find(([, one]) => one.test(path)) ?? [];
  if (kind === undefined) return { ...who, kind: 'other', act: 'changed', subject: clipped(`${method} ${path}`) };
  const { name = '', topic } = pattern?.exec(path)?.groups ?? {};
  const { id, name: given, fields = '', 'new-status': status } = details;
  const change = status === 'disabled' || (status === 'enabled' && fields === 'status') ? status : 'changed';
  const act = method === 'DELETE' ? 'deleted' : name === '' ? 'created' : change;
  return {
    ...who,
    kind,
    act,
    subject: clipped(name || (id ?? given)),
    ...(topic !== undefined && { topic: clipped(topic) }),
    ...(act === 'changed' && method !== 'PUT' && fields !== '' && { fields: clipped(fields).split(',') }),
  };
}
