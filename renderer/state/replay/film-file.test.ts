import { expect, test } from 'vitest';
import { filmLine, type FilmTitle } from '../../../electron/contract/film.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { aHost, aLab } from '../../../electron/contract/testing/states.ts';
import { sizeLimits } from '../../../member/base/files/size-limits.ts';
import { FilmReader, openFilm, savedFilm } from './film-file.ts';
import { Film } from './film.ts';
import { feedFilm } from '../store.ts';

const title: FilmTitle = { kind: 'film', format: 1, name: 'triangle-mon', moment: null };
const state = filmLine({ at: 1, kind: 'state', state: aHost() });
const entries = (count: number): string =>
  Array.from({ length: count }, (_, index) => {
    const observation = { kind: 'probe-started', member: 'b', seqNo: (index * 7919) % 1_000_003 };
    const line = { member: 'kapacitor-1', seq: index, at: index + 2, level: 'info' as const, text: `line ${index}` };
    return (
      filmLine({ at: index + 2, kind: 'observation', member: 'kapacitor-1', observation }) +
      filmLine({ at: index + 2, kind: 'log', line })
    );
  }).join('');

test('a saved film opens with everything that was recorded', async () => {
  const saved = await savedFilm(title, state + entries(20_000).trimEnd());
  const opened = saved.ok ? await openFilm(saved.value.file) : saved;
  if (!opened.ok) throw new Error(opened.error);
  const { film } = opened.value;
  expect([opened.value.title, film.from, film.to]).toEqual([title, 1, 20_001]);
  expect([film.notices.length, film.lines.length]).toEqual([20_000, 20_000]);
  expect(film.worldAt(1).host).toEqual(aHost());
});

test('a film that would be too large leaves out probes, then log lines, and says so', async () => {
  const text = state + entries(3_000);
  const left: (string | null)[] = [];
  let saved = await savedFilm(title, text);
  for (; saved.ok; saved = await savedFilm(title, text, saved.value.file.size - 1)) left.push(saved.value.without);
  expect(left).toEqual([null, 'probes', 'probes and log lines']);
  expect(saved.error).toBe('The lab’s history is too large to save (over 0 MB).');
});

test('other files are refused', async () => {
  const packed = async (text: string): Promise<Blob> =>
    new Response(new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'))).blob();
  const broken = state.replace('"status":"running"', '"status":7');
  const files = [
    new Blob(['PK']),
    await packed('hello\n'),
    await packed(filmLine(title)),
    await packed(filmLine(title) + broken),
    await packed(`${filmLine(title)}${state}{"at":2,"kind":"observation"}\n`),
    await packed('{"kind":"film","format":2}\n'),
  ];
  const opened = await Promise.all(files.map(openFilm));
  expect(opened.map((each) => (each.ok ? 'opened' : each.error))).toEqual([
    'The file is damaged or is not a saved history file.',
    'The file is damaged or is not a saved history file.',
    'The file is damaged or is not a saved history file.',
    'The file is damaged or is not a saved history file.',
    'The file is damaged or is not a saved history file.',
    'A newer version of Kapacitor Lab saved this file. Update the app to open it.',
  ]);
});

test.each([
  ['a first line that is no title', 'x\n'],
  ['two lines that are no entries', `${filmLine(title)}x\n{}\n`],
  ['a line that never ends', 'x'.repeat(sizeLimits.filmLineBytes + 1)],
])('stops reading after %s', (_, text) => {
  expect(new FilmReader().take(text)).toBe(false);
});

test('a film opens shortly before its first fault and at normal speed, or else once its lab is running', () => {
  const starting = aHost({ lab: aLab({ status: 'starting' }) });
  const crashed = aHost({ faults: [{ id: 'crash', kind: 'crash', members: ['kapacitor-1'], since: 20_000 }] });
  const opened = (states: Record<number, HostState>) => {
    const film = new Film();
    for (const [at, shown] of Object.entries(states))
      film.append(filmLine({ at: Number(at), kind: 'state', state: shown }));
    return feedFilm({}, film, () => 0, null).replay.moment.getState();
  };
  const calm = { 1_000: starting, 4_000: aHost(), 12_000: aHost() };
  expect([opened({ ...calm, 20_000: crashed }), opened(calm)]).toMatchObject([
    { at: 18_000, speed: 1 },
    { at: 4_000, speed: 1 },
  ]);
});
