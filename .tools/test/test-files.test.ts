import { expect, test } from 'vitest';
import { isSystemTest } from './test-files.ts';

const files = {
  'a/product.ts': "import { spawn } from 'node:child_process';",
  'a/testing/member.ts': "import {\n  spawn,\n} from 'node:child_process';",
  'a/testing/members.ts': "import { start } from './member.ts';",
  'a/testing/circle.ts': "import { again } from './circle.ts';",
};

test.each([
  ["import { spawn } from 'node:child_process';", true],
  ["import { useMembers } from './testing/members.ts';", true],
  ["import { renderLab } from '../testing/render-lab.tsx';", true],
  ["import type { Member } from './testing/member.ts';", false],
  ["import { parse } from './product.ts';", false],
  ["import { again } from './testing/circle.ts';", false],
])('a test with %s is a system test: %s', (text, isSystem) => {
  expect(isSystemTest('a/one.test.ts', (path) => files[path] ?? text)).toBe(isSystem);
});

test('a name can make a test a system test', () => {
  expect(isSystemTest('a/one.system.test.ts', () => '')).toBe(true);
});
