/**
 * The kapacitor.conf options that a profile may set. Profiles are untrusted, so none of these options can run a
 * program, open a port, refer to a file or hold a secret.
 */
import toml from '@iarna/toml';
import { z } from 'zod';
import { grouped } from '../../../member/base/values/grouped.ts';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { withTomlChange } from '../../../member/base/config/toml-text.ts';
import {
  explainConfig,
  isAlertService,
  optionAt,
  sections,
  tomlValue,
  type ExplainedValues,
  type Field,
} from '../../../member/config/config.ts';
import { namesFile } from '../../deploy/server/overrides.ts';
import { valueWithoutSecrets, withPlaceholder } from '../../../member/base/secrets/find-secrets.ts';
import { placeholderFor } from '../../deploy/secrets.ts';
import type { Profile } from './profile-file.ts';

type Options = Profile['members'][number]['options'];

const harmless = [
  /^(deadman|stats|config-override)\./,
  /^alert\.(persist-topics|redundancy|delay-per-member|full-sync-interval|handler-retry-for|keep-recovered|handler-concurrency(\.\w+)?)$/,
  /^alert\.(share-script-handlers|per-member-handlers)$/,
  /^cluster\.(roles|share-tasks|share-services|gossip-.*)$/,
  /^(default-retention-policy|logging\.level|http\.log-enabled|task\.snapshot-interval)$/,
];

/** Such as `hostname`, `alert.redundancy` or `slack.0.channel`. */
const optionPath = /^[a-z\d-]+(\.\d+)?(\.[a-z_-]+)?$/;

/** Whether a lesson may set this option. Unlike a profile, it may not set a service, which could send to any address. */
export function isHarmless(path: string): boolean {
  return portableField(path) !== null && harmless.some((pattern) => pattern.test(path));
}

/** Null if a profile may not set this option. */
function portableField(path: string): Field<unknown> | null {
  const option = optionPath.test(path) ? optionAt(path) : undefined;
  if (option === undefined || option.field.secret) return null;

  const isPortable = isAlertService(option.section)
    ? !namesFile(option.key)
    : harmless.some((pattern) => pattern.test(path));
  return isPortable ? option.field : null;
}

/**
 * Returns the options in `values` that differ from those of a new lab. `leftOut` lists the paths of options that
 * can't be fully saved in a profile.
 */
export function changedOptions(
  values: ExplainedValues,
  ofNewLab: ExplainedValues,
): { options: Options; leftOut: string[] } {
  const options: Options = {};
  const leftOut: string[] = [];

  for (const { path, key, text } of optionsToSave(values, ofNewLab)) {
    if (portableField(path) === null) {
      leftOut.push(path);
      continue;
    }

    const { value, lostSecrets } = withPlaceholders(key, toml.parse(`value = ${text}`)['value']);
    options[path] = z.json().parse(value);
    leftOut.push(...lostSecrets.map(() => path));
  }
  return { options, leftOut };
}

function withPlaceholders(key: string, original: unknown) {
  const secrets: Parameters<typeof withPlaceholder>[0][] = [];
  const value = valueWithoutSecrets(key, original, (secret) => {
    secrets.push(secret);
    return withPlaceholder(secret);
  });

  // A value that is secret because of its option's name is always lost. Any other may be a placeholder already.
  const lostSecrets = secrets.filter((secret) => secret.by === 'name' || withPlaceholder(secret) !== secret.text);
  return { value, lostSecrets };
}

function optionsToSave(values: ExplainedValues, ofNewLab: ExplainedValues) {
  const described = Object.entries(values).flatMap(([path, { text }]) => {
    const option = optionAt(path);
    if (option === undefined) return [];

    const memberDefault = tomlValue(option.field, option.field.default);
    const differsFromNewLab = text !== (ofNewLab[path]?.text ?? memberDefault);
    return [{ ...option, path, text, differsFromNewLab, differsFromMember: text !== memberDefault }];
  });

  const changed = described.filter(({ differsFromNewLab }) => differsFromNewLab);
  const changedSections = new Set(changed.map(({ section }) => section));

  return described.filter(({ section, key, differsFromNewLab, differsFromMember }) => {
    const isInChangedList = isAlertService(section) && sections[section].repeats && changedSections.has(section);
    if (!isInChangedList) return differsFromNewLab;

    // In a profile, a list such as [[slack]] replaces the new lab's entirely. So each element is saved with its name,
    // and with every option that a member wouldn't give it by default.
    const namesElement = key === sections[section].elementKey;
    return namesElement || differsFromMember;
  });
}

/** Adds a profile's options to the text of a kapacitor.conf, and checks that a member would accept the result. */
export function withOptions(file: string, options: Options): Result<string, string> {
  const texts = new Map<string, string>();
  for (const [path, value] of Object.entries(withNamedWorkspaces(options))) {
    const field = portableField(path);
    if (field === null) return err(`a profile may not set ${path}; remove that line from the file`);
    texts.set(path, tomlValue(field, value));
    for (const [secret, text] of placeholdersBeside(path)) texts.set(secret, text);
  }

  const changed = [...texts].reduce((text, [path, value]) => withTomlChange(text, { path, value }), file);
  const { problem } = explainConfig(changed, {});
  return problem === null ? ok(changed) : err(problem.message);
}

/**
 * The API allows an unnamed workspace beside others, but a file doesn't. It gets a name, and stays the one for the
 * handlers that name none.
 */
function withNamedWorkspaces(options: Options): Options {
  const named = { ...options };
  const namePaths = Object.keys(options).filter((path) => /^[a-z]+\.\d+\.workspace$/.test(path));

  for (const paths of grouped(namePaths, (path) => optionAt(path)?.section).values()) {
    const unnamedPath = paths.find((path) => options[path] === '');
    if (unnamedPath === undefined || paths.length === 1) continue;

    const takenNames = paths.map((path) => options[path]);
    let name = 'default';
    while (takenNames.includes(name)) name += '_';
    named[unnamedPath] = name;

    const defaultPathOf = (path: string): string => path.replace(/workspace$/, 'default');
    const hasDefault = paths.some((path) => options[defaultPathOf(path)] === true);
    if (!hasDefault) named[defaultPathOf(unnamedPath)] = true;
  }
  return named;
}

/**
 * Returns placeholders for the secrets of the alert service that `path` belongs to. An enabled service must have its
 * secrets set, even if its alerts only go to the lab's inbox.
 */
function placeholdersBeside(path: string): (readonly [string, string])[] {
  const section = optionAt(path)?.section ?? '';
  if (!isAlertService(section)) return [];

  const fields = Object.entries<Field<unknown>>(sections[section].fields);
  const secrets = fields.filter(([, field]) => field.secret && field.kind === 'string' && !field.isHiddenUntilSet);
  const prefix = path.slice(0, path.lastIndexOf('.') + 1);
  return secrets.map(([key]) => [prefix + key, JSON.stringify(placeholderFor(section, key))]);
}
