/** Where the data for a backtest or a trial is. */
import { getConfigSection } from '../../../member/api/routes/config.ts';
import { useLive } from '../api/use-live.ts';
import { useHost, useIsLab } from '../app/lab-context.tsx';
import type { InfluxChoice } from './backtest-run.ts';

/** The InfluxDB that the cluster uses. Empty if it has none, or doesn't say. */
export function useClusterInflux(): string {
  const isLab = useIsLab();
  const own = useHost((host) => host.data.url);
  const first = useHost((host) => host.members.find(({ process }) => process === 'running'));
  const section = useLive(isLab ? null : (first?.name ?? null), getConfigSection('influxdb'), {
    everyMs: 60_000,
  }).value;
  const urls = section?.elements.find(({ options }) => options['enabled'] === true)?.options['urls'];
  const configured = Array.isArray(urls) && typeof urls[0] === 'string' ? urls[0] : '';
  const found = own ?? configured;
  if (isLab || !URL.canParse(found) || !URL.canParse(first?.api ?? '')) return found;
  // In a member's configuration, `localhost` is the member's machine.
  return found.replace(/(?<=\/\/)(localhost|127\.[\d.]+|\[::1\])/, new URL(first?.api ?? '').hostname);
}

export function addressWithLogin(address: string, { user, password }: InfluxChoice): string {
  const url = new URL(address);
  if (password !== '') {
    url.username = encodeURIComponent(user);
    url.password = encodeURIComponent(password);
  }
  return url.href;
}
