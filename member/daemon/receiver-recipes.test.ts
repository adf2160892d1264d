/** Deploys the recipes in receivers.md to a real member. Each service is an imitation that checks what its API requires. */
import { expect, onTestFinished, test } from 'vitest';
import { readGuide, saveFiles } from '../../e2e/fixtures/guide-page.ts';
import { standIn, type Asked } from '../shell/autoscale/testing/stand-in.ts';
import { checkFiles, filesBelow } from '../shell/project/check-files.ts';
import { readProject } from '../shell/project/read-project.ts';
import { projectFolder } from '../shell/testing/project-folder.ts';
import { until } from '../shell/testing/until.ts';
import { useMembers } from './testing/use-members.ts';

const members = useMembers();
const id = 'disk:host=a,path=/var';
const tail = ` <"full"> \\ größer\n${'x'.repeat(130)}`;
const script = `stream|from().groupBy('host')|alert().id('${id}').message('{{ .Level }}${tail}')
  .warn(lambda: "v" > 1.0).crit(lambda: "v" > 2.0).topic('infra')`;

test('each recipe opens, lowers and ends an alert in the way that its service asks for', async () => {
  const service = await standIn(() => ({ status: 202, body: '' }));
  onTestFinished(() => service.close());
  const dir = projectFolder({});
  saveFiles(readGuide('receivers.md'), dir);
  expect(checkFiles(filesBelow(dir).found, {}).flatMap(({ findings }) => findings)).toEqual([]);
  const variables = {
    JSM_KEY: 'key',
    INCIDENT_SOURCE: 'source',
    INCIDENT_TOKEN: 'token',
    MATTERMOST_URL: 'https://chat.example.com/hooks/key',
    GOOGLE_CHAT_URL: 'https://chat.googleapis.com/v1/spaces/a/messages?key=k&token=t',
    NTFY_TOPIC: 'mine',
  };
  const { api } = await members.startNew();
  const handlers = readProject(dir, { variables }).files.filter(({ kind }) => kind === 'handler');
  for (const { body } of handlers.map(({ definition }) => definition)) {
    const url = body.options.url.replace(/^https:\//, service.url);
    expect(url.startsWith(service.url)).toBe(true);
    await api.post('/alerts/topics/infra/handlers', { ...body, options: { ...body.options, url } });
  }
  await api.define({ id: 'disk', script });
  await api.write('m,host=a v=3 1\nm,host=a v=2 2\nm,host=a v=0 3');
  const asked = await until(
    () => service.asked,
    ({ length }) => length === 15,
  );
  expect(asked.map(({ method, headers }) => `${method} ${headers['content-type']}`)).toEqual(
    Array(15).fill('POST application/json'),
  );
  const got = (host: string) =>
    asked
      .filter(({ path }) => path.startsWith(`/${host}/`))
      .map(({ path, headers, body }: Asked) => [path.slice(host.length + 1), headers.authorization, JSON.parse(body)]);
  const levels = ['CRITICAL', 'WARNING', 'OK'];
  const alerts = '/jsm/ops/integration/v2/alerts';
  const opened = (level: string, priority: string) => [
    alerts,
    'GenieKey key',
    { source: 'Kapacitor', alias: id, message: (level + tail).slice(0, 130), description: level + tail, priority },
  ];
  expect(got('api.atlassian.com')).toEqual([
    opened('CRITICAL', 'P1'),
    opened('WARNING', 'P3'),
    [`${alerts}/${encodeURIComponent(id)}/close?identifierType=alias`, 'GenieKey key', { source: 'Kapacitor' }],
  ]);
  expect(got('api.incident.io')).toEqual(
    levels.map((level) => [
      '/v2/alert_events/http/source',
      'Bearer token',
      {
        title: level + tail,
        deduplication_key: id,
        status: level === 'OK' ? 'resolved' : 'firing',
        metadata: { level, tags: { host: 'a' } },
      },
    ]),
  );
  expect(got('chat.example.com')).toEqual(
    levels.map((level) => ['/hooks/key', undefined, { text: `**${level}** ${level}${tail}` }]),
  );
  expect(got('chat.googleapis.com')).toEqual(
    levels.map((level) => [
      '/v1/spaces/a/messages?key=k&token=t&messageReplyOption=REPLY_MESSAGE_FALLBACK_TO_NEW_THREAD',
      undefined,
      { text: `*${level}* ${level}${tail}`, thread: { threadKey: id } },
    ]),
  );
  expect(got('ntfy.sh')).toEqual(
    levels.map((level) => [
      '/',
      undefined,
      { topic: 'mine', title: `${level}: ${id}`, message: level + tail, priority: level === 'CRITICAL' ? 5 : 3 },
    ]),
  );
});
