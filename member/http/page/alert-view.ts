/** The page of one alert. What is wrong comes first, then what can be done, and then the details. */
import { firingKey } from '../../api/firing-account.ts';
import { isWorthAcknowledging, outlookText, willSend } from '../../api/group-outlook-text.ts';
import { hiddenText } from '../../api/hidden.ts';
import type { HandlerResult, HistoryChange, HistoryEntry, HistoryPage } from '../../api/history.ts';
import { actText, remarksOn, resultText } from '../../api/history-text.ts';
import { ageText } from '../../base/time/duration.ts';
import { textOfHtml } from '../../base/text/html-text.ts';
import { alertDigest, alertPlace } from '../../base/alerts/page-link.ts';
import { forwardingKinds } from '../../base/alerts/history-words.ts';
import { alertForms } from './alert-forms.ts';
import type { AlertFacts, GroupFacts } from './facts.ts';
import { framed, type Surroundings, type View } from './frame.ts';
import { clipped, fitting, linked, markup, type Html, type Part } from './html.ts';
import { actionForm, alertList, idLine, levelBadge, listOf, silenceFacts, stateLine } from './lists.ts';
import { agoText, clockText, counted, untilText } from './words.ts';

/** With the frame and the forms, these keep the page under 50 kB. */
const mostBytes = {
  message: 3_000,
  details: 4_000,
  behind: 1_500,
  outlooks: 2_000,
  silences: 3_500,
  group: 9_000,
  others: 2_500,
  handlers: 3_500,
  tags: 2_500,
  history: 6_000,
};
/** A longer message continues below the buttons, so that they are on the first screen. */
const headlineBytes = 240;
const mostEntries = 15;

const tones: Partial<Record<HistoryChange['outcome'], string>> = {
  accepted: 'OK',
  refused: 'CRITICAL',
  'given-up': 'CRITICAL',
  waiting: 'WARNING',
};

export function alertView(alert: AlertFacts, surroundings: Surroundings): View {
  const { nowMs } = surroundings.cluster;
  const { level = 'OK', message = '' } = alert.firing ?? alert.state ?? alert.lastChange ?? {};
  const headline = clipped(message || alert.id, headlineBytes);
  const isWhole = message === '' || headline === message;
  const content = markup`
    <div class="card toned ${level}">
      <p>${levelBadge(level)} ${durationText(alert, nowMs)}</p>
      <h1 class="text${headline.length > 110 && ' long'}">${isWhole ? linked(headline, mostBytes.message) : headline}</h1>
      ${idLine({ id: alert.id, message }, headlineBytes)}
      ${standingOf(alert, nowMs)}
    </div>
    ${behindCards(alert, level, surroundings)}
    ${quietCards(alert, surroundings)}
    ${alertForms(alert, surroundings)}
    ${!isWhole && markup`<h2>Message</h2><p class="card text">${linked(message, mostBytes.message)}</p>`}
    ${detailsSection(alert)}
    ${alert.group && groupSection(alert.group, nowMs)}
    <h2>What the handlers did</h2>${handlerSection(alert, nowMs)}
    <h2>Tags and source</h2>${tagSection(alert)}
    <h2>History</h2>${historySection(alert.history, nowMs)}`;
  return framed(`${level}: ${headline}`, content, surroundings);
}

export function unknownAlertView(surroundings: Surroundings): View {
  const content = markup`<div class="card toned"><h1>This member doesn't know the alert</h1>
    <p>It has no state for it, and the history has no entry or has not answered in time.
      The link may be incomplete, come from a test message, or be older than the history.</p></div>`;
  return framed('Unknown alert', content, surroundings);
}

function durationText({ firing, state, lastChange }: AlertFacts, nowMs: number): string {
  if (firing !== undefined) return `Firing for ${ageText(nowMs - firing.sinceMs)}`;
  if (state?.level !== 'OK') return lastChange === undefined ? '' : `Last changed ${agoText(lastChange.time, nowMs)}`;
  // A task may repeat its OK, so the state's time need not be that of the recovery.
  const time = lastChange?.level === 'OK' ? lastChange.time : Number(state.timeNs / 1_000_000n);
  const lasted = state.durationNs > 0n ? `, after ${ageText(Number(state.durationNs) / 1e6)}` : '';
  return `${state.origin?.isCleared === true ? 'Cleared' : 'Recovered'} ${agoText(time, nowMs)}${lasted}`;
}

/** A silence or an acknowledgement has a card of its own. */
function standingOf({ firing, state }: AlertFacts, nowMs: number): Part {
  if (state === undefined && firing === undefined)
    return markup`<small>This is from the history. This member doesn't have the alert's current state.</small>`;
  if (firing === undefined || firing.state === 'silenced' || firing.state === 'acknowledged') return false;
  return markup`<small>${stateLine(firing, nowMs)}</small>`;
}

/** The default details are the event as JSON. A group's list its alerts, as its own section does. */
function detailsSection({ state }: AlertFacts): Part {
  const text = state === undefined || state.origin?.roster ? '' : textOfHtml(state.details.slice(0, 50_000));
  const isShown = text !== '' && !/^\{"Name":.*"TaskName":/s.test(text);
  return isShown && markup`<h2>Details</h2><p class="card text">${linked(text, mostBytes.details)}</p>`;
}

function behindCards({ behind }: AlertFacts, level: string, { visitor }: Surroundings): Part {
  const card = ({ handler, obstacle }: AlertFacts['behind'][number]): Html =>
    markup`<section class="card toned CRITICAL" aria-label="Not sent by ${clipped(handler, 80)}">
      <p><b class="tone">${clipped(handler, 80)} has failed to send this ${level}.</b>
        ${level === 'OK' && 'Its receiver may still show the alert as open.'}</p>
      ${obstacle === undefined && actionForm(visitor, 'send-again', { handler }, 'Send again')}
      ${obstacle !== undefined && markup`<small>It can't be sent again now: ${clipped(obstacle, 200)}.</small>`}
    </section>`;
  return fitting(behind, mostBytes.behind, card, () => false);
}

function outlookLines({ outlooks }: AlertFacts, { visitor }: Surroundings): Part {
  const line = (outlook: AlertFacts['outlooks'][number]): Html => {
    const { topic, id, firing } = outlook;
    const offer =
      isWorthAcknowledging(outlook) &&
      actionForm(visitor, 'acknowledge-group', { group: alertDigest(firingKey(outlook)) }, 'Acknowledge the group');
    return markup`<p class="${willSend(outlook) && 'tone WARNING'}">${clipped(outlookText(outlook), 400)}
      ${firing && markup`<a href="${alertPlace(topic, id)}">Open the group</a>`}</p>${offer}`;
  };
  return fitting(
    outlooks,
    mostBytes.outlooks,
    line,
    (count) => markup`<small>It is in ${counted(count, 'more group')}.</small>`,
  );
}

function quietCards(alert: AlertFacts, surroundings: Surroundings): Part {
  const [{ firing, silences }, { visitor, cluster }] = [alert, surroundings];
  const { nowMs } = cluster;
  const card = (title: string, facts: Html): Html =>
    markup`<section class="card toned quiet" aria-label="${title}"><b class="tone">${title}</b>${facts}</section>`;
  const { id = '', author = '', time = '', until } = firing?.acknowledgement ?? {};
  const repeats = alert.group
    ? 'Kapacitor holds back its updates and reminders, until its level changes or another alert joins.'
    : 'Kapacitor holds back its repeats.';
  return [
    id !== '' &&
      card(
        'Acknowledged',
        markup`<p>${repeats} Your paging service has its own acknowledgement.</p>
          ${outlookLines(alert, surroundings)}
          <small>By ${clipped(author, 120)}, ${agoText(time, nowMs)}${until !== undefined && ` · ${untilText(until, nowMs)}`}</small>
          ${actionForm(visitor, 'end-acknowledgement', { id }, 'Take it back')}`,
      ),
    fitting(
      silences,
      mostBytes.silences,
      (one) => card(one.status === 'active' ? 'Silenced' : 'Will be silenced', silenceFacts(one, visitor, nowMs)),
      (count) => markup`<p class="card"><a href="./#silences">And ${counted(count, 'more silence')}</a></p>`,
    ),
  ];
}

function groupSection({ reported, goneCount, others }: GroupFacts, nowMs: number): Html {
  return markup`<h2>${counted(reported.length, 'alert')} in this group</h2>
    ${alertList(reported, mostBytes.group, nowMs)}
    ${goneCount > 0 && markup`<p class="card"><small>No longer firing since the group's last update: ${counted(goneCount, 'alert')}.</small></p>`}
    ${others.length > 0 && markup`<h2>${counted(others.length, 'other alert')} with the same tags</h2>`}
    ${alertList(others, mostBytes.others, nowMs)}`;
}

function handlerSection({ lastChange, results }: AlertFacts, nowMs: number): Part {
  if (lastChange === undefined || results === undefined)
    return markup`<p class="card">Unknown: the history has no entry for this level.</p>`;
  const remarks = remarksOn(lastChange).join('; ');
  return [
    listOf(results, mostBytes.handlers, (result) => {
      const tone = toneOf(result);
      // That text names a permission, but no permission shows more here.
      const text = resultText(result).replaceAll(`: ${hiddenText}`, '');
      return markup`<div class="split"><b>${clipped(result.handler, 80)}</b>
          <small>${clipped(result.kind, 40)} \u00b7 ${agoText(result.time, nowMs)}</small></div>
        <span class="${tone !== undefined && `tone ${tone}`}">${clipped(text, 400)}</span>
        ${result.group && markup`<p><a href="${alertPlace(result.group.topic, result.group.id)}">Open the group</a></p>`}`;
    }),
    remarks !== '' &&
      markup`<p class="card"><small>${clipped(remarks.charAt(0).toUpperCase() + remarks.slice(1), 300)}.</small></p>`,
  ];
}

/** Green needs a receiver that has accepted the alert, or its group's message. */
function toneOf({ kind, outcome, group }: HandlerResult): string | undefined {
  if (outcome !== 'accepted' || !forwardingKinds.has(kind)) return tones[outcome];
  const { outcome: worst = 'unknown', handlers = [] } = group?.message ?? {};
  return worst === 'accepted' && !handlers.some(isSent) ? undefined : tones[worst];
}

function isSent({ kind, outcome }: HandlerResult): boolean {
  return outcome === 'accepted' && !forwardingKinds.has(kind);
}

function tagSection({ topic, id, task, taskName, tags }: AlertFacts): Html {
  const shownTask = taskName === task ? task : `${taskName} (${task})`;
  const row = ([name, value]: readonly [string, string]): Html =>
    markup`<dt>${clipped(name, 80)}</dt><dd><code>${clipped(value, 400)}</code></dd>`;
  const rows = fitting(Object.entries(tags), mostBytes.tags, row, (count) => row(['…', `and ${count} more`]));
  return markup`${rows.length > 0 && markup`<dl class="card">${rows}</dl>`}
    <dl class="card">${row(['ID', id])}${row(['Topic', topic])}${task !== '' && row(['Task', shownTask])}</dl>`;
}

function historySection(history: HistoryPage | null, nowMs: number): Part {
  if (history === null) return markup`<p class="card">The history has not answered in time. Reload to try again.</p>`;
  const { entries, next, 'not-asked': notAsked, 'complete-from': completeFrom } = history;
  const older = markup`<li><small>The desktop app shows older entries.</small></li>`;
  const shown = entries.slice(0, mostEntries);
  const rows = fitting(
    shown,
    mostBytes.history,
    (entry) => markup`<li>${entryRow(entry, nowMs)}</li>`,
    () => false,
  );
  const gaps = [
    ...(entries.length === 0 ? ['No entries were found.'] : []),
    ...(notAsked.length > 0
      ? [`${counted(notAsked.length, 'member')} could not be asked, so entries may be missing.`]
      : []),
    ...(completeFrom === undefined ? [] : [`Entries before ${clockText(completeFrom, nowMs)} may be missing.`]),
  ];
  const hasMore = next !== null || rows.includes(false) || shown.length < entries.length;
  return markup`<ul class="list">${rows}${hasMore && older}${gaps.map((gap) => markup`<li><small>${gap}</small></li>`)}</ul>`;
}

function entryRow(entry: HistoryEntry, nowMs: number): Html {
  const time = `${agoText(entry.time, nowMs)} · ${clockText(entry.time, nowMs)}`;
  if (entry.kind !== 'change')
    return markup`${clipped(actText(entry), 200)}${entry.reason !== '' && `: ${clipped(entry.reason, 200)}`}<small>${time}</small>`;
  const outcome = entry.outcome.replace('-', ' ');
  const isBad = entry.outcome === 'refused' || entry.outcome === 'given-up';
  const shown = isBad ? markup`<span class="tone CRITICAL">${outcome}</span>` : outcomeText(entry, outcome);
  return markup`${levelBadge(entry.level)} ${clipped(entry.message, 200)}
    <small>${time} \u00b7 ${shown}</small>`;
}

/** That a handler has passed a change on doesn't mean that anybody was told. */
function outcomeText({ outcome, handlers }: HistoryChange, usual: string): string {
  if (outcome === 'accepted') return handlers.some(isSent) ? 'delivered' : 'passed on';
  return outcome === 'held' ? 'held back' : outcome === 'unknown' ? 'delivery unknown' : usual;
}
