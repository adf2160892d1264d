// A writer and a receiver. Every second it writes the CPU of all hosts. Each argument has the addresses that get one
// share of the hosts, with commas between them: InfluxDB's, or those of a set of members.
//
//   /on      one new host fails each second, recovers 5 s later, and keeps reporting; /off ends that
//   /alert   takes an alert
//   /count   compares what was written with what was heard; /reset starts anew
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const sets = process.argv.slice(2).map((set) => set.split(','));
const failingSeconds = 5;
let isOn = false;
let nextHost = 0;
let hosts = [];
/** When each change of level was written, by its ID and level. */
let written = new Map();
let heard = [];

async function send(address, points, now) {
  const body = [{ name: 'calm', level: 'OK' }, ...points]
    .map(({ name, level }) => `cpu,cpu=cpu-total,host=${name} usage_idle=${level === 'OK' ? 90 : 1} ${now}`)
    .join('\n');
  const answer = await fetch(`${address}/write?db=telegraf&rp=autogen&precision=ms`, { method: 'POST', body });
  if (!answer.ok) throw new Error(`${address} answered ${answer.status}`);
}

async function write() {
  const now = Date.now();
  if (isOn) hosts.push({ name: `host-${nextHost++}`, age: 0 });
  const batch = hosts.map((host) => ({ name: host.name, level: host.age++ < failingSeconds ? 'CRITICAL' : 'OK' }));
  const shareOf = (set) => batch.filter((_, at) => at % sets.length === set);
  await Promise.all(sets.flatMap((addresses, set) => addresses.map((address) => send(address, shareOf(set), now))));
  for (const change of batch.map(({ name, level }) => `cpu:host=${name} ${level}`))
    if (!written.has(change)) written.set(change, now);
}

function count() {
  const changes = new Set(heard.map(({ change }) => change));
  const lastLevels = new Map(heard.map(({ change }) => change.split(' ')));
  return {
    written: written.size,
    heard: heard.length,
    lost: [...written.keys()].filter((change) => !changes.has(change)).length,
    doubled: heard.length - changes.size,
    open: hosts.filter(({ age }) => age <= failingSeconds).length,
    wrong: [...lastLevels.values()].filter((level) => level !== 'OK').length,
    slowestMs: Math.max(0, ...heard.map(({ change, at }) => at - (written.get(change) ?? at))),
    quietMs: Date.now() - (heard.at(-1)?.at ?? Date.now()),
  };
}

async function answer(request) {
  if (request.url === '/count') return `${JSON.stringify(count())}\n`;
  if (request.url === '/on' || request.url === '/off') isOn = request.url === '/on';
  if (request.url === '/reset') [hosts, written, heard] = [[], new Map(), []];
  if (request.url === '/alert') {
    const { id, level } = JSON.parse(await text(request));
    heard.push({ change: `${id} ${level}`, at: Date.now() });
    console.log(new Date().toISOString(), request.socket.remoteAddress, id, level);
  }
  return '';
}

setInterval(() => void write(), 1_000);
createServer((request, response) => void answer(request).then((body) => response.end(body))).listen(8080, '10.99.0.1');
