/** Real members that ask for logins and serve the on-call page, and the commands that an admin runs on them. */
import { execFile } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { until } from '../../io/testing/until.ts';
import type { MemberProcess } from './member-process.ts';
import type { Members } from './use-members.ts';

export const pageOrigin = 'https://alerts.example.com';
export const adminLogin = 'admin:the-password-of-admin';

export type GuardedMember = Awaited<ReturnType<typeof guardedMember>>;

/** Runs a bundled program with `input` on its standard input. */
export function runProgram(program: string, args: readonly string[], input = '') {
  return new Promise<{ status: number | null; stdout: string; stderr: string }>((resolve) => {
    const child = execFile(process.execPath, [program, ...args], (_error, stdout, stderr) =>
      resolve({ status: child.exitCode, stdout, stderr }),
    );
    // A command that fails early doesn't read its input.
    child.stdin?.on('error', () => undefined).end(input);
  });
}

/** The member has the user of `adminLogin`, and is not started yet. `http` is more TOML for that section. */
export async function guardedMember(members: Members, { program = members.program, http = '', extra = '' } = {}) {
  const folder = await members.folder(`[auth]\nbcrypt-cost = 4\n${extra}`);
  const added = `[http]\nauth-enabled = true\npage-url = "${pageOrigin}"\n${http}\n`;
  const config = readFileSync(folder.config, 'utf8').replace('[http]\n', added);
  writeFileSync(folder.config, config.replace('[rpc]\n', '[rpc]\njoin-secret = "a secret for the tests"\n'));
  const address = `127.0.0.1:${folder.ports.api}`;
  let running: MemberProcess | undefined;
  const self = {
    folder,
    address,
    program,
    log: () => running?.log() ?? '',
    start: async (...args: readonly string[]) =>
      void (running = await members.startProgram(self.program, folder, args)),
    stop: () => running?.end('SIGTERM'),
    /** Runs `kapacitord user`. */
    user: (password: string, ...words: readonly string[]) =>
      runProgram(self.program, ['user', ...words, '-config', folder.config], password),
    async api(method: string, path: string, body?: object, login = adminLogin) {
      const request = { method, headers: { authorization: `Token ${login}`, connection: 'close' } };
      const response = await fetch(folder.api.url + path, { ...request, ...(body && { body: JSON.stringify(body) }) });
      return { status: response.status, text: await response.text() };
    },
    async page(headers: Readonly<Record<string, string>>, form?: Readonly<Record<string, string>>) {
      const response = await fetch(`http://${address}/on-call/`, {
        headers: { origin: pageOrigin, connection: 'close', ...headers },
        redirect: 'manual',
        ...(form && { method: 'POST', body: new URLSearchParams(form) }),
      });
      const cookie = response.headers.get('set-cookie')?.split(';')[0] ?? '';
      return { status: response.status, html: await response.text(), cookie };
    },
    /** Resolves to the cookie, which is empty if the login was refused. */
    logIn: async (name: string, password: string) => (await self.page({}, { do: 'login', name, password })).cookie,
    opens: async (cookie: string) => (await self.page({ cookie })).html.includes('Logged in as'),
    view: async () => JSON.parse((await self.api('GET', '/cluster')).text) as { members: { status: string }[] },
  };
  await self.user(adminLogin.slice('admin:'.length), 'add', 'admin');
  return self;
}

/** Adds the other members, which must be running, to the cluster of the first. */
export async function joinAll(all: readonly GuardedMember[]): Promise<void> {
  for (const { folder } of all.slice(1)) {
    const added = await all[0]?.api('POST', '/cluster/members', { rpc: `127.0.0.1:${folder.ports.rpc}` });
    if (added?.status !== 200) throw new Error(`cannot add a member: ${added?.text}`);
  }
  await allAlive(all);
}

export async function allAlive(all: readonly GuardedMember[]): Promise<void> {
  for (const { view } of all)
    await until(
      view,
      ({ members }) => members.filter(({ status }) => status === 'alive').length === all.length,
      60_000,
    );
}
