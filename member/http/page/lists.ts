/** The rows that both pages have: alerts and silences. */
import { stateText, type Firing } from '../../api/firing-account.ts';
import type { SilenceView } from '../../api/silences.ts';
import { ageText } from '../../base/time/duration.ts';
import { personText } from '../../base/alerts/history-words.ts';
import { alertPlace } from '../../base/alerts/page-link.ts';
import { clipped, fitting, markup, type Html, type Part } from './html.ts';
import type { Visitor } from './page-api.ts';
import { clockText, matchText, whenText } from './words.ts';

export function levelBadge(level: string): Html {
  return markup`<span class="level ${level}">${level}</span>`;
}

/** Red if nobody may have been told. */
export function stateLine(alert: Firing, nowMs: number): Html {
  const age = (time: string): string => ageText(nowMs - Date.parse(time));
  const text = clipped(stateText(alert, { minute: (time) => clockText(time, nowMs), age }), 200);
  return alert.delivery === 'failing' ? markup`<span class="tone CRITICAL">${text}</span>` : markup`${text}`;
}

/** Many rules have the same message for every host. `shownBytes` is how much of the message the reader sees. */
export function idLine({ id, message }: Pick<Firing, 'id' | 'message'>, shownBytes: number): Part {
  const isNamed = message === '' || clipped(message, shownBytes).includes(id);
  return !isNamed && markup`<small><code>${clipped(id, 120)}</code></small>`;
}

/** A list of at most `bytes`. */
export function listOf<T>(items: readonly T[], bytes: number, render: (item: T) => Part): Part {
  const more = (count: number): Html => markup`<li><small>And ${count} more, which the desktop app shows.</small></li>`;
  const rows = fitting(items, bytes, (item) => markup`<li>${render(item)}</li>`, more);
  return items.length > 0 && markup`<ul class="list">${rows}</ul>`;
}

export function alertRow(alert: Firing, nowMs: number): Html {
  return markup`<a href="${alertPlace(alert.topic, alert.id)}">
    ${levelBadge(alert.level)} ${clipped(alert.message || alert.id, 200)}${idLine(alert, 200)}
    <small>${clipped(alert.topic, 60)} \u00b7 ${ageText(nowMs - alert.sinceMs)} \u00b7 ${stateLine(alert, nowMs)}</small></a>`;
}

export function alertList(alerts: readonly Firing[], bytes: number, nowMs: number): Part {
  return listOf(alerts, bytes, (alert) => alertRow(alert, nowMs));
}

export function silenceFacts(silence: SilenceView, visitor: Visitor, nowMs: number): Html {
  const { id, match, reason, author, login = '', weekly } = silence;
  return markup`<code>${clipped(matchText(match), 300)}</code>
    <p class="text">${clipped(reason, 400)}</p>
    <small>By ${clipped(personText({ login, author }), 120)} \u00b7 ${whenText(silence, nowMs)}</small>
    ${actionForm(visitor, 'end-silence', { id }, weekly === null ? 'End the silence' : 'End it for all weeks')}`;
}

/** A form with one button. A visitor who may only read gets none. */
export function actionForm(
  { refusal }: Visitor,
  action: string,
  fields: Readonly<Record<string, string>>,
  label: string,
): Part {
  const inputs = Object.entries(fields).map(
    ([name, value]) => markup`<input type="hidden" name="${name}" value="${value}">`,
  );
  return (
    refusal === null &&
    markup`<form method="post">${inputs}<button name="do" value="${action}">${label}</button></form>`
  );
}
