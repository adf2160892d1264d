/**
 * Identifies the user on the other end of a local TCP connection, so that the user who started a lab needs no password.
 * It relies on /proc/net, where Linux lists every socket with its user. This does not work on other systems, or for
 * callers in another container.
 */

/** The addresses of both ends of a socket. */
export interface Connection {
  readonly remoteAddress?: string | undefined;
  readonly remotePort?: number | undefined;
  readonly localAddress?: string | undefined;
  readonly localPort?: number | undefined;
}

export interface CallerSystem {
  /** Reads a text file. Rejects if it does not exist. */
  readonly read: (path: string) => Promise<string>;
  /** The effective user of this process. Undefined if the system has no user IDs. */
  readonly ownUser: number | undefined;
}

const root = 0;
/**
 * The kernel reports this ID for any user that is not mapped in this process's user namespace, so it can't identify a
 * caller.
 */
const unmappedUser = 65_534;
/**
 * The TCP states that count as connected: ESTABLISHED, and those in which the caller has finished sending and is
 * waiting for the response.
 */
const connectedStates: ReadonlySet<string> = new Set(['01', '04', '05', '08']);
/** Maximum length of a line in the kernel's list of connections. */
const lineLength = 160;

/**
 * True if the kernel says that the caller runs as the same user as this process, or as root, who has access to
 * everything anyway.
 */
export async function isOwnCaller(connection: Connection, { read, ownUser }: CallerSystem): Promise<boolean> {
  if (ownUser === undefined) return false;
  // Try twice: the kernel returns its list in chunks, so a line can be missed if other connections open or close during
  // the read.
  for (let attempts = 0; attempts < 2; attempts++) {
    const tables = await Promise.all(['/proc/net/tcp', '/proc/net/tcp6'].map((path) => read(path).catch(() => '')));
    if (tables.every((table) => table === '')) return false;
    const user = callingUser(tables.join('\n'), connection);
    if (user !== undefined) return user !== unmappedUser && (user === ownUser || user === root);
  }
  return false;
}

/** The user ID at the other end, according to /proc/net/tcp and tcp6. Undefined if the connection is not listed. */
export function callingUser(tables: string, connection: Connection): number | undefined {
  const { remoteAddress, remotePort, localAddress, localPort } = connection;
  if (remoteAddress === undefined || remotePort === undefined) return undefined;
  if (localAddress === undefined || localPort === undefined) return undefined;
  const [caller, called] = [hexAddress(remoteAddress), hexAddress(localAddress)];
  const [callerPort, calledPort] = [remotePort, localPort].map((port) => hex(port, 4));
  // An IPv4 connection appears in /proc/net/tcp6 if the caller uses IPv6 sockets for everything, as Java does.
  for (const digits of ipv4.test(remoteAddress) ? [8, 32] : [32]) {
    // Compare both the caller's and the server's address, because another user may have a connection from the same
    // source port to a different destination.
    const ends = ` ${caller.slice(-digits)}:${callerPort} ${called.slice(-digits)}:${calledPort} `;
    const start = tables.indexOf(ends);
    if (start < 0) continue;
    const rest = start + ends.length;
    const [state = '', , , , user, , inode] = tables.slice(rest, rest + lineLength).split(/\s+/);
    // Once the caller has closed its end, the entry can no longer be trusted: the kernel reports inode 0, and soon
    // afterwards user 0, which is root.
    return inode === '0' || !connectedStates.has(state) ? undefined : Number(user);
  }
  return undefined;
}

const ipv4 = /^(?:::ffff:)?(\d+)\.(\d+)\.(\d+)\.(\d+)$/i;

/**
 * Formats a 16-byte address as the kernel prints it: four words in host byte order. IPv4 addresses are mapped to IPv6.
 */
function hexAddress(address: string): string {
  const bytes = new Uint8Array(16);
  const parts = ipv4.exec(address);
  if (parts !== null) bytes.set([255, 255, ...parts.slice(1).map(Number)], 10);
  else bytes.set(ipv6Bytes(address));
  return Array.from(new Uint32Array(bytes.buffer), (word) => hex(word, 8)).join('');
}

function ipv6Bytes(address: string): number[] {
  const [head = '', tail = ''] = address.split('::');
  const groups = (text: string): number[] => (text === '' ? [] : text.split(':').map((group) => parseInt(group, 16)));
  const [before, after] = [groups(head), groups(tail)];
  const zeros = Array.from({ length: Math.max(0, 8 - before.length - after.length) }, () => 0);
  return [...before, ...zeros, ...after].slice(0, 8).flatMap((group) => [group >> 8, group & 255]);
}

function hex(value: number, digits: number): string {
  return value.toString(16).toUpperCase().padStart(digits, '0');
}
