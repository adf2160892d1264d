/** Turns variables from the members' API into values for a script. */
import { parseScript } from '../../../member/tick/syntax/parser.ts';
import type { ScriptValue } from '../../../member/tick/evaluate/value.ts';
import { varTypes, type Var } from '../../../member/tick/evaluate/vars.ts';
import type { ListedTask, ScriptVar } from '../api/tasks.ts';

/** Variables whose value does not match their type are omitted, so the script reports them as missing. */
export function varsOf(vars: ListedTask['vars']): ReadonlyMap<string, Var> {
  return new Map(
    Object.entries(vars ?? {}).flatMap(([name, given]) => {
      const value = valueOf(given);
      const type = varTypes.find((known) => known === given.type);
      return type === undefined || value === undefined
        ? []
        : [[name, { type, value, description: given.description }] as const];
    }),
  );
}

function valueOf({ type, value }: Pick<ScriptVar, 'type' | 'value'>): ScriptValue | undefined {
  if (type === 'star') return { type };
  if (type === 'bool' && typeof value === 'boolean') return { type, value };
  if (type === 'float' && typeof value === 'number') return { type, value };
  if ((type === 'int' || type === 'duration') && typeof value === 'number' && Number.isInteger(value))
    return { type, value: BigInt(value) };
  if ((type === 'string' || type === 'regex') && typeof value === 'string') return { type, value };
  if (type === 'lambda' && typeof value === 'string') return lambdaOf(value);
  if (type === 'list' && Array.isArray(value)) {
    const items = value.flatMap((item: Pick<ScriptVar, 'type' | 'value'>) => valueOf(item) ?? []);
    return { type, value: items };
  }
  return undefined;
}

function lambdaOf(text: string): ScriptValue | undefined {
  const program = parseScript(`var x = lambda: ${text}`);
  const [statement] = program.ok ? program.value.statements : [];
  return statement?.kind === 'declaration' && statement.value.kind === 'lambda'
    ? { type: 'lambda', value: statement.value }
    : undefined;
}
