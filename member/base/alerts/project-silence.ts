/**
 * A silence from a project's file is marked by its author (project-files.md#maintenance-windows). Earlier releases store and
 * show that field too, so the mark survives a rolling upgrade.
 */

export const isSilenceName = (name: string): boolean => /^[\p{L}\p{N}_.-]{1,100}$/u.test(name);

export const isProjectId = (id: string): boolean => isSilenceName(id) && id.length <= 60;

export interface WindowMark {
  /** The name of the silence's file without its ending. */
  readonly name: string;
  /** The project's `id`, if it has one. */
  readonly project?: string | undefined;
}

export function projectAuthor({ name, project }: WindowMark): string {
  return `project: ${project === undefined ? '' : `${project}/`}${name}`;
}

/** Undefined for a silence that was made by hand. */
export function windowMarkOf(author: string): WindowMark | undefined {
  const [, project, name = ''] = /^project: (?:([^/]+)\/)?(.*)$/.exec(author) ?? [];
  return isSilenceName(name) && (project === undefined || isProjectId(project)) ? { name, project } : undefined;
}

/** `endedBy` is as `personText` writes it. `apply` ends a silence in the name of its author. */
export function isEndedByProject(author: string, endedBy = ''): boolean {
  return endedBy === author || endedBy.endsWith(` (${author})`);
}
