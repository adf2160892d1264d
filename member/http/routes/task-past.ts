/** What outlasts a task's definition: its earlier versions, and the events that its script's handlers still hold. */
import { basePath, taskBacklogsPath, taskVersionsPath } from '../../api/paths.ts';
import type { HandlerSpec } from '../../alerts/model/event.ts';
import type { Sent } from '../../api/routes/route.ts';
import type { versionList } from '../../api/routes/task-past.ts';
import { err } from '../../base/errors/result.ts';
import { withPresentSecrets } from '../../base/secrets/present-secrets.ts';
import { formatRfc3339 } from '../../base/time/rfc3339.ts';
import { isWireObject } from '../../base/values/wire-value.ts';
import { topicsFrom, wiringOf } from '../../handlers/routes/routes.ts';
import { consequenceFinder, type OpenAlert } from '../../health/routes/consequences.ts';
import type { TaskService } from '../../services/tasks/task-service.ts';
import { badRequest } from '../../tasks/api-error.ts';
import { outlinedTask } from '../../tasks/outline-task.ts';
import type { Task } from '../../tasks/task.ts';
import { wireVars } from '../../tasks/task-vars.ts';
import { saveOf } from '../../tasks/task-versions.ts';
import { failure, json, noContent, type Exchange, type PlainReply } from '../exchange.ts';
import type { Route } from '../router.ts';
import { workOn } from './collection.ts';

const versions = `${basePath}${taskVersionsPath}/`;
const backlogs = `${basePath}${taskBacklogsPath}/`;

export function taskPastRoutes(
  tasks: Pick<TaskService, 'versions' | 'inherit'>,
  topics: { giveUpBacklogs(task: string): void; firing(): readonly OpenAlert[] },
  handlers: { all(): readonly HandlerSpec[] },
): readonly Route[] {
  const list = ({ path, query }: Exchange): PlainReply => {
    const found = tasks.versions(path.slice(versions.length));
    const present = found?.at(-1);
    if (found === undefined || present === undefined) return failure(404, 'no task exists');

    const all = { versions: found.toReversed().map(versionView) };
    const old = found.find((version) => String(saveOf(version).number) === query.get('restore'));
    if (old === undefined) return json(all);

    const restoring = { present, old, hasOldSecrets: query.get('old-secrets') === 'true' };
    return json({ ...all, 'left-behind': leftBehind(restoring, topics.firing(), handlers.all()) });
  };

  const inherit = (exchange: Exchange): Promise<PlainReply> =>
    workOn(
      exchange,
      async (body) => {
        const from = isWireObject(body) ? body['from'] : undefined;
        if (typeof from !== 'string') return err(badRequest('"from" must be the ID of a task'));
        return tasks.inherit(exchange.path.slice(versions.length), from);
      },
      () => noContent,
      'invalid JSON: ',
    );

  const giveUp = ({ path }: Exchange): PlainReply => {
    topics.giveUpBacklogs(path.slice(backlogs.length));
    return noContent;
  };

  return [
    { method: 'GET', pattern: versions, handle: list },
    { method: 'POST', pattern: versions, handle: inherit },
    { method: 'DELETE', pattern: backlogs, handle: giveUp },
  ];
}

interface Restoring {
  readonly present: Task;
  readonly old: Task;
  readonly hasOldSecrets: boolean;
}

/** The open alerts that an earlier version would leave behind. The `kapacitor` command has no compiler to find them. */
function leftBehind(
  { present, old, hasOldSecrets }: Restoring,
  open: readonly OpenAlert[],
  handlers: readonly HandlerSpec[],
) {
  const { id } = present;
  const textsOf = ({ script, vars }: Task) => ({
    script,
    vars: Object.fromEntries([...vars].flatMap(([name, one]) => (one.type === 'string' ? [[name, one]] : []))),
  });
  const kept = hasOldSecrets ? null : withPresentSecrets(textsOf(old), textsOf(present));
  const { script, vars } = kept?.ok === true ? kept.value : textsOf(old);

  const wiring = wiringOf(handlers);
  const consequenceFor = consequenceFinder({
    gone: [outlinedTask({ ...present, vars: wireVars(present.vars) })],
    running: [outlinedTask({ id, dbrps: old.dbrps, script, vars: { ...wireVars(old.vars), ...vars } })],
    feeds: (from, to) => topicsFrom(from, wiring).includes(to),
  });

  return open
    .filter(({ task = id }) => task === id)
    .flatMap((alert) => {
      const found = consequenceFor(alert);
      return found === null ? [] : { topic: alert.topic, id: alert.id, kind: found.kind, why: found.why };
    });
}

function versionView(task: Task) {
  const { number, timeNs, user, client } = saveOf(task);
  const fields = {
    number,
    time: formatRfc3339(timeNs),
    user,
    client,
    'template-id': task.templateId,
    dbrps: task.dbrps.map(({ db, rp }) => ({ db, rp })),
    script: task.script,
  } satisfies Omit<Sent<typeof versionList>['versions'][number], 'vars'>;
  return { ...fields, vars: wireVars(task.vars) };
}
