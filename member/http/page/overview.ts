/** The page that lists what is firing, and the silences. */
import { recoveriesText } from '../../api/firing-account.ts';
import type { RefusedRecoveries } from '../../api/firing.ts';
import { alertPlace } from '../../base/alerts/page-link.ts';
import { framed, type Surroundings, type View } from './frame.ts';
import { clipped, fitting, markup, type Html, type Part } from './html.ts';
import { actionForm, alertList, alertRow, listOf, silenceFacts } from './lists.ts';
import { problemsOf, type Problem } from './problems.ts';
import { counted } from './words.ts';

/** With the frame, these keep the page under 50 kB. */
const mostBytes = {
  alerts: 28_000,
  row: 1_000,
  folded: 9_000,
  recoveries: 4_000,
  ids: 1_200,
  silences: 9_000,
} as const;

export function overview(surroundings: Surroundings): View {
  const { firing, recoveries, silences, doubts, nowMs } = surroundings.cluster;
  const isSure = doubts.length === 0;
  const none = isSure ? 'Nothing is firing' : 'This member knows of no firing alert';
  const problems = problemsOf(surroundings.cluster);
  const foldedCount = firing.length - problems.length;
  const some = foldedCount > 0 ? counted(problems.length, 'problem') : `${counted(firing.length, 'alert')} firing`;
  const title = firing.length === 0 ? none : some;
  const counts = (['CRITICAL', 'WARNING', 'INFO'] as const)
    .map((level) => ({ level, count: problems.filter(({ alert }) => alert.level === level).length }))
    .filter(({ count }) => count > 0);
  const parts = [
    ...counts.map(({ level, count }) => markup`<span class="tone ${level}">${count} ${level.toLowerCase()}</span>`),
    ...(foldedCount > 0 ? [`${counted(foldedCount, 'alert')} in groups`] : []),
    ...(silences.length > 0 ? [markup`<a href="#silences">${counted(silences.length, 'silence')}</a>`] : []),
  ];
  const content = markup`
    <div class="card toned ${counts[0]?.level ?? (isSure && recoveries.length === 0 && 'OK')}">
      <h1>${title}</h1>${parts.length > 0 && markup`<p>${parts.map((part, index) => [index > 0 && ' · ', part])}</p>`}
    </div>
    ${fitting(
      recoveries,
      mostBytes.recoveries,
      (one) => recoveriesCard(one, surroundings),
      (count) => markup`<p class="card">And the same for ${counted(count, 'more handler')}.</p>`,
    )}
    ${problemList(problems, nowMs)}
    <h2 id="silences">Silences</h2>
    ${silences.length === 0 && markup`<p class="card">There are no silences.</p>`}
    ${listOf(silences, mostBytes.silences, (silence) => silenceFacts(silence, surroundings.visitor, nowMs))}`;
  return framed(title, content, surroundings);
}

/** The groups share the room that the rows leave. */
function problemList(problems: readonly Problem[], nowMs: number): Part {
  const groupCount = problems.filter(({ folded }) => folded.length > 0).length;
  const room = Math.min(mostBytes.folded, (mostBytes.alerts - problems.length * mostBytes.row) / groupCount);
  return listOf(problems, mostBytes.alerts, ({ alert, folded }) => [
    alertRow(alert, nowMs),
    folded.length > 0 &&
      room >= mostBytes.row &&
      markup`<details class="folded"><summary>${counted(folded.length, 'alert')} in this group</summary>${alertList(folded, room, nowMs)}</details>`,
  ]);
}

function recoveriesCard(recoveries: RefusedRecoveries, { visitor }: Surroundings): Html {
  const { topic, handler, ids } = recoveries;
  const link = (id: string, index: number): Html =>
    markup`${index > 0 && ' · '}<a href="${alertPlace(topic, id)}">${clipped(id || 'Open the alert', 80)}</a>`;
  return markup`<section class="card toned CRITICAL" aria-label="Not sent by ${clipped(handler, 80)}">
    <p>${clipped(recoveriesText(recoveries), 500)}</p><p>${fitting(ids, mostBytes.ids, link, () => ' …')}</p>
    ${actionForm(visitor, 'send-refused', { topic, handler }, 'Send again what it refused')}</section>`;
}
