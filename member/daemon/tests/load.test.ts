/** Tests `[load]` on a real member: at startup, on SIGHUP, after a restart, and with an invalid file. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import type { MemberFolder } from '../testing/member-process.ts';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();

const tick = (measurement: string): string =>
  `dbrp "telegraf"."autogen"\nstream|from().measurement('${measurement}')|log()\n`;

describe('[load]', () => {
  let folder: MemberFolder;

  beforeEach(async () => {
    folder = await members.folder();
    const section = `[load]\nenabled = true\ndir = "${folder.dir}/load"\n`;
    writeFileSync(folder.config, section, { flag: 'a' });
    for (const name of ['tasks', 'templates', 'handlers'])
      mkdirSync(join(folder.dir, 'load', name), { recursive: true });
  });

  const put = (name: string, text: string | Uint8Array): void => writeFileSync(join(folder.dir, 'load', name), text);
  const shown = async (): Promise<unknown> => {
    const lists = (path: string) => folder.api.get<Record<string, Record<string, unknown>[]>>(path);
    const { tasks = [] } = await lists('/tasks');
    const { templates = [] } = await lists('/templates');
    const { handlers = [] } = await lists('/alerts/topics/system/handlers');
    return {
      tasks: tasks.map(({ id, executing }) => [id, executing]),
      templates: templates.map(({ id }) => id),
      handlers: handlers.map(({ id }) => id),
    };
  };

  test('loads files as Windows saves them, and mentions what it skips or ignores', async () => {
    put('tasks/a.tick', Buffer.from(`\uFEFF${tick('Büro').replaceAll('\n', '\r\n')}`, 'utf16le'));
    put('tasks/b.tick', Buffer.from(tick('Büro'), 'latin1'));
    put('tasks/c.TICK', tick('c'));
    put('d.tick', tick('d'));
    put(
      'handlers/h.yaml',
      '\uFEFFtopic: system\r\nid: h\r\nkind: slack\r\noptions:\r\nchannel: ops\r\n---\r\nid: i\r\n',
    );
    const member = await members.start(folder);
    expect(await folder.api.get('/tasks?script-format=raw')).toMatchObject({
      tasks: ['a', 'b'].map((id) => ({ id, script: tick('Büro') })),
    });
    expect(await shown()).toMatchObject({ handlers: ['h'] });
    for (const line of [
      /b\.tick.*line 2: the text is not UTF-8/,
      /skipping file.*c\.TICK.*in lower case/,
      /skipping file.*d\.tick.*only templates/,
      /h\.yaml.*line 5: the key .*channel.* is ignored/,
      /h\.yaml.*line 6: everything after this line is ignored/,
    ])
      await expect.poll(() => member.log()).toMatch(line);
  });

  test('files define tasks, templates and handlers; after SIGHUP, items whose file is gone are removed', async () => {
    put('templates/t.tick', `var m string\nstream|from().measurement(m)|log()\n`);
    put('tasks/a.tick', tick('a'));
    put('tasks/b.yaml', 'template-id: t\ndbrps: [{db: x, rp: y}]\nvars: {m: {type: string, value: cpu}}\n');
    put('handlers/h.yaml', 'topic: system\nid: h\nkind: log\noptions: {path: /tmp/never-written.log}\n');
    const first = await members.start(folder);
    const all = {
      tasks: [
        ['a', true],
        ['b', true],
      ],
      templates: ['t'],
      handlers: ['h'],
    };
    expect(await shown()).toEqual(all);
    await first.end('SIGTERM');
    const second = await members.start(folder);
    expect(await shown()).toEqual(all);

    rmSync(join(folder.dir, 'load/tasks/a.tick'));
    rmSync(join(folder.dir, 'load/handlers/h.yaml'));
    put('tasks/c.tick', tick('c'));
    second.process.kill('SIGHUP');
    const rest = {
      tasks: [
        ['b', true],
        ['c', true],
      ],
      templates: ['t'],
      handlers: [],
    };
    await until(shown, (now) => JSON.stringify(now) === JSON.stringify(rest));
    await expect
      .poll(async () => (await folder.api.get('/cluster/events')).changes)
      .toMatchObject([
        { user: '[load]', act: 'deleted', kind: 'handler', topic: 'system', subject: 'h' },
        { user: '[load]', act: 'deleted', kind: 'task', subject: 'a' },
      ]);

    put('tasks/c.tick', 'stream|frm()');
    second.process.kill('SIGHUP');
    await until(() => second.log().includes('failed to load new files'));
    expect(await shown()).toEqual(rest);
    type Statistics = Record<string, { readonly name: string; readonly values: unknown }>;
    const { kapacitor } = await folder.api.get<{ readonly kapacitor: Statistics }>('/debug/vars');
    const load = Object.values(kapacitor).find(({ name }) => name === 'load');
    expect(load?.values).toEqual({ errors: 1 });
  });

  test('a script that posts to a retired service has a note', async () => {
    const url = 'https://acme.webhook.office.com/webhookb2/secret';
    put('tasks/a.tick', `dbrp "x"."y"\nstream|from()|alert().crit(lambda: FALSE).post('${url}')\n`);
    await members.start(folder);

    const report = JSON.stringify(await folder.api.get('/cluster'));
    expect(report).toMatch(/of main:a:alert2 sends to a connector of Microsoft Teams/);
    expect(report).not.toContain('secret');
  });

  test('after a failed reload, the member warns until a reload succeeds', async () => {
    const warnings = async () => (await folder.api.get<{ readonly warnings: string[] }>('/cluster')).warnings;
    const member = await members.start(folder);
    put('tasks/x.tick', 'stream|frm()');
    member.process.kill('SIGHUP');
    expect(await until(warnings, (now) => now.length > 0)).toEqual([
      expect.stringMatching(/^\[load\] failed to load.*tasks\/x\.tick.*line 1 char 8/),
    ]);
    put('tasks/x.tick', tick('x'));
    member.process.kill('SIGHUP');
    await until(warnings, (now) => now.length === 0);
  });

  test("a file that can't be loaded keeps neither the member nor the other files from running", async () => {
    put('tasks/x.tick', 'stream|frm()');
    put('tasks/y.tick', tick('y'));
    await members.start(folder);
    expect(await folder.api.get('/tasks/y')).toMatchObject({ executing: true });
    expect(await folder.api.get('/cluster')).toMatchObject({ warnings: [expect.stringContaining('x.tick')] });
  });
});
