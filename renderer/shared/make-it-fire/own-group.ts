/** Keeps the made-up series of several incidents apart. In one group, each one's values would end the other's alert. */
import { madeUp } from '../../../electron/authoring/alert-drill/incidents.ts';
import type { TaskIncident } from './task-incident.ts';

interface Written {
  readonly name: string;
  readonly text: string;
}

/** A made-up description has its interval on the first line, and its measurement and tags on the second. */
const keyOf = (text: string): string => text.split('\n', 2)[1] ?? '';
const measurementOf = (text: string): string | undefined => keyOf(text).split(',', 1)[0];
const valuesOf = (text: string): readonly string[] => keyOf(text).split(/[=,]/);

/** Numbers the made-up tag value if one of the series that the lab is writing has it already. */
export function inOwnGroup(incident: TaskIncident, written: readonly Written[]): TaskIncident {
  const { name, raise, end } = incident;
  const others = written.filter((one) => one.name !== name && measurementOf(one.text) === measurementOf(raise));
  const taken = new Set(others.flatMap(({ text }) => valuesOf(text)));

  let value = madeUp;
  for (let number = 2; taken.has(value); number++) value = `${madeUp}-${number}`;

  const renamed = (text: string): string =>
    text.replace(keyOf(text), (key) => key.replaceAll(new RegExp(`=${madeUp}(?=,|$)`, 'g'), `=${value}`));
  return { ...incident, raise: renamed(raise), end: end && { ...end, text: renamed(end.text) } };
}
