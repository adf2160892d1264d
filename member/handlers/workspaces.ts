/** One entry in a configuration section that lists workspaces, such as `[[slack]]`. One entry is the default. */
interface Workspace {
  readonly workspace: string;
  readonly default: boolean;
}

/**
 * Finds a workspace by name. If the name is empty, returns the default workspace, or the only workspace if there is
 * just one.
 */
export function workspaceOf<W extends Workspace>(workspaces: readonly W[], name: string): W | undefined {
  const sole = workspaces.length === 1 ? workspaces[0] : undefined;
  const named = workspaces.find(({ workspace }) => workspace === name);
  return name === '' ? (sole ?? workspaces.findLast((candidate) => candidate.default) ?? named) : named;
}
