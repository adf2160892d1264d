/**
 * Uses the vendor's `kapacitorctl` to get the member list from a member whose HTTP API has no cluster routes. That
 * program has no option for a private CA, and must not learn the password, so it gets a relay that only reads.
 */
import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, isAbsolute, join } from 'node:path';
import type { ClusterView } from '../../member/api/cluster-routes.ts';
import { ok } from '../../member/base/errors/result.ts';
import type { MemberEndpoint } from '../watch/member-endpoint.ts';
import { openRelay, refusal } from './relay.ts';

const statuses = ['alive', 'suspect', 'dead', 'left'] as const;
const limitMs = 5_000;
/** The list is read every few seconds, so the program that has given it is tried first. */
let lastUseful = '';

/** Every `kapacitorctl` on the PATH, in its order. */
function findPrograms(path: string): readonly string[] {
  const name = process.platform === 'win32' ? 'kapacitorctl.exe' : 'kapacitorctl';
  const files = path
    .split(delimiter)
    .filter((folder) => isAbsolute(folder))
    .map((folder) => join(folder, name));
  return [...new Set(files)].filter((file) => existsSync(file));
}

/** Runs `kapacitorctl member list`. Ours can't list the vendor's members and may come first, so each one is tried. */
export async function fetchVendorList(
  endpoint: MemberEndpoint,
  path = process.env['PATH'] ?? '',
): Promise<ClusterView | null> {
  const programs = findPrograms(path).toSorted((a, b) => Number(b === lastUseful) - Number(a === lastUseful));

  for (const program of programs) {
    const view = await listWith(program, endpoint);
    if (view === null) continue;

    lastUseful = program;
    return view;
  }
  return null;
}

async function listWith(program: string, endpoint: MemberEndpoint): Promise<ClusterView | null> {
  const { url, close } = await openRelay({
    memberAt: () => ok({ name: '', endpoint, isOurs: false }),
    change: async () => refusal(403, 'this relay only reads'),
  });

  try {
    const text = await new Promise<string>((resolve) => {
      const env = { ...process.env, KAPACITOR_URL: url };
      execFile(program, ['member', 'list'], { env, timeout: limitMs, windowsHide: true }, (error, output) =>
        resolve(error === null ? output : ''),
      );
    });
    return readMemberList(text, Date.now());
  } finally {
    close();
  }
}

/** Parses the documented output of `kapacitorctl member list`. Null if the text is in any other format. */
export function readMemberList(text: string, at: number): ClusterView | null {
  const fact = (name: string): string => new RegExp(`^${name}: *(\\S+) *$`, 'm').exec(text)?.[1] ?? '';
  const state = fact('State');
  const id = fact('Local Member ID');
  const lines = text.split('\n');
  const head = lines.findIndex((line) => line.startsWith('Member ID'));
  if ((state !== 'initialized' && state !== 'uninitialized') || id === '' || head === -1) return null;

  const members = lines.slice(head + 1).flatMap((line) => {
    const [member = '', gossip = '', rpc = '', address = '', ...rest] = line.trim().split(/\s+/);
    const status = statuses.find((name) => name === rest.at(-1));
    if (status === undefined) return [];

    const roles = rest.slice(0, -1).join(' ').split(/[ ,]+/);
    const since = new Date(at).toISOString();
    return [{ id: member, gossip, rpc, api: address, roles, status, incarnation: 0, since }];
  });

  return { state, 'cluster-id': fact('Cluster ID'), 'member-id': id, members };
}
