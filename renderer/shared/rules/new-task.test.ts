// @vitest-environment jsdom
import { renderHook } from '@testing-library/react';
import { expect, test } from 'vitest';
import { openVariables, useNewTask } from './new-task.ts';

test('opens the variables of a task with the values it has, as they would be typed', () => {
  const vars = {
    field: { type: 'string', value: 'usage_idle', description: '' },
    period: { type: 'duration', value: 90_000_000_000, description: '' },
    warn: { type: 'float', value: 25, description: '' },
  };
  openVariables(
    {
      id: 'cpu_low',
      type: 'stream',
      dbrps: [{ db: 'telegraf', rp: 'weekly' }],
      script: '',
      status: 'enabled',
      executing: true,
      error: '',
      vars,
    },
    'host_threshold',
  );
  expect(renderHook(() => useNewTask()).result.current).toMatchObject({
    from: 'template',
    changes: 'cpu_low',
    template: 'host_threshold',
    values: { field: 'usage_idle', period: '90s', warn: '25.0' },
    dbrps: [{ db: 'telegraf', rp: 'weekly' }],
  });
});
