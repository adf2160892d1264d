/** Runs a lesson's commands with our own two clients and without a shell, and takes back what they have defined. */
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { ChangeRequest } from '../../../member/api/routes/route.ts';
import { deleteTask, getTask, updateTask } from '../../../member/api/routes/tasks.ts';
import { deleteHandler, getHandler } from '../../../member/api/routes/topics.ts';
import { ok } from '../../../member/base/errors/result.ts';
import type { ShownCommand } from '../../contract/state.ts';
import { childEnvironment } from '../../system/child-environment.ts';
import { memberState } from '../../watch/member-state.ts';
import { clientOf, ownerUrl } from '../lab-context.ts';
import { failure, noSuchMember } from '../lab-error.ts';
import type { Lab } from '../lab.ts';
import { inboxUrl } from '../provisioning/member-config.ts';
import { findMember, type PlannedMember } from '../provisioning/plan.ts';
import { readCommand, readHandler, withInbox, type LessonCommand, type LessonFiles } from './allowed-commands.ts';
import { inOrder, type Done } from './in-order.ts';
import type { MemberActions } from './member-actions.ts';
import type { Departing } from './open-alerts.ts';
import type { RunItem } from './scenario-file.ts';

const runLimitMs = 60_000;
const retryMs = 500;
/** The state that pages get has each step's output, so a long one is cut. */
const mostShownCharacters = 8_000;

interface Outcome {
  readonly output: string;
  readonly hasFailed: boolean;
}

/** The request that takes a definition back. It may stop a `task`, or take a handler from a `topic`. */
interface Undoing {
  readonly member: string;
  readonly request: ChangeRequest;
  readonly task?: string;
  readonly topic?: string;
}

export class CommandActions {
  /** Once the lesson is left, no command waits for its output any longer. */
  isLeft = false;
  private readonly lab: Lab;
  private readonly members: MemberActions;
  private readonly files: LessonFiles;
  /** By a key that names the definition. */
  private readonly undoing = new Map<string, Undoing>();

  constructor(lab: Lab, members: MemberActions, files: LessonFiles) {
    this.lab = lab;
    this.members = members;
    this.files = files;
  }

  get hasChanged(): boolean {
    return this.undoing.size > 0;
  }

  get departing(): Departing {
    const all = [...this.undoing.values()];
    return {
      tasks: all.flatMap(({ task, member }) => (task === undefined ? [] : { task, member })),
      topics: all.flatMap(({ topic }) => topic ?? []),
    };
  }

  /** `show` gets the command when it starts, and again with each output. */
  async run(item: RunItem, show: (command: ShownCommand) => void): Done {
    const member = findMember(this.lab.plan, item.on);
    if (member === undefined) return noSuchMember(item.on);

    const command = readCommand(item.run);
    if (!command.ok) return failure('invalid-input', command.error);

    const words = await this.prepare(command.value, member);
    if (!words.ok) return words;

    const { effect, file } = command.value;
    const line = words.value.join(' ');
    const shown = { member: member.name, line, ...(file !== undefined && { file: this.textOf(file) }) };
    show({ ...shown, output: '' });

    const endAt = Date.now() + item.limit;
    return this.lab.act(line, async () => {
      for (;;) {
        const outcome = await this.execute(words.value, member, file);
        show({ ...shown, output: outcome.output.slice(0, mostShownCharacters) });
        if (effect === 'joins' || effect === 'removes') await this.members.readClusters();

        const problem = problemWith(outcome, item);
        if (problem === null) return ok(undefined);
        if (effect !== 'reads' || Date.now() > endAt || this.isLeft)
          return failure('refused', `${line} on ${member.name} ${problem}`);
        await pause(retryMs);
      }
    });
  }

  /** Deletes the tasks and handlers that the commands have defined, and switches the user's tasks back. */
  putBack(): Done {
    return inOrder(
      [...this.undoing].toReversed().map(([key, { member: name, request }]) => async (): Done => {
        const member = findMember(this.lab.plan, name);
        const sent = member === undefined ? ok(undefined) : await clientOf(this.lab.plan, member).send(request);
        if (!sent.ok) return failure('refused', `${key} was not taken back: ${sent.error.message}`);

        this.undoing.delete(key);
        return ok(undefined);
      }),
    );
  }

  /** Notes how to undo the command. Returns its words, in which a member to remove has its ID. */
  private async prepare({ words, effect, file }: LessonCommand, member: PlannedMember): Done<readonly string[]> {
    const [, , task = '', operand = ''] = words;
    if (effect === 'reads') return ok(words);

    if (effect === 'joins' || effect === 'removes') {
      const name = operand.replace(':9091', '');
      const id = memberState(this.lab, name)?.id ?? null;
      if (id === null) return noSuchMember(name);

      const prepared = this.members.prepareChange(effect === 'removes' ? name : null);
      return prepared.ok ? ok(effect === 'removes' ? [...words.slice(0, -1), id] : words) : prepared;
    }

    const noted = await (effect === 'defines-handler'
      ? this.noteHandler(this.files[file ?? ''] ?? '', member)
      : this.noteTask(task, member, { isDefining: effect === 'defines-task' }));
    return noted.ok ? ok(words) : noted;
  }

  private async noteTask(task: string, member: PlannedMember, { isDefining }: { isDefining: boolean }): Done {
    const key = `the task ${task} on ${member.name}`;
    const client = clientOf(this.lab.plan, member);
    if (isDefining)
      return this.noteNew(key, getTask(task, []).path, { member: member.name, request: deleteTask(task), task });
    if (this.undoing.has(key)) return ok(undefined);

    const existing = await client.send(getTask(task, ['status']));
    if (!existing.ok) return failure('refused', `${member.name}: ${existing.error.message}`);

    const status = existing.value.status === 'enabled' ? 'enabled' : 'disabled';
    const switchKey = `the status of ${key}`;
    if (!this.undoing.has(switchKey))
      this.undoing.set(switchKey, {
        member: member.name,
        request: updateTask(task, { status }),
        ...(status === 'disabled' && { task }),
      });
    return ok(undefined);
  }

  private async noteHandler(text: string, member: PlannedMember): Done {
    const handler = readHandler(text);
    if (!handler.ok) return failure('invalid-input', handler.error);

    const { topic, id } = handler.value;
    const key = `the handler ${id} of ${topic} in the cluster ${memberState(this.lab, member.name)?.clusterId}`;
    return this.noteNew(key, getHandler(topic, id).path, {
      member: member.name,
      request: deleteHandler(topic, id),
      topic,
    });
  }

  /** A lesson may define its own things again, but never replaces one of the user's. */
  private async noteNew(key: string, path: string, undoing: Undoing): Done {
    if (this.undoing.has(key)) return ok(undefined);

    const existing = await this.lab.members.readApi(undoing.member, path);
    if (!existing.ok) return existing;
    if (existing.value.status !== 404) return failure('refused', `${key} exists, and a lesson may not replace it`);

    this.undoing.set(key, undoing);
    return ok(undefined);
  }

  private textOf(name: string): { name: string; text: string } {
    return { name, text: withInbox(this.files[name] ?? '', inboxUrl(this.lab.plan)) };
  }

  /** The command runs in a new folder that has only its file. */
  private async execute(words: readonly string[], member: PlannedMember, file: string | undefined): Promise<Outcome> {
    const { plan, programs } = this.lab;
    const [program, ...rest] = words;
    const script = program === 'kapacitorctl' ? programs.kapacitorctl : programs.kapacitor;
    const env = childEnvironment({ KAPACITOR_URL: ownerUrl(plan, member.api), KAPACITOR_LAB_DIR: plan.dir });

    const cwd = await mkdtemp(join(tmpdir(), 'kapacitor-lesson-'));
    try {
      if (file !== undefined) await writeFile(join(cwd, file), this.textOf(file).text);
      return await new Promise((resolve) => {
        const options = { cwd, env, timeout: runLimitMs, windowsHide: true };
        execFile(process.execPath, [script, ...rest], options, (error, stdout, stderr) => {
          const output = `${stdout}${stderr}` || (error?.message ?? '');
          resolve({ output: output.replaceAll(plan.secret, '…'), hasFailed: error !== null });
        });
      });
    } finally {
      await rm(cwd, { recursive: true, force: true });
    }
  }
}

/** Any run of spaces counts as one, because the width of a table's columns depends on its content. */
function problemWith({ output, hasFailed }: Outcome, { shows, lacks, fails }: RunItem): string | null {
  if (hasFailed !== fails) return hasFailed ? `failed: ${output.trim().split('\n')[0]}` : 'did not fail';

  const squeezed = (text: string): string => text.replaceAll(/ +/g, ' ');
  const has = (text: string): boolean => squeezed(output).includes(squeezed(text));
  const missing = shows.find((text) => !has(text));
  if (missing !== undefined) return `did not print "${missing}"`;

  const unwanted = lacks.find(has);
  return unwanted === undefined ? null : `printed "${unwanted}"`;
}
