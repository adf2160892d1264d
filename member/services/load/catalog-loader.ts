/** Creates and replaces the tasks and templates that `[load]` files define. Messages match Kapacitor 1.5.4's. */
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { WireObject } from '../../base/values/wire-value.ts';
import type { TaskApi } from '../tasks/task-api.ts';
import type { LoadProblem } from './load-problems.ts';

const saver = { user: '', client: 'the [load] folder' };

export class CatalogLoader {
  private readonly tasks: Omit<TaskApi, 'view'>;
  /** Templates that were saved although the tasks that use them could not run them, with their scripts. */
  private readonly unapplied = new Map<string, string>();

  constructor(tasks: Omit<TaskApi, 'view'>) {
    this.tasks = tasks;
  }

  /** Whether the template's tasks still wait for its new script. */
  isUnapplied(template: string): boolean {
    return this.unapplied.has(template);
  }

  async loadTemplate(id: string, script: string): Promise<Result<void, string>> {
    const { tasks } = this;
    const isKnown = tasks.catalog().templates.has(id);
    const made = await (isKnown ? tasks.patchTemplate(id, { script }, saver) : tasks.createTemplate({ id, script }));
    if (!made.ok && tasks.catalog().templates.get(id)?.script !== script)
      return err(`failed to create template: ${made.error.message}`);
    // Its tasks' files may have changed too, or be gone.
    if (!made.ok) this.unapplied.set(id, script);
    return ok(undefined);
  }

  /** Gives each changed template to those of its tasks that still have the old script. */
  async applyTemplates(): Promise<readonly LoadProblem[]> {
    const { tasks } = this;
    const problems: LoadProblem[] = [];
    for (const [id, script] of this.unapplied) {
      const isCurrent = tasks.catalog().templates.get(id)?.script === script;
      const isBehind = [...tasks.catalog().tasks.values()].some(
        (task) => task.templateId === id && task.script !== script,
      );
      const made = isCurrent && isBehind ? await tasks.patchTemplate(id, { script }, saver) : undefined;
      if (made?.ok === false)
        problems.push({
          error: `failed to load the template ${id}: ${made.error.message}`,
          about: { code: 'template-unusable', subject: id },
        });
      else this.unapplied.delete(id);
    }
    return problems;
  }

  async loadTask(id: string, body: WireObject): Promise<Result<void, string>> {
    const { tasks } = this;
    const before = tasks.catalog().tasks.get(id);
    let made = await tasks.replaceTask(id, { ...body, status: 'enabled' }, saver);
    // A PATCH would ignore the script of a task that has a template.
    const mayPatch = before !== undefined && (before.templateId === '' || body['script'] === undefined);
    if (!made.ok && mayPatch && before === tasks.catalog().tasks.get(id)) made = await this.patchTask(id, body);
    return made.ok ? ok(undefined) : err(`failed to create task: ${made.error.message}`);
  }

  /** As in Kapacitor 1.5.4, a file may leave out what the task has already, such as its dbrps. */
  private async patchTask(id: string, body: WireObject): ReturnType<TaskApi['patchTask']> {
    const { tasks } = this;
    const changed = await tasks.patchTask(id, { ...body, status: 'disabled' }, saver);
    return changed.ok ? tasks.patchTask(id, { status: 'enabled' }) : changed;
  }
}
