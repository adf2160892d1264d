/** Searches the command palette’s entries. */
import type { PaletteEntry } from './palette-entry.ts';

type Searched = Pick<PaletteEntry, 'title' | 'detail'>;

/** The app's own word, and the everyday words that people type for it. */
const everydayWords: Readonly<Record<string, string>> = {
  silence: 'mute unmute snooze suppress maintenance downtime quiet',
  undo: 'revert rollback',
  heal: 'fix repair restore recover',
  handler: 'notify notification receiver integration channel mail sms hook',
  firing: 'ack acknowledge alarm incident problem',
  inbox: 'pages messages deliveries',
  crash: 'kill',
  freeze: 'hang',
  cut: 'disconnect unplug',
  delay: 'latency lag slow',
  member: 'node server instance',
  rule: 'check monitor threshold',
  tasks: 'rules scripts tickscript',
  terminal: 'shell console cli',
  scenarios: 'lessons course tutorial',
  presenter: 'slides fullscreen projector',
  settings: 'preferences options',
  configuration: 'config options kapacitor.conf',
  delete: 'remove erase',
  manual: 'docs guide',
  export: 'download backup',
};

/** An everyday word counts from its third letter on, so that results appear while it is typed. */
function meaningsOf(word: string): readonly string[] {
  if (word.length < 3) return [];
  const isMeant = (own: string): boolean => everydayWords[own]?.split(' ').some((one) => one.startsWith(word)) === true;
  return Object.keys(everydayWords).filter(isMeant);
}

/**
 * Finds the entries whose title contains every word of the query. If there are none, everyday words count for the
 * app's own, and details are searched too.
 */
export function matchEntries<T extends Searched>(entries: readonly T[], query: string): readonly T[] {
  const words = query.toLowerCase().split(/\s+/);
  const has = (text: string, word: string): boolean => text.toLowerCase().includes(word);

  const byTitle = entries.filter(({ title }) => words.every((word) => has(title, word)));
  if (byTitle.length > 0) return byTitle;

  const wanted = words.map((word) => ({ word, meanings: meaningsOf(word) }));
  return entries.filter(({ title, detail = '' }) =>
    wanted.every(({ word, meanings }) => has(`${title} ${detail}`, word) || meanings.some((own) => has(title, own))),
  );
}
