/** Compares a project's sideload files with those that the members have loaded (deploy.md#sideload-files). */
import { basePath, sourcesPath } from '../../../member/api/paths.ts';
import type { SideloadCopy } from '../../../member/api/project.ts';
import { memberSources } from '../../../member/api/sources.ts';
import { grouped } from '../../../member/base/grouped.ts';
import { ownOf } from '../../../member/base/own-members.ts';
import type { ReachedMember } from '../server/reached-member.ts';

export interface SideloadComparison {
  /** What differs, and how to put it right. */
  readonly left: readonly string[];
  /** What could not be compared, and why. */
  readonly unchecked: readonly string[];
}

const mostNamed = 10;

export async function compareSideloads(
  copies: readonly SideloadCopy[],
  reached: readonly Pick<ReachedMember, 'name' | 'api'>[],
): Promise<SideloadComparison> {
  if (copies.length === 0) return { left: [], unchecked: [] };
  const members = await Promise.all(
    reached.map(async ({ name, api }) => ({ name, loaded: (await api.read(sourcesPath, memberSources))?.sideload })),
  );
  const names = (some: readonly { readonly name: string }[]): string => some.map(({ name }) => name).join(', ');
  const silent = members.filter(({ loaded }) => loaded === undefined);
  const left: string[] = [];
  const unchecked =
    silent.length === 0
      ? []
      : [
          `The sideload files were not compared on ${names(silent)}, because only members of 0.5.0 or later report theirs.`,
        ];
  for (const { source, copy, files, error } of copies) {
    const holders = members.flatMap(({ name, loaded = [] }) =>
      loaded.filter((one) => one.source === source).map((one) => ({ name, text: differences(files, one.files) })),
    );
    if (error !== undefined) left.push(`Correct the sideload files in ${copy}: ${error}`);
    else if (holders.length === 0 && silent.length < members.length)
      unchecked.push(`The sideload files in ${copy} were not compared, because no running task reads ${source} yet.`);
    for (const [text, own] of grouped(error === undefined ? holders : [], (one) => one.text))
      if (text !== '')
        left.push(
          `The sideload files in ${copy} differ from those that are loaded on ${names(own)}: ${text}. ` +
            `Make ${source} there the same as ${copy}, and send each member POST ${basePath}/sideload/reload.`,
        );
  }
  return { left, unchecked };
}

function differences(wanted: SideloadCopy['files'], had: SideloadCopy['files']): string {
  const all = [...new Set([...Object.keys(wanted), ...Object.keys(had)])].sort().flatMap((path) => {
    const [own, other] = [ownOf(wanted, path), ownOf(had, path)];
    if (own === other) return [];
    return [
      `${path} ${other === undefined ? 'is missing' : own === undefined ? 'is not in the project' : 'has other values'}`,
    ];
  });
  return all.slice(0, mostNamed).join(', ') + (all.length > mostNamed ? `, and ${all.length - mostNamed} more` : '');
}
