/**
 * Reads project folders through a helper program, which has the language. The program stays running between reads,
 * because starting it takes much longer than reading, and a saved file must reach the members within a second.
 */
import type { Project, ProjectOrder } from '../../../member/api/project.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { JobRunner } from '../../system/jobs/job-runner.ts';
import type { JobPrograms } from '../../system/jobs/start-program.ts';
import { withPlainEndings } from './project-folder.ts';

type Read = Result<Project, string>;

export class ProjectReader {
  private readonly runner: JobRunner<'readProject'>;

  constructor(programs: JobPrograms) {
    this.runner = new JobRunner(programs, 'readProject');
  }

  /** Reads a project, and starts the program if needed. Only one read may run at a time. */
  async read(order: ProjectOrder): Promise<Read> {
    const read = await this.runner.run(order);
    if (read.ok) return ok(normalizeEndings(read.value));

    const { code, message } = read.error;
    return err(code === 'refused' ? message : `the program that reads the folder has ended: ${message}`);
  }

  /** Ends the program. It also ends by itself when this process does. */
  close(): void {
    this.runner.close();
  }
}

function normalizeEndings(project: Project): Project {
  const files = project.files.map((file) => ({ ...file, text: withPlainEndings(file.text) }));
  return { ...project, files };
}

/** Starts the program, reads one project, and ends the program again. */
export function readProjectOnce(programs: JobPrograms, order: ProjectOrder): Promise<Read> {
  const reader = new ProjectReader(programs);
  return reader.read(order).finally(() => reader.close());
}
