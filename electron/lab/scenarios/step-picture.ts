/** Draws the lab for a handout, as an SVG that needs no style sheet: its members, their links, and the last pages. */
import { linkFaultKind } from '../../contract/link-faults.ts';
import type { HostState, LabMember, ScenarioRun } from '../../contract/state.ts';

interface Placed {
  readonly member: LabMember;
  readonly x: number;
  readonly y: number;
}

const ink = { good: '#1a7f4b', bad: '#c62f2f', fault: '#a626a4', quiet: '#5d6470' };

export const escaped = (text: string): string => text.replaceAll(/[&<>"']/g, (sign) => `&#${sign.codePointAt(0)};`);

const label = (x: number, y: number, text: string, fill = '#16181d', anchor = 'middle'): string =>
  `<text x="${x}" y="${y}" fill="${fill}" text-anchor="${anchor}">${escaped(text)}</text>`;

export function stepPicture(state: HostState, { shownMembers, topic }: ScenarioRun, since: number): string {
  const members = state.members.filter(({ name }) => shownMembers?.includes(name) ?? true);
  const placed = members.map((member, index): Placed => {
    const angle = Math.PI * (1 + (2 * index + (members.length > 2 ? 1 : 0)) / members.length);
    return { member, x: Math.round(150 + 92 * Math.cos(angle)), y: Math.round(130 + 76 * Math.sin(angle)) };
  });

  const owners = state.topics.find((one) => one.topic === topic)?.owners ?? [];
  const summary = members.map((member) => `${member.name} is ${standing(member, [])}`).join(', ');
  return [
    `<svg viewBox="0 0 480 270" font-size="12" role="img" aria-label="${escaped(summary)}">`,
    ...placed.flatMap((a, index) => placed.slice(index + 1).map((b) => link(a, b, state))),
    ...placed.map((one) => ring(one, owners, members.length > 6 ? 10 : 22)),
    inbox(state, since),
    '</svg>',
  ].join('');
}

function standing({ process, clusterState, id }: LabMember, owners: readonly string[]): string {
  if (process !== 'running') return process;
  if (clusterState === 'uninitialized') return 'alone';
  const rank = owners.indexOf(id ?? '');
  return rank < 0 ? 'alive' : `owner ${rank + 1}`;
}

function ring({ member, x, y }: Placed, owners: readonly string[], radius: number): string {
  const colour = member.process === 'running' ? ink.good : ink.bad;
  const top = y < 130 ? y - radius - 20 : y + radius + 16;
  return (
    `<circle cx="${x}" cy="${y}" r="${radius}" fill="#fff" stroke="${colour}" stroke-width="3"/>` +
    label(x, y + 4, member.name.replace('kapacitor-', '')) +
    label(x, top, member.name) +
    label(x, top + 14, standing(member, owners), colour)
  );
}

/** Members of different clusters have no link. */
function link(a: Placed, b: Placed, { links }: HostState): string {
  if (a.member.clusterId !== b.member.clusterId) return '';

  const names = [a.member.name, b.member.name];
  const fault = linkFaultKind(links.find(({ from, to }) => names.includes(from) && names.includes(to)) ?? null);
  const line = `<path d="M${a.x} ${a.y}L${b.x} ${b.y}" stroke-width="2"`;
  if (fault === null) return `${line} stroke="#b9bec8"/>`;

  const words = label((a.x + b.x) / 2 + 6, (a.y + b.y) / 2 - 6, fault, ink.fault, 'start');
  return `${line} stroke="${ink.fault}" stroke-dasharray="5 4"/>${words}`;
}

function inbox({ alerts, lab }: HostState, since: number): string {
  const last = alerts
    .flatMap(({ level, event, deliveries }) => deliveries.map(({ at, member }) => ({ level, event, at, member })))
    .filter(({ at }) => at >= since)
    .toSorted((a, b) => b.at - a.at)
    .slice(0, Math.min(4, lab.deliveries))
    .toReversed();

  const lines = last.map(({ level, event, member }, index) => {
    const y = 92 + 34 * index;
    const what = label(306, y, `${level} ${event}`.slice(0, 26), level === 'OK' ? ink.good : ink.bad, 'start');
    return what + label(306, y + 14, `from ${member ?? 'a member'}`, ink.quiet, 'start');
  });
  const title = label(306, 68, last.length === 0 ? 'Inbox: nothing yet' : 'Inbox', undefined, 'start');
  return `<rect x="296" y="46" width="182" height="176" rx="8" fill="none" stroke="#b9bec8"/>${title}${lines.join('')}`;
}
