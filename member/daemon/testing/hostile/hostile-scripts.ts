/**
 * Generates hostile TICKscripts, which produce far more data than they receive, pile up data in memory, or are
 * expensive to parse.
 */
import type { Draw } from '../../../pipeline/testing/fuzz/draw.ts';
import {
  growingText,
  hostileDuration,
  hostileFloat,
  hostileInt,
  hostileLambda,
  hostileString,
  hostileTemplate,
} from './hostile-texts.ts';

const quoted = (text: string): string => `'${text.replaceAll("'", "\\'")}'`;

/** Picks a node that both consumes and produces a stream. */
function streamLink(draw: Draw): string {
  const int = (): string => hostileInt(draw);
  const duration = (): string => hostileDuration(draw);
  return draw.pick<() => string>([
    () => `|eval(lambda: ${growingText(draw)}).as('s').keep()`,
    () => `|where(lambda: ${hostileLambda(draw)})`,
    () => `|eval(lambda: ${hostileLambda(draw)}).as('b').keep()`,
    () => `|sample(${draw.chance(0.5) ? int() : duration()})`,
    () => `|shift(${duration()})`,
    () => `|groupBy('host', 'serial', ${quoted(hostileString(draw))})`,
    () =>
      `|combine(lambda: TRUE, lambda: TRUE${', lambda: TRUE'.repeat(draw.between(0, 4))}).as('a', 'b', 'c', 'd', 'e', 'f').max(${int()})`,
    () => `|combine(lambda: TRUE, lambda: TRUE).as('a', 'b').tolerance(5200w).max(${int()})`,
    () => `|flatten().on('host', 'serial').tolerance(${duration()})`,
    () => `|stateDuration(lambda: ${hostileLambda(draw)}).unit(${duration()})`,
    () => `|derivative('v').unit(${duration()})`,
    () => `|movingAverage('v', ${int()})`,
    () => `|elapsed('v', ${duration()})`,
    () => `|default().field(${quoted(hostileString(draw))}, ${int()})`,
    () => `|barrier().${draw.pick(['idle', 'period'])}(${duration()}).delete(${draw.pick(['TRUE', 'FALSE'])})`,
    () => `|httpOut('o${draw.below(1000)}')`,
    () => `|log().prefix(${quoted(hostileString(draw).slice(0, 200))})`,
    () => `|stats(${duration()}).align()`,
    () =>
      `|alert().crit(lambda: TRUE).history(${int()}).flapping(0.1, 0.2).message(${quoted(hostileTemplate(draw))}).log('/dev/null')`,
    () =>
      `|alert().crit(lambda: TRUE).id(${quoted(hostileTemplate(draw))}).details(${quoted(hostileTemplate(draw))}).topic('h')`,
    () => `|alert().crit(lambda: ${hostileLambda(draw)}).tcp('127.0.0.1:1').exec('/bin/true')`,
    () => `|httpPost('http://127.0.0.1:1/').header(${quoted(hostileString(draw))}, ${quoted(hostileString(draw))})`,
    () => `|deadman(${hostileFloat(draw)}, ${duration()})`,
    () => windowed(draw),
  ])();
}

function windowed(draw: Draw): string {
  const int = (): string => hostileInt(draw);
  const window = draw.chance(0.5)
    ? `|window().period(${hostileDuration(draw)}).every(${hostileDuration(draw)})`
    : `|window().periodCount(${int()}).everyCount(${int()})`;
  const reduced = draw.pick([
    `|top(${int()}, 'v')`,
    `|bottom(${int()}, 'v', 'host')`,
    `|percentile('v', ${hostileFloat(draw)})`,
    `|holtWinters('v', ${int()}, ${int()}, ${hostileDuration(draw)})`,
    `|holtWintersWithFit('v', ${int()}, ${int()}, 1s)`,
    "|distinct('s')",
    "|mean('v')",
    `|flatten().on('host')`,
  ]);
  return `${window}${draw.pick(['.fillPeriod()', '', '.align()'])}${reduced}`;
}

/** Generates a script in which each line doubles the output of the previous line. */
function doubling(draw: Draw): string {
  const times = draw.pick([5, 24, 40]);
  const line = draw.pick<(before: string) => string>([
    (before) => `${before}|union(${before})`,
    (before) => `${before}|join(${before}).as('a', 'b')`,
    (before) => `${before}|eval(lambda: "s" + "s").as('s').keep()`,
    (before) => `${before}|union(${before}, ${before}).rename('x')`,
  ]);
  const lines = Array.from({ length: times }, (_, i) => `var n${i + 1} = ${line(`n${i}`)}`);
  return `var n0 = stream|from().measurement('m')\n${lines.join('\n')}\nn${times}|httpOut('o')`;
}

/**
 * Generates a script whose variables and expressions are huge or deeply nested, so it is expensive even without data.
 */
function heavyValues(draw: Draw): string {
  const times = draw.pick([10, 30, 60]);
  const depth = draw.pick([100, 10_000, 100_000]);
  const end = "\nstream|from().measurement('m')|httpOut('o')";
  return draw.pick<() => string>([
    () =>
      `var s0 = 'xxxx'\n${Array.from({ length: times }, (_, i) => `var s${i + 1} = s${i} + s${i}`).join('\n')}${end}.endpoint(s${times})`,
    () =>
      `var l0 = lambda: "s"\n${Array.from({ length: times }, (_, i) => `var l${i + 1} = lambda: l${i} + l${i}`).join('\n')}\nstream|from().measurement('m')|eval(l${times}).as('s')`,
    () => `var n = ${'('.repeat(depth)}1${')'.repeat(depth)}${end}`,
    () => `var n = ${'-'.repeat(depth)}1${end}`,
    () => `var n = ${Array.from({ length: depth }, () => '1').join(' + ')}${end}`,
    () =>
      `var l = [${Array.from({ length: depth }, (_, i) => `'${i}'`).join(', ')}]\nstream|from().groupBy(l)|httpOut('o')`,
    () => `var l = ${'['.repeat(depth)}${']'.repeat(depth)}${end}`,
    () => `var r = /${'(a{1000})'.repeat(10)}/${end}`,
    () => `var r = /${'('.repeat(depth)}a${')'.repeat(depth)}/${end}`,
    () => `${'// comment\n'.repeat(depth)}${end}`,
    () => `stream|from().measurement('m')${"|eval(lambda: 1).as('x')".repeat(Math.min(depth, 5000))}`,
    () => `var t = ${quoted('x'.repeat(depth * 100))}${end}`,
    () => `var d = ${hostileInt(draw)} * 5200w${end}`,
    () => Array.from({ length: Math.min(depth, 20_000) }, (_, i) => `var v${i} = ${i}`).join('\n') + end,
  ])();
}

export function hostileScript(draw: Draw): string {
  return draw.pick<() => string>([
    () => doubling(draw),
    () => heavyValues(draw),
    () => `stream|from().measurement('m')${draw.list(1, 3, () => streamLink(draw)).join('')}`,
    () => `stream|from().measurement('m')${draw.list(1, 3, () => streamLink(draw)).join('')}`,
    () => `stream|from().measurement('m').groupBy('host', 'serial')${streamLink(draw)}${streamLink(draw)}`,
  ])();
}

export function hostileBatchScript(draw: Draw): string {
  const when = draw.chance(0.5)
    ? `.every(${hostileDuration(draw)})`
    : `.cron('${draw.pick(['* * * * * * *', '*/0 * * * *', '0-59/1 * * * * * *', '0 0 30 2 *', '99999999999 * * * *'])}')`;
  return `batch|query('SELECT v FROM d.r.m').period(${hostileDuration(draw)})${when}|httpOut('o')`;
}
