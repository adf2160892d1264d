/** A lab profile: one YAML file that describes a lab. It leaves out the lab's ports, folders and secrets. */
import { parse, stringify } from 'yaml';
import { z } from 'zod';
import { formatVersions, newerFile } from '../../../member/base/files/format-version.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { readSeries } from '../../contract/series/read-series.ts';
import { problemInFile } from '../../contract/series/series-problem.ts';
import { parseYamlWith } from '../../../member/base/files/text-checks.ts';
import { handlerSchema, taskSchema, templateSchema } from '../../../member/api/routes/definitions.ts';
import { exerciseSchema, hintList } from '../../contract/exercise.ts';
import { describedSeries, mostLabSeries } from '../../contract/lab-series.ts';
import { hosts, incident } from '../../contract/sample-data.ts';
import { linkFault } from '../../contract/state.ts';
import { describeSchemaIssue } from '../../deploy/server/definitions.ts';
import { planSchema } from '../provisioning/plan.ts';
import { readScenario } from '../scenarios/scenario-file.ts';

const { redundancy, delayPerMemberMs } = planSchema.shape;
const name = z.string().regex(/^kapacitor-\d{1,4}$/, 'must be a name such as kapacitor-1');

/** Lists the members on which a task or template is defined. */
const holders = { members: z.array(name) };

const member = z.strictObject({
  name,
  /** The options that differ from a new lab's defaults, keyed by path. */
  options: z.record(z.string(), z.json()).default({}),
  fault: z.enum(['crash', 'freeze', 'stop']).nullable().default(null),
});

const memberList = z.array(member).min(1).max(20);
const taskList = z.array(taskSchema.extend(holders));
const handlerList = z.array(handlerSchema.extend({ topic: z.string() }));

/** One way in which an exercise's lab can be broken. It replaces these parts of the profile, and adds hints. */
const cause = z.strictObject({
  hints: hintList,
  explanation: exerciseSchema.shape.explanation,
  joined: z.boolean().exactOptional(),
  members: memberList.exactOptional(),
  tasks: taskList.exactOptional(),
  handlers: handlerList.exactOptional(),
});

type Cause = z.infer<typeof cause>;

const profileSchema = z.strictObject({
  profile: z.literal([1, 2, 3, 4, formatVersions.profile]),
  redundancy,
  delayPerMemberMs,
  members: memberList,
  joined: z.boolean().optional(),
  links: z.array(linkFault).default([]),
  data: z.strictObject({
    source: z.enum(['generator', 'none', 'spawn']),
    paused: z.boolean().default(false),
    incidents: z.array(z.strictObject({ host: z.enum(hosts), incident })).default([]),
    series: z.array(describedSeries.strict()).max(mostLabSeries).optional(),
  }),
  templates: z.array(templateSchema.extend(holders)).default([]),
  tasks: taskList.default([]),
  handlers: handlerList.default([]),
  /** The user's own scenarios, each with the text of its file. */
  scenarios: z
    .array(z.strictObject({ name: z.string().min(1).max(255), text: z.string() }))
    .max(100)
    .optional(),
  exercise: exerciseSchema.extend({ causes: z.array(cause).max(20).optional() }).optional(),
});

export type Profile = z.infer<typeof profileSchema>;

/** Placeholder for the inbox address, which differs from lab to lab. */
export const inboxPlaceholder = '{inbox}';

export function profileText(profile: Profile): string {
  const body = stringify(profile, { lineWidth: 0, aliasDuplicateObjects: false });
  return `# A lab profile. Open it in Kapacitor Lab, or with: kapacitor-lab open FILE\n${body}`;
}

export function readProfile(text: string): Result<Profile, string> {
  const value = parseYamlWith(parse, text);
  if (!value.ok) return err(`this is not a lab profile: ${value.error}`);

  const version = z.object({ profile: z.number() }).safeParse(value.value).data?.profile;
  if (version === undefined) return err('this is not a lab profile: the line "profile: 1" is missing');

  const newer = newerFile('profile', value.value, 'profile');
  if (newer !== undefined) return err(newer);

  const read = profileSchema.safeParse(value.value);
  if (!read.success)
    return err(
      `the profile is incomplete or has an invalid value; check ${describeSchemaIssue(read.error, 'the file')}`,
    );

  const problem = dataProblem(read.data, text) ?? scenarioProblem(read.data) ?? nameProblemInAnyCause(read.data);
  return problem === null ? ok(read.data) : err(problem);
}

/** `text` is the profile's file, for the line numbers. */
function dataProblem({ data, exercise }: Profile, text: string): string | null {
  const { source, paused, incidents, series = [] } = data;
  if (source === 'none' && (paused || incidents.length > 0))
    return 'data: paused and incidents need sample data; set source to generator';
  if (source === 'none' && exercise !== undefined)
    return 'data: an exercise needs sample data; set source to generator';

  for (const described of series) {
    const read = readSeries(described.text);
    if (!read.ok) return `the series ${described.name}: ${problemInFile(read.error, described.text, text)}`;
  }
  return null;
}

function scenarioProblem({ scenarios = [] }: Profile): string | null {
  for (const scenario of scenarios) {
    const read = readScenario(scenario.name, scenario.text);
    if (!read.ok) return read.error;
  }
  return null;
}

/** The profile with one of its exercise's causes. `draw` chooses a number below `count`. */
export function withCause(profile: Profile, draw: (count: number) => number): Profile {
  const causes = profile.exercise?.causes;
  if (causes === undefined) return profile;

  const drawn = causes.length === 0 ? undefined : causes[draw(causes.length)];
  return applyCause(profile, drawn ?? causeWithoutEffect);
}

const causeWithoutEffect: Cause = { hints: [] };

/** The result has no list of causes any more. */
function applyCause(profile: Profile, { hints, explanation, ...replacedParts }: Cause): Profile {
  if (profile.exercise === undefined) return profile;

  const { causes: _causes, ...exercise } = profile.exercise;
  return {
    ...profile,
    ...replacedParts,
    exercise: { ...exercise, ...(explanation !== undefined && { explanation }), hints: [...exercise.hints, ...hints] },
  };
}

/** A cause can replace the members and the tasks, so the members' names are checked with each one. */
function nameProblemInAnyCause(profile: Profile): string | null {
  const causes = profile.exercise?.causes ?? [];
  const variants = [profile, ...causes.map((listed) => applyCause(profile, listed))];
  return variants.map(nameProblem).find((problem) => problem !== null) ?? null;
}

/**
 * Replaces one string with another in every script, variable and option. Neither string may contain quotes or
 * backslashes.
 */
export function withReplaced(profile: Profile, from: string, to: string): Profile {
  return profileSchema.parse(JSON.parse(JSON.stringify(profile).replaceAll(from, to)));
}

function nameProblem({ members, links, templates, tasks }: Profile): string | null {
  const names = members.map((one) => one.name);
  const twice = names.find((one, index) => names.indexOf(one) !== index);
  if (twice !== undefined) return `the member ${twice} is listed twice`;

  const inLinks = links.flatMap(({ from, to }) => [from, to]);
  const inDefinitions = [...templates, ...tasks].flatMap((definition) => definition.members);
  const unknown = [...inLinks, ...inDefinitions].find((one) => !names.includes(one));
  return unknown === undefined ? null : `${unknown} is not one of the members ${names.join(', ')}`;
}
