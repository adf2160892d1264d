/**
 * A test's data as text: line protocol, with comments that say which database the points belong to.
 * The `influx -import` command reads the same comments.
 */
import type { RecordedWrite } from '../../../member/tasks/recordings/recorded-data.ts';

/**
 * `place` is null for points that have no `# CONTEXT-DATABASE:` line above them. They belong to the first database that
 * the task reads.
 */
export interface TestWrite {
  readonly place: { readonly db: string; readonly rp: string } | null;
  readonly lines: string;
}

const databaseMark = '# CONTEXT-DATABASE:';
const policyMark = '# CONTEXT-RETENTION-POLICY:';

export function writeTestData(writes: readonly RecordedWrite[]): string {
  let last = '';
  return writes
    .map(({ db, rp, lines }) => {
      const place = `${databaseMark} ${db}\n${policyMark} ${rp}\n`;
      const head = place === last ? '' : place;
      last = place;
      return `${head}${lines}${lines.endsWith('\n') ? '' : '\n'}`;
    })
    .join('');
}

export function readTestData(content: string): readonly TestWrite[] {
  // Splitting a large file takes long.
  if (!content.includes('#') && content.trim() !== '' && content.endsWith('\n'))
    return [{ place: null, lines: content }];
  const writes: { place: TestWrite['place']; lines: string[] }[] = [];
  let place: TestWrite['place'] = null;
  for (const line of dataLines(content)) {
    if (line.startsWith(databaseMark)) place = { db: line.slice(databaseMark.length).trim(), rp: 'autogen' };
    else if (line.startsWith(policyMark) && place !== null)
      place = { db: place.db, rp: line.slice(policyMark.length).trim() };
    else if (line !== '' && !line.startsWith('#')) {
      const last = writes.at(-1);
      if (last !== undefined && last.place === place) last.lines.push(line);
      else writes.push({ place, lines: [line] });
    }
  }
  return writes.map(({ place: at, lines }) => ({ place: at, lines: `${lines.join('\n')}\n` }));
}

/** Blanks the statements that `influx_inspect export` writes between `# DDL` and `# DML`. */
function dataLines(content: string): readonly string[] {
  let isDdl = false;
  return content.split('\n').map((line) => {
    if (/^# D[DM]L\s*$/.test(line)) isDdl = line.startsWith('# DDL');
    return isDdl && /^CREATE /i.test(line) ? '' : line;
  });
}

/** Likely reasons why a test with this data fails, judged by its first point. */
export function dataMistakes(content: string): readonly string[] {
  const lines = dataLines(content.slice(0, 65_536));
  const index = lines.findIndex((line) => !/^\s*(?:#|$)/.test(line));
  const line = lines[index] ?? '';
  const said = (text: string): readonly string[] => [`line ${index + 1}: ${text}`];
  if (/\t[^\t=]+=/.test(line)) return said('line protocol separates its parts with spaces, not tabs');
  return [];
}

const units: Readonly<Record<number, string>> = { 10: 'seconds', 13: 'milliseconds', 16: 'microseconds' };

/** Names the first time that is of this century only in a coarser unit. Such points all fall into an instant of 1970. */
export function coarseTime(content: string): string | undefined {
  for (const { 1: time = '', index } of content.matchAll(/ ([1-3]\d{9}(?:\d{3}){0,2})[ \t\r]*$/gm)) {
    const before = content.slice(0, index);
    // Handwritten data may count round nanoseconds from 1970.
    const isRound = time.endsWith('0'.repeat(time.length === 16 ? 9 : 7));
    if (isRound || content.startsWith('#', before.lastIndexOf('\n') + 1)) continue;
    const advice = `If this one is in ${units[time.length] ?? ''}, add ${19 - time.length} zeros`;
    return `line ${before.split('\n').length}: times must be in nanoseconds. ${advice}`;
  }
  return undefined;
}
