/** Has the host replay a rule on InfluxDB's points, and keeps the result fresh while it is visible. */
import { useEffect, useRef, useState } from 'react';
import { create } from 'zustand';
import type { TaskContent } from '../../../electron/contract/rule-change.ts';
import type { ScriptVersion } from '../../../member/api/backtest.ts';
import type { ViewAnswer, ViewQuestion } from '../../../member/base/rule-view.ts';
import { wallNow } from '../../ui/clock.ts';
import { useStable } from '../../ui/use-stable.ts';
import { useIsLab, useIsPast, useLab } from '../app/lab-context.tsx';
import { useSession } from '../app/session.ts';
import { useAccess, type Access } from './use-access.ts';

export type Seen = Extract<ViewAnswer, { kind: 'seen' }>;

/** Why there is no fresh replay. */
export type ViewTrouble = Exclude<ViewAnswer, Seen> | { readonly kind: 'off' | 'no-influx' | 'hidden' };

export interface ViewState {
  /** The last replay. It stays while a later one fails. */
  readonly seen: Seen | null;
  readonly trouble: ViewTrouble | null;
  /** True until the latest question has its answer. */
  readonly isBusy: boolean;
  /** Agrees to a read, or with null only tries again. */
  readonly allow: (consent: string | null) => void;
}

export interface ViewRange {
  readonly lengthMs: number;
  /** Without it, the range ends now. */
  readonly toMs?: number;
  readonly only?: Readonly<Record<string, string>>;
  /** By default, a lab is read every two seconds, and a connection every thirty. */
  readonly everyMs?: number;
  /** For a question that comes from a backtest, which the user has started with this InfluxDB. */
  readonly backtest?: Access;
}

type Failure = Extract<ViewAnswer, { kind: 'failed' }>;

interface Permits {
  /** What the user has agreed to, for each rule that is on screen. */
  readonly agreed: Readonly<Record<string, readonly string[]>>;
  /** After a failure, nothing is sent to that InfluxDB, or for that rule, until the user asks. */
  readonly halts: Readonly<Record<string, Failure | undefined>>;
}

interface Answered {
  readonly seen: Seen | null;
  readonly last: ViewAnswer | null;
  /** The question that `last` answers. */
  readonly of: unknown;
}

const unanswered: Answered = { seen: null, last: null, of: null };
const usePermits = create<Permits>(() => ({ agreed: {}, halts: {} }));
const viewers = new Map<string, number>();
const none: readonly string[] = [];
const typingPauseMs = 200;
/** Several windows may share a host. */
const ticketPrefix = String(performance.timeOrigin);
let tickets = 0;

/** As `everyMs`, it takes the points that another view has read, and never refreshes them. */
export const onlyOnce = 0;

/** If `asked` is null, nothing is read. */
export function useRuleView(asked: ViewQuestion<ScriptVersion> | null, wanted: ViewRange): ViewState {
  const { bridge } = useLab();
  const isLab = useIsLab();
  const question = useStable(useIsPast() ? null : asked);
  const range = useStable(wanted);
  const access = useAccess(range.backtest);
  const rule = JSON.stringify([useSession((state) => state.cluster), asked?.draft.task]);
  const server = typeof access === 'string' ? '' : JSON.stringify(access);
  const agreed = useAgreed(rule);
  const halt = usePermits(({ halts }) => halts[server] ?? halts[server + rule]);
  const [state, setState] = useState(unanswered);
  const readAt = useRef({ range, at: -Infinity });

  useEffect(() => {
    if (question === null || typeof access === 'string') return undefined;

    const everyMs = range.everyMs ?? (isLab ? 2_000 : 30_000);
    const isLive = range.toMs === undefined;
    let isOver = false;
    let pending: string | undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;

    const ask = async (isRefresh: boolean): Promise<void> => {
      if (document.hidden) return void (timer = setTimeout(() => void ask(true), 1_000));

      const startedAt = performance.now();
      const isFirst = readAt.current.range !== range || readAt.current.at === -Infinity;
      const isDue = isRefresh || (isFirst && everyMs !== onlyOnce);
      if (isDue) readAt.current = { range, at: startedAt };

      const wantedReads = isDue ? 'newest' : 'missing';
      pending = `${ticketPrefix} ${++tickets}`;
      const answer = await bridge.request('backtest.sight', {
        ticket: pending,
        ...question,
        ...access,
        ...(range.only && { only: range.only }),
        lengthMs: Math.round(range.lengthMs),
        toMs: Math.floor(range.toMs ?? wallNow()),
        isLive,
        reads: halt !== undefined ? 'nothing' : wantedReads,
        agreed: isLab || range.backtest !== undefined ? 'all' : [...agreed],
      });
      pending = undefined;

      const last: ViewAnswer = answer.ok
        ? answer.value
        : { kind: 'failed', cause: 'unreachable', message: answer.error.message };
      if (!isLab && halt === undefined) haltAfter(last, server, rule);
      if (isOver) return;

      setState(({ seen }) => ({ seen: last.kind === 'seen' ? last : seen, last, of: question }));
      if (!isLive || halt !== undefined || everyMs === onlyOnce) return;

      // A heavy rule is replayed less often.
      const pauseMs = Math.max(readAt.current.at + everyMs - performance.now(), 4 * (performance.now() - startedAt));
      timer = setTimeout(() => void ask(true), pauseMs);
    };

    timer = setTimeout(() => void ask(false), typingPauseMs);
    return () => {
      isOver = true;
      clearTimeout(timer);
      if (pending !== undefined) void bridge.request('backtest.withdraw', { ticket: pending });
    };
  }, [bridge, isLab, question, range, access, agreed, halt, server, rule]);

  const allow = (consent: string | null): void => {
    readAt.current = { range, at: -Infinity };
    usePermits.setState((before) => ({
      halts: { ...before.halts, [server]: undefined, [server + rule]: undefined },
      agreed: { ...before.agreed, [rule]: [...agreed, ...(consent === null ? [] : [consent])].slice(-50) },
    }));
  };

  const { seen, last } = state;
  const trouble = troubleOf(access, last, halt);
  return { seen, trouble, allow, isBusy: question !== null && typeof access !== 'string' && state.of !== question };
}

function troubleOf(
  access: ReturnType<typeof useAccess>,
  last: ViewAnswer | null,
  halt: Failure | undefined,
): ViewTrouble | null {
  if (typeof access === 'string') return access === 'unknown' ? null : { kind: access };
  if (last === null || last.kind === 'seen') return halt ?? null;

  const isAboutScript = last.kind === 'failed' && (last.cause === 'script' || last.cause === 'unreplayable');
  return isAboutScript ? last : (halt ?? last);
}

function haltAfter(answer: ViewAnswer, server: string, rule: string): void {
  if (answer.kind !== 'failed' || !['login', 'unreachable', 'refused'].includes(answer.cause)) return;

  const key = answer.cause === 'refused' ? server + rule : server;
  usePermits.setState(({ halts }) => ({ halts: { ...halts, [key]: answer } }));
}

/** A consent ends when the rule's last view closes. */
function useAgreed(rule: string): readonly string[] {
  useEffect(() => {
    viewers.set(rule, (viewers.get(rule) ?? 0) + 1);

    return () => {
      viewers.set(rule, (viewers.get(rule) ?? 1) - 1);
      if (viewers.get(rule) === 0) usePermits.setState(({ agreed }) => ({ agreed: { ...agreed, [rule]: none } }));
    };
  }, [rule]);

  return usePermits(({ agreed }) => agreed[rule] ?? none);
}

/** What a replay needs of a task. */
export function versionOf({
  id,
  script,
  dbrps,
  vars,
}: Pick<TaskContent, 'id' | 'script' | 'dbrps' | 'vars'>): ScriptVersion {
  return { task: id, script, dbrps: dbrps.map(({ db, rp }) => ({ db, rp })), vars: vars ?? {} };
}
