/** `kapacitor-lab follow`: feeds a lab from a production InfluxDB, or says how much that would read. */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { costText, readTag } from '../../contract/following.ts';
import { chooseInflux, givenInflux } from '../../deploy/server/influx-access.ts';
import { influxHelp, influxOption, inLab, skipVerifyFlag } from '../arguments/common-options.ts';
import { labCommand } from '../targets/lab-client.ts';
import { repeated } from '../arguments/options.ts';
import { refuse } from '../output/output.ts';

type FollowOrder = { readonly action: 'cost' | 'start' | 'stop'; readonly address: string };

export const followCommand = labCommand({
  name: 'follow',
  words: 'cost|start|stop',
  text: "Feed a copy from production's InfluxDB for an hour. It only reads.",
  more: ['cost says how much start would read, and which tasks would get nothing.', ...influxHelp],
  options: {
    influx: influxOption,
    tags: repeated('tag', 'KEY=VALUE', 'of the measurements that have this tag, read only these series', readTag),
    skipVerify: skipVerifyFlag,
    ...inLab,
  },
  read([action, ...surplus], options, variables): Result<FollowOrder, string> {
    if ((action !== 'cost' && action !== 'start' && action !== 'stop') || surplus.length > 0)
      return err('follow needs cost, start or stop, as in kapacitor-lab follow cost --influx http://localhost:8086');
    if (action === 'stop') return ok({ action, address: '' });

    const influx = givenInflux(options.influx, variables);
    if (!influx.ok) return influx;
    if (influx.value === undefined) return err('follow needs InfluxDB: give --influx, or set INFLUX_URL');

    const url = chooseInflux({ address: influx.value, variables });
    return url.ok ? ok({ action, address: url.value }) : url;
  },
  async run({ bridge }, { action, address, tags, skipVerify }, { output }) {
    const source = { influx: address, tags: Object.fromEntries(tags), skipVerify };
    const followed = action === 'start' ? source : null;
    const answer =
      action === 'cost'
        ? await bridge.request('data.followCost', source)
        : await bridge.request('data.follow', followed);
    if (!answer.ok) return refuse(answer.error.message, output);

    output.event({ event: 'follow', action, ...answer.value });
    if (action === 'start') output.text('The lab follows this InfluxDB for an hour, two minutes behind.');
    output.text(answer.value === null ? 'The lab follows no InfluxDB now.' : costText(answer.value));
    for (const { task, reason } of answer.value?.unfed ?? []) output.text(`${task} gets no data: ${reason}.`);
    return 0;
  },
});
