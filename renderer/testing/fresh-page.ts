/** Runs before each test file that renders. The files share one jsdom, so nothing of the last one may remain. */
import { cleanup } from '@testing-library/react';
import { vi } from 'vitest';
import { installQuickStyles } from './quick-styles.ts';

cleanup();
vi.useRealTimers();
vi.restoreAllMocks();
vi.unstubAllGlobals();
vi.resetModules();
localStorage.clear();
sessionStorage.clear();
history.replaceState(null, '', '/');
document.body.replaceChildren();
for (const element of [document.documentElement, document.body])
  for (const name of element.getAttributeNames()) element.removeAttribute(name);
installQuickStyles();
