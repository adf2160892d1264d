/**
 * Merges the lab's edits to one definition into a member's version of it, preserving the member's secrets. This module
 * has no side effects.
 */
import { diffArrays } from 'diff';
import { isDeepStrictEqual } from 'node:util';
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { redactDefinition, isTask, type Definition } from '../definition.ts';

/**
 * Why a merge failed. `edit`: the same line or field was changed both in the lab and on the member. `secret`: the lab
 * changed a line or field, and the member's version of it contains a secret.
 */
type Conflict = 'edit' | 'secret';

/** Applies what has changed between `copied` and `lab` to the member's version, which is `there`. */
export function mergeDefinition(copied: Definition, lab: Definition, there: Definition): Result<Definition, Conflict> {
  const clean = redactDefinition(there);
  const fields = (version: Definition) => ('script' in version ? { ...version, script: '' } : version);
  const result = mergeFields(fields(copied), fields(lab), fields(there), fields(clean));
  if (!result.ok) return result;

  const wanted = { ...there, ...result.value };
  if (!('script' in copied && 'script' in lab && 'script' in there && 'script' in clean)) return ok(wanted);
  if (isTask(wanted) && wanted['template-id'] !== '') {
    // The merged task gets its script from a template. An edit to the task's own script, whether in the lab or on the
    // member, would be lost, so it counts as a conflict.
    const isEdited = (version: Definition) =>
      isTask(version) && version['template-id'] === '' && version.script !== copied.script;
    return isEdited(lab) || isEdited(clean) ? err('edit') : ok({ ...wanted, script: there.script });
  }

  const script = mergeText(copied.script, lab.script, there.script, clean.script);
  return script.ok ? ok({ ...wanted, script: script.value }) : script;
}

type Fields = Readonly<Record<string, unknown>>;
const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Merges field by field. `there` is the member's version, and `clean` is the same version without secrets. */
function mergeFields(copied: Fields, lab: Fields, there: Fields, clean: Fields): Result<Fields, Conflict> {
  const fields: Record<string, unknown> = {};
  for (const name of Object.keys({ ...there, ...lab })) {
    const field = mergeValue(copied[name], lab[name], there[name], clean[name]);
    if (!field.ok) return field;
    if (field.value !== undefined) fields[name] = field.value;
  }
  return ok(fields);
}

function mergeValue(copied: unknown, lab: unknown, there: unknown, clean: unknown): Result<unknown, Conflict> {
  if (isDeepStrictEqual(copied, lab) || isDeepStrictEqual(lab, there)) return ok(there);
  if (isDeepStrictEqual(copied, there)) return ok(lab);
  if (isFields(copied) && isFields(lab) && isFields(there) && isFields(clean))
    return mergeFields(copied, lab, there, clean);
  if (!isDeepStrictEqual(copied, clean)) return err('edit');
  return lab === undefined || lab === null ? ok(lab) : err('secret');
}

/** Replaces lines `start` (inclusive) to `end` (exclusive) of the original script, which the lab copied. */
interface Edit {
  readonly start: number;
  readonly end: number;
  readonly lines: readonly string[];
}

function mergeText(copied: string, lab: string, there: string, clean: string): Result<string, Conflict> {
  const lines = copied.split('\n');
  const theirs = diffLines(lines, there);
  const ours = diffLines(lines, lab).filter((edit) => !theirs.some((other) => isDeepStrictEqual(edit, other)));

  // A difference that disappears with the member's secrets is a secret, and no edit.
  const visible = diffLines(lines, clean);
  const secrets = theirs.filter((edit) => !visible.some((other) => collide(edit, other)));
  if (mayMixUp(lines, secrets, ours)) return err('secret');

  const edits = [...ours];
  for (const edit of theirs) {
    const rival = ours.find((other) => collide(edit, other));
    if (rival === undefined) {
      edits.push(edit);
      continue;
    }
    if (!secrets.includes(edit)) return err('edit');

    // An edit made in the lab may delete a line that contains a secret, but may not rewrite it.
    const deletesSecret = rival.lines.length === 0 && rival.start <= edit.start && rival.end >= edit.end;
    if (!deletesSecret) return err('secret');
  }

  const lastFirst = edits.toSorted((a, b) => b.start - a.start || b.end - a.end);
  for (const edit of lastFirst) lines.splice(edit.start, edit.end - edit.start, ...edit.lines);
  return ok(lines.join('\n'));
}

/** The edits that turn the copied lines into this text. */
function diffLines(copied: string[], text: string): readonly Edit[] {
  const edits: Edit[] = [];
  let position = 0;

  for (const { added, removed, value } of diffArrays(copied, text.split('\n'))) {
    const start = position;
    if (!added) position += value.length;
    if (!added && !removed) continue;

    const lines = added ? value : [];
    const previous = edits.at(-1);
    if (previous?.end === start)
      edits[edits.length - 1] = { ...previous, end: position, lines: [...previous.lines, ...lines] };
    else edits.push({ start, end: position, lines });
  }

  return edits.flatMap(splitByLine);
}

/** Splits an edit that keeps the number of lines into one edit for each line. */
function splitByLine(edit: Edit): readonly Edit[] {
  if (!isInPlace(edit)) return [edit];
  return edit.lines.map((line, index) => ({ start: edit.start + index, end: edit.start + index + 1, lines: [line] }));
}

const isInPlace = ({ start, end, lines }: Edit): boolean => lines.length === end - start;

/**
 * Whether two edits conflict. Overlapping edits always do. Adjacent edits do if both change the number of lines,
 * because their order would be ambiguous.
 */
function collide(a: Edit, b: Edit): boolean {
  if (isInPlace(a) || isInPlace(b)) return a.start < b.end && b.start < a.end;
  return a.start <= b.end && b.start <= a.end;
}

/**
 * Whether a merge could put a secret into the wrong line. Lines that differ only in their secrets look identical in the
 * lab. If the user deletes or moves such a line there, there is no way to tell which secret belongs where.
 */
function mayMixUp(copied: readonly string[], secrets: readonly Edit[], ours: readonly Edit[]): boolean {
  const twins = secrets.filter((a) =>
    secrets.some((b) => copied[a.start] === copied[b.start] && a.lines[0] !== b.lines[0]),
  );
  if (twins.length === 0) return false;

  const deleted = new Set(ours.flatMap(({ start, end }) => copied.slice(start, end)));
  const movesLines = ours.some(({ lines }) => lines.some((line) => line.trim() !== '' && deleted.has(line)));
  const touchesTwin = ours.some((edit) => twins.some((twin) => collide(edit, twin)));
  return movesLines || touchesTwin;
}
