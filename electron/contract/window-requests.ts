/** The calls that apply to the whole app, and not to a single cluster. */
import { z } from 'zod';
import { scriptVersion } from './jobs/backtest.ts';
import { sizeLimits } from '../../member/base/files/size-limits.ts';
import { call, nothing } from './call.ts';
import {
  clusterContents,
  connectionName,
  connectionSecrets,
  connectionSettings,
  copyName,
  copyResult,
  influxLogin,
} from './connections.ts';
import { connectionState } from './state.ts';

export const windowRequests = {
  /**
   * Tests a connection before it is saved. This takes up to ten seconds. When editing a connection, pass its name as
   * `before`, so that its stored secrets are used for any omitted secrets.
   */
  'connections.probe': call(
    z.object({ settings: connectionSettings, secrets: connectionSecrets, before: connectionName.nullable() }),
    z.object({ clusterId: z.string().nullable(), state: connectionState }),
    false,
  ),
  /** Parses addresses as the commands do. Spaces or commas separate them. */
  'connections.readAddresses': call(
    z.object({ text: z.string().max(8_192) }),
    z.array(z.object({ url: z.string(), user: z.string().nullable(), password: z.string().nullable() })),
    false,
  ),
  /**
   * Adds a connection, or replaces the one whose name is passed as `before`. Omitted secrets keep their stored values.
   */
  'connections.save': call(
    z.object({ settings: connectionSettings, secrets: connectionSecrets, before: connectionName.nullable() }),
    /**
     * Where the secrets are kept. `memory` means that the system has no key store, so the user has to type them again
     * after a restart.
     */
    z.object({ secretsIn: z.enum(['system', 'memory']) }),
    false,
  ),
  /** The name of the user's account on this computer, as the default author of silences. */
  'connections.account': call(nothing, z.string(), false),
  'connections.remove': call(z.object({ name: connectionName }), nothing, false),
  /** Exports connections as a shareable file that contains no secrets. */
  'connections.export': call(z.object({ names: z.array(connectionName) }), z.object({ text: z.string() }), false),
  /** Reads the connections in an exported file, without saving them. To save one, call `connections.save`. */
  'connections.read': call(
    z.object({ text: z.string().max(sizeLimits.documentBytes) }),
    z.object({ connections: z.array(connectionSettings) }),
    false,
  ),
  /** Lists the items that can be copied from this connection into a lab. Sends only GET requests. */
  'connections.contents': call(z.object({ name: connectionName }), clusterContents, false),
  /** The version of a task that is deployed on this connection, or null if it has no such task. */
  'connections.task': call(z.object({ name: connectionName, id: z.string().min(1) }), scriptVersion.nullable(), false),
  /** The address of the InfluxDB that a connection's members use. */
  'connections.influx': call(z.object({ name: connectionName }), z.string(), false),
  /** The login that is kept for that InfluxDB. The page needs it, because it passes it on to labs, which are other hosts. */
  'connections.influxLogin': call(z.object({ name: connectionName }), influxLogin.nullable(), false),
  /** A null `login` is forgotten. */
  'connections.keepInfluxLogin': call(
    z.object({ name: connectionName, login: influxLogin.nullable() }),
    z.object({ secretsIn: z.enum(['system', 'memory']) }),
    false,
  ),
  /**
   * Copies these definitions from the connected cluster into the lab named `into`, or into a new lab if `into` is null.
   * First starts that lab and redirects all its alerts to its own inbox.
   */
  'connections.copy': call(
    z.object({
      name: connectionName,
      into: z.string().min(1).max(64).nullable(),
      items: z.array(copyName),
      /** Switches `[alert] share-script-handlers` on in the lab. */
      sharesScriptHandlers: z.boolean().optional(),
    }),
    z.object({ lab: z.string(), result: copyResult }),
    true,
  ),
  /**
   * Reserves the given name, or a generated one, for a new lab. The user then configures the lab on its start screen. Nothing is written to disk
   * until the lab starts.
   */
  'clusters.create': call(z.object({ name: z.string().max(64) }).nullable(), z.object({ name: z.string() }), false),
  /** Both refuse a lab that is running, or that has a project inside its folder. */
  'clusters.rename': call(z.object({ name: z.string().max(255), to: z.string().max(255) }), z.null(), false),
  'clusters.delete': call(z.object({ name: z.string().max(255) }), z.null(), false),
  /** Creates a lab from a profile file, without starting it. Returns the lab's name. */
  'clusters.openProfile': call(
    z.object({ name: z.string().max(255), text: z.string().max(sizeLimits.documentBytes) }),
    z.object({ name: z.string() }),
    false,
  ),
  /** Unsaved scripts, by a key that the page chooses. Writing null removes one. */
  'drafts.read': call(nothing, z.record(z.string(), z.unknown()), false),
  'drafts.write': call(z.object({ key: z.string().max(8_192), draft: z.unknown() }), nothing, false),
  /** Settings that must survive a restart: screen, theme, panes. Any plain JSON up to 64 KiB. */
  'settings.read': call(nothing, z.record(z.string(), z.unknown()), false),
  'settings.write': call(z.record(z.string(), z.unknown()), nothing, false),
} as const;
