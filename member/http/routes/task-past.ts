/** What outlasts a task's definition: its earlier versions, and the events that its script's handlers still hold. */
import { basePath, taskBacklogsPath, taskVersionsPath } from '../../api/paths.ts';
import type { Sent } from '../../api/routes/route.ts';
import type { versionList } from '../../api/routes/task-past.ts';
import { err } from '../../base/errors/result.ts';
import { formatRfc3339 } from '../../base/time/rfc3339.ts';
import { isWireObject } from '../../base/values/wire-value.ts';
import type { TaskService } from '../../services/tasks/task-service.ts';
import { badRequest } from '../../tasks/api-error.ts';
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
  topics: { giveUpBacklogs(task: string): void },
): readonly Route[] {
  const list = ({ path }: Exchange): PlainReply => {
    const found = tasks.versions(path.slice(versions.length));
    return found === undefined
      ? failure(404, 'no task exists')
      : json({ versions: found.toReversed().map(versionView) });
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
