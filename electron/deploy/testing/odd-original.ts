import type { ApiClient } from '../../../member/api/client.ts';
import { compileGlob } from '../../../member/base/go/glob.ts';
import { stubClient } from './stub-client.ts';

const script = 'stream|from()|log()';
const state = { level: 'CRITICAL', message: '', time: '2026-01-02T03:04:05Z', duration: '0s' };

/**
 * Answers as Kapacitor 1.5.4 does if it can't compile the template `outliers`, and has topics with a slash. It follows
 * `handleListTemplates` in `services/task_store/service.go`, and `handleRouteTopicGet` in `services/alert/api.go`.
 */
export function oddOriginal(): ApiClient {
  return stubClient(({ path }) => {
    const { pathname, searchParams } = new URL(path, 'http://original');

    if (pathname === '/templates') {
      const matches = compileGlob(searchParams.get('pattern') ?? '');
      const ids = ['limit', 'outliers'].filter((id) => matches.ok && matches.value(id));
      return { templates: ids.map((id) => (id === 'outliers' ? {} : { id, type: 'stream', script })) };
    }
    if (pathname === '/tasks') return { tasks: [] };
    if (pathname === '/alerts/topics') return { topics: ['ops/db', 'team', 'team/db'].map((id) => ({ id })) };
    if (pathname === '/alerts/topics/team/handlers') return { handlers: [{ id: 'log', kind: 'log' }] };
    if (pathname === '/alerts/topics/team/events') return { events: [{ id: 'web', state }] };
    return pathname.startsWith('/alerts/topics/team%2F') ? { id: 'team', level: 'CRITICAL' } : 404;
  });
}
