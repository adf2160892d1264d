/**
 * Uses the vendor's `kapacitorctl` to get the member list from a member whose HTTP API has no cluster routes.
 * `kapacitorctl` has no option for a private CA, and passing it the member's URL would expose the password to other
 * programs. So we point it at a relay on loopback instead, with a password valid only for this call. The relay forwards
 * only GET requests to the member.
 */
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { ClusterView } from '../../member/api/cluster-routes.ts';
import type { MemberClient } from '../watch/member-client.ts';

const limitMs = 5_000;
const api = '/kapacitor/v1';

/**
 * Gets the member list by running `kapacitorctl member list`. Null if that program is missing or can't get the list.
 */
export async function vendorList(client: MemberClient, program = 'kapacitorctl'): Promise<ClusterView | null> {
  const password = randomBytes(24).toString('hex');
  const login = `Basic ${Buffer.from(`lab:${password}`).toString('base64')}`;
  const relay = createServer((request, response) => {
    const { url = '', method, headers } = request;
    if (headers.authorization !== login) return void response.writeHead(401).end();
    if (method !== 'GET' || !url.startsWith(`${api}/`)) return void response.writeHead(403).end();
    void client.request(url.slice(api.length), { timeoutMs: limitMs }).then((answer) => {
      if (!answer.ok) return response.writeHead(502).end(JSON.stringify({ error: answer.error }));
      const { status, body, headers: given } = answer.value;
      const type = given['content-type'] ?? 'application/json';
      return response.writeHead(status, { 'content-type': type }).end(status === 204 ? undefined : body);
    });
  });
  relay.listen(0, '127.0.0.1');
  await once(relay, 'listening');
  const url = `http://lab:${password}@127.0.0.1:${(relay.address() as AddressInfo).port}`;
  try {
    const text = await new Promise<string>((resolve) => {
      const env = { ...process.env, KAPACITOR_URL: url };
      execFile(program, ['member', 'list'], { env, timeout: limitMs, windowsHide: true }, (error, output) =>
        resolve(error === null ? output : ''),
      );
    });
    return readMemberList(text, Date.now());
  } finally {
    relay.closeAllConnections();
    relay.close();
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
    const status = /^(alive|suspect|dead|left)$/.exec(rest.at(-1) ?? '')?.[1] as
      | ClusterView['members'][number]['status']
      | undefined;
    if (status === undefined) return [];
    const roles = rest.slice(0, -1).join(' ').split(/[ ,]+/);
    const since = new Date(at).toISOString();
    return [{ id: member, gossip, rpc, api: address, roles, status, incarnation: 0, since }];
  });
  return { state, 'cluster-id': fact('Cluster ID'), 'member-id': id, members };
}
