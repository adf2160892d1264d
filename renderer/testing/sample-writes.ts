import type { RecentWrite } from '../../electron/contract/requests.ts';

/** CPU data from three hosts. The load is low, except for a spike on web-03 between 100 and 60 seconds ago. */
export function sampleWrites(now: number, seconds: number): RecentWrite[] {
  const last = Math.floor(now / 1_000);
  return Array.from({ length: seconds }, (_, index) => {
    const second = last - seconds + 1 + index;
    const ago = last - second;
    const line = (host: number): string => {
      const isHot = host === 3 && ago > 60 && ago <= 100;
      const idle = isHot ? 5 : 78 + 9 * Math.sin(second / (11 + host));
      return `cpu,cpu=cpu-total,host=web-0${host} usage_idle=${idle.toFixed(2)},usage_user=${(96 - idle).toFixed(2)} ${second}000000000\n`;
    };
    return { db: 'telegraf', rp: 'autogen', lines: [1, 2, 3].map(line).join('') };
  });
}
