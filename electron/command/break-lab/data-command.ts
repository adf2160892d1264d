/** `kapacitor-lab data`: changes a running lab's sample data, or makes it write series from a file. */
import { parse } from 'node:path';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { shape } from '../../contract/sample-data.ts';
import { dbrpArgument, inLab } from '../arguments/common-options.ts';
import { durationMs } from '../arguments/duration-argument.ts';
import { sendFaults, type LabCall } from './lab-calls.ts';
import { readGivenFile } from '../arguments/given-file.ts';
import { labCommand } from '../targets/lab-client.ts';
import { optional, quotedArgument, valued, type OptionValues } from '../arguments/options.ts';

const options = {
  afterSeconds: valued('after', 'DURATION', 'how long to wait before the shape begins (0s)', parseWholeSeconds, 0),
  dbrp: optional('dbrp', 'DB.RP', 'where write puts the points (telegraf.autogen)'),
};

export const dataCommand = labCommand({
  name: 'data',
  words: 'HOST SHAPE | write FILE',
  text: 'Change the sample data of one host or of all, or write series of your own.',
  more: [
    'write FILE writes the series that the file describes, as in "queue length: 0 to 500 over 5m", until you run stop FILE.',
    'HOST may be all. The words pause and resume, without a host, stop and continue all data.',
    '',
    'steady    normal CPU use',
    'spike     high CPU use for a minute',
    'gap       no data for 45 seconds',
    'flapping  switches between high and normal until you choose another shape',
  ],
  options: { ...options, ...inLab },
  read(words, values) {
    const calls = dataCalls({ ...values, words }, () => ok(''));
    return calls.ok ? ok({ words }) : calls;
  },
  run: (client, order, { output }) => sendFaults(client, dataCalls(order, readGivenFile), output),
});

type DataOrder = OptionValues<typeof options> & { readonly words: readonly string[] };
type ReadFile = (file: string) => Result<string, string>;

/** Translates the arguments into calls to the lab. If they are invalid, the error shows the correct syntax. */
export function dataCalls(order: DataOrder, read: ReadFile): Result<LabCall[], string> {
  const { words, afterSeconds } = order;
  const [host = '', shapeName] = words;
  if (order.dbrp !== undefined && host !== 'write') return err('--dbrp applies only to kapacitor-lab data write');

  if (host === 'write' || host === 'stop') return seriesCalls(order, read);
  if (words.length === 1 && (host === 'pause' || host === 'resume'))
    return ok([{ name: 'data.pause', input: { paused: host === 'pause' } }]);

  if (words.length !== 2) return err('usage: kapacitor-lab data HOST SHAPE, as in kapacitor-lab data web-01 spike');
  const chosen = shape.safeParse(shapeName);
  if (!chosen.success) return err(`A shape must be ${shape.options.join(', ')}, not ${JSON.stringify(shapeName)}.`);
  return ok([{ name: 'data.shape', input: { host, shape: chosen.data, afterSeconds } }]);
}

/** The call for `write` or `stop`. A series is named after its file, so that `stop` takes either. */
function seriesCalls({ words, afterSeconds, dbrp }: DataOrder, read: ReadFile): Result<LabCall[], string> {
  const [action = '', file = ''] = words;
  if (words.length !== 2) return err(`usage: kapacitor-lab data ${action} FILE, as in queue.series`);
  if (afterSeconds > 0) return err('--after applies only to a shape. Begin the series with a gap instead');

  const name = parse(file)
    .base.replace(/\.(series|txt)$/i, '')
    .replace(/^\W|[^\w.-]/g, '_')
    .slice(0, 100);
  if (action === 'stop') return ok([{ name: 'data.series', input: { name, text: null } }]);

  const place = dbrp === undefined ? ok({}) : dbrpArgument(dbrp);
  if (!place.ok) return place;

  const text = read(file);
  if (!text.ok) return err(`cannot read ${file}: ${text.error}`);
  return ok([{ name: 'data.series', input: { name, text: text.value, ...place.value } }]);
}

function parseWholeSeconds(text: string, name: string): Result<number, string> {
  const ms = durationMs(name, text, { example: '30s', most: '1h', bareUnit: 's' });
  if (!ms.ok) return ms;
  return ms.value % 1_000 === 0
    ? ok(ms.value / 1_000)
    : err(`${name} must be whole seconds, not ${quotedArgument(text)}`);
}
