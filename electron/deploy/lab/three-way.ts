/**
 * Merges the lab's edits to one definition into a member's version of it, preserving the member's secrets. This module
 * has no side effects.
 */
import { diffArrays } from 'diff';
import { isDeepStrictEqual } from 'node:util';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { redactDefinition, isTask, type Definition } from '../definition.ts';

/**
 * Why a merge failed. `edit`: the same line or field was changed both in the lab and on the member. `secret`: the lab
 * changed a line or field, and the member's version of it contains a secret.
 */
type Conflict = 'edit' | 'secret';

export function mergeDefinition(copied: Definition, lab: Definition, there: Definition): Result<Definition, Conflict> {
  const clean = redactDefinition(there);
  const fields = (one: Definition) => ('script' in one ? { ...one, script: '' } : one);
  const result = mergedFields(fields(copied), fields(lab), fields(there), fields(clean));
  if (!result.ok) return result;
  const wanted = { ...there, ...result.value };
  if (!('script' in copied && 'script' in lab && 'script' in there && 'script' in clean)) return ok(wanted);
  if (isTask(wanted) && wanted['template-id'] !== '') {
    // The merged task gets its script from a template. An edit to the task's own script, whether in the lab or on the
    // member, would be lost, so it counts as a conflict.
    const isEdited = (one: Definition) => isTask(one) && one['template-id'] === '' && one.script !== copied.script;
    return isEdited(lab) || isEdited(clean) ? err('edit') : ok({ ...wanted, script: there.script });
  }
  const script = mergedText(copied.script, lab.script, there.script, clean.script);
  return script.ok ? ok({ ...wanted, script: script.value }) : script;
}

type Fields = Readonly<Record<string, unknown>>;
const isFields = (value: unknown): value is Fields =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** `there` is the member's version, and `clean` is the same version without secrets. */
function mergedFields(copied: Fields, lab: Fields, there: Fields, clean: Fields): Result<Fields, Conflict> {
  const fields: Record<string, unknown> = {};
  for (const name of Object.keys({ ...there, ...lab })) {
    const field = mergedValue(copied[name], lab[name], there[name], clean[name]);
    if (!field.ok) return field;
    if (field.value !== undefined) fields[name] = field.value;
  }
  return ok(fields);
}

function mergedValue(copied: unknown, lab: unknown, there: unknown, clean: unknown): Result<unknown, Conflict> {
  if (isDeepStrictEqual(copied, lab) || isDeepStrictEqual(lab, there)) return ok(there);
  if (isDeepStrictEqual(copied, there)) return ok(lab);
  if (isFields(copied) && isFields(lab) && isFields(there) && isFields(clean))
    return mergedFields(copied, lab, there, clean);
  if (!isDeepStrictEqual(copied, clean)) return err('edit');
  return lab === undefined || lab === null ? ok(lab) : err('secret');
}

/** Replaces lines `start` (inclusive) to `end` (exclusive) of the original script, which the lab copied. */
interface Edit {
  readonly start: number;
  readonly end: number;
  readonly lines: readonly string[];
}

function mergedText(copied: string, lab: string, there: string, clean: string): Result<string, Conflict> {
  const lines = copied.split('\n');
  const [theirs, visible] = [editsOf(lines, there), editsOf(lines, clean)];
  const ours = editsOf(lines, lab).filter((edit) => !theirs.some((other) => isDeepStrictEqual(edit, other)));
  const secrets = theirs.filter((edit) => !visible.some((other) => collide(edit, other)));
  if (mayMixUp(lines, secrets, ours)) return err('secret');
  const edits = [...ours];
  for (const edit of theirs) {
    const rival = ours.find((other) => collide(edit, other));
    if (rival === undefined) edits.push(edit);
    else if (!secrets.includes(edit)) return err('edit');
    // An edit made in the lab may delete a line that contains a secret, but may not rewrite it.
    else if (rival.lines.length > 0 || rival.start > edit.start || rival.end < edit.end) return err('secret');
  }
  for (const edit of edits.toSorted((a, b) => b.start - a.start || b.end - a.end))
    lines.splice(edit.start, edit.end - edit.start, ...edit.lines);
  return ok(lines.join('\n'));
}

function editsOf(copied: string[], text: string): readonly Edit[] {
  const edits: Edit[] = [];
  let at = 0;
  for (const { added, removed, value } of diffArrays(copied, text.split('\n'))) {
    const start = at;
    if (!added) at += value.length;
    if (!added && !removed) continue;
    const open = edits.at(-1)?.end === start ? edits.pop() : undefined;
    edits.push({ start: open?.start ?? start, end: at, lines: [...(open?.lines ?? []), ...(added ? value : [])] });
  }
  return edits.flatMap((edit) =>
    isInPlace(edit)
      ? edit.lines.map((line, i) => ({ start: edit.start + i, end: edit.start + i + 1, lines: [line] }))
      : [edit],
  );
}

const isInPlace = ({ start, end, lines }: Edit): boolean => lines.length === end - start;

/**
 * Whether two edits conflict. Overlapping edits always do. Adjacent edits do if both change the number of lines,
 * because their order would be ambiguous.
 */
function collide(a: Edit, b: Edit): boolean {
  return isInPlace(a) || isInPlace(b) ? a.start < b.end && b.start < a.end : a.start <= b.end && b.start <= a.end;
}

/**
 * The lab's copy has no secrets, so lines that differ only in their secrets look identical there. If the user deletes
 * or moves such a line in the lab, there is no way to tell which secret belongs where.
 */
function mayMixUp(copied: readonly string[], secrets: readonly Edit[], ours: readonly Edit[]): boolean {
  const twins = secrets.filter((a) =>
    secrets.some((b) => copied[a.start] === copied[b.start] && a.lines[0] !== b.lines[0]),
  );
  if (twins.length === 0) return false;
  const deleted = new Set(ours.flatMap(({ start, end }) => copied.slice(start, end)));
  return ours.some(
    (edit) =>
      twins.some((twin) => collide(edit, twin)) || edit.lines.some((line) => line.trim() !== '' && deleted.has(line)),
  );
}
