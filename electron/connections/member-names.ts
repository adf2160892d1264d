/** Derives short member names from member addresses. */

/** The window labels a member with the number at the end of its name. A label has room for three digits. */
const numberIn = (name: string): string | undefined => /(?<!\d)\d{1,3}$/.exec(name)?.[0];

/**
 * Shortens `kapacitor-1.eu.example.com` to `kapacitor-1`, unless another member already has that name. A name that
 * doesn't end in a short number of its own gets a free one, as in `127.0.3.1 #2`.
 */
export function nameFor(url: string, taken: readonly string[]): string {
  const { hostname, host } = new URL(url);
  const isAddress = /^[\d.]+$|^\[/.test(hostname);
  const short = isAddress ? hostname : (hostname.split('.')[0] ?? hostname);

  const takenNames = new Set(taken.map((other) => other.replace(/ #\d+$/, '')));
  const name = [short, hostname, host, url].find((candidate) => !takenNames.has(candidate)) ?? url;

  const takenNumbers = new Set(taken.flatMap((other) => numberIn(other) ?? []));
  const number = numberIn(name);
  if (number !== undefined && !takenNumbers.has(number)) return name;

  let free = taken.length + 1;
  while (takenNumbers.has(String(free))) free++;
  return `${name} #${free}`;
}
