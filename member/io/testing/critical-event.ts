import type { AlertEvent } from '../../alerts/model/event.ts';

/** An event for tests that need something to send, but don't care about its contents. */
export const criticalEvent: AlertEvent = {
  topic: 't',
  id: 'cpu.web-1',
  level: 'CRITICAL',
  previousLevel: 'OK',
  timeNs: 1n,
  durationNs: 0n,
  message: 'cpu is high',
  details: '',
  series: [],
  name: 'cpu',
  task: 'task',
  group: '',
  tags: {},
  fields: {},
  recoverable: true,
};
