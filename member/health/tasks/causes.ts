/** One row for each cause that the judge can find: its state, its words, and its warning with that warning's remedy. */
import { ageText, lengthText } from '../../base/time/duration.ts';
import { isErrorOf } from '../../base/errors/error-words.ts';
import { fewNames } from '../../base/text/few-names.ts';
import { receiverName } from '../routes/route.ts';
import { quiet, type Impact, type WarningFacts, type WarningKind } from '../warnings/warning-kind.ts';
import { findIncompleteReceiver } from './incomplete.ts';
import type { TaskRecord } from './record.ts';

/** The states of a task that need somebody's attention, worst first. */
export const troubledStates = ['broken', 'overdue', 'refused', 'stuck', 'cut', 'blind'] as const;
/** All states of a task, worst first. */
export const taskStates = [
  ...troubledStates,
  ...(['off', 'unwired', 'muted', 'waiting', 'quiet', 'unverified', 'ready'] as const),
] as const;
export type TaskState = (typeof taskStates)[number];

/**
 * How a warning words one task's finding. Tasks with equal wordings share one warning. What is set here replaces
 * that of the warning's code.
 */
export interface Wording {
  /** Another code, for a cause that the task's database explains. */
  readonly code?: 'data-awaited';
  /** A whole summary, or what follows "1 task" and what follows "2 tasks". */
  readonly says: string | readonly [singular: string, plural: string];
  /** What to do, which follows the tasks and their errors. `/health` lists the warning only if this is set. */
  readonly advice?: string;
  /** Adds the tasks' names to the summary, for a code whose other warnings are not about single tasks. */
  readonly namesTasks?: true;
  readonly impact?: Impact;
  readonly effect?: string;
  readonly remedy?: string;
  readonly facts?: WarningFacts;
}

/** What one cause means, and how it is shown. */
export interface CauseRow {
  readonly state: TaskState;
  /** Its kind and its label in *Tasks*. Null if it is not worth a line in each row. */
  readonly shown: readonly [kind: string, label: string] | null;
  /** A clause about the task. Every reader sees it, so it quotes no error (rule D27). */
  readonly text: (record: TaskRecord) => string;
  /**
   * Its row in the table of warnings. A cause without one is no news, or has a warning about something else, such as a
   * handler or a database.
   */
  readonly warning?: WarningKind & { readonly code: string };
  readonly wording?: (record: TaskRecord, name: string) => Wording;
  /** Tasks without an alert node get the warning too. */
  readonly isOfAnyTask?: true;
}

const is = (what: string) => [`is ${what}`, `are ${what}`] as const;
const has = (what: string) => [`has ${what}`, `have ${what}`] as const;
const orIntended = 'If it is meant to be so, choose That is intended, or run kapacitor-lab intended.';
const listed = { listsSubjects: true, ...quiet } as const;
const missing = { impact: 'member', effect: 'Its alerts are missing.', scope: 'cluster', listsSubjects: true } as const;

const missingDataTexts = {
  none: 'it has had no data',
  arriving: 'its database gets points, but it has selected none',
  selected: 'points arrive, but none has reached its alert',
} as const;

function missingDataText({ intake, silentMs, inputSilentMs }: TaskRecord): string {
  // An input that has once paused for long counts as fed for a while after its last point.
  const hasInputPausedToo = intake === 'selected' && inputSilentMs > silentMs / 2;
  return hasInputPausedToo ? 'its alert has had no points' : missingDataTexts[intake];
}

const pauseText = (record: TaskRecord): string => `${missingDataText(record)} for ${ageText(record.silentMs)}`;

const udfGone = 'its UDF has exited, hung or closed its socket';
const hasLostUdf = ({ stop }: TaskRecord): boolean => isErrorOf('udf-gone', stop ?? '');

const taskStopped = {
  code: 'task-stopped',
  meaning: 'A task has stopped with an error.',
  id: (task: string) => `stopped with an error: ${task}`,
  remedy: 'Correct the script, and reload it. kapacitor show TASK has the error.',
  ...missing,
} as const;

const cutOff = {
  code: 'task-cut-off',
  meaning:
    'A running task has lost its pager or its last handler, or a long silence covers all its alerts. A loss that is certain raises an alert.',
  impact: 'risks',
  effect: 'Its alerts reach nobody.',
  remedy: 'Add a handler or end the silence. If it is meant to be so, run kapacitor-lab intended.',
  ...listed,
  id: () => 'rules are cut off',
  scope: 'cluster',
} as const;

const noData = {
  code: 'no-data',
  meaning: "All of a member's data has stopped, or a task has had none for much longer than is usual for it.",
  impact: 'member',
  effect: 'Its tasks raise no alerts, except for deadmen.',
  remedy: "Check the writers, and InfluxDB's subscriptions.",
  ...quiet,
} as const;

const dataAwaited = {
  code: 'data-awaited',
  meaning: 'A database has had no writes lately.',
  impact: 'unknown',
  effect: 'It is unknown whether its tasks get data.',
  remedy: "Wait for the next data, or check the writers and InfluxDB's subscriptions.",
  ...quiet,
} as const;

const idle = {
  warning: {
    code: 'task-idle',
    meaning: "No points have reached a task's alert lately.",
    impact: 'none',
    effect: 'It raises no alerts meanwhile.',
    remedy:
      'If you expect data, check its measurement and its conditions. ' +
      'A query gets no rows if its points arrive after its period; .offset() waits for them. A backtest says how old the newest point is.',
    ...listed,
  },
  wording({ source, supply }: TaskRecord): Wording {
    if (source === null) return { says: has(`had no data ${supply === 'waiting' ? 'to alert on yet' : 'lately'}`) };

    const when = source.state === 'unwritten' ? 'since the start' : 'lately';
    return { code: dataAwaited.code, says: `no data has come for ${source.name} ${when}`, impact: 'none' };
  },
} as const;

const handlerIncomplete = {
  code: 'handler-incomplete',
  meaning: 'Neither a handler nor its service has the address, key or recipient that it needs.',
  impact: 'member',
  effect: 'That handler will lose its alerts.',
  remedy: 'Set the missing value in the handler, or in the configuration of its service.',
  ...listed,
} as const;

const silent = { state: 'blind', shown: ['silent', 'No input'] } as const;
const cut = { state: 'cut', shown: ['cut', 'Cut off'], warning: cutOff } as const;
const refused = { state: 'refused', shown: ['undelivered', 'Handler failing'] } as const;

/** All causes, in the order in which their warnings are listed. The names of states, causes and codes are released. */
export const causes = {
  stopped: {
    state: 'broken',
    shown: ['stopped', 'Stopped by an error'],
    text: (record) => (hasLostUdf(record) ? `it has stopped, because ${udfGone}` : 'it has stopped'),
    warning: taskStopped,
    wording: wordStop,
    isOfAnyTask: true,
  },
  failing: {
    state: 'broken',
    shown: ['failing', 'Fails on every point'],
    text: ({ failures }) => `${failures?.node} fails every time`,
    warning: {
      code: 'task-failing',
      meaning: 'A task fails on every point or query.',
      id: (task) => `failing on every point: ${task}`,
      remedy:
        'Check the names and types of its fields, or its query and the login for InfluxDB. kapacitor show TASK has the error.',
      ...missing,
    },
    wording: wordFailures,
    isOfAnyTask: true,
  },
  overdue: {
    state: 'overdue',
    shown: ['overdue', 'Data is overdue'],
    text: (record) => `${pauseText(record)}, and expect_data is ${lengthText(record.expectedMs ?? 0)}`,
    warning: {
      code: 'data-overdue',
      meaning: 'A task has had no data for longer than its var expect_data allows.',
      id: () => 'expected data is missing',
      remedy:
        'Check the writers, and the names of measurement, tags and fields. If the data has ended for good, disable the task, or set its expect_data to 0s.',
      ...missing,
    },
    wording: () => ({ says: is('missing expected data'), advice: 'check the writers' }),
    isOfAnyTask: true,
  },
  refused: {
    ...refused,
    text: ({ receivers }) => `the handler ${receivers?.find(({ isRefusing }) => isRefusing)?.name} can't deliver`,
  },
  unusable: {
    ...refused,
    text: ({ unusable: [first] }) =>
      `the handler ${first && receiverName(first.route)} can't send, because ${first?.reason}`,
  },
  incomplete: { ...refused, text: incompleteText, warning: handlerIncomplete, wording: wordIncomplete },
  unrenderable: {
    state: 'stuck',
    shown: ['doomed', 'Will stop at an alert'],
    text: ({ fatalText }) => `it will stop with an error at an alert, because ${fatalText}`,
    warning: taskStopped,
    wording({ fatalText }) {
      const says = `will stop with an error at an alert, because ${fatalText}`;
      const remedy = 'Correct the script, and reload it.';
      return { says: [says, says], impact: 'risks', effect: 'That alert and all later ones will be missing.', remedy };
    },
  },
  'query-unanswered': {
    state: 'stuck',
    shown: ['hanging', 'Query hangs'],
    text: ({ query }) => `InfluxDB has not answered it for ${ageText(query?.waitedMs ?? 0)}`,
    warning: {
      code: 'query-unanswered',
      meaning: 'A query has had no answer for too long.',
      impact: 'risks',
      effect: 'The task runs no other query until this one is answered or cancelled.',
      remedy: 'Check InfluxDB and any proxy before it. Reloading the task cancels the query.',
      ...listed,
    },
    wording: () => ({ says: is('waiting for an answer from InfluxDB') }),
    isOfAnyTask: true,
  },
  misdated: {
    state: 'stuck',
    shown: ['misdated', 'Points are dated 1970'],
    text: () => 'their time stands still, so no window or duration ends',
    warning: {
      code: 'points-from-1970',
      meaning: "A task's points are dated 1970, and their time stands still.",
      impact: 'risks',
      effect: 'Its windows and durations never end, so it raises no alerts.',
      remedy: 'Make the writer name its precision, such as precision=ms.',
      ...listed,
    },
    wording: () => ({ says: is('getting points that are dated 1970') }),
    isOfAnyTask: true,
  },
  'output-lost': {
    state: 'stuck',
    shown: ['unwritten', 'Loses its writes'],
    text: ({ lostWrites }) =>
      isWriter(lostWrites?.node)
        ? `every write of ${lostWrites?.node} fails`
        : `${lostWrites?.node} fails every time, but feeds no alert`,
    warning: {
      code: 'output-lost',
      meaning: 'Every write of an influxDBOut node fails, or a node of a rule that feeds no alert fails every time.',
      impact: 'risks',
      effect:
        'Those points are missing in InfluxDB. The warning ends with the next write that succeeds, or with a reload.',
      remedy:
        'Check that the database and its retention policy exist, and that the login may write there. The log has the error.',
      ...listed,
    },
    wording: wordLostOutput,
    isOfAnyTask: true,
  },
  'receiver-lost': { ...cut, text: lossText, wording: wordLoss },
  'long-silence': {
    ...cut,
    text: () => 'a silence of over a day holds back all its alerts',
    wording: () => ({
      says: is('silenced completely, for over a day'),
      remedy: `End or narrow the silence. ${orIntended}`,
    }),
  },
  silenced: {
    state: 'muted',
    shown: ['muted', 'Silenced'],
    text: () => 'all its alerts are held back',
    warning: {
      code: 'task-silenced',
      meaning: 'Silences cover all alerts of a task.',
      impact: 'none',
      effect: 'Its alerts are held back until the silence ends.',
      remedy: 'End the silence, if you need the alerts.',
      ...listed,
    },
    wording: () => ({ says: is('silenced completely') }),
  },
  'beat-overdue': {
    ...silent,
    text: pauseText,
    warning: {
      code: 'heartbeat-stopped',
      meaning: 'The task heartbeat has had no data for three minutes.',
      impact: 'risks',
      effect: "The dead man's switch gets no beats from that member, so it pages, or can't tell when the member fails.",
      remedy: "Check that [stats] is enabled, and that the task reads the member's own statistics.",
      ...quiet,
    },
    wording: () => ({ says: 'the heartbeat has stopped' }),
  },
  'source-stopped': {
    ...silent,
    text: ({ source }) => `the data for ${source?.name} has stopped`,
    warning: noData,
    wording: ({ source }) => ({
      says: `the data for ${source?.name} has stopped`,
      facts: { source: source?.name ?? '' },
    }),
  },
  'source-gap': { ...silent, text: ({ source }) => `only the other members get data for ${source?.name}` },
  'behind-peers': {
    ...silent,
    text: (record) => `${pauseText(record)}, while other members get its data`,
    warning: noData,
    wording: () => wordBlindness(has('had no data lately, while other members have')),
  },
  blind: {
    ...silent,
    text: (record) => `${pauseText(record)}, which is much longer than usual`,
    warning: noData,
    wording: () => wordBlindness(has('had no data for much longer than usual')),
  },
  'source-paused': {
    ...silent,
    state: 'quiet',
    text: ({ source }) => `the steady data for ${source?.name} has stopped`,
    warning: dataAwaited,
    wording: ({ source }) => ({
      says: `the steady data for ${source?.name} has stopped`,
      remedy: `Check the writers, and InfluxDB's subscriptions. ${orIntended}`,
    }),
  },
  new: { state: 'waiting', shown: ['unknown', ''], text: () => 'it has only just started' },
  waiting: {
    state: 'waiting',
    shown: ['waiting', 'No input yet'],
    text: (record) => `${missingDataText(record)} since it started`,
    ...idle,
  },
  quiet: { state: 'quiet', shown: ['quiet', 'No input lately'], text: pauseText, ...idle },
  disabled: {
    state: 'off',
    shown: null,
    text: () => 'it is disabled',
    warning: {
      code: 'task-disabled',
      meaning: 'A task with alerts is disabled.',
      impact: 'none',
      effect: 'It raises no alerts.',
      remedy: 'Enable it, if you need it.',
      ...listed,
    },
    wording: () => ({ says: is('disabled') }),
  },
  needed: {
    state: 'off',
    shown: ['unfed', 'Disabled, but needed'],
    text: ({ unfed }) => `nothing feeds the topic ${unfed}`,
    warning: {
      code: 'topic-unfed',
      meaning: 'Only disabled tasks feed a topic that has handlers.',
      impact: 'member',
      effect: 'Those handlers get no alerts.',
      remedy: 'Enable the task, or delete it.',
      ...quiet,
    },
    wording: ({ unfed }, name) => ({ says: `the task ${name} is disabled, so nothing feeds the topic ${unfed}` }),
  },
  unheard: {
    state: 'unwired',
    shown: ['untold', 'No handler'],
    text: (record) => unheardText(record, "this task's alerts"),
    // Its warning is about the topic, so it has no wording for tasks.
    warning: {
      code: 'topic-unheard',
      meaning: 'A running task feeds a topic that has no handler, or whose handlers pass its alerts to no receiver.',
      impact: 'none',
      effect: 'Its alerts go nowhere.',
      remedy: 'Give the topic a handler.',
      ...quiet,
    },
  },
  'no-alerts': { state: 'unwired', shown: null, text: () => 'it has no alert node' },
  unverified: {
    state: 'unverified',
    shown: null,
    text: ({ receivers }) =>
      receivers === null ? 'its receivers are not known' : 'this server does not report deliveries',
  },
  'some-errors': {
    state: 'ready',
    shown: ['errors', 'Fails on some points'],
    text: ({ lastError }) => `${lastError?.node} has had errors lately`,
  },
  'spare-incomplete': {
    state: 'ready',
    shown: null,
    text: incompleteText,
    warning: handlerIncomplete,
    wording: (record) => ({ ...wordIncomplete(record), impact: 'none' }),
  },
  ready: { state: 'ready', shown: null, text: () => 'it gets data, and has a receiver' },
} as const satisfies Record<string, CauseRow>;

export type Cause = keyof typeof causes;
type Rows = (typeof causes)[Cause];
export type TaskWarningCode = Extract<Rows, { readonly warning: unknown }>['warning']['code'];

/** The rows of `warnings.ts` for what the judge finds. */
export const taskWarningKinds = Object.fromEntries<WarningKind>(
  Object.values<CauseRow>(causes).flatMap(({ warning }) => (warning === undefined ? [] : [[warning.code, warning]])),
  // The cast is safe because the keys are the codes of those rows.
) as Readonly<Record<TaskWarningCode, WarningKind>>;

function isWriter(node: string | undefined): boolean {
  return node?.startsWith('influxdb_out') === true;
}

function incompleteText(record: TaskRecord): string {
  const route = findIncompleteReceiver(record)?.route;
  return `the handler ${route && receiverName(route)} can't send, because ${route?.end.unmetNeed}`;
}

function wordIncomplete(record: TaskRecord): Wording {
  const route = findIncompleteReceiver(record)?.route;
  const handler =
    route?.via.at(-1)?.origin === 'topic' ? `handler ${receiverName(route)}` : `${route?.end.destination.kind} handler`;

  const says = `can't send through the ${handler}, because ${route?.end.unmetNeed}`;
  return { says: [says, says] };
}

function wordBlindness(says: Wording['says']): Wording {
  const remedy = `Check the writers, and the names of the measurement, its tags and its fields. ${orIntended}`;
  return { says, impact: 'risks', remedy, namesTasks: true };
}

function wordStop(record: TaskRecord): Wording {
  if (!hasLostUdf(record)) return { says: is('stopped with an error'), advice: 'correct the script and reload' };

  return {
    says: [
      `has stopped, because ${udfGone}`,
      'have stopped, because their UDFs have exited, hung or closed their sockets',
    ],
    advice: "get the UDF's program running, and reload",
    remedy:
      "Get the UDF's program running again, and then run kapacitor reload TASK. kapacitor show TASK has the error.",
  };
}

function wordLostOutput({ lostWrites }: TaskRecord): Wording {
  if (isWriter(lostWrites?.node)) return { says: is('losing every write to InfluxDB') };

  return {
    says: is('failing in a branch that feeds no alert'),
    effect: 'What that branch writes or posts is missing. Its alerts are not affected.',
    remedy: 'Check the fields that the node reads, or the service that it calls. kapacitor show TASK has the error.',
  };
}

function wordFailures({ failures }: TaskRecord): Wording {
  const { node = '', error = '' } = failures ?? {};
  const unit = node.startsWith('query') ? 'query' : 'point';
  const suspect = whatToCheck(node, error);
  const errorPlace = error === '' ? "The server's log" : 'kapacitor show TASK';

  return {
    says: is(`failing on every ${unit}`),
    ...(unit === 'query' && { facts: { unit } }),
    advice: `check ${suspect}`,
    remedy: `Check ${suspect}. ${errorPlace} has the error.`,
  };
}

/** The likeliest reason why a node fails every time. */
function whatToCheck(node: string, error: string): string {
  if (node.startsWith('query')) {
    const isLoginRefused = /\b40[13]\b|auth/i.test(error);
    if (isLoginRefused) return 'the login in [[influxdb]], and what it may read';
    return 'the query, and the address and login in [[influxdb]]';
  }

  if (/^http_post|autoscale/.test(node)) return 'the service that it calls';
  return 'the names and types of the fields';
}

/** Says why a task's alerts reach nobody, such as `the topic cpu has no handler`. */
export function unheardText({ unheard }: Pick<TaskRecord, 'unheard'>, alerts = 'alerts'): string {
  if (unheard.length === 0) return 'its alerts go to nobody';

  const names = fewNames(unheard.map(({ topic }) => topic));
  const lacksHandlers = unheard.every(({ isEmpty }) => isEmpty);

  if (unheard.length === 1) {
    return lacksHandlers ? `the topic ${names} has no handler` : `the topic ${names} passes ${alerts} to no receiver`;
  }
  return lacksHandlers ? `the topics ${names} have no handler` : `the topics ${names} pass ${alerts} to no receiver`;
}

/** The topics that need a handler. */
export function lackingTopics({ shortfalls: [worst], receivers, unheard }: TaskRecord): readonly string[] {
  const topics = receivers?.length === 0 ? unheard.map(({ topic }) => topic) : [worst?.now.topic ?? ''];
  return topics.filter((topic) => topic !== '');
}

function lossText(record: TaskRecord): string {
  const [worst] = record.shortfalls;
  if (worst === undefined || record.receivers?.length === 0) return unheardText(record);

  const { level, receivers } = worst.now;
  const left = receivers.length === 0 ? 'nobody' : `only ${fewNames(receivers.map(receiverName))}`;
  return `it has lost a receiver, so its ${level} alerts reach ${left}`;
}

function wordLoss(record: TaskRecord): Wording {
  const topics = lackingTopics(record);
  const where = topics.length === 0 ? 'the script' : `the topic ${fewNames(topics)}`;
  const remedy = `Give ${where} a handler, or correct the script. ${orIntended}`;

  const [worst] = record.shortfalls;
  if (worst === undefined || record.receivers?.length === 0)
    return { says: ['has lost its last handler', 'have lost their last handler'], remedy };

  const { kind, now } = worst;
  if (now.count === 0)
    return { says: has(`lost every receiver of ${now.level} alerts`), effect: 'Those alerts reach nobody.', remedy };

  if (kind === 'cut') {
    return {
      says: ['has lost its pager', 'have lost their pager'],
      effect: 'Its alerts reach only a chat or mail.',
      remedy,
    };
  }

  return {
    says: has('lost a receiver that may have paged'),
    effect: 'It is unknown whether its alerts still page anybody.',
    remedy,
  };
}
