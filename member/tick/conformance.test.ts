import { describe, expect, it } from 'vitest';
import { readAmended } from '../../e2e/recordings/intended-differences.ts';
import { groupNames } from '../../e2e/recordings/packs.ts';
import { parseScript } from './syntax/parser.ts';
import { formatProgram } from './syntax/printer.ts';

interface Recorded {
  readonly formatted?: string;
  readonly defineError?: { readonly error: unknown };
  readonly templateError?: { readonly error: unknown };
}

interface Case {
  readonly name: string;
  readonly script: string;
  readonly recorded: Recorded;
  /**
   * True if the case switches to a second script, `template2.tick`, partway through. The formatted script in the
   * recording then no longer corresponds to `script`.
   */
  readonly isReplaced: boolean;
}

interface Packed {
  readonly given: Readonly<Record<string, string>>;
  readonly expected: Recorded;
}

function readCases(): Case[] {
  return groupNames()
    .filter((group) => group.startsWith('cases/'))
    .flatMap((group) =>
      Object.entries(readAmended<Packed>(group)).map(([name, { given, expected }]) => ({
        name: `${group}/${name}`,
        script: given['task.tick'] ?? '',
        recorded: expected,
        isReplaced: given['template2.tick'] !== undefined,
      })),
    );
}

const parseErrorStart = 'invalid TICKscript: parser: ';

describe('cases recorded from the original', () => {
  const cases = readCases();

  it('exist', () => {
    expect(cases.length).toBeGreaterThan(500);
  });

  it('the parser refuses what the original refused, with the same error', () => {
    const ours: string[] = [];
    const theirs: string[] = [];
    for (const { name, script, recorded } of cases) {
      const parsed = parseScript(script);
      if (!parsed.ok) ours.push(`${name}: invalid TICKscript: ${parsed.error.message}`);
      const error = recorded.defineError?.error ?? recorded.templateError?.error;
      if (typeof error === 'string' && error.startsWith(parseErrorStart)) theirs.push(`${name}: ${error}`);
    }
    expect(ours).toEqual(theirs);
    expect(ours.length).toBeGreaterThan(10);
  });

  it('the formatter gives the same text as the original', () => {
    let compared = 0;
    for (const { name, script, recorded, isReplaced } of cases) {
      const parsed = parseScript(script);
      if (!parsed.ok || recorded.formatted === undefined || isReplaced) continue;
      compared++;
      expect(`${name}\n${formatProgram(parsed.value)}`).toBe(`${name}\n${recorded.formatted}`);
    }
    expect(compared).toBeGreaterThan(400);
  });
});
