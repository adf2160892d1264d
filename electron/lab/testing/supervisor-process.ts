/**
 * A supervisor process for tests to kill. It starts two children and freezes one of them. It then prints the PIDs of
 * both children and of the watchdog, the process that must clean them up.
 */
import { tmpdir } from 'node:os';
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { childEnvironment } from '../../system/child-environment.ts';
import { WatchdogLink } from '../processes/watchdog-link.ts';
import { Supervisor } from '../processes/supervisor.ts';

const dir = mkdtempSync(join(tmpdir(), 'supervisor-process-'));
const watchdog = new WatchdogLink(process.argv[2] ?? '', () => undefined);
const supervisor = new Supervisor(watchdog, () => undefined);
for (const name of ['one', 'two']) {
  await supervisor.start({
    name,
    file: process.execPath,
    words: ['-e', 'setInterval(() => {}, 1000)'],
    cwd: dir,
    environment: childEnvironment(),
    hasChannel: false,
    isServing: () => Promise.resolve(true),
    logFile: join(dir, `${name}.log`),
  });
}
supervisor.freeze('two');
process.stdout.write(`${[supervisor.info('one')?.pid, supervisor.info('two')?.pid, watchdog.pid].join(' ')}\n`);
