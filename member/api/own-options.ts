/** Finds the options of a handler that only our members know. InfluxData's Kapacitor refuses or ignores them. */
import { parseGoDuration } from '../base/time/duration.ts';

export interface Definition {
  readonly kind: string;
  readonly options: object | null;
}

/** As `KIND.OPTION` in lower case. `*` stands for any kind. */
const ownOptions = ['*.until-ok', 'group.ok-wait', 'group.remind', 'post.body'];
const ownTemplateFields = ['.Link', '.Recovered'];
/** Only our members read the units `d` and `w` in these. */
const durationOptions = ['aggregate.interval', 'alerta.timeout', 'group.interval', 'group.wait', 'post.timeout'];

/** Names the first such option, as in `the option "body"`. Null if there is none. */
export function findOwnOption({ kind, options }: Definition): string | null {
  for (const [key, value] of Object.entries(options ?? {})) {
    const name = key.toLowerCase();
    if (ownOptions.includes(`${kind}.${name}`) || ownOptions.includes(`*.${name}`)) return `the option "${name}"`;

    const field = templateFields(value).find((used) => ownTemplateFields.includes(used));
    if (field !== undefined) return `the option "${key}: ${field}"`;

    const isDuration = durationOptions.includes(`${kind}.${name}`) && typeof value === 'string';
    if (isDuration && parseGoDuration(value) === undefined) return `the unit in "${name}: ${value}"`;
  }

  return null;
}

/** The first name of each chain in a template's actions: `.Link`, but not the `.Link` of `.Tags.Link`. */
function templateFields(value: unknown): readonly string[] {
  const actions = JSON.stringify([value]).match(/\{\{[^}]*/g) ?? [];
  return actions.flatMap((action) => action.match(/(?<![\w)])\.[A-Z]\w*/g) ?? []);
}
