// Compares the results of one benchmark run with the performance targets, row by row. The output is Markdown.

/** What each workload does, for readers of the table. README.md has the scripts and the data. */
const workloadNames = {
  F1: "the ready-made rules, for 1,000 hosts with Telegraf's default inputs",
  F2: 'the ready-made rules, for 100 hosts with 100 systemd units and 10 containers each',
  F3: "the ready-made rules, for those 1,000 hosts through InfluxDB's subscription",
  W1: 'the simplest task, which only keeps the latest point',
  W2: 'one task that filters points and computes five new fields',
  W3: 'a mean and a percentile every 10 s, for 1,000 hosts',
  W4a: '1,000 hosts go CRITICAL and recover, which sends 2,000 alerts',
  W4b: 'an alert rule for 1,000 hosts that all stay OK',
  W5: 'a join of two measurements, for 200 hosts',
  W6: '50 tasks that each read every point',
  W7: 'a mean every 10 s, for 100,000 series',
  W8: 'a steady 2,000 points and 100 alerts a second',
  W9a: 'the simplest task, with one point in each HTTP request, after 20,000 requests',
  W9c: 'the simplest task, with one point in each HTTP request, just after the start',
  W9b: 'the simplest task, with 5,000 points in each HTTP request',
  L: 'starting, idling and stopping',
};

/** For each workload: the gate and the goal for points per second, then those for points per CPU second. */
const rates = {
  F1: [1.5, 3, 3, 5],
  F2: [3, 6, 6, 10],
  F3: [1.5, 3, 3, 5],
  W1: [3, 5, 4, 8],
  W2: [3, 6, 5, 10],
  W3: [3, 5, 5, 8],
  W4a: [10, 20, 10, 20],
  W4b: [3, 5, 5, 8],
  W5: [2, 4, 3, 6],
  W6: [6, 12, 10, 20],
  W7: [2.5, 4, 4, 6],
  W9a: [1.1, 1.3, 1.1, 2],
  W9c: [0.5, 1, 0.5, 1],
  W9b: [3, 5, 4, 8],
};

/**
 * The performance targets, table by table. Each has a pass threshold (the gate) and a value to aim for (the goal). If
 * `isAbove` is set, higher is better. Targets are ratios (our member / Kapacitor 1.5.4) unless they have a `unit`.
 */
const tables = [
  {
    title: 'Points per second',
    about: 'How many points the program processes when they are written as fast as it takes them. More is better.',
    extraColumn: { title: 'per second of CPU time', figure: 'pointsPerCpuSec' },
    rows: Object.entries(rates).map(([name, [gate, goal]]) => ({
      ...row(name, 'pointsPerSec', gate, goal),
      isAbove: true,
    })),
  },
  {
    title: 'Points per second of CPU time',
    isOnlyForTargets: true,
    about:
      'The points of the same runs, divided by the CPU time used. Other programs on the machine change this figure less.',
    rows: Object.entries(rates).map(([name, bounds]) => ({
      ...row(name, 'pointsPerCpuSec', ...bounds.slice(2)),
      isAbove: true,
    })),
  },
  {
    title: 'Delay of an alert',
    about:
      'Milliseconds from writing a point until its alert reaches the receiver. Unless a row says *median*, 99% of the alerts came within this time.',
    rows: [
      row('W8', 'p50', 1, 0.6, `${workloadNames.W8} (median)`),
      row('W8', 'p99', 1, 0.6),
      ...['W1', 'W2', 'W3'].map((name) =>
        row(name, 'p99', 0.8, 0.4, `a second task, beside full load on ${workloadNames[name]}`),
      ),
      row('W4a', 'p99', 0.2, 0.1),
    ],
  },
  {
    title: 'Memory',
    about: 'The most memory that the program used during a run, in MiB.',
    rows: [
      ...['F1', 'F2'].map((name) => row(name, 'rss', 0.5, 0.25)),
      row('W7', 'rss', 0.5, 0.25),
      row('W3', 'rss', 1, 0.7),
      ...['W1', 'W2', 'W6', 'W9b'].map((name) => row(name, 'rss', 2, 1.3)),
    ],
  },
  {
    title: 'Starting, light load and stopping',
    about: 'Less is better. 10 ms of CPU time per second is 1% of a core.',
    rows: [
      row('L', 'coldStartMs', ...(nodeMajor() >= 22 ? [3, 2] : [4, 3]), 'time for the first start, ms'),
      row('L', 'idleRssMiB', 2.5, 1.6, 'memory without tasks, MiB'),
      { ...row('L', 'idleCpuMsPerSec', 3, null, 'CPU time without tasks, ms per second'), unit: 'ms' },
      row('L', 'define500Ms', 0.5, 0.2, 'time to define 500 tasks, ms'),
      row('L', 'rss500MiB', 1, 0.6, 'memory with 500 idle tasks, MiB'),
      row('L', 'cpu500MsPerSec', 0.3, 0.1, 'CPU time with 500 idle tasks, ms per second'),
      row('W8', 'cpu', 0.7, 0.35, `CPU time for ten seconds of ${workloadNames.W8}, s`),
      row('L', 'start500ReadyMs', 0.6, 0.3, 'time from a restart until all 500 tasks run, ms'),
      { ...row('L', 'stop500Ms', 250, null, 'time to stop with 500 tasks, ms'), unit: 'ms' },
    ],
  },
];

function row(workload, figure, gate, goal, label = workloadNames[workload]) {
  return { workload, figure, label, gate, goal, isAbove: false, unit: null };
}

function nodeMajor() {
  return Number(process.versions.node.split('.')[0]);
}

/** `report` is the benchmark's `--json` output, which lists Kapacitor 1.5.4 first and our member second. The manual shows no targets. */
export function reportOf(report, { hasTargets = true } = {}) {
  const measured = tables
    .filter(({ isOnlyForTargets }) => hasTargets || !isOnlyForTargets)
    .map((table) => ({ ...table, rows: table.rows.flatMap((wanted) => measure(wanted, report) ?? []) }))
    .filter(({ rows }) => rows.length > 0);
  const missed = measured.flatMap(({ title, rows }) =>
    rows.filter(({ verdict }) => verdict === 'missed').map(({ label }) => `- ${title}: ${label}`),
  );
  const failed = Object.entries(report.workloads).flatMap(([name, { errors }]) =>
    errors.flatMap((texts, side) => texts.map((text) => `- ${workloadNames[name]}, ${report.servers[side]}: ${text}`)),
  );
  const verdict =
    missed.length === 0 ? ['Every figure is as good as required.'] : ['Worse than required:', '', ...missed];
  const { cpus, node, load } = report.machine;
  return [
    `Measured on ${cpus} cores with Node ${node}. The load average was ${load[0].toFixed(1)} at the start. Runs of each program: ${report.runs}.`,
    ...(hasTargets ? ['', ...verdict] : []),
    ...(failed.length === 0 ? [] : ['', 'Runs that failed:', '', ...failed]),
    '',
    ...measured.flatMap((table) => [
      `### ${table.title}`,
      '',
      table.about,
      '',
      ...linesOf(table, report, hasTargets),
      '',
    ]),
  ].join('\n');
}

/** Without the targets, a table has room for the ratio of a second figure. */
function linesOf({ rows, extraColumn }, report, hasTargets) {
  const lines = [
    ['case', 'original', 'ours', 'ours ÷ original', 'required', 'goal', 'reached'],
    ['---', '--:', '--:', '--:', '--:', '--:', '---'],
    ...rows.map(cellsOf),
  ].map((cells) => (hasTargets ? cells : cells.slice(0, 4)));

  if (!hasTargets && extraColumn !== undefined) {
    const ratios = rows.map((wanted) => measure({ ...wanted, figure: extraColumn.figure }, report)?.ratio);
    const column = [extraColumn.title, '--:', ...ratios.map(short)];

    for (const [index, cell] of column.entries()) lines[index].push(cell);
  }

  return lines.map((cells) => `| ${cells.join(' | ')} |`);
}

function measure(wanted, report) {
  const runs = report.workloads[wanted.workload]?.all;
  if (runs === undefined) return undefined;
  const [original, member] = runs.map((side) => side.map((run) => run[wanted.figure]).filter(Number.isFinite));
  if (original.length === 0 || member.length === 0) return undefined;
  const pairs = member.slice(0, original.length).map((value, index) => value / original[index]);
  const ratio = median(member) / median(original);
  const judged = wanted.unit === null ? ratio : median(member);
  return {
    ...wanted,
    original: median(original),
    member: median(member),
    ratio,
    pairs,
    verdict: verdictOf(wanted, judged),
  };
}

function verdictOf({ gate, goal, isAbove }, value) {
  const reaches = (bound) => (isAbove ? value >= bound : value <= bound);
  if (!reaches(gate)) return 'missed';
  return goal === null || reaches(goal) ? 'goal' : 'required';
}

function cellsOf({ label, gate, goal, ratio, pairs, original, member, isAbove, unit, verdict }) {
  const bound = (value) => (value === null ? '–' : `${isAbove ? '≥' : '≤'} ${value}${unit === null ? '' : ` ${unit}`}`);
  const shownRatio = Number.isFinite(ratio)
    ? `${short(ratio)} (${short(Math.min(...pairs))} to ${short(Math.max(...pairs))})`
    : '–';
  return [label, short(original), short(member), shownRatio, bound(gate), bound(goal), verdict];
}

function median(values) {
  const sorted = [...values].sort((a, b) => a - b);
  const middle = sorted.length >> 1;
  return sorted.length % 2 === 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
}

/** Rounds to three significant digits, because the measurements are no more accurate than that. */
function short(value) {
  if (!Number.isFinite(value)) return '–';
  if (Math.abs(value) >= 100) return Math.round(Number(value.toPrecision(3))).toLocaleString('en-US');
  return String(Number(value.toPrecision(3)));
}
