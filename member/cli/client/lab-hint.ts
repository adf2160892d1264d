/** No lab listens on the default port. So if nothing answers there, the user may have meant a lab that is running. */
import { readdir, readFile } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { labHomeFolder, labHomeVariable, memberUrlsFile } from '../../api/lab-home.ts';
import { basePath, pingPath } from '../../api/paths.ts';
import { Connection } from './connection.ts';

const pingLimitMs = 1_000;

/** One line for each running lab, with the `-url` of its first member that answers. */
export async function labHints(
  program: string,
  environment: Readonly<Record<string, string | undefined>>,
): Promise<string[]> {
  const home = environment[labHomeVariable] ?? join(homedir(), labHomeFolder);
  // Most computers have no labs, and most folders there belong to no running lab.
  const names = await readdir(home).catch(() => []);
  const hints = names.map(async (name) => {
    const urls = await readFile(join(home, name, memberUrlsFile), 'utf8').catch(() => '');
    for (const url of urls.split('\n').filter((line) => URL.canParse(line)))
      if (await answers(url, program)) return [`The lab ${name} is running. To reach it, use: ${program} -url ${url}`];
    return [];
  });
  return (await Promise.all(hints)).flat();
}

/** A lab that was killed leaves its file behind, and a member may be down. */
function answers(url: string, userAgent: string): Promise<boolean> {
  const signal = AbortSignal.timeout(pingLimitMs);
  return new Promise((resolve) => {
    signal.addEventListener('abort', () => resolve(false));
    new Connection({ url, skipVerify: false, userAgent })
      .open({ method: 'GET', path: basePath + pingPath }, signal)
      .then(
        (response) => resolve(response.resume().statusCode === 204),
        () => resolve(false),
      );
  });
}
