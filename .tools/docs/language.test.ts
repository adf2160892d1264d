/** Runs what the reference says about scripts and messages. */
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { editedScript, readGuide, scriptsOf } from '../../e2e/fixtures/guide-page.ts';
import { preview } from '../../electron/authoring/preview/preview.ts';
import { utc } from '../../member/base/time/time-zone.ts';
import { loadConfig } from '../../member/config/load.ts';
import { handlerKinds } from '../../member/handlers/registry.ts';
import { compileMatch } from '../../member/handlers/match.ts';
import { definePipeline } from '../../member/pipeline/define.ts';
import { exampleEvent } from './messages.ts';

const messages = readGuide('../reference/messages.md');
const tickscript = readGuide('../reference/tickscript.md');
const nodes = readGuide('../reference/nodes.md');

/** The cells of the section's first table, without their backticks. */
function rowsOf(place) {
  const [lines] = readGuide(place).match(/(^\|.*\n)+/m);
  const cellsOf = (line) => line.split(/(?<!\\)\|/).slice(1, -1);
  const plain = (cell) => cell.trim().replaceAll('\\|', '|').replaceAll(/^`|`$/g, '');
  return lines
    .trimEnd()
    .split('\n')
    .slice(2)
    .map((line) => cellsOf(line).map(plain));
}

const dbrps = [{ db: 'telegraf', rp: 'autogen' }];

/** Returns the script's alerts, and its nodes' errors, while `web-03` is busy for half a minute. */
function play(script) {
  const lines = [1_772_445_630, 1_772_445_660].map(
    (at) => `cpu,cpu=cpu-total,host=web-03 usage_idle=3.75 ${at}000000000`,
  );
  const input = { script, type: null, wallNs: 0n, ending: 'open', taskId: 'cpu_hot', dbrps };
  return preview({ ...input, writes: [{ points: lines.join('\n') }] }, () => 0, utc);
}

const rule = editedScript(readGuide('write-a-rule.md'));
const ruleWith = (property, template) => `${rule}.${property}('''${template}''')`;

test("the reference's example event is the first page of the guide's rule", () => {
  const { id, level, message, timeNs, group, tags, fields } = exampleEvent;
  expect(play(rule).alerts).toMatchObject([{ id, level, message, timeNs, group, tags, fields }]);
});

// The local time depends on the member's zone.
test.for(rowsOf('../reference/messages.md#recipes').filter(([, template]) => !template.includes('.Local')))(
  'the recipe "%s" gives its result',
  ([, template, result]) => {
    expect(play(ruleWith('message', template)).alerts[0].message.trim()).toBe(result);
  },
);

function postBody(options) {
  const loaded = loadConfig({ file: 'data_dir = "/data"', dataDirWithoutFile: '/data', environment: {}, flags: {} });
  const environment = {
    config: loaded.value.config,
    endpoints: [],
    apiUrl: '',
    memberId: null,
    zone: utc,
    inbox: null,
  };
  const post = handlerKinds.find(({ kind }) => kind === 'post');

  const handler = post.prepare({ topic: 'infra', id: 'h', kind: 'post', match: '', options }, environment);
  return handler.value.render(exampleEvent, environment);
}

test.for(rowsOf('../reference/messages.md#template-fields'))(
  '%s works where the table says',
  ([field, , inId, inMessage, inHandler]) => {
    const template = `works {{ ${field} }}`;
    const worksIn = (property) =>
      play(ruleWith(property, template)).alerts?.[0]?.[property].startsWith('works') === true;

    expect(worksIn('id')).toBe(inId === 'yes');
    expect(worksIn('message')).toBe(inMessage === 'yes');
    expect(worksIn('details')).toBe(inMessage !== '');
    expect(postBody({ url: 'http://localhost/', body: template }).ok).toBe(inHandler !== '');
  },
);

test('the custom body is valid JSON', () => {
  const [, handler] = /```yaml\n(.*?)```/s.exec(messages);
  const { body } = postBody(parse(handler).options).value;
  expect(JSON.parse(body)).toEqual({ title: 'CRITICAL: web-03 is 96% busy', host: 'web-03', resolved: false });
});

const wholeScripts = [...scriptsOf(tickscript), ...scriptsOf(nodes)].filter((script) =>
  /\b(stream|batch)\n/.test(script),
);

test.for(wholeScripts.map((script, index) => [index + 1, script]))('script %i compiles', ([, script]) => {
  expect(definePipeline(script).error).toBeUndefined();
});

test.for(rowsOf('../reference/handlers.md#match'))('the match for "%s" is accepted', ([, match]) => {
  expect(compileMatch(match, { zone: utc, nowMs: () => 0, wallNs: () => 0n }).error).toBeUndefined();
});
