import { beforeEach, expect, test, vi } from 'vitest';
import { Notifier } from './notifier.ts';

const system = vi.hoisted(() => ({ isSupported: true, answer: 'show' }));
vi.mock('electron', async () => {
  const { EventEmitter } = await import('node:events');
  class Notification extends EventEmitter {
    static isSupported = () => system.isSupported;
    show = () => this.emit(system.answer, {}, 'Not allowed.');
  }
  return { Notification };
});

let warnings: string[];
let notify: (title: string) => void;
beforeEach(() => {
  Object.assign(system, { isSupported: true, answer: 'show' });
  warnings = [];
  const notifier = new Notifier((_message, detail) => warnings.push(detail));
  notify = (title) => notifier.show({ title, body: 'is CRITICAL' }, () => undefined);
});

test('a run of failures gets one warning, with the cause and the missed alert', () => {
  for (const [index, answer] of ['show', 'failed', 'failed', 'show', 'failed'].entries()) {
    system.answer = answer;
    notify(`web-${index}`);
  }
  expect(warnings).toEqual([
    expect.stringMatching(/^Not allowed\.\n.+web-1\nis CRITICAL$/s),
    expect.stringContaining('web-4'),
  ]);
});

test('warns if the system has no notifications', () => {
  system.isSupported = false;
  notify('web-1');
  expect(warnings).toEqual([expect.stringContaining('This system does not offer notifications.')]);
});
