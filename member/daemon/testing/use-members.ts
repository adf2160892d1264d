/**
 * Provides real members for a test file. Folders created in a test or in `beforeEach`
 * are removed after the test, and folders created in `beforeAll` after the whole file. Any members still running in
 * them are killed first.
 */
import { spawnSync } from 'node:child_process';
import { afterAll, afterEach, inject, onTestFinished, TestRunner } from 'vitest';
import type { MemberApi } from './member-api.ts';
import { memberFolder, startMember, type MemberFolder, type MemberProcess } from './member-process.ts';

export interface Members {
  /** Path to the bundled kapacitord. */
  readonly program: string;
  /** Creates a folder with a configuration that uses free ports. `extra` is TOML to append. */
  folder(extra?: string): Promise<MemberFolder>;
  /** Resolves once the member is listening. If it exits first, rejects with its log. */
  start(
    folder: MemberFolder,
    args?: readonly string[],
    environment?: Readonly<Record<string, string>>,
  ): Promise<MemberProcess>;
  /** The same for another build of kapacitord. */
  startProgram(program: string, folder: MemberFolder, args?: readonly string[]): Promise<MemberProcess>;
  /** Starts a member in a new folder. */
  startNew(extra?: string): Promise<NewMember>;
  /** Runs a kapacitord command that exits on its own. */
  run(...args: readonly string[]): Ended;
}

interface NewMember {
  readonly folder: MemberFolder;
  readonly api: MemberApi;
  readonly member: MemberProcess;
}

interface Ended {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** Call this once at the top of the file. */
export function useMembers(): Members {
  const program = inject('memberProgram');
  const open = new Map<MemberFolder, MemberProcess[]>();
  const ofTheFile: MemberFolder[] = [];

  const close = async (folder: MemberFolder): Promise<void> => {
    await Promise.all(open.get(folder)?.map((member) => member.end('SIGKILL')) ?? []);
    open.delete(folder);
    folder.dispose();
  };

  afterEach(({ task }) => {
    if (task.result?.state !== 'fail') return;
    for (const member of [...open.values()].flat())
      console.error(`log of member ${member.listening.memberId}:\n${member.log()}`);
  });
  afterAll(async () => {
    for (const folder of ofTheFile) await close(folder);
  });

  const openFolder: Members['folder'] = async (extra) => {
    const folder = await memberFolder(extra);
    open.set(folder, []);
    if (TestRunner.getCurrentTest() === undefined) ofTheFile.push(folder);
    else onTestFinished(() => close(folder));
    return folder;
  };
  const startProgram: typeof startMember = async (path, folder, args, environment) => {
    const member = await startMember(path, folder, args, environment);
    open.get(folder)?.push(member);
    return member;
  };
  const start: Members['start'] = (folder, args, environment) => startProgram(program, folder, args, environment);

  return {
    program,
    folder: openFolder,
    start,
    startProgram,
    async startNew(extra) {
      const folder = await openFolder(extra);
      return { folder, api: folder.api, member: await start(folder) };
    },
    run(...args) {
      const { status, stdout, stderr } = spawnSync(process.execPath, [program, ...args], {
        encoding: 'utf8',
        timeout: 20_000,
        env: { ...process.env, HOME: '/nonexistent', KAPACITOR_CONFIG_PATH: '' },
      });
      return { status, stdout, stderr };
    },
  };
}
