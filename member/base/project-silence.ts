/**
 * A silence from a project's file is marked by its author (deploy.md#maintenance-windows). Earlier releases store and
 * show that field too, so the mark survives a rolling upgrade.
 */

export const isSilenceName = (name: string): boolean => /^[\p{L}\p{N}_.-]{1,100}$/u.test(name);

export const projectAuthor = (name: string): string => `project: ${name}`;

/** The name of the silence's file without its ending. Undefined for a silence that was made by hand. */
export function projectNameOf(author: string): string | undefined {
  const name = author.slice(projectAuthor('').length);
  return author === projectAuthor(name) && isSilenceName(name) ? name : undefined;
}

/** `endedBy` is as `personText` writes it. `apply` ends a silence in the name of its author. */
export function isEndedByProject(author: string, endedBy = ''): boolean {
  return endedBy === author || endedBy.endsWith(` (${author})`);
}
