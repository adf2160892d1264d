/** The equivalent command line for each button. The Commands tab shows it, and menus and the palette copy it. */
import { kapacitorCommand, withoutSecret } from '../../../electron/contract/kapacitor-command.ts';
import { commandLine, curl } from '../../../electron/contract/shell-word.ts';
import type { Lab, LabMember } from '../../../electron/contract/state.ts';
import { basePath } from '../../../member/api/paths.ts';
import type { ChangeRequest } from '../../../member/api/routes/route.ts';

export { kapacitorCommand, withoutSecret };

export const healAllCommand = 'kapacitor-lab fault heal';

export function removeCommand(member: LabMember, through: LabMember | undefined): string {
  const url = through === undefined ? [] : ['-url', withoutSecret(through.api)];
  return commandLine('kapacitorctl', 'member', 'remove', member.id ?? member.name, ...url);
}

/** The URL of a request to one member, without its login. */
export function apiUrl(member: Pick<LabMember, 'api'> | undefined, { path }: Pick<ChangeRequest, 'path'>): string {
  return `${withoutSecret(member?.api ?? '')}${basePath}${path}`;
}

/** A `curl` command that posts a request's JSON to one member. */
export function postCommand(member: Pick<LabMember, 'api'> | undefined, request: ChangeRequest): string {
  return commandLine(curl, '-X', 'POST', apiUrl(member, request), '-d', JSON.stringify(request.json));
}

export function showTopicCommand(topic: string): string {
  return commandLine('kapacitor', 'show-topic', topic);
}

export function scenarioCommand(name: string): string {
  return commandLine('kapacitor-lab', 'scenario', name);
}

export function startCommand(lab: Lab): string {
  return `kapacitor-lab up --members ${lab.plan.members.length} --redundancy ${lab.plan.redundancy}`;
}
