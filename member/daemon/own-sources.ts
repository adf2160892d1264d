/** Says where this member's tasks get their data, for `GET /cluster/sources`. */
import type { MemberSources } from '../api/sources.ts';
import type { MemberConfig } from '../config/config.ts';
import { fileDigests } from '../io/sideload/file-digests.ts';
import type { SideloadSources } from '../io/sideload/sideload-sources.ts';

export function sourcesOf(config: MemberConfig, sideloads: Pick<SideloadSources, 'loaded'>): MemberSources {
  return {
    influxdb: shownInflux(config),
    sideload: sideloads.loaded().map(({ source, files }) => ({ source, files: fileDigests(files) })),
  };
}

/** The default InfluxDB's address, without the parts that can hold a login. */
function shownInflux({ influxdb }: MemberConfig): MemberSources['influxdb'] {
  const enabled = influxdb.filter((one) => one.enabled);
  const used = enabled.find((one) => one.default) ?? enabled[0];
  const [address = ''] = used?.urls ?? [];
  if (used === undefined || !URL.canParse(address)) return null;
  const { origin, pathname, username, password } = new URL(address);
  const hasLogin = [used.token, used.username, username, password].some((part) => part !== '');
  return { url: origin + pathname, 'needs-login': hasLogin };
}
