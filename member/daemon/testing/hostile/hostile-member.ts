/**
 * Sends hostile requests to a real member. Detects whether the member exits, blocks its event loop for too long, uses
 * too much memory, or stops responding.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { until } from '../../../io/testing/until.ts';
import { memberFolder, startMember, type MemberFolder, type MemberProcess } from '../member-process.ts';
import type { HostileCase, HostileRequest } from './hostile-case.ts';

export const longestTurnMs = 1_000;
export const largestMb = 500;
const answerLimitMs = 10_000;

const turnWatch = fileURLToPath(new URL('../../../../.tools/turn-watch.cjs', import.meta.url));

export interface HostileOutcome {
  readonly turnMs: number;
  readonly memoryMb: number;
  /** What went wrong. Undefined if the member survived. */
  readonly finding: string | undefined;
  /** The status and the beginning of each response. */
  readonly answers: readonly string[];
}

export class HostileMember {
  readonly folder: MemberFolder;
  private readonly program: string;
  private running: MemberProcess;

  private constructor(program: string, folder: MemberFolder, running: MemberProcess) {
    this.program = program;
    this.folder = folder;
    this.running = running;
  }

  static async start(program: string): Promise<HostileMember> {
    const folder = await memberFolder();
    return new HostileMember(program, folder, await startWatched(program, folder));
  }

  async close(): Promise<void> {
    await this.running.end('SIGKILL');
    this.folder.dispose();
  }

  /** Runs a case and deletes what it created. If the member did not survive, a new one replaces it. */
  async play(requests: HostileCase): Promise<HostileOutcome> {
    writeFileSync(watchFile(this.folder), '');
    const answers: string[] = [];
    for (const request of [...requests, ...cleanUp]) {
      const answer = await this.send(request);
      if (!cleanUp.includes(request)) answers.push(answer);
      if (answer === silence || this.hasEnded()) break;
    }
    const { turnMs, memoryMb } = await this.figures();
    const finding = this.judge(turnMs, memoryMb, answers);
    if (finding !== undefined) await this.replace();
    return { turnMs, memoryMb, finding, answers };
  }

  private judge(turnMs: number, memoryMb: number, answers: readonly string[]): string | undefined {
    if (this.hasEnded()) return `the member ended: ${this.running.log().trimEnd().split('\n').at(-1) ?? ''}`;
    if (answers.at(-1) === silence) return `no answer within ${answerLimitMs} ms`;
    if (turnMs > longestTurnMs) return 'a turn of the event loop took too long';
    return memoryMb > largestMb ? 'too much memory' : undefined;
  }

  private hasEnded(): boolean {
    return this.running.process.exitCode !== null || this.running.process.signalCode !== null;
  }

  private async replace(): Promise<void> {
    await this.running.end('SIGKILL');
    this.folder.dispose();
    const fresh = await memberFolder();
    Object.assign(this, { folder: fresh, running: await startWatched(this.program, fresh) });
  }

  private async send({ method, path, body }: HostileRequest): Promise<string> {
    try {
      const response = await fetch(this.folder.api.url + path, {
        method,
        signal: AbortSignal.timeout(answerLimitMs),
        ...(body === undefined ? {} : { body }),
      });
      return `${response.status} ${(await response.text()).slice(0, 4000)}`;
    } catch (error) {
      if (error instanceof Error && error.name === 'TimeoutError') return silence;
      // A closed connection also counts as a response. Whether the member survived is checked separately.
      return String(error);
    }
  }

  /**
   * The longest event loop stall and the memory use since the case began. A watcher inside the member writes them to a
   * file periodically, so this waits for the next write.
   */
  private async figures(): Promise<{ readonly turnMs: number; readonly memoryMb: number }> {
    const text = await until(
      () => (this.hasEnded() ? '0 0' : readFileSync(watchFile(this.folder), 'utf8')),
      (written) => written !== '',
    ).catch(() => '0 0');
    const [turnMs = 0, memoryMb = 0] = text.split(' ').map(Number);
    return { turnMs, memoryMb };
  }
}

const silence = 'no answer';

const cleanUp: HostileCase = [
  { method: 'DELETE', path: '/tasks/h' },
  { method: 'DELETE', path: '/templates/h' },
  { method: 'GET', path: '/ping' },
];

function watchFile(folder: MemberFolder): string {
  return join(folder.dir, 'turns');
}

function startWatched(program: string, folder: MemberFolder): Promise<MemberProcess> {
  writeFileSync(watchFile(folder), '');
  return startMember(program, folder, [], {
    NODE_OPTIONS: `--require ${JSON.stringify(turnWatch)}`,
    TURN_WATCH_FILE: watchFile(folder),
  });
}
