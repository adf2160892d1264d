import type { TroubleFacts } from '../../electron/contract/requests.ts';

/** Troubleshooting data for a lab in which one port was already in use and a member has crashed. */
export function fakeTrouble(now: number): TroubleFacts {
  return {
    tookMs: 38,
    checks: [
      { name: 'Ports', isFine: true, text: '10 of 10 responding' },
      { name: 'Leftover processes', isFine: true, text: 'none from earlier labs' },
      { name: 'Disk', isFine: true, text: '41 GB free, the lab uses 18 MB' },
      { name: 'Lab folder', isFine: true, text: 'only you can read it' },
      { name: 'Port 9092', isFine: false, text: 'in use by kafka (pid 2114); the lab uses 19092 instead' },
    ],
    events: [
      { at: now - 164_000, name: 'kapacitor-2', kind: 'start', text: 'started' },
      {
        at: now - 229_000,
        name: 'kapacitor-1',
        kind: 'error',
        text: 'failed to create handler: could not verify liveness of topic owners: status of 13eeefdd-41b5-453f-928e-cb9c55fd2a5d is dead',
      },
      { at: now - 237_000, name: 'kapacitor-2', kind: 'exit', text: 'killed by SIGKILL, as requested' },
    ],
    queues: [
      { name: 'Journal', value: 6_500_000, limit: 33_554_432, unit: 'bytes' },
      { name: 'Changes for the window', value: 0, limit: 1_000, unit: 'count' },
      { name: 'Data for members, in seconds', value: 0, limit: 180, unit: 'count' },
      { name: 'Log lines', value: 8_402, limit: 20_000, unit: 'count' },
    ],
    versions: [
      { name: 'Kapacitor Lab', version: '0.1.0' },
      { name: 'Node', version: '26.15.1' },
      { name: 'kapacitor-1', version: '1.5.4' },
    ],
  };
}
