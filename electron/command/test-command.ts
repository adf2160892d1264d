/**
 * `kapacitor-lab test`: runs saved script tests. It delegates to the member executable, because `kapacitor-lab` does
 * not include the engine.
 */
import { spawn } from 'node:child_process';
import { childEnvironment } from '../lab/processes/child-environment.ts';
import type { TestCommand } from './arguments.ts';

/** Returns the exit code: 0 if all alerts were as expected. */
export function runTests({ folder, isJson }: TestCommand, program: string): Promise<number> {
  const words = [program, folder, ...(isJson ? ['--json'] : [])];
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, words, { stdio: 'inherit', env: childEnvironment() });
    child.on('error', reject);
    child.on('exit', (code) => resolve(code ?? 1));
  });
}
