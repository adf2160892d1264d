/** Converts the configuration to the options for a member. */
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import { errorText } from '../base/errors/error-text.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { readLimitedFile } from '../base/files/text-file.ts';
import type { MemberConfig } from '../config/config.ts';
import { lanSettings, type GossipSettings } from '../gossip/settings.ts';
import { freeBytes, tableBytesLimit } from '../io/heap/heap.ts';
import { joinNameLookup } from '../io/network/join-name.ts';
import type { MemberOptions } from './compose/member.ts';
import { importedIds } from './imported-ids.ts';

const largestAlertBytesLimit = 256e6;

/** The options that do not come from the configuration. */
type MemberParts = Pick<
  MemberOptions,
  'addresses' | 'ip' | 'isReachableFromOutside' | 'belongings' | 'prepareHandler' | 'onFatal' | 'onStayOut'
>;

export function memberOptions(
  config: MemberConfig,
  parts: MemberParts,
  store: { readonly pageBytes: number },
): Result<MemberOptions, string> {
  const { alert, cluster, rpc } = config;
  const key = gossipKey(cluster['gossip-key']);
  if (!key.ok) return key;
  const bytesLimit = Math.min(largestAlertBytesLimit, tableBytesLimit());
  return ok({
    ...parts,
    roles: cluster.roles,
    redundancy: alert.redundancy,
    delayPerMemberMs: millis(alert['delay-per-member']),
    fullSyncIntervalMs: millis(alert['full-sync-interval']),
    handlerRetryForMs: millis(alert['handler-retry-for']),
    keepRecoveredMs: millis(alert['keep-recovered']),
    hostSets: config.cluster['host-sets'],
    persistTopics: alert['persist-topics'],
    alertLimits: {
      statesBytesLimit: bytesLimit,
      outboxBytesLimit: bytesLimit,
      queueBytesLimit: bytesLimit,
      historyBytes: alert['history-size-mb'] * 1e6,
      storePageBytes: store.pageBytes,
      // As in Kapacitor 1.8, a small value means the default.
      queueLimit: alert['topic-buffer-length'] < 1_000 ? 5_000 : alert['topic-buffer-length'],
    },
    freeBytes,
    joinSecret: rpc['join-secret'],
    joinAddresses: rpc['join-addresses'],
    lookUpJoinName: joinNameLookup(rpc['join-addresses']),
    clusteringRefusal: licenseProblem(config),
    importedIds: importedIds(config.data_dir),
    gossipSettings: gossipSettings(config),
    gossipLabel: cluster['gossip-label'],
    gossipKey: key.value,
    run: randomUUID(),
  });
}

function millis(ns: bigint): number {
  return Number(ns) / 1_000_000;
}

/** If an option is 0, the default for a local network (`lanSettings`) applies. */
function gossipSettings({ cluster }: MemberConfig): GossipSettings {
  return {
    ...lanSettings,
    // A container gets a new IP address with each start. Names are member IDs, so no other member can claim this one.
    deadNodeReclaimMs: 1,
    gossipMembers: cluster['gossip-members'] || lanSettings.gossipMembers,
    gossipIntervalMs: millis(cluster['gossip-interval']) || lanSettings.gossipIntervalMs,
    fullSyncIntervalMs: millis(cluster['gossip-sync-interval']) || lanSettings.fullSyncIntervalMs,
  };
}

/**
 * Members don't need a licence. However, if the configuration names a licence file that can't be read, the member is
 * not allowed to join a cluster (rule D5).
 */
function licenseProblem({ enterprise }: MemberConfig): string | null {
  const path = enterprise['license-path'];
  if (path === '') return null;
  try {
    readLimitedFile(fs, path);
    return null;
  } catch (error) {
    return `the licence ${path} cannot be read: ${errorText(error)}`;
  }
}

/** An AES key of 16, 24 or 32 bytes, in hex or base64. */
function gossipKey(text: string): Result<Uint8Array | undefined, string> {
  if (text === '') return ok(undefined);
  const bytes = /^(?:[0-9a-fA-F]{2})+$/.test(text) ? Buffer.from(text, 'hex') : Buffer.from(text, 'base64');
  if ([16, 24, 32].includes(bytes.length)) return ok(bytes);
  return err('[cluster] gossip-key = (a secret): must be a key of 16, 24 or 32 bytes, in hex or base64');
}
