/**
 * `kapacitor.env` in a member's folder: environment variables for its process, like a service's environment file. Each
 * line is `KAPACITOR_SECTION_KEY=value`. Anything else is ignored, as are options that the lab sets itself.
 */
import { join } from 'node:path';
import { variableOf } from '../../../member/config/config.ts';
import { savedText } from '../../system/saved-file.ts';
import { lockedValues, memberDir } from '../provisioning/member-config.ts';
import type { Plan, PlannedMember } from '../provisioning/plan.ts';

export interface EnvironmentFile {
  readonly variables: Record<string, string>;
  /** One for each line that has no effect, apart from comments. They never quote a value, which may be a secret. */
  readonly warnings: readonly string[];
}

export function readEnvironment(plan: Plan, member: PlannedMember): EnvironmentFile {
  const text = savedText(join(memberDir(plan, member.name), 'kapacitor.env')) ?? '';
  const locked = Object.keys(lockedValues(plan, member)).map(variableOf);
  const variables: Record<string, string> = {};
  const warnings: string[] = [];

  for (const [index, line] of text.split('\n').entries()) {
    const [, name, value = ''] = /^[ \t]*(KAPACITOR_[A-Z0-9_]+)=(.*)/s.exec(line.trimEnd()) ?? [];
    const ignored = `kapacitor.env, line ${index + 1} is ignored`;
    const isBlankOrComment = /^\s*(?:#|$)/.test(line);
    if (isBlankOrComment) continue;

    if (name === undefined) warnings.push(`${ignored}: write KAPACITOR_SECTION_KEY=value`);
    else if (locked.includes(name)) warnings.push(`${ignored}: the lab sets ${name} itself`);
    else variables[name] = value.replace(/^(["'])(.*)\1$/, '$2');
  }
  return { variables, warnings };
}
