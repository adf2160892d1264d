/** Builds the inspector's step-by-step explanation of why an owner delivered an event in place of another owner. */
import type { AlertRecord, HostState } from '../../../electron/contract/state.ts';
import { nameOf } from './names.ts';
import { isTakeover, type Waiting } from '../../../electron/contract/alert-turns.ts';
import { capital, duration, listed, numberOf, rankWord } from './words.ts';

export interface TakeoverStep {
  readonly at: number;
  readonly text: string;
  /** How the step is styled. `ahead` marks a future step, which will happen unless another owner delivers first. */
  readonly look: 'plain' | 'strong' | 'ahead';
}

const ranks = ['first', 'second', 'third', 'fourth', 'fifth'] as const;

/** Text such as `second owner` for rank 1. */
export function ownerWord(rank: number): string {
  return `${ranks[rank] ?? rankWord(rank)} owner`;
}

export function takeoverSteps(
  host: HostState,
  alert: AlertRecord,
  owner: string,
  wait: Waiting | null,
): readonly TakeoverStep[] {
  const short = (name: string): string => numberOf(nameOf(host.members, name));
  const published = alert.steps.filter((step) => step.did === 'published');
  const raisers = [...new Set(published.map((step) => short(step.member)))].toSorted();
  const own = alert.steps.filter((step) => nameOf(host.members, step.member) === owner);
  const number = numberOf(owner);
  const steps: TakeoverStep[] = [];
  const first = published[0];
  if (first !== undefined)
    steps.push({
      at: first.at,
      text: `${listed(raisers)} ${raisers.length === 1 ? 'raises' : 'raise'} the alert`,
      look: 'plain',
    });
  const waiting = own.find((step) => step.did === 'waiting');
  if (waiting !== undefined)
    steps.push({
      at: waiting.at,
      text: `${number} receives the alert as ${ownerWord(waiting.rank ?? 1)} and waits`,
      look: 'plain',
    });
  const taken = own.find(isTakeover);
  if (taken !== undefined && waiting !== undefined) {
    const silent = (taken.rank ?? 1) === 1 ? 'the first owner' : 'the owners before it';
    const why =
      taken.unable === undefined ? `no word from ${silent}` : `${listed(taken.unable.map(short))} did not get through`;
    steps.push({ at: taken.at, text: `${why} in ${duration(taken.at - waiting.at)}`, look: 'plain' });
  }
  const delivery = alert.deliveries.find(({ member }) => member !== null && nameOf(host.members, member) === owner);
  if (delivery !== undefined)
    steps.push({ at: delivery.at, text: `${number} delivers the alert to the inbox`, look: 'strong' });
  else if (wait !== null) {
    const before = listed(wait.before.map(numberOf));
    steps.push({
      at: wait.until,
      text: `${number} delivers the alert, unless ${before} ${wait.before.length === 1 ? 'gets' : 'get'} there first`,
      look: 'ahead',
    });
  }
  return steps.map((step) => ({ ...step, text: capital(step.text) }));
}

/** Explains an alert that several sides of a split have delivered: one step for each sender, earliest first. */
export function doubledSteps(
  host: HostState,
  alert: AlertRecord,
): readonly { at: number; member: string; text: string }[] {
  const sent = [...alert.deliveries, ...alert.steps.filter(({ did }) => did === 'attempted')]
    .flatMap(({ at, member }) => (member === null ? [] : { at, member: nameOf(host.members, member) }))
    .toSorted((a, b) => a.at - b.at)
    .filter(({ member }, index, all) => all.findIndex((other) => other.member === member) === index);
  return sent.map(({ at, member }, index) => {
    const before = alert.owners.slice(0, Math.max(0, alert.owners.indexOf(member))).map(numberOf);
    const delivers = `delivers the alert${index === 0 ? '' : ' as well'}.`;
    const why =
      before.length === 0
        ? 'is the first owner, so it'
        : `does not hear that ${listed(before)} sent it, so it takes over and`;
    return { at, member, text: `${why} ${delivers}` };
  });
}
