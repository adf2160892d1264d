import type { MemberSources } from '../../api/sources.ts';
import type { MemberConfig } from '../../config/config.ts';

/** The default InfluxDB's address, without the parts that can hold a login. */
export function shownInflux({ influxdb }: Pick<MemberConfig, 'influxdb'>): MemberSources['influxdb'] {
  const enabled = influxdb.filter((one) => one.enabled);
  const used = enabled.find((one) => one.default) ?? enabled[0];
  const [address = ''] = used?.urls ?? [];
  if (used === undefined || !URL.canParse(address)) return null;
  const { origin, pathname, username, password } = new URL(address);
  const hasLogin = [used.token, used.username, username, password].some((part) => part !== '');
  return { url: origin + pathname, 'needs-login': hasLogin };
}
