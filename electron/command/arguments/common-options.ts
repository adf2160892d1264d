/** The options and the lines of help that several commands have. */
import { join } from 'node:path';
import { parsePlace, type Place } from '../../../member/base/rules/dbrp-statement.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { labHome } from '../../system/lab-home.ts';
import { isLabName } from '../../lab/storage/lab-folder.ts';
import { durationMs } from './duration-argument.ts';
import { flag, oneOf, optional, orNull, quotedArgument, valued, type Option, type Variables } from './options.ts';

export const jsonFlag = flag('json', 'print one JSON object per line');
export const markdownFlag = flag('markdown', 'write the result as Markdown, for a pull request');
export const trustFlag = flag('trust', "let the folder's handlers reach their real targets and run programs");
export const envOption = optional('env', 'NAME', 'override vars and handler options with environments/NAME.yaml');
export const influxOption = optional(
  'influx',
  'URL',
  'the InfluxDB with the data, as in http://user:password@host:8086',
);
export const forOption = valued(
  'for',
  '1.5|1.8',
  "the release of InfluxData's Kapacitor that will run the scripts",
  oneOf('1.5', '1.8'),
  undefined,
);

export const skipVerifyFlag: Option<boolean> = {
  ...flag('skipVerify', 'do not verify certificates; also KAPACITOR_UNSAFE_SSL=true'),
  read: (line, variables) =>
    ok(line.has('skipVerify') || /^(1|t|true)$/i.test(variables['KAPACITOR_UNSAFE_SSL'] ?? '')),
};

export const pauseOption = valued(
  'pause',
  'DURATION',
  'how long each member must stay healthy before the next one is changed, up to 1h (60s)',
  (text, name) => {
    const pause = durationMs(name, text, { example: '60s or 5m' });
    return pause.ok ? ok(Math.min(3_600_000, pause.value)) : pause;
  },
  60_000,
);

const dirOption: Option<string | null> = {
  ...orNull('dir', 'DIR', 'a lab in any other folder'),
  read: (line, variables) => labFolder(line.get('lab')?.at(-1), line.get('dir')?.at(-1) ?? null, variables),
};

/** The options of every command that works in a lab. `dir` is the lab's folder, whichever option has named it. */
export const inLab = {
  lab: optional('lab', 'NAME', 'the lab with this name, see kapacitor-lab list (default: the lab used last)'),
  dir: dirOption,
  isJson: jsonFlag,
};

/** The folder of the lab that a name or `--dir` chooses. Null if neither is there. */
export function labFolder(
  name: string | undefined,
  dir: string | null,
  variables: Variables,
): Result<string | null, string> {
  if (name === undefined) return ok(dir);
  if (!isLabName(name)) return err(`${quotedArgument(name)} is not a valid lab name; use --dir DIR for a folder`);

  const namedDir = join(labHome(variables), name);
  if (dir !== null && dir !== namedDir) return err(`choose the lab by ${name} or by --dir, not both`);
  return ok(namedDir);
}

/** Parses the value of `--dbrp`. */
export function dbrpArgument(text: string): Result<Place, string> {
  const place = parsePlace(text);
  return place === undefined
    ? err('--dbrp must be a database and a retention policy, as in telegraf.autogen')
    : ok(place);
}

export const clusterHelp =
  'CLUSTER is the name of a saved connection, or an address such as kapacitor-1:9092, or several with commas.';

export const savedClusterHelp = 'CLUSTER is a saved connection: its name, or one of its addresses.';

export const loginHelp = [
  'The login comes from KAPACITOR_USERNAME and KAPACITOR_PASSWORD, or from KAPACITOR_TOKEN.',
  'KAPACITOR_CA_CERT, KAPACITOR_CLIENT_CERT and KAPACITOR_CLIENT_KEY hold PEM text, or name a file.',
];

export const influxHelp = [
  "InfluxDB's address may also be in INFLUX_URL, or in the environment's file.",
  'Its login may also be in INFLUX_USERNAME and INFLUX_PASSWORD, or in INFLUX_TOKEN.',
];
