/** Derives short member names from member addresses. */

/** Shortens `kapacitor-1.eu.example.com` to `kapacitor-1`, unless another member already has that name. */
export function nameFor(url: string, taken: readonly string[]): string {
  const { hostname, host } = new URL(url);
  const isAddress = /^[\d.]+$|^\[/.test(hostname);
  const short = isAddress ? hostname : (hostname.split('.')[0] ?? hostname);
  const candidates = [short, hostname, host, url];
  return candidates.find((name) => !taken.includes(name)) ?? `${url} (${taken.length + 1})`;
}
