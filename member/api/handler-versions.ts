/** Which cluster version a handler's definition needs (rule D7). An older owner would refuse it, and send nothing. */
import { parseGoDuration } from '../base/duration.ts';
import { ownOf } from '../base/own-members.ts';

export interface Definition {
  readonly kind: string;
  readonly options: object | null;
  readonly match?: string;
}

export interface Need {
  readonly version: number;
  /** What needs it, such as `the option "body"`. */
  readonly what: string;
}

/**
 * What has come after 0.1.0: kinds, `KIND.OPTION` in lower case, the fields of templates, and the functions of `match`.
 * `handlers/handler-versions.test.ts` fails until a new one is here.
 */
const laterWords: Readonly<Record<string, number>> = {
  bigpanda: 3,
  servicenow: 3,
  zenoss: 3,
  'alerta.attributes': 3,
  'alerta.correlate': 3,
  'kafka.disablepartitionbyid': 3,
  'kafka.partitionalgorithm': 3,
  'opsgenie2.details': 3,
  'opsgenie2.recovery_action': 3,
  'pushover.user-key': 3,
  'smtp.to-field': 3,
  'alertDuration()': 3,
  'rand()': 3,
  group: 4,
  '*.until-ok': 5,
  'group.ok-wait': 5,
  'group.remind': 5,
  'post.body': 5,
  '.Link': 5,
  '.Recovered': 5,
};

/** These options were there before durations got the units `d` and `w`. */
const earlyDurations = ['aggregate.interval', 'alerta.timeout', 'group.interval', 'group.wait', 'post.timeout'];
const longUnitsVersion = 5;

/** The part of the definition that needs the highest version. Null if every release runs it. */
export function neededVersion(definition: Definition): Need | null {
  const needs = [...needsOf(definition)].filter(({ version }) => version > 0);
  return needs.reduce<Need | null>((most, need) => (need.version > (most?.version ?? 0) ? need : most), null);
}

function* needsOf({ kind, options, match = '' }: Definition): Iterable<Need> {
  const need = (word: string, what: string): Need => ({ version: ownOf(laterWords, word) ?? 0, what });
  yield need(kind, `handlers of kind "${kind}"`);
  for (const [key, value] of Object.entries(options ?? {})) {
    const name = key.toLowerCase();
    for (const owner of [kind, '*']) yield need(`${owner}.${name}`, `the option "${name}"`);
    for (const field of templateFields(value)) yield need(field, `the option "${key}: ${field}"`);
    if (earlyDurations.includes(`${kind}.${name}`) && typeof value === 'string' && parseGoDuration(value) === undefined)
      yield { version: longUnitsVersion, what: `the unit in "${name}: ${value}"` };
  }
  for (const [call] of match.replace(/'[^']*'|"[^"]*"/g, '').matchAll(/\b\w+(?=\s*\()/g))
    yield need(`${call}()`, `${call}() in a match`);
}

/** The first name of each chain in a template's actions: `.Link`, but not the `.Link` of `.Tags.Link`. */
function templateFields(value: unknown): readonly string[] {
  const actions = JSON.stringify([value]).match(/\{\{[^}]*/g) ?? [];
  return actions.flatMap((action) => action.match(/(?<![\w)])\.[A-Z]\w*/g) ?? []);
}
