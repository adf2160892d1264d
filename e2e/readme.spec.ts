/** Runs the terminal commands from the README, exactly as printed. */
import { spawn } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { until } from '../member/io/testing/until.ts';
import { freshHome, removeHome } from './fixtures/app-host.ts';
import { root } from './fixtures/lab-process.ts';
import { readmeSection } from './fixtures/readme.ts';

test('the commands in the README raise a first alert and show a failover', async () => {
  const home = freshHome();
  // `npm install -g` makes the same link.
  symlinkSync(join(root, 'dist/lab/kapacitor-lab.js'), join(home, 'kapacitor-lab'));
  const env = { ...process.env, KAPACITOR_LAB_HOME: home, PATH: `${home}:${process.env['PATH']}` };
  const shell = (line: string): { output: () => string; ended: Promise<number | null>; interrupt: () => void } => {
    const child = spawn('sh', ['-c', `exec ${line}`], { cwd: home, env });
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text) => (output += text));
    return {
      output: () => output,
      ended: new Promise((resolve) => child.on('close', resolve)),
      interrupt: () => child.kill('SIGINT'),
    };
  };
  const [up, incident, scenario, ...more] = readmeSection('In a terminal', 'README.md').commands;
  expect(more).toEqual([]);
  const lab = shell(up ?? '');
  try {
    await until(() => lab.output().includes('\nOpen http'), 30_000, lab.output);
    const raised = shell(incident ?? '');
    expect(await raised.ended, raised.output()).toBe(0);
    await until(() => lab.output().includes('CRITICAL cpu_high:web-03: delivery 1, by '), 20_000, lab.output);
    const played = shell(scenario ?? '');
    expect(await played.ended, played.output()).toBe(0);
    expect(played.output()).toContain('every expectation was met');
  } finally {
    lab.interrupt();
    expect(await lab.ended, lab.output()).toBe(0);
    removeHome(home);
  }
});
