/** Gives one member the definitions of a project, and remembers what it has, so that only changes are sent. */
import type { ApiClient } from '../../../member/api/client.ts';
import type { ProjectDefinition } from '../../../member/api/project.ts';
import { groupDefinitions, keyOfName, type Definition } from '../definition.ts';
import { copyDefinitions } from '../write/copy.ts';
import { deleteDefinition } from '../write/requests.ts';

export const projectDefinitionKey = ({ name }: ProjectDefinition): string => keyOfName(name);

/** A file's definition. The cast is safe, because the program that reads a project has checked its form. */
export const toDefinition = ({ body }: ProjectDefinition): Definition => body as Definition;

const limitMs = 30_000;

export class MemberSync {
  /** The last attempt for each definition, by key. */
  private readonly sent = new Map<string, { readonly text: string; readonly error: string | null }>();
  /** Definitions that the member is known not to have. */
  private readonly removed = new Set<string>();

  /** Why the member has refused this version. Null if it has taken it, and undefined if it has not been sent. */
  errorOf(definition: ProjectDefinition): string | null | undefined {
    const last = this.sent.get(projectDefinitionKey(definition));
    return last?.text === JSON.stringify(definition) ? last.error : undefined;
  }

  /** Whether the definition has been removed from the member. */
  lacks(definition: ProjectDefinition): boolean {
    return this.removed.has(projectDefinitionKey(definition));
  }

  /** Makes the next `define` send everything again that has failed, or with `isAll` everything. */
  forget({ isAll }: { readonly isAll: boolean }): void {
    for (const [key, { error }] of this.sent) {
      if (isAll || error !== null) this.sent.delete(key);
    }
  }

  /** Sends a new version. If the member can't run it, `earlier` is put back, which is the last one that worked. */
  async define(api: ApiClient, definition: ProjectDefinition, earlier: ProjectDefinition | undefined): Promise<void> {
    if (this.errorOf(definition) !== undefined) return;

    const text = JSON.stringify(definition);
    this.removed.delete(projectDefinitionKey(definition));
    let error = await send(api, definition);
    if (error !== null && earlier !== undefined && JSON.stringify(earlier) !== text) {
      const lost = await send(api, earlier);
      if (lost !== null && lost !== error) error += `; the earlier version does not run either: ${lost}`;
    }

    this.sent.set(projectDefinitionKey(definition), {
      text,
      error: error?.replace(/^copied, but it does not run/, 'it does not start') ?? null,
    });
  }

  async remove(api: ApiClient, definition: ProjectDefinition): Promise<void> {
    if (this.lacks(definition)) return;

    this.sent.delete(projectDefinitionKey(definition));

    const deleted = await api.send(deleteDefinition(definition.name));
    if (deleted.ok || deleted.error.code === 'not-found') this.removed.add(projectDefinitionKey(definition));
  }
}

/** Sends a definition. Returns why the member does not have it afterwards, or null. */
async function send(api: ApiClient, definition: ProjectDefinition): Promise<string | null> {
  let refusal: string | null = null;
  const copied = await copyDefinitions(groupDefinitions([toDefinition(definition)]), {
    targets: [{ name: '', api }],
    replaces: true,
    isLab: true,
    signal: AbortSignal.timeout(limitMs),
    onItem: ({ reason }) => (refusal = reason),
  });
  return copied.ok ? refusal : copied.error;
}
