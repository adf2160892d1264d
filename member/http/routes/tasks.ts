/** `/tasks` and `/templates` (http-api.md#tasks), and the outputs of a task's `httpOut` nodes. */
import { err, ok, type Result } from '../../base/errors/result.ts';
import { isWireObject } from '../../base/values/wire-value.ts';
import { listSenders } from '../../health/tasks/receiver-status.ts';
import type { JudgedTask } from '../../health/tasks/task-report.ts';
import type { DotView } from '../../pipeline/run.ts';
import { badRequest } from '../../tasks/api-error.ts';
import { inOrder } from '../../tasks/catalog.ts';
import type { Saver, Task, Template } from '../../tasks/task.ts';
import type { TaskRunner } from '../../tasks/task-runner.ts';
import { basePath, wholeTasksPath } from '../../api/paths.ts';
import { failure, json, type Exchange, type PlainReply } from '../exchange.ts';
import type { GoJson } from '../../io/documents/go-json.ts';
import type { Query } from '../../io/network/query.ts';
import type { Route } from '../router.ts';
import { collectionRoutes, listPage, outputReply, workOn, type Work } from './collection.ts';
import {
  taskField,
  taskFields,
  taskView,
  templateField,
  templateFields,
  templateView,
  usualTaskFields,
  usualTemplateFields,
  type ViewOptions,
} from './task-view.ts';
import type { TaskApi } from '../../services/tasks/task-api.ts';

const defaults: ViewOptions = { scriptFormat: 'formatted', dotView: 'attributes' };

/** Finds a running replay by its ID. */
export type RunningReplay = (id: string) => { readonly task: string; readonly runner: TaskRunner } | undefined;

/** What the judge has found about each task. */
type HealthOf = () => ReadonlyMap<string, JudgedTask>;

export function taskRoutes(api: TaskApi, runningReplay: RunningReplay, healthOf: HealthOf): readonly Route[] {
  const [tasks, templates] = [`${basePath}/tasks`, `${basePath}/templates`];
  // `work` returns the ID to show in the response, because the change may have renamed the task or template.
  const changeTask = (exchange: Exchange, work: Work<string>): Promise<PlainReply> =>
    workOn(exchange, work, (id) => showTask(id, api), 'invalid JSON: ');
  const changeTemplate = (exchange: Exchange, work: Work<string>): Promise<PlainReply> =>
    workOn(exchange, work, (id) => showTemplate(id, api), 'invalid JSON: ');
  const whole = `${basePath}${wholeTasksPath}/`;
  const idIn = ({ path }: Exchange): string => path.slice(whole.length);
  const replaceTask = (exchange: Exchange): Promise<PlainReply> =>
    changeTask(exchange, async (body) =>
      isWireObject(body) && idIn(exchange) !== ''
        ? api.replaceTask(idIn(exchange), body, saverOf(exchange))
        : err(badRequest('must specify a task id on the path, and the task as a JSON object')),
    );
  return [
    { method: 'GET', pattern: whole, handle: (exchange) => showTask(idIn(exchange), api) },
    { method: 'PUT', pattern: whole, handle: replaceTask },
    ...collectionRoutes({
      path: tasks,
      kind: 'task',
      list: (exchange) => listTasks(exchange, api, healthOf),
      show: (id, exchange) => getTask(exchange, id, api, runningReplay),
      patch: (id, exchange) => changeTask(exchange, (body) => api.patchTask(id, body, saverOf(exchange))),
      remove: (id) => api.deleteTask(id),
    }),
    {
      method: 'POST',
      pattern: tasks,
      handle: (exchange) => changeTask(exchange, (body) => api.createTask(body, saverOf(exchange))),
    },
    ...collectionRoutes({
      path: templates,
      kind: 'template',
      list: (exchange) => listTemplates(exchange, api),
      show: (id, exchange) => getTemplate(exchange, id, api),
      patch: (id, exchange) => changeTemplate(exchange, (body) => api.patchTemplate(id, body, saverOf(exchange))),
      remove: (id) => api.deleteTemplate(id),
    }),
    {
      method: 'POST',
      pattern: templates,
      handle: (exchange) => changeTemplate(exchange, (body) => api.createTemplate(body)),
    },
  ];
}

/** The caller chooses its User-Agent, so only a plain first word of it is kept. */
function saverOf(exchange: Exchange): Saver {
  const [client = ''] = /^[\w.-]{1,40}/.exec(exchange.header('user-agent') ?? '') ?? [];
  return { user: exchange.login ?? '', client };
}

/** The path (`/tasks/ID/NAME`) of every `httpOut` node in a running task. These appear in the API's list of routes. */
export function outputRoutes(api: TaskApi): readonly string[] {
  const { runner } = api.view;
  return runner
    .executingIds()
    .flatMap((id) => runner.httpOutputNames(id).map((name) => `${basePath}/tasks/${id}/${name}`));
}

function showTask(id: string, api: TaskApi, options = defaults): PlainReply {
  const task = api.catalog().tasks.get(id);
  return task === undefined ? failure(404, 'no task exists') : json(taskView(task, options, api.view));
}

function showTemplate(id: string, api: TaskApi, options = defaults): PlainReply {
  const template = api.catalog().templates.get(id);
  return template === undefined ? failure(404, 'no template exists') : json(templateView(template, options, api.view));
}

function getTask(exchange: Exchange, id: string, api: TaskApi, runningReplay: RunningReplay): PlainReply {
  const slash = id.indexOf('/');
  if (slash > 0) {
    const output = api.view.runner.httpOutput(id.slice(0, slash), id.slice(slash + 1));
    if (output !== undefined) return outputReply(output);
  }
  const task = api.catalog().tasks.get(id);
  if (task === undefined) return failure(404, 'no task exists');
  const options = viewOptions(exchange.query);
  if (!options.ok) return failure(400, options.error);
  const replay = exchange.query.get('replay-id');
  if (replay === '') return showTask(id, api, options.value);
  const running = runningReplay(replay);
  if (running === undefined) return failure(400, `no running replay with ID: ${replay}`);
  if (running.task !== id) return failure(400, `replay ${replay} is not for task: ${id}`);
  return json(taskView(task, options.value, { ...api.view, runner: running.runner }));
}

function getTemplate(exchange: Exchange, id: string, api: TaskApi): PlainReply {
  if (!api.catalog().templates.has(id)) return failure(404, 'no template exists');
  const format = scriptFormat(exchange.query);
  return format.ok ? showTemplate(id, api, { ...defaults, scriptFormat: format.value }) : failure(400, format.error);
}

function listTasks(exchange: Exchange, api: TaskApi, healthOf: HealthOf): PlainReply {
  const options = viewOptions(exchange.query);
  if (!options.ok) return failure(400, options.error);
  // A client that asks for `template-id` gets it even if it is empty, so it can tell that this member knows the field.
  const noTemplate = exchange.query.all('fields').length === 0 ? undefined : '';
  let health: ReturnType<HealthOf> | undefined;
  const judged = ({ id }: Task) => (health ??= healthOf()).get(id);

  const valueOf = (task: Task, field: string): GoJson => {
    if (field === 'health') return judged(task)?.findings;
    if (field === 'receivers') return listSenders(judged(task)?.record.receivers ?? null);
    return field === 'template-id' ? task.templateId || noTemplate : taskField(task, field, options.value, api.view);
  };
  const known = [...taskFields, 'template-id', 'health', 'receivers'];
  return listPage(exchange, 'tasks', [...usualTaskFields, 'template-id'], inOrder(api.catalog().tasks), valueOf, known);
}

function listTemplates(exchange: Exchange, api: TaskApi): PlainReply {
  const format = scriptFormat(exchange.query);
  if (!format.ok) return failure(400, format.error);
  const options = { ...defaults, scriptFormat: format.value };
  const valueOf = (template: Template, field: string): GoJson => templateField(template, field, options, api.view);
  const templates = inOrder(api.catalog().templates);
  return listPage(exchange, 'templates', usualTemplateFields, templates, valueOf, templateFields);
}

function viewOptions(query: Query): Result<ViewOptions, string> {
  const format = scriptFormat(query);
  if (!format.ok) return format;
  const view = query.get('dot-view');
  if (view !== '' && view !== 'attributes' && view !== 'labels')
    return err(`invalid dot-view parameter ${JSON.stringify(view)}`);
  const dotView: DotView = view === 'labels' ? 'labels' : 'attributes';
  return ok({ scriptFormat: format.value, dotView });
}

function scriptFormat(query: Query): Result<ViewOptions['scriptFormat'], string> {
  const format = query.get('script-format');
  if (format === '' || format === 'formatted') return ok('formatted');
  return format === 'raw' ? ok('raw') : err(`invalid script-format parameter ${JSON.stringify(format)}`);
}
