/** `kapacitor-lab measure`: times failovers in a running lab, with other settings. */
import { ok } from '../../../member/base/errors/result.ts';
import { readSetting } from '../../contract/config-command.ts';
import { inLab } from '../arguments/common-options.ts';
import { labCommand } from '../targets/lab-client.ts';
import { flag, parseEach } from '../arguments/options.ts';
import { refuse } from '../output/output.ts';

export const measureCommand = labCommand({
  name: 'measure',
  words: '[KEY=VALUE …]',
  text: 'Try settings: crash the first owner of a topic three times, and see how long everything takes.',
  more: ['All members restart with these settings. The old settings are restored at the end.'],
  options: { keep: flag('keep', 'keep the new settings'), ...inLab },
  read(words) {
    const settings = parseEach(words, readSetting);
    return settings.ok ? ok({ settings: settings.value }) : settings;
  },
  run: async (client, { settings, keep }, { output }) => {
    const answer = await client.bridge.request('measure.run', { settings, keep });
    if (!answer.ok) return refuse(answer.error.message, output);

    const { crashes, traffic } = answer.value;
    output.event({ event: 'measured', ...answer.value });
    for (const { deadAfterMs, deliveredAfterMs } of crashes) {
      const delivered = deliveredAfterMs === null ? 'no other owner' : `delivered after ${deliveredAfterMs} ms`;
      output.text(`declared dead after ${deadAfterMs} ms, ${delivered}`);
    }
    output.text(
      `gossip at rest: ${traffic.packetsPerSecond.toFixed(1)} packets/s and ${traffic.packetBytesPerSecond.toFixed(0)} bytes/s per member`,
    );
    return 0;
  },
});
