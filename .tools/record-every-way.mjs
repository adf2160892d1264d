// One rule in each shape and wiring, on two originals. It records what a survey reads, then makes every rule fire, and notes
// which have reached the receiver. Kapacitor 1.5.4 has no Flux, and a UDF would need a program.
import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { listCounters, listScripts } from '../electron/watch/survey/requests.ts';

const from = (data) => `stream|from().measurement('${data}').groupBy('host')`;
const [window, crit] = ['|window().period(6s).every(2s)', '|alert().crit(lambda: "v" > 90)'];
const shapes = {
  plain: (data) => from(data) + crit,
  window: (data) => from(data) + window + crit,
  mean: (data) => `${from(data)}${window}|mean('v').as('v')${crit}`,
  batch: (data) =>
    `batch|query('SELECT v, w FROM telegraf.autogen.${data}').period(4s).every(2s).groupBy('host')${crit}`,
  deadman: (data) => `${from(data)}|deadman(0.0, 4s)`,
  template: (data) => `var level lambda\n${from(data)}|alert().crit(level)`,
  chronograf: (data) => `${from(data)}|eval(lambda: "v").as('value')|alert().crit(lambda: "value" > 90)`,
};
const history = `|eval(lambda: float("value")).as('value').keep()|influxDBOut().database('jobs')`;

/** Each gives the end of the alert node, and the handlers by topic. */
function wiringsOf(id, url) {
  const pager = { id: 'pager', kind: 'post', options: { url } };
  const [topic, next] = [`.topic('${id}')`, `${id}-next`];
  const publish = { id: 'link', kind: 'publish', options: { topics: [next] } };
  return {
    topic: [topic, { [id]: pager }],
    match: [topic, { [id]: { ...pager, match: 'level() == CRITICAL' } }],
    publish: [topic, { [id]: publish, [next]: pager }],
    aggregate: [
      topic,
      { [id]: { id: 'link', kind: 'aggregate', options: { topic: next, interval: 1e9 } }, [next]: pager },
    ],
    script: [`.post('${url}')`],
    global: [''],
    deleted: [topic, { [id]: publish }],
    excluded: [topic, { [id]: { ...pager, match: 'level() == WARNING' } }],
    off: ['.slack()'],
    offInTopic: [topic, { [id]: { id: 'chat', kind: 'slack' } }],
    offBeside: [`.slack().post('${url}')`],
    message: [`.post('${url}').message('{{ if eq .Level "CRITICAL" }}{{ .Value }}{{ end }}')`],
    link: [`.post('${url}').details('{{ .Link }}')`],
  };
}

/** An ID is `shape.wiring.data`. In `odd`, one of two hosts lacks the field, and in `renamed` both do. */
function idsOn(isGlobal) {
  const healthy = isGlobal ? ['global'] : ['topic', 'match', 'publish', 'aggregate', 'script'];
  const faults = isGlobal ? [] : ['deleted', 'excluded', 'off', 'offInTopic', 'offBeside', 'message', 'link'];
  return [
    ...Object.keys(shapes).flatMap((shape) => [
      ...healthy.map((wiring) => `${shape}.${wiring}.whole`),
      ...(isGlobal ? [] : ['odd', 'renamed'].map((data) => `${shape}.script.${data}`)),
    ]),
    ...faults.map((wiring) => `plain.${wiring}.whole`),
  ];
}

export async function recordEveryWay({ apis, influx, receiver, startServer, call }) {
  const [hook, paged] = [`http://127.0.0.1:${receiver.address().port}`, new Set()];
  receiver.removeAllListeners('request').on('request', async (request, response) => {
    paged.add(/@([\w.]+)@/.exec(request.url + (await text(request)))?.[1]);
    response.end();
  });
  const paths = apis.map(() => [listScripts(0).path, '/config']);
  for (const [at, api] of apis.entries()) {
    await startServer(
      api,
      at === 0 ? 'enabled = false' : `enabled = true\ndefault = true\nglobal = true\nurl = "${hook}"\nchannel = "#a"`,
    );
    for (const id of idsOn(at === 1)) {
      const [shape, wiring, data] = id.split('.');
      const [end, handlers = {}] = wiringsOf(id, `${hook}/@${id}@`)[wiring];
      for (const [topic, handler] of Object.entries(handlers))
        await call(`${api}/alerts/topics/${topic}/handlers`, JSON.stringify(handler));
      if (end.startsWith('.topic'))
        paths[at].push(...[id, `${id}-next`].map((topic) => `/alerts/topics/${topic}/handlers`));
      const script = `${shapes[shape](data)}.message('@${id}@')${end}${shape === 'chronograf' ? history : ''}`;
      const vars = shape === 'template' ? { level: { type: 'lambda', value: '"v" > 90' } } : {};
      const dbrps = [{ db: 'telegraf', rp: 'autogen' }];
      await call(`${api}/tasks`, JSON.stringify({ id, script, vars, dbrps, status: 'enabled' }));
    }
  }
  const write = async (seconds, v) => {
    const fields = { whole: ['v', 'v'], odd: ['v', 'w'], renamed: ['w', 'w'] };
    const lines = Object.entries(fields).flatMap(([data, own]) =>
      own.map((field, host) => `${data},host=${host} ${field}=${v}`),
    );
    for (let second = 0; second < seconds; second++)
      await Promise.all([call(`${influx}/write?db=telegraf`, lines.join('\n')), delay(1_000)]);
  };
  const read = (api, some) => Promise.all(some.map(async (path) => [path, await call(api + path)]));
  const counters = () =>
    Promise.all(apis.map(async (api) => ({ date: Date.now(), body: await call(api + listCounters.path) })));
  await write(40, 5);
  const first = await counters();
  await write(11, 5);
  const [second, answers] = [await counters(), await Promise.all(apis.map((api, at) => read(api, paths[at])))];
  paged.clear();
  await write(10, 95);
  // The deadmen fire now.
  await delay(12_000);
  const servers = apis.map((_, at) => ({
    counters: [first[at], second[at]],
    answers: Object.fromEntries(answers[at]),
  }));
  const slim = (key, value) => (key === 'link' || key === 'avg_exec_time_ns' ? undefined : value);
  return JSON.parse(JSON.stringify({ paged: [...paged].sort((a, b) => a.localeCompare(b)), servers }, slim));
}
