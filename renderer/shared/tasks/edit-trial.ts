/** Tries an edit on the cluster's recent data before it is saved, as a plan does. */
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import type { RolloutCheck } from '../../../electron/contract/connections.ts';
import type { HostError } from '../../../electron/contract/requests.ts';
import { sampleTemplateTasks } from '../../../electron/contract/template-sample.ts';
import { sampleChecks, type TrialSample } from '../../../electron/contract/trial-checks.ts';
import { getTask, getTemplate, listTasks } from '../../../member/api/routes/tasks.ts';
import type { TrialJob } from '../../../electron/contract/jobs/trial.ts';
import { ok, type Result } from '../../../member/base/errors/result.ts';
import { memberApi, type MemberApi } from '../api/member-api.ts';
import type { TaskContent } from '../api/tasks.ts';
import { versionOf } from '../rule-view/use-view.ts';

type Sampled = Promise<Result<TrialSample, HostError>>;

const fields = ['id', 'script', 'dbrps', 'vars', 'status'] as const;

export async function tryEdit(
  bridge: Pick<LabBridge, 'request'>,
  member: string,
  content: TaskContent,
  source: Pick<TrialJob, 'influx' | 'skipVerify' | 'toMs'>,
): Promise<Result<readonly RolloutCheck[], HostError>> {
  const fetchSample = content.isTemplate === true ? fetchTemplateSample : fetchTaskSample;
  const sample = await fetchSample(memberApi(bridge), member, content);
  if (!sample.ok) return sample;

  const results = await bridge.request('backtest.trial', { ...source, tasks: [...sample.value.trials] });
  return results.ok ? ok(sampleChecks(sample.value, results.value, {})) : results;
}

async function fetchTaskSample(api: MemberApi, member: string, content: TaskContent): Sampled {
  const old = await api.read(member, getTask(content.id, fields));
  if (!old.ok && old.error.code !== 'not-found') return old;

  const source =
    content.templateId === '' ? ok(content) : await api.read(member, getTemplate(content.templateId, ['script']));
  if (!source.ok) return source;

  const draft = versionOf({ ...content, script: source.value.script });
  return ok({ trials: [{ draft, deployed: old.ok ? versionOf(old.value) : null }], total: 1 });
}

async function fetchTemplateSample(api: MemberApi, member: string, { id, script }: TaskContent): Sampled {
  const old = await api.read(member, getTemplate(id, ['script']));
  if (!old.ok) return old.error.code === 'not-found' ? ok({ trials: [], total: 0 }) : old;

  // An original can't list its tasks' templates, but each task has a copy of its template's script.
  const listed = await api.read(member, listTasks({ fields: [...fields, 'template-id'] }));
  const list = listed.ok ? listed : await api.read(member, listTasks({ fields }));
  if (!list.ok) return list;

  const users = list.value.tasks.filter((task) => {
    const isUser = 'template-id' in task ? task['template-id'] === id : task.script === old.value.script;
    return isUser && task.status === 'enabled';
  });
  const trials = sampleTemplateTasks(users).map((task) => ({
    draft: versionOf({ ...task, script }),
    deployed: versionOf(task),
    template: id,
  }));
  return ok({ trials, total: users.length });
}
