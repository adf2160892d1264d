import { expect, test } from 'vitest';
import { withoutSecrets } from './without-secrets.ts';

test("a node's last error keeps its count, but no name from the hidden script", () => {
  const lastError = { count: 2, error: 'no field or tag exists for salary', 'never-found': ['salary'] };
  const shown = JSON.stringify(withoutSecrets({ 'last-errors': { alert2: lastError } }));

  expect(shown).toContain('"count":2');
  expect(shown).not.toContain('salary');
});
