/** The sample data and the described series of the in-memory cluster. They change only the state. */
import { samplePlace } from '../../electron/contract/lab-series.ts';
import type { HostCalls } from '../../electron/contract/requests.ts';
import { incidentAt, withIncident, withShape, type IncidentSpan } from '../../electron/contract/sample-data.ts';
import { isIncidentRule } from '../../electron/contract/shipped-rules.ts';
import type { FakeCluster } from './fake-cluster.ts';

type DataAnswers = Pick<HostCalls, 'data.incident' | 'data.shape' | 'data.series'>;

export function dataAnswers(cluster: () => FakeCluster, audit: (line: string) => void): DataAnswers {
  const change = (host: string, planned: (spans: readonly IncidentSpan[], second: number) => IncidentSpan[]): void => {
    const { data } = cluster().state;
    const second = Math.floor(cluster().now / 1_000);
    const hosts = data.hosts.map((each) => {
      const spans = planned(each.spans, second);
      return each.host === host ? { ...each, spans, incident: incidentAt(spans, second) } : each;
    });
    cluster().set({ part: 'data', value: { ...data, hosts } });
  };
  const raise = (host: string, level: 'CRITICAL' | 'OK'): void =>
    cluster().in(1_000, () => cluster().raise(`cpu_high:${host}`, level));
  return {
    'data.incident': async ({ host, incident }) => {
      change(host, (spans, second) => withIncident(spans, incident, second));
      raise(host, incident === 'hot' ? 'CRITICAL' : 'OK');
      return isIncidentRule(incident) ? { note: `The lab has defined the task ${incident}.` } : null;
    },
    'data.shape': async ({ host, shape, afterSeconds }) => {
      audit(`kapacitor-lab data ${host} ${shape}`);
      for (const each of cluster().state.data.hosts.filter((one) => host === 'all' || host === one.host)) {
        change(each.host, (spans, second) => withShape(spans, shape, second + afterSeconds));
        if (shape === 'spike') raise(each.host, 'CRITICAL');
      }
      return null;
    },
    'data.series': async ({ name, text, db = samplePlace.db, rp = samplePlace.rp }) => {
      const others = (cluster().state.series ?? []).filter((one) => one.name !== name);
      const started = text === null ? [] : [{ name, text, db, rp, since: cluster().now }];
      cluster().set({ part: 'series', value: [...others, ...started] });
      return null;
    },
  };
}
