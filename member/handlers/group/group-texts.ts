/** The message and the details of a group's alert. */
import type { GroupEffect, GroupedAlert, GroupFacts } from '../../alerts/model/event.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { allow, sizeProblem } from '../../base/cores/work.ts';
import { compileTemplate, renderTemplate, type Template } from '../../template/template.ts';
import { GoInt, GoSlice, goStruct, stringMap } from '../../template/value.ts';
import { linesAsHtml } from './alert-lines.ts';

export const defaultMessage = '{{ .Group }} is {{ .Level }}: {{ .Summary }}';

/** How many alerts the summary names, and how many the details list. */
const [mostNames, mostLines] = [5, 100];
/** The work budget for one message (see `spend` in base/work.ts). */
const messageWork = 20_000_000;

type LinkedFacts = GroupFacts & { readonly link?: string };

export function compileTexts(
  message: string,
  source: string,
  by: readonly string[],
  linkOf: (id: string) => string,
): Result<Pick<GroupEffect, 'describe' | 'flaw'>, string> {
  const template = compileTemplate(message, { name: 'message', html: false });
  if (!template.ok) return template;
  const tags = Object.fromEntries(by.map((tag) => [tag, '']));
  const alert = { id: 'example', level: 'CRITICAL', message: 'example', tags, isStale: false, isHeld: false } as const;
  const firing = { id: '', group: '', tags, level: alert.level, alerts: [alert], recovered: [], isReminder: false };
  const tried = render(template.value, source, firing, firing.alerts);
  if (!tried.ok) return err(`failed to evaluate message template with group message data: ${tried.error}`);
  const recovery = { ...firing, level: 'OK', alerts: [], recovered: [{ ...alert, level: 'OK' }] } as const;
  const ended = messageOf(template.value, source, recovery);
  const describe: GroupEffect['describe'] = (facts) => {
    const rendered = messageOf(template.value, source, { ...facts, link: linkOf(facts.id) });
    const plain = `${facts.group || source} is ${facts.level}: ${summaryOf(facts)}`;
    // A template that fails for some groups must not cost their pages.
    const own = rendered.ok ? rendered.value : `${plain} (the message template failed: ${rendered.error})`;
    const text = `${facts.isReminder ? 'Reminder: ' : ''}${own.trim() === '' ? plain : own}`;
    const isStale = facts.alerts.length > 0 && facts.alerts.every((one) => one.isStale);
    return { message: isStale ? `${text}. Only stale alerts remain.` : text, details: detailsOf(facts.alerts) };
  };
  return ok({ describe, flaw: ended.ok ? null : `the message template fails when the group recovers: ${ended.error}` });
}

/**
 * A template may fail or say nothing without alerts. At a recovery, it then gets those that have just recovered. If
 * there are none, or only silenced alerts remain, the group stands in for them.
 */
function messageOf(template: Template, source: string, facts: LinkedFacts): Result<string, string> {
  const { level, tags, alerts, recovered } = facts;
  const first = render(template, source, facts, alerts);
  if (alerts.length > 0 || (first.ok && first.value.trim() !== '')) return first;
  const group = { id: facts.group || source, level, message: summaryOf(facts), tags, isStale: false, isHeld: false };
  return render(template, source, facts, level === 'OK' && recovered.length > 0 ? recovered : [group]);
}

function sliceOf(alerts: readonly GroupedAlert[]): GoSlice {
  const items = alerts.map(({ id, level, message, tags, isStale }) =>
    goStruct('alert.groupedAlert', { ID: id, Level: level, Message: message, Tags: stringMap(tags), Stale: isStale }),
  );
  return new GoSlice('[]alert.groupedAlert', items);
}

function render(
  template: Template,
  source: string,
  facts: LinkedFacts,
  alerts: readonly GroupedAlert[],
): Result<string, string> {
  const data = goStruct('alert.groupMessageData', {
    ID: facts.id,
    Group: facts.group || source,
    Tags: stringMap(facts.tags),
    Level: facts.level,
    Count: new GoInt(BigInt(facts.alerts.length)),
    Summary: summaryOf(facts),
    Alerts: sliceOf(alerts),
    Recovered: sliceOf(facts.recovered),
  }).withExtra('Link', facts.link ?? '');
  try {
    return allow(messageWork, () => renderTemplate(template, data));
  } catch (thrown) {
    return err(sizeProblem(thrown) ?? String(thrown));
  }
}

function summaryOf({ level, alerts }: GroupFacts): string {
  if (level === 'OK') return 'all alerts have recovered';
  if (alerts.length === 0) return 'only silenced or inhibited alerts remain';
  const count = `${alerts.length} ${alerts.length === 1 ? 'alert' : 'alerts'}`;
  const names = named(alerts, mostNames).map(({ id }) => id);
  const more = alerts.length - names.length;
  return names.length === 0 ? count : `${count} (${names.join(', ')}${more > 0 ? ` and ${more} more` : ''})`;
}

/** Details are HTML, as those of an alert node are. */
function detailsOf(alerts: readonly GroupedAlert[]): string {
  const lines = named(alerts, mostLines).map(({ id, message, isStale, isHeld }) => {
    const note = isStale ? ' (stale)' : isHeld ? ' (held back)' : '';
    return `${message.includes(id) ? '' : `${id}: `}${message}${note}`;
  });
  const more = alerts.length - lines.length;
  return linesAsHtml([...lines, ...(more > 0 && lines.length > 0 ? [`and ${more} more`] : [])]);
}

/** An alert whose topic was deleted still counts, but its ID is no longer known. */
function named(alerts: readonly GroupedAlert[], most: number): readonly GroupedAlert[] {
  return alerts.filter(({ id }) => id !== '').slice(0, most);
}
