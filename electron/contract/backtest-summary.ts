/** Sums up the changes of level in a backtest, for the command line and the window (backtest.md). */
import type { BacktestNotice, LevelChange } from './jobs/backtest.ts';
import { lengthText } from '../../member/base/time/duration.ts';

export type Version = LevelChange['version'];
export type PerVersion<T> = Readonly<Record<Version, T>>;

/** Everything that a backtest has reported so far. */
export interface BacktestReport {
  readonly fromMs: number;
  readonly reachedMs: number;
  readonly points: number;
  readonly series: number;
  readonly events: number;
  readonly queries: readonly string[];
  readonly changes: readonly LevelChange[];
  readonly gaps: readonly { readonly fromMs: number; readonly toMs: number }[];
  readonly warnings: readonly string[];
  readonly isPartial?: true;
  readonly status: 'running' | 'done' | 'cancelled' | 'failed';
  readonly error: string | null;
}

export function emptyReport(fromMs: number): BacktestReport {
  const lists = { queries: [], changes: [], gaps: [], warnings: [] };
  return { fromMs, reachedMs: fromMs, points: 0, series: 0, events: 0, ...lists, status: 'running', error: null };
}

export function withNotice(report: BacktestReport, notice: BacktestNotice): BacktestReport {
  if (notice.kind === 'started') return { ...report, queries: notice.queries };
  if (notice.kind === 'done')
    return { ...report, status: 'done', warnings: notice.warnings, ...(notice.isPartial && { isPartial: true }) };
  if (notice.kind === 'failed') return { ...report, status: 'failed', error: notice.message };
  const { kind: _kind, changes, gaps, handlers: _handlers, against: _against, ...counts } = notice;
  return { ...report, ...counts, changes: report.changes.concat(changes), gaps: report.gaps.concat(gaps) };
}

/** A page: an alert changes to CRITICAL at `fromMs`, and stays there until `toMs`. */
export interface Page {
  readonly version: Version;
  readonly id: string;
  readonly tags: LevelChange['tags'];
  readonly fromMs: number;
  toMs: number;
}

/** The pages for one ID that follow each other closely, from both versions. */
export interface Incident {
  readonly id: string;
  readonly tags: LevelChange['tags'];
  readonly fromMs: number;
  readonly toMs: number;
  readonly pages: PerVersion<readonly Page[]>;
}

export interface Figures {
  readonly pages: number;
  readonly nightPages: number;
  /** How often an alert has risen to WARNING. */
  readonly warnings: number;
  readonly flappingIds: number;
  readonly criticalMs: number;
}

export interface BacktestSummary {
  readonly figures: PerVersion<Figures>;
  /** Every day of the range, by its first moment. */
  readonly days: readonly { readonly startMs: number; readonly pages: PerVersion<number> }[];
  /** The IDs with the most pages first. */
  readonly ids: readonly { readonly id: string; readonly pages: PerVersion<number> }[];
  /** Those that the draft misses come first, longest first. Then come the others, by how much their pages differ. */
  readonly incidents: readonly Incident[];
  readonly lost: number;
  readonly gained: number;
  readonly missed: number;
  /** How much later the draft usually pages for the same incident. Null if the versions share none. */
  readonly usualDelayMs: number | null;
}

const hourMs = 3_600_000;
/** An incident ends once its ID has been quiet for this long. */
export const quietMs = 1_800_000;
export const flappingPages = 4;
export const night = { from: 22, to: 7 } as const;

const both = <T>(of: (version: Version) => T): PerVersion<T> => ({ draft: of('draft'), deployed: of('deployed') });
const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

export const pageDifference = ({ pages }: Incident): number => pages.draft.length - pages.deployed.length;
export const isMissed = ({ pages }: Incident): boolean => pages.draft.length === 0;
export const criticalMs = (pages: readonly Page[]): number => sum(pages.map(({ fromMs, toMs }) => toMs - fromMs));

/** Days and nights are in this computer's time zone, unless `isUtc` is set. `toMs` is the end of the whole range. */
export function summarize(report: BacktestReport, toMs: number, isUtc = false): BacktestSummary {
  const pages = pagesOf(report);
  const byId = grouped(pages, ({ id }) => id);
  const byDay = grouped(pages, ({ fromMs }) => dayStart(fromMs, isUtc));
  const counts = (some: readonly Page[] = []): PerVersion<number> =>
    both((wanted) => some.filter(({ version }) => version === wanted).length);
  const incidents = [...byId.values()].flatMap(incidentsOf);
  const days: BacktestSummary['days'][number][] = [];
  // A day has 23 to 25 hours when the clocks change.
  for (let startMs = dayStart(report.fromMs, isUtc); startMs < toMs; startMs = dayStart(startMs + 26 * hourMs, isUtc))
    days.push({ startMs, pages: counts(byDay.get(startMs)) });
  const delays = incidents.flatMap(({ pages: { draft, deployed } }) =>
    draft[0] && deployed[0] ? [draft[0].fromMs - deployed[0].fromMs] : [],
  );
  const rank = (one: Incident): number =>
    isMissed(one) ? 1e9 + criticalMs(one.pages.deployed) : Math.abs(pageDifference(one));
  return {
    figures: both((wanted) => ({
      ...figuresOf(
        pages.filter(({ version }) => version === wanted),
        isUtc,
      ),
      warnings: warningsIn(report.changes.filter(({ version }) => version === wanted)),
    })),
    days,
    ids: [...byId]
      .map(([id, own]) => ({ id, pages: counts(own) }))
      .sort((a, b) => b.pages.draft + b.pages.deployed - a.pages.draft - a.pages.deployed),
    incidents: incidents.sort((a, b) => rank(b) - rank(a) || a.fromMs - b.fromMs),
    lost: sum(incidents.map((one) => Math.max(0, -pageDifference(one)))),
    gained: sum(incidents.map((one) => Math.max(0, pageDifference(one)))),
    missed: incidents.filter(isMissed).length,
    usualDelayMs: delays.sort((a, b) => a - b)[delays.length >> 1] ?? null,
  };
}

function pagesOf({ changes, reachedMs }: BacktestReport): readonly Page[] {
  const pages: Page[] = [];
  const open = new Map<string, Page>();
  for (const { version, id, tags, at, level } of changes) {
    const key = `${version} ${id}`;
    const before = open.get(key);
    if (before !== undefined) before.toMs = at;
    open.delete(key);
    if (level !== 'CRITICAL') continue;
    const page = { version, id, tags, fromMs: at, toMs: Math.max(at, reachedMs) };
    open.set(key, page);
    pages.push(page);
  }
  return pages.sort((a, b) => a.fromMs - b.fromMs);
}

function warningsIn(changes: readonly LevelChange[]): number {
  const levels = new Map<string, LevelChange['level']>();
  let count = 0;
  for (const { id, level } of changes) {
    if (level === 'WARNING' && levels.get(id) !== 'CRITICAL') count++;
    levels.set(id, level);
  }
  return count;
}

function figuresOf(pages: readonly Page[], isUtc: boolean): Omit<Figures, 'warnings'> {
  const hours = pages.map(({ fromMs }) => (isUtc ? new Date(fromMs).getUTCHours() : new Date(fromMs).getHours()));
  const isFlapping = (own: readonly Page[]): boolean =>
    own.some(({ fromMs }, index) => (own[index + flappingPages - 1]?.fromMs ?? Infinity) - fromMs <= hourMs);
  return {
    pages: pages.length,
    nightPages: hours.filter((hour) => hour >= night.from || hour < night.to).length,
    flappingIds: [...grouped(pages, ({ id }) => id).values()].filter(isFlapping).length,
    criticalMs: criticalMs(pages),
  };
}

function incidentsOf(pages: readonly Page[]): readonly Incident[] {
  const runs: { readonly first: Page; readonly all: Page[]; toMs: number }[] = [];
  for (const page of pages) {
    const last = runs.at(-1);
    if (last === undefined || page.fromMs > last.toMs + quietMs)
      runs.push({ first: page, all: [page], toMs: page.toMs });
    else {
      last.all.push(page);
      last.toMs = Math.max(last.toMs, page.toMs);
    }
  }
  return runs.map(({ first: { id, tags, fromMs }, all, toMs }) => ({
    id,
    tags,
    fromMs,
    toMs,
    pages: both((wanted) => all.filter(({ version }) => version === wanted)),
  }));
}

export function dayStart(at: number, isUtc: boolean): number {
  return isUtc ? new Date(at).setUTCHours(0, 0, 0, 0) : new Date(at).setHours(0, 0, 0, 0);
}

function grouped<K>(pages: readonly Page[], keyOf: (page: Page) => K): ReadonlyMap<K, readonly Page[]> {
  const groups = new Map<K, Page[]>();
  for (const page of pages) if (groups.get(keyOf(page))?.push(page) === undefined) groups.set(keyOf(page), [page]);
  return groups;
}

export const timesText = (count: number): string => (count === 1 ? 'once' : `${count} times`);

/** Says in a few words what an incident means for the person on call. */
export function incidentText(incident: Incident, isCompared: boolean): string {
  const { draft, deployed } = incident.pages;
  if (isMissed(incident)) return `Missed: CRITICAL for ${lengthText(criticalMs(deployed))}, no page`;
  const own = `${timesText(draft.length)}, CRITICAL for ${lengthText(criticalMs(draft))}`;
  if (!isCompared) return `Pages ${own}`;
  if (deployed.length === 0) return `New: pages ${own}`;
  return `Pages ${timesText(draft.length)}${draft.length === deployed.length ? ', as before' : ` instead of ${timesText(deployed.length)}`}`;
}
