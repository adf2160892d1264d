/** Formats tables, and a lab's events and state, for a terminal. Has no side effects. */
import { preciseText } from '../../../member/base/time/duration.ts';
import { onOneLine } from '../../../member/base/commands/terminal-text.ts';
import { portNews } from '../../contract/busy-ports.ts';
import type { HostState } from '../../contract/state.ts';
import { writeExamples } from '../../contract/write-examples.ts';
import { currentView, type EventLine } from './event-lines.ts';

/** An event as a sentence. Null for events that are not worth printing to a terminal. */
export function humanLine(line: EventLine): string | null {
  const text = (name: string): string => {
    const value = line[name];
    return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
  };

  switch (line.event) {
    case 'member': {
      const pid = line['pid'] === null || line['pid'] === undefined ? '' : `, pid ${text('pid')}`;
      const reason = line['reason'] === null || line['reason'] === undefined ? '' : `: ${text('reason')}`;
      return `${text('name')} ${text('state')}${pid}${reason}`;
    }
    case 'view':
      return line['status'] === 'alive' ? null : `${text('observer')} says ${text('member')} is ${text('status')}`;
    case 'alert': {
      const senders: readonly unknown[] = Array.isArray(line['handledBy']) ? line['handledBy'] : [];
      const names = senders.map((name) => (typeof name === 'string' ? name : 'an unnamed member'));
      const latency = typeof line['latencyMs'] === 'number' ? ` after ${preciseText(line['latencyMs'])}` : '';
      return `${text('level')} ${text('id')}: delivery ${text('deliveries')}, by ${names.at(-1) ?? ''}${latency}`;
    }
    default:
      return null;
  }
}

/** Pads the cells so that they form columns. The first row decides how many columns are aligned. */
export function table(texts: readonly (readonly string[])[]): string {
  const rows = texts.map((row) => row.map(onOneLine));
  const [firstRow = []] = rows;
  const widths = firstRow.map((_, column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));

  const lines = rows.map((row) => {
    const cells = row.map((cell, column) => cell.padEnd(widths[column] ?? 0));
    return cells.join('  ').trimEnd();
  });
  return lines.join('\n');
}

/** A lab's members, with their processes, their addresses and how many members each one lists as alive. */
export function membersTable(state: HostState): string {
  const rows = state.members.map((member) => {
    const { name, process, pid, api, rpc, gossip } = member;
    const { clusterState, views } = currentView(member);
    const alive = views.filter(({ status }) => status === 'alive').length;

    return [
      name,
      process,
      pid === null ? '-' : String(pid),
      api,
      rpc,
      gossip,
      clusterState ?? '-',
      process === 'running' ? `${alive} alive` : '-',
    ];
  });

  return table([['Member', 'Process', 'PID', 'API', 'RPC', 'Gossip', 'State', 'Lists'], ...rows]);
}

/** Describes the lab that `up` is about to start: its folder, settings and ports. */
export function labPlanText(state: HostState): string {
  const { plan } = state.lab;
  const rows = plan.members.map(({ name, gossip, rpc, api }) => [name, String(gossip), String(rpc), String(api)]);
  const busy = portNews(plan);

  return [
    `Lab ${plan.name} in ${plan.dir}`,
    `redundancy ${plan.redundancy}, delay-per-member ${preciseText(plan.delayPerMemberMs)}, data: ${plan.data}, inbox on port ${plan.inboxPort}`,
    table([['Member', 'Gossip', 'RPC', 'API'], ...rows]),
    ...(busy === null ? [] : [busy]),
  ].join('\n');
}

/** Tells the user how to write points to the lab. */
export function writingHint({ lab }: HostState): string {
  const { url, command, telegraf } = writeExamples(lab.plan);
  const examples = `${command}\n${telegraf}`.replaceAll(/^/gm, '  ');
  return `\nWrite to ${url} as to InfluxDB, with curl or from Telegraf:\n${examples}`;
}
