/** The page that lists what is firing, and the silences. */
import { framed, type Surroundings, type View } from './frame.ts';
import { markup } from './html.ts';
import { alertList, listOf, silenceFacts } from './lists.ts';
import { counted } from './words.ts';

/** With the frame, these keep the page under 50 kB. */
const mostBytes = { alerts: 28_000, silences: 12_000 } as const;

export function overview(surroundings: Surroundings): View {
  const { firing, silences, doubts, nowMs } = surroundings.cluster;
  const isSure = doubts.length === 0;
  const none = isSure ? 'Nothing is firing' : 'This member knows of no firing alert';
  const title = firing.length === 0 ? none : `${counted(firing.length, 'alert')} firing`;
  const counts = (['CRITICAL', 'WARNING', 'INFO'] as const)
    .map((level) => ({ level, count: firing.filter((one) => one.level === level).length }))
    .filter(({ count }) => count > 0);
  const parts = [
    ...counts.map(({ level, count }) => markup`<span class="tone ${level}">${count} ${level.toLowerCase()}</span>`),
    ...(silences.length > 0 ? [markup`<a href="#silences">${counted(silences.length, 'silence')}</a>`] : []),
  ];
  const content = markup`
    <div class="card toned ${counts[0]?.level ?? (isSure && 'OK')}">
      <h1>${title}</h1>${parts.length > 0 && markup`<p>${parts.map((part, index) => [index > 0 && ' · ', part])}</p>`}
    </div>
    ${alertList(firing, mostBytes.alerts, nowMs)}
    <h2 id="silences">Silences</h2>
    ${silences.length === 0 && markup`<p class="card">There are no silences.</p>`}
    ${listOf(silences, mostBytes.silences, (silence) => silenceFacts(silence, surroundings.visitor, nowMs))}`;
  return framed(title, content, surroundings);
}
