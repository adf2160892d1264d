/**
 * Reads project folders through a helper program, which has the language. The program stays running between reads,
 * because starting it takes much longer than reading, and a saved file must reach the members within a second.
 */
import { fork, type ChildProcess } from 'node:child_process';
import type { Project, ProjectOrder } from '../../../member/api/project.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { childEnvironment } from '../../system/child-environment.ts';
import { withPlainEndings } from './project-folder.ts';

type Read = Result<Project, string>;

export class ProjectReader {
  private readonly program: string;
  private child: ChildProcess | null = null;

  /** `program` is `Programs.scriptFiles`. */
  constructor(program: string) {
    this.program = program;
  }

  /** Reads a project, and starts the program if needed. Only one read may run at a time. */
  read(order: ProjectOrder): Promise<Read> {
    if (this.child?.connected !== true)
      this.child = fork(this.program, ['project'], { env: childEnvironment(), execArgv: [], stdio: 'ignore' });

    const { child } = this;
    return new Promise<Read>((resolve) => {
      const end = (read: Read): void => {
        child.off('message', end).off('exit', fail).off('error', fail);
        resolve(read.ok ? ok(normalizeEndings(read.value)) : read);
      };

      const fail = (cause: unknown): void => end(err(`the program that reads the folder has ended: ${String(cause)}`));

      child.on('message', end).on('exit', fail).on('error', fail);
      child.send(order);
    });
  }

  /** Ends the program. It also ends by itself when this process does. */
  close(): void {
    this.child?.kill();
    this.child = null;
  }
}

function normalizeEndings(project: Project): Project {
  const files = project.files.map((file) => ({ ...file, text: withPlainEndings(file.text) }));
  return { ...project, files };
}

/** Starts the program, reads one project, and ends the program again. */
export function readProjectOnce(program: string, order: ProjectOrder): Promise<Read> {
  const reader = new ProjectReader(program);
  return reader.read(order).finally(() => reader.close());
}
