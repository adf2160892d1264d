/** `kapacitor-lab config`: prints or changes the configuration file of a lab's member. */
import { err, ok } from '../../../member/base/errors/result.ts';
import { withTomlChange } from '../../../member/base/config/toml-text.ts';
import { readSetting } from '../../contract/config-command.ts';
import { inLab } from '../arguments/common-options.ts';
import { labCommand } from '../targets/lab-client.ts';
import { parseEach } from '../arguments/options.ts';
import { refuse } from '../output/output.ts';

export const configCommand = labCommand({
  name: 'config',
  words: 'MEMBER [KEY=VALUE …]',
  text: "Print a member's kapacitor.conf, or change settings in it and restart the member.",
  more: [
    'KEY is written as in alert.redundancy or influxdb.0.urls. KEY without a value restores the default.',
    'Invalid values are rejected. If the member does not start with the new file, the old file is restored.',
  ],
  options: inLab,
  read([name, ...words]) {
    if (name === undefined)
      return err('config needs a member, as in kapacitor-lab config kapacitor-2 alert.redundancy=2');

    const changes = parseEach(words, readSetting);
    return changes.ok ? ok({ name, words, changes: changes.value }) : changes;
  },
  run: async (client, { name, words, changes }, { output }) => {
    const read = await client.bridge.request('config.read', { name });
    if (!read.ok) return refuse(read.error.message, output);

    const { file } = read.value;
    if (words.length === 0) {
      output.event({ event: 'config', member: name, text: file });
      output.block(file.trimEnd());
      return 0;
    }

    const text = changes.reduce(withTomlChange, file);
    const checked = await client.bridge.request('config.check', { name, text });
    const warnings = checked.ok ? checked.value.warnings : [];
    for (const { message } of warnings) output.trouble(`warning: ${message}`);

    const applied = await client.bridge.request('config.apply', { name, text });
    if (!applied.ok) return refuse(applied.error.message, output);

    output.event({ event: 'configured', member: name, settings: words });
    output.text(
      applied.value.isRunning
        ? `${name} is running with the new settings`
        : `${name} is not running; it will start with the new settings`,
    );
    return 0;
  },
});
