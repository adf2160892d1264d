/** The calls for projects, backtests and drafts. The fake lab has no InfluxDB and follows no folder. */
import type { HostCalls, RequestName } from '../../electron/contract/requests.ts';
import { sampleView } from './fake-view.ts';

type Name = Extract<
  RequestName,
  | `${'project' | 'backtest' | 'drafts'}.${string}`
  | `data.${'influxHint' | 'addInflux' | 'latest' | 'copiedFrom' | 'followCost' | 'follow'}`
>;

export function fakeProjectCalls(): Pick<HostCalls, Name> {
  const drafts = new Map<string, unknown>();
  const nothing = async (): Promise<null> => null;
  return {
    'project.browse': async ({ dir }) => ({ dir: dir ?? '/home/ada', parent: '/home', folders: [], files: 0 }),
    'project.open': async ({ dir, isTrusted }) => ({
      dir,
      name: dir,
      isTrusted,
      isFollowed: true,
      isBusy: false,
      problem: null,
      files: [],
    }),
    'project.close': nothing,
    'project.follow': nothing,
    'project.refresh': nothing,
    'project.write': async ({ text }) => ({ onDisk: text }),
    'project.createFolders': nothing,
    'project.export': async ({ dir }) => ({ dir, files: [], secrets: [], notes: [] }),
    'backtest.sight': async (job) => sampleView(job),
    'backtest.withdraw': nothing,
    'backtest.sample': async () => ({ writes: [], queries: [] }),
    'backtest.trial': async ({ tasks }) =>
      tasks.map(() => ({ result: 'good', text: 'It was tried on 60 recent points.' })),
    'backtest.estimate': async () => ({
      queries: ['SELECT "usage_idle" FROM "cpu"'],
      points: 47_312_000,
      batchQueries: 0,
    }),
    'data.influxHint': nothing,
    'data.addInflux': nothing,
    'data.latest': async () => [],
    'data.copiedFrom': nothing,
    'data.followCost': async () => ({
      measurements: 0,
      pointsPerMinute: 0,
      bytesPerMinute: 0,
      historyPoints: 0,
      unfed: [],
    }),
    'data.follow': nothing,
    'drafts.read': async () => Object.fromEntries(drafts),
    'drafts.write': async ({ key, draft }) => (draft === null ? drafts.delete(key) : drafts.set(key, draft), null),
  };
}
