/**
 * Judges the pages of many rules against a simulated receiver. Each seed draws lateness, a start time, an edit, a restart,
 * and whether the record is an original's. Those are the only causes that a page may give for a difference.
 */
import { mergeFiring, type Firing } from '../../member/api/firing-account.ts';
import { startMemoryInflux } from '../../electron/authoring/io/backtest/testing/memory-influx.ts';
import { RuleViews } from '../../electron/authoring/io/rule-view/rule-views.ts';
import { taskOfTopic } from '../../member/base/rules/script-topic.ts';
import { readPage, type PageInput, type ShownPage, type ShownRow } from './page-reader.ts';
import { PageRun, place, scriptOf } from './page-run.ts';
import { hosts, shapes, type Shape } from './page-shapes.ts';

/** One rule at the end of a seed. */
export interface PageCase {
  readonly shape: Shape;
  readonly saved: PageInput;
  /** The same with a comment added to the script, which changes no level. */
  readonly edited: PageInput;
  /** By host: what the receiver was last told, and since when. */
  readonly told: ReadonlyMap<string, { readonly level: string; readonly sinceMs: number }>;
  /** The hosts for which the seed has planted each cause. */
  readonly planted: { readonly late: readonly string[]; readonly isStartRecent: boolean };
}

const levels = ['OK', 'INFO', 'WARNING', 'CRITICAL'];
const worst = (all: readonly string[]): string =>
  levels[Math.max(0, ...all.map((level) => levels.indexOf(level)))] ?? 'OK';
const doubts =
  /replay (doesn’t|differs|can’t|lacks)|on the members|points stop|no alert|not raised|have stopped|no cause/i;

export async function playPages(seed: number): Promise<readonly PageCase[]> {
  const run = new PageRun(seed);
  await run.play();

  const toMs = run.nowMs;
  const firing = mergeFiring(new Map([['kapacitor-1', { alerts: run.firing() }]]));
  const influx = await startMemoryInflux(run.lines.join('\n'), toMs);
  const cases: PageCase[] = [];

  try {
    for (const shape of shapes) {
      const views = new RuleViews();
      const version = { task: shape.name, script: scriptOf(shape), dbrps: [place], vars: {} };
      const job = { influx: influx.url, skipVerify: false, toMs, lengthMs: 180_000, isLive: true } as const;
      const own = firing.filter(({ task }) => task === shape.name);
      const record = {
        open: run.draw.isOriginal ? own.map(asOfOriginal) : own,
        history: run.draw.isOriginal ? [] : await run.history(shape.name),
        startedMs: run.startedMs,
      };

      const inputFor = async (isEdited: boolean): Promise<PageInput> => {
        const draft = isEdited ? { ...version, script: `// edited\n${version.script}` } : version;
        const question = { draft, saved: isEdited ? version : null, reads: 'missing', agreed: 'all' } as const;
        const answer = await views.answer({ ...job, ...question }, influx.reader);
        if (answer.kind !== 'seen') throw new Error(`${shape.name} was not replayed: ${JSON.stringify(answer)}`);
        return { ...record, view: answer.sight, isEdited };
      };

      const late = run.draw.lateSeconds > 0 ? ['slow', ...(shape.isWhole ? ['whole'] : [])] : [];
      // The host `hot` is at fault since before the start for the long hold, and a restart can fall into any incident.
      const isStartRecent = shape.name === 'long_hold' || run.draw.editAt !== null || run.draw.restartAt !== null;
      const inputs = { saved: await inputFor(false), edited: await inputFor(true) };
      cases.push({ shape, ...inputs, told: toldOf(run, shape), planted: { late, isStartRecent } });
    }
  } finally {
    influx.close();
  }

  return cases;
}

function asOfOriginal({ tags: _tags, ...alert }: Firing): Firing {
  return { ...alert, task: taskOfTopic(alert.topic) };
}

function toldOf(run: PageRun, shape: Shape): PageCase['told'] {
  const last = new Map<string, { readonly host: string; readonly level: string; readonly sinceMs: number }>();

  for (const delivery of run.deliveries.filter(({ event }) => event.task === shape.name)) {
    const { topic, id, level, tags } = delivery.event;
    const host = shape.isWhole ? 'whole' : (tags['host'] ?? '');
    const key = `${topic} ${id} ${host}`;
    if (last.get(key)?.level !== level) last.set(key, { host, level, sinceMs: run.wallMsOf(delivery) });
  }

  const byLevel = [...last.values()].sort((a, b) => levels.indexOf(a.level) - levels.indexOf(b.level));
  return new Map(byLevel.map((one) => [one.host, one]));
}

/** Each disagreement between a page and the receiver. `read` may be a page with a planted bug. */
export function judgePages(
  cases: readonly PageCase[],
  read: (input: PageInput) => ShownPage = readPage,
): readonly string[] {
  return cases.flatMap((one) => {
    const page = read(one.saved);
    const found = [
      ...(one.shape.isWhole ? ['whole'] : hosts).flatMap((host) => [...judgeHost(one, page, host)]),
      ...judgeHeadline(one, page),
      ...judgeDraft(one, read(one.edited)),
    ];
    return found.map((text) => `${one.shape.name}: ${text}`);
  });
}

/** The words with which the page may explain a difference for this host. */
function causesFor({ shape, planted }: PageCase, host: string): readonly RegExp[] {
  return [
    ...(planted.late.includes(host) ? [/\blate\b/] : []),
    ...(planted.isStartRecent ? [/task started only/] : []),
    ...(shape.isUnaligned ? [/align\(\)/] : []),
  ];
}

function* judgeHost(one: PageCase, { rows }: ShownPage, host: string): Generator<string> {
  const { shape, told } = one;
  const { level, sinceMs } = told.get(host) ?? { level: 'OK', sinceMs: 0 };
  const own = rows.filter(({ name }) => shape.isWhole || name.includes(host));
  const shown = worst(own.map((row) => row.level));
  const row: ShownRow | undefined = own.find((other) => other.level === shown);

  if (shown !== level) return yield `${host} has the wrong level: ${shown} instead of ${level}`;
  if (own.length > 1) yield `${host} has several rows`;
  if (row === undefined) return;

  const isExplained = causesFor(one, host).some((cause) => cause.test(row.text));
  const isHedged = doubts.test(row.text) || (level !== 'OK' && /;(?! one alert)/.test(row.text));
  if (isHedged && !isExplained) yield `${host} is hedged without its planted cause: ${row.text}`;

  const isOnWrongSide = typeof row.value === 'number' && shape.isBeyond?.(row.value) === (level === 'OK');
  if (isOnWrongSide && !isExplained && shape.reason?.test(row.text) !== true)
    yield `${host} has a value on the wrong side: ${row.value}, ${row.text}`;

  // An original knows only the time of the data, which may be late.
  if (level !== 'OK' && row.sinceMs < sinceMs - 90_000) yield `${host} is said to fire since before its page`;
}

function* judgeHeadline({ shape, told }: PageCase, { headline }: ShownPage): Generator<string> {
  const paged = [...told].flatMap(([host, { level }]) => (level === 'OK' ? [] : host));
  const [lead = '', ...others] = headline.split(/(?<=\.) /);
  if (paged.length > 0 && !shape.isWhole && !paged.some((host) => lead.includes(host)))
    yield `the headline doesn't lead with what fires: ${headline}`;

  for (const sentence of [lead, ...others])
    for (const host of hosts.filter((name) => sentence.includes(name))) {
      if (/\b(next|nearest)\b/.test(sentence) && paged.includes(host)) yield `${host} was paged, but: ${sentence}`;
      if (/last fired/.test(sentence) && !told.has(host)) yield `${host} was never paged, but: ${sentence}`;
    }
}

function* judgeDraft(one: PageCase, { headline }: ShownPage): Generator<string> {
  const isPaged = [...one.told.values()].some(({ level }) => level !== 'OK');
  if (isPaged && headline.includes('Neither version')) yield `a draft denies the open alerts: ${headline}`;

  const causes = [...hosts, 'whole'].flatMap((host) => causesFor(one, host));
  if (doubts.test(headline) && !causes.some((cause) => cause.test(headline)))
    yield `a draft is hedged without its planted cause: ${headline}`;
}
