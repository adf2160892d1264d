import type { TestResult } from '../../electron/contract/requests.ts';

const alert = (second: number, level: string): TestResult['missing'][number] => ({
  time: `2026-03-02T10:00:${second}Z`,
  level,
  id: 'cpu_high:web-03',
  message: `cpu_high:web-03 is ${level}`,
});

/** The second test fails, because its script was changed. */
export const fakeTests: TestResult[] = [
  {
    name: 'samples/threshold/script',
    passed: true,
    error: null,
    fired: 3,
    missing: [],
    unexpected: [],
  },
  {
    name: 'tests/web-03-runs-hot',
    passed: false,
    error: null,
    fired: 2,
    missing: [alert(17, 'CRITICAL')],
    unexpected: [alert(19, 'WARNING')],
  },
];
