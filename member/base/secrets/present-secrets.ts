/**
 * Gives an earlier version of a task the secrets that the task has now, because those have usually been replaced for a
 * reason. Two secrets belong together if they stand in the same place, such as after the same part of a URL.
 */
import { err, ok, type Result } from '../errors/result.ts';
import { redacted, scriptWithoutSecrets, variableCleaner } from './find-secrets.ts';
import { callsOf, mapComments, usesIn, type UsedString } from './script-strings.ts';
import { secretsInScript } from './secret-spans.ts';

interface Variable {
  readonly type: string;
  readonly value?: unknown;
}

/** The parts of a task that may hold secrets. */
interface Texts<Var extends Variable> {
  readonly script: string;
  readonly vars: Readonly<Record<string, Var>>;
}

const mask = (): string => redacted;
const hostPattern = /:\/\/[^\s'"\\/?#]*/g;
const addressPattern = /:\/\/[^\s'"\\?#]*/g;

/** The same version, with a mask in the place of each secret. */
export function withMaskedSecrets<Var extends Variable>({ script, vars }: Texts<Var>): Texts<Var> {
  const clean = variableCleaner(script);
  const masked = Object.entries(vars).map(([name, one]) => [name, { ...one, value: clean(name, one.value, mask) }]);
  return { script: scriptWithoutSecrets(script, mask), vars: Object.fromEntries(masked) };
}

/** Whether a secret of this version has been replaced by a mask. */
export const hasMask = (texts: Texts<Variable>): boolean =>
  JSON.stringify([texts.script, texts.vars]).includes(redacted);

/** The result never has a mask. The error is a clause that says which secrets have no counterpart. */
export function withPresentSecrets<Var extends Variable>(
  old: Texts<Var>,
  present: Texts<Var>,
): Result<Texts<Var>, string> {
  // A replaced key often stays in a comment, where it is no longer in use.
  const comments: string[] = [];
  const oldCode = mapComments(old.script, (comment) => {
    comments.push(comment.replaceAll(redacted, ''));
    return '//';
  });
  const presentCode = mapComments(present.script, () => '//');

  const kept = inCode({ ...old, script: oldCode }, { ...present, script: presentCode });
  return kept.ok ? ok({ ...kept.value, script: mapComments(kept.value.script, () => comments.shift() ?? '') }) : kept;
}

function inCode<Var extends Variable>(old: Texts<Var>, present: Texts<Var>): Result<Texts<Var>, string> {
  const maskedOld = withMaskedSecrets(old);
  const maskedPresent = withMaskedSecrets(present);
  const lacking: string[] = [];

  // A secret must never go to a server for which it was not meant.
  const mayReplace =
    destinationsIn(maskedOld).symmetricDifference(destinationsIn(maskedPresent)).size === 0 &&
    callsOf(maskedOld.script, sendingCall).join() === callsOf(maskedPresent.script, sendingCall).join();

  // Several secrets in like places can be told apart only by their order.
  const hasSameOrder = outlineOf(maskedOld.script) === outlineOf(maskedPresent.script);

  const { pieces, secrets } = splitAtSecrets(old.script);
  const inPresent = splitAtSecrets(present.script).secrets;
  const filled = secrets.map((secret) => {
    const alike = inPresent.filter(({ host, call }) => host === secret.host && call === secret.call);
    if (alike.some(({ text }) => text === secret.text)) return secret.text;

    const others = secrets.filter(({ address, call }) => address === secret.address && call === secret.call);
    const candidates = alike.filter(({ address }) => address === secret.address).map(({ text }) => text);
    const isPaired = candidates.length === others.length && (others.length === 1 || hasSameOrder);
    const counterpart = mayReplace && isPaired ? candidates[others.indexOf(secret)] : undefined;
    if (counterpart === undefined) lacking.push(`line ${secret.line}`);
    return counterpart ?? '';
  });

  const vars = Object.entries(old.vars).map(([name, variable]) => {
    const masked = JSON.stringify(maskedOld.vars[name]?.value ?? null);
    const value = present.vars[name]?.value;
    if (!masked.includes(redacted) || JSON.stringify(value) === JSON.stringify(variable.value)) return [name, variable];

    if (!mayReplace || masked !== JSON.stringify(maskedPresent.vars[name]?.value)) lacking.push(`the var ${name}`);
    return [name, { ...variable, value }];
  });

  if (lacking.length > 0) return err(`the rule now has no secret for ${placesText(lacking)} of this version`);

  const oldHosts = hostsIn(maskedOld);
  // A receiver that stays would refuse the alerts without its key.
  const dropped = [
    ...inPresent.flatMap(({ text, host, line }) =>
      !filled.includes(text) && (host === '' || oldHosts.has(host)) ? `line ${line}` : [],
    ),
    ...Object.entries(maskedPresent.vars).flatMap(([name, { value }]) =>
      JSON.stringify(value ?? null).includes(redacted) && old.vars[name] === undefined ? `the var ${name}` : [],
    ),
  ];
  if (dropped.length > 0)
    return err(`this version would drop the secret that the rule now has in ${placesText(dropped)}`);

  const script = pieces.map((piece, index) => piece + (filled[index] ?? '')).join('');
  return ok({ script, vars: Object.fromEntries(vars) });
}

const placesText = (places: readonly string[]): string => [...new Set(places)].join(' and ');

/** The properties that choose a server, and a program's arguments. */
const destinationName = /^(?:brokerName|cluster|endpoint|exec|httpPost|post|tcp|workspace|an argument|-.*)$/;

/** The order of these says which key goes to which server. */
const sendingCall = /^(?:brokerName|cluster|endpoint|exec|header|httpPost|post|tcp|workspace)$/;

/** The texts that decide where alerts go, also through variables. */
function destinationsIn({ script, vars }: Texts<Variable>): ReadonlySet<string> {
  const { strings, variables } = usesIn(script);
  const isDestination = ({ name, text }: Omit<UsedString, 'from'>): boolean =>
    destinationName.test(name) || text.includes('://');

  const given = Object.entries(vars).flatMap(([name, { value }]) =>
    (variables.get(name) ?? []).map((use) => ({ ...use, text: JSON.stringify(value ?? null) })),
  );
  return new Set([...strings, ...given].flatMap((one) => (isDestination(one) ? one.text : [])));
}

function hostsIn({ script, vars }: Texts<Variable>): ReadonlySet<string> {
  const text = `${script} ${JSON.stringify(vars)}`.replaceAll(redacted, '');
  return new Set(text.match(hostPattern));
}

/** The script without its spaces and its numbers, except those in strings. */
function outlineOf(script: string): string {
  return script.replaceAll(/('[^']*')|\/\/|\s|\b\d+/g, '$1');
}

/** A script's secrets, and the texts around them. A mask counts as a secret. */
function splitAtSecrets(script: string) {
  const marker = '\0';
  const texts: string[] = [];
  const marked = script.split(redacted).join(marker);

  let rest = '';
  let end = 0;
  const spans = secretsInScript(marked).filter(({ text }) => !text.includes(marker));
  const masks = Array.from(marked.matchAll(new RegExp(marker, 'g')), ({ index }) => ({ from: index, text: marker }));
  for (const { from, text } of [...spans, ...masks].sort((a, b) => a.from - b.from)) {
    texts.push(text === marker ? redacted : text);
    rest += marked.slice(end, from) + marker;
    end = from + text.length;
  }

  const pieces = (rest + marked.slice(end)).split(marker);
  let line = 1;
  // A header belongs to the address before it.
  let [host, address] = ['', ''];
  const secrets = texts.map((text, index) => {
    const before = pieces[index] ?? '';
    line += before.split('\n').length - 1;
    host = before.match(hostPattern)?.at(-1) ?? host;
    address = before.match(addressPattern)?.at(-1) ?? address;
    return { text, line, host, address, call: placeAfter(before) };
  });
  return { pieces, secrets };
}

/** The end of the text before a secret, from the call or the declaration that holds it. */
function placeAfter(before: string): string {
  const start = Math.max(0, ...Array.from(before.matchAll(/[\s)][.|]\w{1,64}\(|\svar /g), ({ index }) => index + 1));
  return before.slice(start).replaceAll(/\/\/$|\s/gm, '');
}
