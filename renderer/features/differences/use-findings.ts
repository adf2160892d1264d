/** What the comparison of definitions can't see: file-only options, users, secrets and sideload files. */
import { problemEvidence } from '../../../electron/contract/verdict/report-sentences.ts';
import type { Problem } from '../../../electron/contract/verdict/problem.ts';
import { getComparison } from '../../../member/api/routes/cluster.ts';
import { getEffectiveConfig } from '../../../member/api/routes/config.ts';
import { optionAt } from '../../../member/config/schema.ts';
import { useAnswering, useEachLive, useLive } from '../../shared/api/use-live.ts';
import { useAreOriginals, useHost, useIsLab } from '../../shared/app/lab-context.tsx';
import type { Comparison } from '../../../electron/contract/configuration.ts';
import { listEntries } from '../../shared/services/entries.ts';
import { compareFiles, differs, serviceTitle, type FileOption } from '../../shared/services/member-values.ts';
import { unsyncableCodes } from '../../shared/verdict/known-differences.ts';
import { useVerdict } from '../../shared/verdict/use-verdict.ts';
import { problemTitle } from '../../state/selectors/problem-words.ts';
import { capital, listed } from '../../state/selectors/words.ts';
import type { Row } from './rows.ts';

/** A difference that can't be synced here. */
export interface Finding {
  readonly key: string;
  readonly title: string;
  readonly note: string;
  readonly sentence: string;
  readonly lines: readonly string[];
}

export interface Findings {
  readonly all: readonly Finding[];
  /** What was not compared. */
  readonly gaps: readonly string[];
  /** What the members say about the handlers in scripts. */
  readonly remarks: readonly string[];
  /** Such as `Slack ops, channel` for `slack.0.channel`. */
  readonly optionTitle: (path: string) => string;
}

/** They are read again with each comparison. */
const rarely = { everyMs: 600_000 };

/** The members compare themselves every two seconds, and then tell each other. Until then, they report the old state. */
const settleMs = 5_000;

/** `syncedAt` is when this screen has last changed a member. */
export function useFindings(comparison: Comparison, different: readonly Row[], syncedAt: number): Findings {
  const isLab = useIsLab();
  const answering = useAnswering();
  const ours = useAreOriginals() ? [] : answering;
  const members = useHost((host) => host.members);
  const problems = useVerdict((verdict) => verdict.problems);
  const reading = useLive(ours[0] ?? null, getComparison, { everyMs: 3_000 });
  const isSettling = reading.readAt !== null && reading.readAt < syncedAt + settleMs;
  const report = isSettling || reading.error !== null ? null : reading.value;
  // A lab's files are compared whole.
  const files = useEachLive(isLab ? [] : ours, getEffectiveConfig, rarely);
  const entries = useEachLive(isLab ? [] : answering, listEntries, rarely);

  const configs = Array.from(files, ([name, { value }]) => ({ name, entries: null, effective: value }));
  const inFiles = compareFiles(configs).filter(differs).map(fileFinding);
  const hasOptionRows = different.some(({ item }) => item.kind === 'option');
  const isNews = ({ code }: Problem): boolean =>
    unsyncableCodes.has(code) ||
    (!hasOptionRows &&
      !isSettling &&
      (code === 'services-differ' || (code === 'settings-differ' && inFiles.length === 0)));
  const found = [...inFiles, ...problems.filter(isNews).map(problemFinding)];

  const nameAt = (address: string): string => {
    const id = report?.members.find(({ api }) => api === address)?.id;
    return members.find((member) => member.id === id)?.name ?? address;
  };
  const sentence = (text: string): string => `${capital(text).replace(/(?<![^\s(])[^\s(]+:\d+/g, nameAt)}.`;
  const { result, differences = [], inline = [] } = report?.comparison ?? {};
  const reported =
    different.length + found.length > 0 ? [] : differences.map((text) => reportedFinding(sentence(text)));

  const { unread, withoutOptions = [], leftOut = [] } = comparison;
  const gaps = [
    ...unread.map(({ member, reason }) => `${member} could not be compared: ${reason}`),
    ...leftOut,
    ...(withoutOptions.length === 0 ? [] : [`The options of ${listed(withoutOptions)} could not be read.`]),
    ...(isLab || result === 'same' || result === 'different'
      ? []
      : ['Secrets, users and sideload files were not compared.']),
  ];

  const optionTitle = (path: string): string => {
    const { section, key } = optionAt(path) ?? {};
    const index = Number(path.split('.')[1]) || 0;
    const titles = new Set(
      Array.from(entries.values(), ({ value }) => {
        const entry = value?.filter((one) => one.section === section)[index];
        return entry && serviceTitle(entry);
      }),
    );
    const [title] = titles;
    return titles.size === 1 && title !== undefined ? `${title}, ${key}` : path;
  };

  return { all: [...found, ...reported], gaps, remarks: inline.map(sentence), optionTitle };
}

function fileFinding({ path, versions }: FileOption): Finding {
  return {
    key: `file ${path}`,
    title: path,
    note: 'Can only be changed in kapacitor.conf',
    sentence: 'To change it, edit the file on the server and restart the member.',
    lines: versions.map(({ members, text }) => `${listed(members)}: ${text}`),
  };
}

function problemFinding(problem: Problem): Finding {
  const { code, text, effect, remedy } = problem;
  const lines = [problemEvidence(problem)].filter(Boolean);
  return {
    key: `${code} ${text}`,
    title: problemTitle(problem),
    note: 'Can’t be synced here',
    sentence: `${effect} ${remedy}`,
    lines,
  };
}

function reportedFinding(text: string): Finding {
  const [title = text] = text.split(': ');
  return { key: text, title, note: 'Can’t be synced here', sentence: 'The members report this.', lines: [text] };
}
