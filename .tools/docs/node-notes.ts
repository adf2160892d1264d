/** What the manual says about nodes beyond their help in the editor. A test compiles each example. */

interface NodeNotes {
  /** The names of the node's arguments. A single field needs none. */
  readonly args?: readonly string[];
  /** A whole script, in place of the editor's short example. */
  readonly example?: string;
  /** What tends to surprise people, in Markdown. */
  readonly notes?: string;
}

/** The names of the arguments of each property that has several. */
export const propertyArguments: Readonly<Record<string, readonly string[]>> = {
  field: ['name', 'value'],
  flapping: ['low', 'high'],
  header: ['name', 'value'],
  inhibit: ['category', 'tag'],
  tag: ['name', 'value'],
};

const totalCpu = `stream
    |from()
        .measurement('cpu')
        .where(lambda: "cpu" == 'cpu-total')
        .groupBy('host')`;

const extremes = ['count', 'field', 'extra'];
const forecast = ['field', 'count', 'season', 'interval'];

export const nodeNotes: Readonly<Record<string, NodeNotes>> = {
  alert: {
    example: `${totalCpu}
    |alert()
        .id('cpu:{{ index .Tags "host" }}')
        .warn(lambda: "usage_idle" < 20.0)
        .crit(lambda: "usage_idle" < 10.0)
        .stateChangesOnly()
        .topic('infra')`,
    notes:
      'The highest level whose condition is true wins, and the level is OK if none is. Without `.stateChangesOnly()`, ' +
      'every point that is not OK sends an event. To repeat an open alert once an hour, write `.stateChangesOnly(1h)`. ' +
      '[Messages and webhooks](messages.md) lists what the ID, the message and the details can contain.\n\n' +
      'A node below it, such as `influxDBOut`, gets only the points that have sent an event, recoveries included. In a ' +
      'batch task it gets the whole batch, with its healthy points. To keep only the points over a threshold, use [`where`](#where).\n\n' +
      "`.inhibit()` compares the tags that this node is grouped by with the tags of the other alert's point, so only this " +
      'rule must be grouped by them. [Grouping alerts](../guides/grouping.md#suppress-alerts-that-depend-on-another) has an example.',
  },
  bottom: { args: extremes },
  changeDetect: { args: ['field'] },
  combine: { args: ['condition'] },
  deadman: {
    args: ['threshold', 'interval', 'condition'],
    example: `stream
    |from()
        .measurement('system')
        .groupBy('host')
    |deadman(0.0, 5m, lambda: isPresent("host"))
        .id('no_data:{{ index .Tags "host" }}')
        .stateChangesOnly()
        .topic('infra')`,
    notes: `| Argument | Type | Meaning |
| --- | --- | --- |
| \`threshold\` | float | Fires when an interval has this many points or fewer. Use \`0.0\` for complete silence. |
| \`interval\` | duration | How often points are counted. Silence is noticed one to two intervals after the last point. |
| \`condition\` | lambda, optional | Must also be true for the alert to fire. You can give several. |

It takes all the properties of [\`alert\`](#alert). The default ID and message come from [\`[deadman]\`](configuration.md#deadman). Conditions and templates see the tags that you grouped by and a single field, \`emitted\`, which holds the count.

- It only watches groups that it has seen, and remembers them across restarts. When you retire a host, [clear its alert](../guides/on-call.md#what-is-firing).
- Until the first point arrives, it alerts for a group with no tags. The condition in the example suppresses that; leave it out if you want to hear about a task that has never had data.
- It counts points, not reports. Telegraf writes three \`system\` points each time.`,
  },
  derivative: {
    example: `// Each interface's received bytes per second.
stream
    |from()
        .measurement('net')
        .groupBy('host', 'interface')
    |derivative('bytes_recv')
        .nonNegative()
        .as('bytes_per_second')`,
    notes:
      "A group's first point gives no result. Group by every tag that tells counters apart, or their values are mixed. " +
      'The error `cannot perform derivative`, with an elapsed time of 0, means that a group has two points with the same ' +
      "time, such as those of two interfaces. Telegraf's `net` also has the series `interface=all`, which lacks the byte counters.",
  },
  elapsed: { args: ['field', 'unit'] },
  eval: {
    args: ['expression'],
    example: `stream
    |from()
        .measurement('mem')
    |eval(lambda: 100.0 * float("used") / float("total"))
        .as('percent')
        .keep()`,
    notes:
      'Without `.keep()`, only the computed fields are passed on. A later expression can use the result of an earlier one.',
  },
  groupBy: { args: ['tag'] },
  holtWinters: { args: forecast },
  holtWintersWithFit: { args: forecast },
  httpOut: { args: ['name'] },
  httpPost: {
    args: ['url'],
    notes: 'To shape the body, give its endpoint a [`row-template`](messages.md#row-templates).',
  },
  join: {
    args: ['other'],
    example: `// The share of requests that have failed.
var errors = stream
    |from()
        .measurement('errors')
        .groupBy('host')

var requests = stream
    |from()
        .measurement('requests')
        .groupBy('host')

errors
    |join(requests)
        .as('errors', 'requests')
        .tolerance(1s)
    |eval(lambda: float("errors.count") / float("requests.count"))
        .as('share')`,
    notes: `Points are joined only if their times and their groups are equal.
If a join passes nothing on, group both sides by the same tags, and add \`.tolerance()\`.
Without \`.fill()\`, a point that has no partner is dropped.

Queries can be joined too. To compare with last week, query it with \`.offset()\`, and [\`shift\`](#shift) its points to today:

\`\`\`js
var today = batch
    |query('SELECT sum("count") AS "count" FROM "telegraf"."autogen"."requests"')
        .period(1h)
        .every(1h)
        .align()

var last_week = batch
    |query('SELECT sum("count") AS "count" FROM "telegraf"."autogen"."requests"')
        .period(1h)
        .every(1h)
        .offset(1w)
        .align()
    |shift(1w)

today
    |join(last_week)
        .as('today', 'last_week')
    |alert()
        .warn(lambda: float("today.count") < 0.5 * float("last_week.count"))
        .topic('infra')
\`\`\``,
  },
  mean: {
    notes:
      'The result is named after the node, such as `"mean"`, unless you set `.as()`. Most aggregates drop the other ' +
      'fields, and keep only the tags that you grouped by. To compute two of them, branch after the window, and ' +
      '[`join`](#join) the results.',
  },
  movingAverage: { args: ['field', 'points'] },
  percentile: { args: ['field', 'percent'] },
  query: {
    args: ['statement'],
    example: `batch
    |query('SELECT mean("usage_idle") AS "idle" FROM "telegraf"."autogen"."cpu"')
        .period(5m)
        .every(1m)
        .offset(30s)
        .align()
        .groupBy('host')`,
    notes:
      'Name the database and the retention policy in `FROM`. Leave the time range to `.period()`, and the grouping to ' +
      '`.groupBy()`. If points reach InfluxDB late, add `.offset()`. In a cluster, add `.align()`, so that all members ' +
      'query the same range.',
  },
  queryFlux: { args: ['script'] },
  sample: { args: ['count or duration'] },
  stateCount: { args: ['condition'] },
  stateDuration: {
    args: ['condition'],
    example: `// Critical once a host has been busy for five minutes.
${totalCpu}
    |stateDuration(lambda: "usage_idle" < 10.0)
        .unit(1m)
        .as('minutes')
    |alert()
        .crit(lambda: "minutes" >= 5)
        .stateChangesOnly()
        .topic('infra')`,
    notes:
      "It counts by the points' timestamps, so it doesn't advance while a host is silent. In a batch task, it starts " +
      'anew with each answer, unless `last()` comes before it.',
  },
  stats: { args: ['interval'] },
  top: { args: extremes },
  union: { args: ['other'] },
  where: { args: ['condition'] },
  window: {
    example: `// Each host's five-minute average, updated every minute.
${totalCpu}
    |window()
        .period(5m)
        .every(1m)
        .align()
    |mean('usage_idle')
        .as('idle')`,
    notes:
      "Windows follow the points' timestamps, not the clock: each is emitted when a point arrives at or after its end. " +
      'A silent host therefore produces no windows at all. Use [`deadman`](#deadman) to detect that, or ' +
      '[`barrier`](#barrier) to close its windows anyway. In a cluster, add `.align()`, so that all members compute the same windows.',
  },
};
