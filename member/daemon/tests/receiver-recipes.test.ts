/** Deploys the recipes in receivers.md to a real member. Each service is an imitation that checks what its API requires. */
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { readGuide, saveFiles } from '../../../e2e/fixtures/guide-page.ts';
import { standIn, type Asked } from '../../io/autoscale/testing/stand-in.ts';
import { checkFiles, filesBelow } from '../../../electron/authoring/io/project/check-files.ts';
import { readProject } from '../../../electron/authoring/io/project/read-project.ts';
import { projectFolder } from '../../io/testing/project-folder.ts';
import { until } from '../../io/testing/until.ts';
import { byHost, from, TaskBench } from '../../sim/testing/task-bench.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const tail = ` <"full"> \\ größer\n${'x'.repeat(130)}`;
const scriptFor = (
  id: string,
): string => `stream|from().groupBy('host')|alert().id('${id}').message('{{ .Level }}${tail}')
  .warn(lambda: "v" > 1.0).crit(lambda: "v" > 2.0).topic('infra')`;
const variables = {
  JSM_KEY: 'key',
  INCIDENT_SOURCE: 'source',
  INCIDENT_TOKEN: 'token',
  MATTERMOST_URL: 'https://chat.example.com/hooks/key',
  GOOGLE_CHAT_URL: 'https://chat.googleapis.com/v1/spaces/a/messages?key=k&token=t',
  NTFY_TOPIC: 'mine',
};

function recipes() {
  const dir = projectFolder({});
  saveFiles(readGuide('receivers.md'), dir);
  expect(checkFiles(filesBelow(dir).found, {}).flatMap(({ findings }) => findings)).toEqual([]);
  const handlers = readProject(dir, { variables }).files.filter(({ kind }) => kind === 'handler');
  return handlers.map(({ definition: { body }, text }) => ({ match: '', ...body, topic: parse(text).topic }));
}

/** Lets the alert rise, fall and end. Returns a function that lists what one service has got. */
async function play(id: string) {
  const service = await standIn(() => ({ status: 202, body: '' }));
  onTestFinished(() => service.close());
  const { api } = await members.startNew();
  for (const { topic, ...recipe } of recipes()) {
    const own =
      recipe.kind === 'group'
        ? { wait: '0s', interval: '1s' }
        : { url: recipe.options.url.replace(/^https:\//, service.url) };
    expect(own.url?.startsWith(service.url)).not.toBe(false);
    await api.post(`/alerts/topics/${topic}/handlers`, { ...recipe, options: { ...recipe.options, ...own } });
  }
  await api.define({ id: 'disk', script: scriptFor(id) });
  for (const [step, value] of [3, 2, 0].entries()) {
    await api.write(`m,host=a v=${value} ${step + 1}`);
    await until(() => service.asked.length === 5 * (step + 1));
  }
  expect(service.asked.map(({ method, headers }) => `${method} ${headers['content-type']}`)).toEqual(
    Array(15).fill('POST application/json'),
  );
  return (host: string) =>
    service.asked
      .filter(({ path }) => path.startsWith(`/${host}/`))
      .map(({ path, headers, body }: Asked) => [path.slice(host.length + 1), headers.authorization, JSON.parse(body)]);
}

test.for([
  ['a path', 'disk:host=a,path=/var'],
  ['spaces, signs and a URL', 'the member a+b at https://h:1//x?y=%20&z#"größer" \\ is dead'],
  ['only dots', '..'],
  ['5,000 characters', 'ü'.repeat(5_000)],
])('each recipe opens, lowers and ends an alert whose ID has %s, as its service asks', async ([, id]) => {
  const got = await play(id);
  const levels = ['CRITICAL', 'WARNING', 'OK'];
  const alerts = '/jsm/ops/integration/v2/alerts';
  const { alias } = got('api.atlassian.com')[0][2];
  const opened = (level: string, priority: string) => [
    alerts,
    'GenieKey key',
    { source: 'Kapacitor', alias, message: (level + tail).slice(0, 130), description: level + tail, priority },
  ];
  expect(alias.length).toBeLessThanOrEqual(512);
  expect(got('api.atlassian.com')).toEqual([
    opened('CRITICAL', 'P1'),
    opened('WARNING', 'P3'),
    [`${alerts}/${encodeURIComponent(alias)}/close?identifierType=alias`, 'GenieKey key', { source: 'Kapacitor' }],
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
  const summaryOf = (level: string): string => (level === 'OK' ? 'all alerts have recovered' : `1 alert (${id})`);
  expect(got('ntfy.sh')).toEqual(
    levels.map((level) => [
      '/',
      undefined,
      {
        topic: 'mine',
        title: `${level}: infra:critical`,
        message: `infra is ${level}: ${summaryOf(level)}`.slice(0, 1_000),
        priority: level === 'CRITICAL' ? 5 : 3,
      },
    ]),
  );
});

test.for([
  ['flaps between OK and CRITICAL', (minute: number) => ({ a: minute % 2 === 0 ? 9 : 0 })],
  ['flaps between WARNING and CRITICAL', (minute: number) => ({ a: minute % 2 === 0 ? 9 : 4 })],
  ['fails each minute', (minute: number) => ({ [`h${minute}`]: 9, [`h${minute - 3}`]: 0 })],
])('ntfy gets fewer than 200 messages a day if a host %s', async ([, valuesAt]) => {
  const script = `${from}|alert().warn(lambda: "v" > 3).crit(lambda: "v" > 5)${byHost.replace('alerts', 'infra')}`;
  const bench = await TaskBench.open(1, { t: script.replace('.stateChangesOnly()', '') });
  for (const recipe of recipes().filter(({ kind, topic }) => kind === 'group' || topic === 'ntfy'))
    await bench.cluster.finish(bench.cluster.member(0).handlers.create(recipe));
  const hours = 3;
  for (let minute = 0; minute < 60 * hours; minute++)
    await bench.write(60 * minute, valuesAt(minute), undefined, 60_000);
  expect(bench.told()[0]).toBe('infra:critical=CRITICAL');
  expect((bench.told().length * 24) / hours).toBeLessThan(200);
});
