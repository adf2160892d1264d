/** A case that writes points to one task. Its result is what each node has collected, and what `httpOut` shows. */
import { gzipSync } from 'node:zlib';
import { z } from 'zod';
import { dbrps, type Setting, type Subject, type WideCase } from './case.ts';
import { bodiesOf, usual, type Shape } from './points.ts';

export interface TaskCase extends Partial<Shape>, Pick<WideCase, 'config'> {
  /** `|httpOut('out')` is added. */
  readonly script: string | ((setting: Setting) => string);
  readonly isOursOnly?: boolean;
  /** True if clocks or chance decide the results, so that only failures count. */
  readonly isUnsteady?: boolean;
  /** False for a node that passes nothing on. */
  readonly hasOutput?: boolean;
  readonly isGzipped?: boolean;
  readonly isRefused?: boolean;
  /** Takes the place of the writes over HTTP. */
  readonly send?: (setting: Setting, bodies: readonly Buffer[]) => Promise<void>;
}

const shownTask = z.object({
  executing: z.boolean(),
  error: z.string(),
  stats: z.object({ 'node-stats': z.record(z.string(), z.object({ collected: z.number(), errors: z.number() })) }),
});
const output = z.object({ series: z.array(z.unknown()).nullable() });

export function taskCase(name: string, options: TaskCase): WideCase {
  const { isGzipped = false, isRefused = false, isUnsteady = false, hasOutput = true } = options;

  async function prepare(setting: Setting) {
    const { subject, scale, seed } = setting;
    const script = typeof options.script === 'string' ? options.script : options.script(setting);
    const bodies = bodiesOf({ ...usual, ...options }, scale, seed).map((body) => (isGzipped ? gzipSync(body) : body));
    const id = `size-${scale}`;
    const whole = hasOutput ? `${script}|httpOut('out')` : script;
    await subject.call('POST', '/tasks', { id, type: 'stream', dbrps, script: whole, status: 'enabled' });

    return {
      async perform() {
        if (options.send !== undefined) return options.send(setting, bodies);
        for (const body of bodies) {
          const status = await subject.write(body, isGzipped ? { 'Content-Encoding': 'gzip' } : {});
          if (status !== (isRefused ? 400 : 204)) throw new Error(`a write got the status ${status}`);
        }
      },
      async result() {
        const collected = await collectedBy(subject, id);
        const shown = hasOutput ? await outputOf(subject, id) : [];
        await subject.call('DELETE', `/tasks/${id}`);
        return isUnsteady ? null : { collected, shown };
      },
    };
  }

  return { name, isOursOnly: options.isOursOnly === true, config: options.config, prepare };
}

async function collectedBy(subject: Subject, id: string): Promise<string[]> {
  const task = shownTask.parse(await subject.call('GET', `/tasks/${id}`));
  if (!task.executing) throw new Error(`the task has stopped: ${task.error}`);

  const nodes = Object.entries(task.stats['node-stats']);
  const failed = nodes.find(([, { errors }]) => errors > 0);
  if (failed !== undefined) throw new Error(`${failed[0]} has had ${failed[1].errors} errors`);
  return nodes.map(([node, { collected }]) => `${node} ${collected}`).toSorted();
}

/** The last digits of a float depend on the library of maths, and the order of groups on chance. */
export async function outputOf(subject: Subject, id: string): Promise<string[]> {
  const { series } = output.parse(await subject.call('GET', `/tasks/${id}/out`));
  const rounded = (_: string, value: unknown) => (typeof value === 'number' ? Number(value.toPrecision(9)) : value);
  return (series ?? []).map((one) => JSON.stringify(one, rounded)).toSorted();
}
