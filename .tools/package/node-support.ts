/** The last day of security fixes for each release of Node, from its release schedule. */
const lastDays: Readonly<Record<string, string>> = {
  20: '2026-04-30',
  21: '2024-06-01',
  22: '2027-04-30',
  23: '2025-06-01',
  24: '2028-04-30',
  25: '2026-06-01',
  26: '2029-04-30',
};

/** What to say if the servers' package would ship a Node that gets no more fixes. Otherwise null. */
export function expiredNodeWarning(version: string, now: Date): string | null {
  const lastDay = lastDays[version.split('.')[0] ?? ''];
  if (lastDay === undefined || now.toISOString().slice(0, 10) <= lastDay) return null;

  return `the servers' package ships this computer's Node ${version}, which has had no security fixes since ${lastDay}. Build it with a current Node from nodejs.org.`;
}
