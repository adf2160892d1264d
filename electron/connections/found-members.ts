/**
 * The members that each connection has found, for the day on which the entered address is down. They have a file of
 * their own, so that an export or an import never carries an address that the user has not seen.
 */
import { z } from 'zod';
import { formatVersions } from '../../member/base/files/format-version.ts';
import { foundMember, type ConnectionSettings, type FoundMember } from '../contract/connections.ts';
import { savedJson, writeSaved } from '../system/saved-file.ts';

const entry = z.object({ name: z.string(), route: z.string(), members: z.array(foundMember).readonly() });
const fileSchema = z.object({ connections: z.array(entry) });

/** Identifies the way to a cluster. Behind another SSH host, the same address can be another machine. */
const routeOf = ({ urls, tunnel }: ConnectionSettings): string => [...urls, tunnel?.host ?? []].flat().join(' ');

/** The file of found members. */
export class FoundMembers {
  private readonly file: string;
  private entries: readonly z.infer<typeof entry>[];
  private readonly isNewer: boolean;

  /** A damaged file counts as empty, because the members can be found again. */
  constructor(file: string) {
    const json = savedJson(file, 'foundMembers');
    this.file = file;
    this.isNewer = !json.ok && json.error.kind === 'newer';

    const saved = json.ok ? fileSchema.safeParse(json.value).data : undefined;
    this.entries = saved?.connections ?? [];
  }

  /** The members that a connection has found. Empty if its addresses have changed since. */
  get(settings: ConnectionSettings): readonly FoundMember[] {
    return this.entries.find(({ name, route }) => name === settings.name && route === routeOf(settings))?.members ?? [];
  }

  /** Replaces what is kept under the connection's name, and under the one that it had `before`. */
  async set(settings: ConnectionSettings, members: readonly FoundMember[], before = settings.name): Promise<void> {
    const connections = this.entries.filter(({ name }) => name !== settings.name && name !== before);
    if (members.length > 0) connections.push({ name: settings.name, route: routeOf(settings), members });
    if (JSON.stringify(connections) === JSON.stringify(this.entries)) return;

    this.entries = connections;
    const text = `${JSON.stringify({ version: formatVersions.foundMembers, connections }, null, 2)}\n`;
    if (!this.isNewer) await writeSaved(this.file, text);
  }
}
