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
        .id('{{ .TaskName }}:{{ index .Tags "host" }}')
        .warn(lambda: "usage_idle" < 20.0)
        .crit(lambda: "usage_idle" < 10.0)
        .stateChangesOnly()
        .topic('infra')`,
    notes:
      'The highest level whose condition is true wins, and the level is OK if none is. Without `.stateChangesOnly()`, ' +
      'every point that is not OK sends an event. To repeat an open alert once an hour, write `.stateChangesOnly(1h)`. ' +
      '[Messages and webhooks](messages.md) lists what the ID, the message and the details can contain.\n\n' +
      'A batch raises one event, and one point that meets a condition is enough, unless you add `.all()`. To alert on each row, put [`trickle`](#trickle) first. An alert changes its level only when ' +
      'a point reaches it, and never times out. To calm a flapping alert, try a reset condition first. ' +
      '`.flapping(0.25, 0.5)` holds events back once about half of the recent levels are changes, until under a quarter are.\n\n' +
      'A node below it, such as `influxDBOut`, gets only the points that have sent an event, recoveries included. In a ' +
      'batch task it gets the whole batch, with its healthy points. To keep only the points over a threshold, use [`where`](#where).\n\n' +
      "`.inhibit()` compares the tags that this node is grouped by with the tags of the other alert's point, so only this " +
      'rule must be grouped by them. [Grouping alerts](../guides/grouping.md#suppress-alerts-that-depend-on-another) has an example.',
  },
  barrier: {
    notes:
      'Put it before the `window` or `join`, and set either `.idle()` or `.period()`. It acts only on groups that it has ' +
      'seen, and drops points that are older than the time to which it has advanced. ' +
      'With `.idle()` directly before a `window`, late points still count, as long as they come in order. ' +
      '[Counting events](../guides/recipes.md#count-events-and-get-0-when-there-are-none) has an example.',
  },
  bottom: { args: extremes },
  changeDetect: {
    args: ['field'],
    notes:
      "Each group's first point passes too. [When a value changes](../guides/recipes.md#when-a-value-changes) has a whole rule.",
  },
  combine: { args: ['condition'] },
  deadman: {
    args: ['threshold', 'interval', 'condition'],
    example: `stream
    |from()
        .measurement('system')
        .groupBy('host')
    |deadman(0.0, 5m, lambda: isPresent("host"))
        .id('{{ .TaskName }}:{{ index .Tags "host" }}')
        .stateChangesOnly()
        .topic('infra')`,
    notes: `| Argument | Type | Meaning |
| --- | --- | --- |
| \`threshold\` | float | Fires when an interval has this many points or fewer. Use \`0.0\` for complete silence. |
| \`interval\` | duration | How often points are counted. Silence is noticed one to two intervals after the last point. |
| \`condition\` | lambda, optional | Must also be true for the alert to fire or repeat. You can give several. |

It takes all the properties of [\`alert\`](#alert). The default ID and message come from [\`[deadman]\`](configuration.md#deadman). Conditions and templates see the tags that you grouped by and a single field, \`emitted\`, which holds the count.

- It only watches groups that it has seen, and remembers them across restarts. When you retire a host, [clear its alert](../guides/on-call.md#what-is-firing).
- Until the first point arrives, it alerts for a group with no tags. The condition in the example suppresses that; leave it out if you want to hear about a task that has never had data.
- If InfluxDB is down, every deadman fires. [One alert can hold them all back](../guides/recipes.md#one-page-instead-of-every-deadman-when-influxdb-is-down).
- It counts points, not reports. Telegraf writes three \`system\` points each time.
- It counts what the node before it passes on, by the clock and not by timestamps. Against false alerts, make the interval at least twice the longest gap between writes, or twice the \`.every()\` of a \`window\` or a \`query\` before it.
- It is an alert itself, with the level CRITICAL, so no \`|alert()\` follows it. To check a threshold too, keep \`from()\` in a variable, and [branch](tickscript.md#variables) there.
- To watch one field, filter with \`.where(lambda: isPresent("load1"))\`. To watch only in the daytime, add the condition \`lambda: hour("time") >= 8 AND hour("time") < 18\`.
- Only data or *Clear* ends an open alert, at any hour. A condition that turns false doesn't.
- Its message can't show the last value that has arrived. On recovery, \`{{ .Duration }}\` says how long the alert has lasted.`,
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
      'Without `.keep()`, only the computed fields are passed on. A later expression can use the result of an earlier one. ' +
      'Tags always stay. For several results, separate the lambdas with commas, and give `.as()` a name for each. ' +
      '[Recipes](../guides/recipes.md#rename-convert-and-reshape) show how to rename, round and convert.',
  },
  groupBy: { args: ['tag'] },
  holtWinters: { args: forecast },
  holtWintersWithFit: { args: forecast },
  httpOut: {
    args: ['name'],
    notes:
      "The answer is JSON in the form of InfluxDB's `series`. It has no series until a point has reached the node, " +
      'and the URL exists only while the task runs. To push data instead, use [`httpPost`](#httppost).',
  },
  httpPost: {
    args: ['url'],
    notes:
      'In a cluster, each member that runs the task posts its own copy. To shape the body, give its endpoint a [`row-template`](messages.md#row-templates).',
  },
  influxDBOut: {
    notes: `Points keep their times, fields and tags. After an aggregate or a query, only the tags that you grouped by are left, so use \`.groupBy(*)\` to keep all. [Downsampling](../guides/recipes.md#downsample-like-a-continuous-query) has a whole script.

- The database, the measurement and \`.tag()\` take fixed strings, not templates. For a computed tag, use \`.tags()\` of [\`eval\`](#eval).
- The database and its retention policy must exist, unless you add \`.create()\`.
- \`field type conflict\` means that InfluxDB has that field with another type. Convert it with \`float()\` or \`int()\`, or write to another measurement.
- InfluxDB overwrites a point that has the same measurement, tags and time.
- Don't write to the measurement that a stream task reads, because the subscription brings those points back in a loop.`,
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
It rounds the times, so two close points can still fall on different sides. Aligned windows with an aggregate avoid that.
For a slow or irregular series, [join the newest value of each side](../guides/recipes.md#two-measurements-or-series-with-different-intervals).

Without \`.fill()\`, a point that has no partner is dropped. With it, the join is an outer join, but the point still waits until the other side has a later point or a [\`barrier\`](#barrier).
After \`.fill('null')\`, set the missing fields with [\`default\`](#default).

To join three inputs, write \`a|join(b, c).as('a', 'b', 'c')\`. If one side is grouped by \`host\` and \`path\`, and the other only by \`host\`, add \`.on('host')\`.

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
        .id('{{ .TaskName }}')
        .warn(lambda: float("today.count") < 0.5 * float("last_week.count"))
        .topic('infra')
\`\`\`

That alert ends by itself after a week, even if the count stays low.`,
  },
  kapacitorLoopback: {
    notes:
      'This is how one task feeds another: give the second task this database and retention policy as its `dbrp`. ' +
      "They must differ from the first task's own. The points don't reach InfluxDB.",
  },
  mean: {
    notes:
      'The result is named after the node, such as `"mean"`, unless you set `.as()`. Most aggregates drop the other ' +
      'fields, and keep only the tags that you grouped by. `first`, `last`, `min`, `max` and `percentile` keep those of the chosen point. ' +
      'Without a window, `mean` and its like combine only points that have the same time. An empty window gives 0 for ' +
      '`count` and `sum`, and no result otherwise.\n\n' +
      `To compute several aggregates, or aggregates of several fields, branch after the window, and [\`join\`](#join) the results. A [\`query\`](#query) can select them all at once.

\`\`\`js
var recent = stream
    |from()
        .measurement('mem')
        .groupBy('host')
    |window()
        .period(5m)
        .every(5m)
        .align()

var peak = recent
    |max('used_percent')

recent
    |mean('used_percent')
    |join(peak)
        .as('usual', 'peak')
    |eval(lambda: "peak.max" - "usual.mean")
        .as('excess')
\`\`\``,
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
      'query the same range. They do that by themselves for [a roll-up](../internals/task-state.md#d53).\n\n' +
      `- Each run reads from \`offset\` plus \`period\` ago until \`offset\` ago. A negative offset reads the future, as for forecasts. The first run comes up to one \`.every()\` after the task starts.
- An alert has the time of its data, and not of the query. InfluxDB dates an aggregate at the start of its range, so such a page is dated \`offset\` plus \`period\` before its query ran. An OK, and an alert with \`.all()\`, have the end of the range, or with \`time()\` the time of the last row.
- A column is named after its function, such as \`"mean"\`, unless it has \`AS\`. Tags reach the script only through \`.groupBy()\`.
- For \`GROUP BY time(1m), host\`, write \`.groupBy(time(1m), 'host')\`. \`.fill()\` fills those intervals, but a series without any point in the range gives no rows at all.
- \`.cron('0 8 * * *')\` runs daily at 08:00 in [the member's time zone](tickscript.md#time-of-day). Its five fields are minute, hour, day, month and weekday. A sixth is the year, and with seven, the first is the second.
- Subqueries work, and so does a pattern in \`FROM\`. To use a variable, [concatenate it](tickscript.md#variables).`,
  },
  queryFlux: { args: ['script'] },
  sample: { args: ['count or duration'] },
  sideload: {
    notes:
      'Each file is a YAML or JSON map, such as `limit: 95`. The first file that has a key wins. Hidden files are skipped. A folder is read ' +
      'when one of its tasks starts, and at `POST /kapacitor/v1/sideload/reload`. All its tasks then get the new values. ' +
      '[A different threshold for each host](../guides/recipes.md#a-different-threshold-for-each-host) has a whole rule.',
  },
  stateCount: {
    args: ['condition'],
    notes:
      'It starts anew with each batch, so put no `window` directly before it. ' +
      '[Only if it lasts](../guides/recipes.md#only-if-it-lasts-and-recover-only-if-that-lasts) has a whole rule.',
  },
  stateDuration: {
    args: ['condition'],
    example: `// Critical once a host has been busy for five minutes.
${totalCpu}
    |stateDuration(lambda: "usage_idle" < 10.0)
        .unit(1m)
        .as('minutes')
    |alert()
        .id('{{ .TaskName }}:{{ index .Tags "host" }}')
        .crit(lambda: "minutes" >= 5)
        .stateChangesOnly()
        .topic('infra')`,
    notes:
      "It counts by the points' timestamps, so it doesn't advance while a host is silent. In a batch task, it starts " +
      'anew with each answer, unless `last()` comes before it.',
  },
  stats: { args: ['interval'] },
  top: { args: extremes },
  union: {
    args: ['other'],
    notes:
      'The points stay separate, and are passed on in the order of their times, so a silent input holds the others back. A point that is dated over ten minutes ahead is passed on at once. ' +
      'To use fields from two inputs in one lambda, use [`join`](#join).',
  },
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
      '[`barrier`](#barrier) to close its windows anyway. In a cluster, add `.align()`, so that all members compute the same windows.\n\n' +
      'Windows overlap if `.every()` is shorter than `.period()`. For up to the last ten points, write `.periodCount(10).everyCount(1)`. ' +
      "An aggregate's result has the time of the window's end, while InfluxDB uses the start, so [`shift`](#shift) it back if they must agree. Daily windows are aligned in UTC, so for local days or months, use a [`query`](#query) with `.cron()`.",
  },
};
