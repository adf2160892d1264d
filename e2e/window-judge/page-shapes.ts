/** Rules of many shapes, and the points that they get, for the judge of a rule's page. */

/** At fault, near the threshold, healthy but for one field, and perhaps late. */
export const hosts = ['hot', 'warm', 'cool', 'slow'] as const;
export type Host = (typeof hosts)[number];

export interface Shape {
  readonly name: string;
  /** `TOPIC` stands for its topic. */
  readonly script: string;
  /** Whether a value is on the side that fires. Without it, values are not judged. */
  readonly isBeyond?: (value: number) => boolean;
  /** Words with which a row may explain a value on the wrong side, although the replay is right. */
  readonly reason?: RegExp;
  readonly isUnaligned?: boolean;
  /** True if all hosts are one group. */
  readonly isWhole?: boolean;
}

/** One host's points. `age` is the time since the faults began, in seconds. */
export function linesOf(host: Host, second: number, age: number): readonly string[] {
  const isBad = host === 'hot' && age >= 0;
  const load = (isBad ? 95 : { hot: 40, warm: 87, cool: 40, slow: 45 }[host]) + (second % 3) / 10;
  const fields = {
    load,
    free: 100 - load,
    cap: 90,
    heat: host === 'cool' && age >= 0 ? 96 : 50,
    busy: host === 'hot' ? 95 : 30,
    both: host === 'warm' ? 94 : load,
    far: host === 'slow' && age >= 0 ? 97 : 50,
    old: host === 'hot' ? 95 : load,
    peak: host === 'warm' && age >= 0 && age < 20 ? 93 : load,
    jumpy: host === 'warm' && second % 10 === 0 ? 93 : load,
    total: (second % 100_000) + (isBad ? 9 * age : 0),
    calls: 10,
    fails: isBad ? 4 : 1,
  };

  const tags = `host=${host},site=${host === 'cool' ? 'west' : 'east'}`;
  const values = Object.entries(fields).map(([name, value]) => `${name}=${value.toFixed(1)}`);
  return [
    `node,${tags} ${values.join()},state="${isBad ? 'down' : 'up'}"`,
    `work,${tags} calls=10`,
    `disk,${tags},path=data used=${load}`,
    `disk,${tags},path=root used=30`,
    `${isBad ? 'trouble' : 'beat'},${tags} code=503`,
  ];
}

const from = (more = '', measurement = 'node'): string =>
  `stream|from().measurement('${measurement}').groupBy('host')${more}`;
const query = (select: string, more: string): string =>
  `batch|query('SELECT ${select} FROM "telegraf"."autogen"."node"')${more}`;
const id = (prefix = ''): string => `.id('${prefix}{{ index .Tags "host" }}')`;
const once = ".stateChangesOnly().topic('TOPIC')";
const alert = (condition: string, more = ''): string => `|alert()${id()}.crit(lambda: ${condition})${more}${once}`;
const high = (field: string, more = ''): string => alert(`"${field}" > 90`, more);
const aligned = '|window().period(20s).every(10s).align()';
const eachRun = ".period(20s).every(10s).align().groupBy('host')";

const above = (limit: number) => (value: number) => value > limit;
const below = (limit: number) => (value: number) => value < limit;
const shape = (name: string, script: string, more: Partial<Shape> = {}): Shape => ({
  name,
  script,
  isBeyond: above(90),
  ...more,
});
const twoNodes = (first: string, second: string): string => `var data = ${from()}\ndata${first}\ndata${second}`;

export const shapes: readonly Shape[] = [
  shape('two_levels', from() + high('load', '.warn(lambda: "load" > 80)'), { isBeyond: above(80) }),
  shape('every_tag', `stream|from().measurement('node').groupBy(*)|alert().crit(lambda: "free" < 10)${once}`, {
    isBeyond: below(10),
  }),
  shape('late_host', from() + high('far')),
  shape('own_handler', `${from()}|alert()${id()}.crit(lambda: "load" > 90).stateChangesOnly().post('http://inbox')`),
  shape('moving_threshold', from() + alert('"load" > "cap"')),
  shape('aligned', `${from()}${aligned}|mean('load')${high('mean')}`),
  shape('unaligned', `${from()}|window().period(20s).every(20s)|mean('load')${high('mean')}`, { isUnaligned: true }),
  shape('whole', `stream|from().measurement('node')${aligned}|max('load')|alert().crit(lambda: "max" > 90)${once}`, {
    isWhole: true,
  }),
  shape('counted', `${from()}|window().periodCount(3).everyCount(1)|mean('load')${high('mean')}`),
  shape('average', `${from()}|movingAverage('load', 3).as('mean')${high('mean')}`),
  shape(
    'shared_id',
    `${from()}|alert().id('load').warn(lambda: "load" > 80).crit(lambda: "load" > 90).topic('TOPIC')`,
    { isBeyond: above(80) },
  ),
  shape('true_after_where', `${from()}|where(lambda: "load" > 90)${alert('TRUE')}`),
  shape('true_after_from', from('.where(lambda: "load" > 90)') + alert('TRUE')),
  shape('true_for_any_point', from('', 'trouble') + alert('TRUE')),
  shape('tag_filter', from(`.where(lambda: "site" == 'east')`) + high('load')),
  shape('held_by_reset', from() + high('peak', '.critReset(lambda: "peak" < 70)'), { reason: /critReset/ }),
  shape('all_points', from() + aligned + high('jumpy', '.all()')),
  shape('short_hold', `${from()}|stateDuration(lambda: "load" > 90).unit(1s)${alert('"state_duration" >= 20')}`),
  shape('long_hold', `${from()}|stateDuration(lambda: "old" > 90).unit(1m)${alert('"state_duration" >= 5')}`, {
    reason: /needed/,
  }),
  shape('counted_hold', `${from()}|stateCount(lambda: "load" > 90)${alert('"state_count" >= 3')}`),
  shape('deadman', `${from('', 'beat')}|deadman(0.0, 15s)${id()}${once}`, { isBeyond: below(1) }),
  shape(
    'ratio',
    `var served = ${from('', 'work')}\n${from()}|join(served).as('a', 'b')|eval(lambda: 100.0 * "a.fails" / "b.calls").as('share')${alert('"share" > 20')}`,
    { isBeyond: above(20) },
  ),
  shape(
    'change',
    `var now = ${from()}\nnow|shift(10s)|join(now).as('past', 'now')${alert('"now.total" - "past.total" > 50.0')}`,
    { isBeyond: above(50) },
  ),
  shape('rate', `${from()}|derivative('total').unit(1s).as('rate')${alert('"rate" > 5')}`, { isBeyond: above(5) }),
  shape('two_fields', twoNodes(high('load'), `|alert()${id('heat:')}.warn(lambda: "heat" > 90)${once}`)),
  shape(
    'two_topics',
    twoNodes(high('load'), `|alert()${id()}.warn(lambda: "load" > 80).stateChangesOnly().topic('TOPIC-chat')`),
    { isBeyond: above(80) },
  ),
  shape('and', from() + alert('"both" > 90 AND "busy" > 90'), { reason: /held back by "busy"/ }),
  shape('or', from() + alert('"load" > 90 OR "heat" > 90')),
  shape('range', from() + alert('"load" > 80 AND "load" < 90'), { isBeyond: (value) => value > 80 && value < 90 }),
  shape('text', from() + alert(`"state" != 'up'`)),
  shape('no_recoveries', from() + high('load', '.noRecoveries()')),
  shape('mixed_disks', `${from('', 'disk')}${aligned}|max('used')${high('max')}`),
  shape(
    'regrouped',
    `stream|from().measurement('node')|groupBy('host')|eval(lambda: 100.0 - "free").as('value')${high('value')}`,
  ),
  shape('query', query('mean("load")', eachRun) + high('mean')),
  shape('query_unaligned', query('mean("load")', '.period(20s).every(20s).groupBy(*)') + high('mean'), {
    isUnaligned: true,
  }),
  shape(
    'query_cut',
    query('sum("calls")', ".period(2m).every(20s).groupBy(time(20s), 'host').offset(1m)") + alert('"sum" < 35'),
    { isUnaligned: true, isBeyond: below(35) },
  ),
  shape('query_of_late_host', query('mean("far")', eachRun) + high('mean')),
  shape('query_that_waits', query('mean("far")', `${eachRun}.offset(1m)`) + high('mean')),
  shape(
    'query_of_a_sum',
    query('sum("calls")', ".period(1m).every(10s).align().offset(5s).groupBy('host')") + alert('"sum" < 100'),
    { isBeyond: below(100) },
  ),
  shape('query_long', query('mean("old")', ".period(8m).every(20s).align().groupBy('host')") + high('mean')),
];
