/** The headline's sentences about single alerts (story.ts). */
import { holdText, isCorrection, obstacleOf, type AlertAccount } from '../../../electron/contract/alert-account.ts';
import type { Waiting } from '../../../electron/contract/alert-turns.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { stoppageText, type Stoppage } from '../../../electron/contract/stoppage.ts';
import type { Flow } from './alert-flow.ts';
import { allMembers } from './members.ts';
import { lateHandler } from './retries.ts';
import { strong, wrong, type Story, type StoryPart } from './story-parts.ts';
import { capital, countdown, counted, listed, measured, timesWord } from './words.ts';

const calm = (parts: readonly StoryPart[], glyph: Story['glyph'] = 'alive'): Story => ({ tone: 'calm', glyph, parts });
const named = ({ alert }: AlertAccount): string => `${alert.level} ${alert.event}`;

/** A deadman raises its alerts precisely when the data stops, so none of these says that there will be no alerts. */
const consequences: Readonly<Record<Stoppage['cause'], string>> = {
  paused: 'the tasks get no new points from it',
  influxdb: 'the tasks get no new points from it',
  'no-data': 'the tasks get no new points',
  'no-task': 'nothing raises alerts',
  task: 'it raises no alerts',
};

export function stoppageStory(stoppage: Stoppage): Story {
  const parts = [strong(`${capital(stoppageText(stoppage))},`), ` so ${consequences[stoppage.cause]}.`];
  return { ...wrong('stopped', parts), remedy: stoppage };
}

/** Null if there is no news. */
export function flowStory(host: HostState, flow: Flow, now: number): Story | null {
  switch (flow.kind) {
    case 'turn':
      return turnStory(host, flow.account, flow.turn, now);
    case 'waiting': {
      const { account, waiting } = flow;
      const rest = account.senders.length > 0 ? 'reached all receivers' : 'got through';
      const head = waiting.length === 1 ? `${named(account)} has not ${rest}:` : `${some(waiting)} have not ${rest}.`;
      const which = waiting.length === 1 ? '' : ` For ${named(account)},`;
      return wrong('undelivered', [strong(head), `${which} ${obstacleOf(host, account)}.`]);
    }
    case 'through': {
      const { account } = flow;
      const isDoubled = account.times > 1 && !account.alert.inline;
      const parts = [strong('Alerts are getting through'), isDoubled ? ', but ' : ': ', ...accountParts(host, account)];
      return isDoubled ? wrong('took-over', parts) : calm(parts, account.takenOverBy === null ? 'alive' : 'took-over');
    }
    case 'under-way':
      return calm([strong(named(flow.account)), ' is on its way.']);
    case 'unmatched':
      return calm([strong(named(flow.account)), ' was passed on to another topic, or matched no handler.'], 'unknown');
    case 'idle':
      return null;
    default:
      return accountStory(host, flow.account);
  }
}

/** The app may have seen only some of a remote cluster's events, and several of them can belong to one firing alert. */
function some(waiting: readonly AlertAccount[]): string {
  const [only, ...others] = waiting;
  if (only !== undefined && others.length === 0) return named(only);
  return only?.alert.isRemote === true
    ? `At least ${counted(waiting.length, 'event')}`
    : counted(waiting.length, 'alert');
}

function turnStory(host: HostState, account: AlertAccount, turn: Waiting, now: number): Story {
  const owners = allMembers(host).filter(({ name }) => turn.before.includes(name));
  const silent = owners.filter(({ status, badge }) => status !== 'alive' || badge !== null);
  const ahead = silent.length > 0 ? silent : owners;
  const [has, is] = ahead.length > 1 ? ['have', 'are'] : ['has', 'is'];
  const how = silent.every(({ status }) => status === 'dead') ? `${is} dead` : `${has} stopped responding`;
  const status = ahead[0]?.status ?? 'alive';
  return wrong(status === 'alive' ? 'suspect' : status, [
    strong(`${named(account)} is waiting:`),
    ` ${listed(ahead.map(({ name }) => name)) || 'the first owner'} ${silent.length === 0 ? `${has} not delivered it` : how}. `,
    strong(turn.member),
    ' holds the alert and takes over in ',
    strong(countdown(turn.until - now)),
    '.',
  ]);
}

/** What has become of one alert. */
export function accountStory(host: HostState, account: AlertAccount): Story {
  const parts = accountParts(host, account);
  if (account.fate === 'held' || account.fate === 'unknown') return calm(parts, 'unknown');
  if (account.fate === 'delivered' || account.fate === 'unneeded') return calm(parts);
  const { topic, inline } = account.alert;
  const isDeaf =
    account.fate === 'unmatched' && !inline && !host.topics.some((one) => one.topic === topic && one.handlers > 0);
  return { ...wrong('undelivered', parts), remedy: isDeaf ? { cause: 'no-handler', topic } : undefined };
}

function accountParts(host: HostState, account: AlertAccount): readonly StoryPart[] {
  const { alert, fate, hold, senders, times, takenOverBy } = account;
  const name = named(account);
  if (hold !== null) return [strong(name), ` was held back by ${holdText(hold)}.`];
  if (fate === 'unknown') return ['It is unknown whether ', strong(name), ' was delivered.'];
  if (fate !== 'delivered') {
    const not = fate === 'partial' ? 'reached only some receivers' : 'was not delivered';
    return [strong(`${name} ${not}:`), ` ${obstacleOf(host, account)}.`];
  }
  if (isCorrection(alert)) return [`${name} was sent again, because an older level may have arrived after it.`];
  const often =
    alert.isRemote === true && times === 1 ? '' : ` ${alert.isRemote === true ? 'at least ' : ''}${timesWord(times)}`;
  if (alert.inline) return [`${name} was sent${often}, inline, once per member.`];
  const by = senders.length === 0 ? '' : `${often === '' ? '' : ','} by ${listed(senders)}`;
  if (times > 1) return [`${name} was delivered${often}${by}.`];
  const delay = alert.latencyMs === null ? '' : measured(alert.latencyMs);
  const after = takenOverBy === null ? `, in ${delay}` : `, ${delay} after the event`;
  const when = lateHandler(alert) === undefined ? (delay === '' ? '' : after) : ', after failed attempts';
  if (takenOverBy === null) return [`${name} was delivered${often}${by}${when}.`];
  return [strong(takenOverBy), ` took over and delivered ${name}${often}${when}.`];
}
