/** Plays the conversations in `../testdata`, whose `README.txt` lists the commands. */
import { levelOfRank, levelRank } from '../../../../../alerts/model/level.ts';
import type { Level } from '../../../../../alerts/model/publication.ts';
import type { SeenState } from '../../../../../alerts/ownership/seen.ts';
import { weigh } from '../../../../../alerts/publishing/decision.ts';
import { noOpinion } from '../../../../../alerts/publishing/opinions.ts';
import { present } from '../../../../../base/errors/assert.ts';
import { LineProtocolParser } from '../../../../../influx/line-protocol/parse.ts';
import { definePipeline } from '../../../../define.ts';
import type { PipelineRun } from '../../../../run.ts';
import { FakeMember, task, topic } from './fake-member.ts';

const data = `var data = stream|from().measurement('m').groupBy('host')`;
const toTopic = `.id('{{ index .Tags "host" }}').stateChangesOnly().topic('${topic}')`;

/** Returns the text with what the node says now, in place of what it said when that was recorded. */
export function replay(text: string): string {
  let conversation = new Conversation();
  const lines = text.split(/\r?\n/).filter((line) => !line.startsWith('  '));

  const played = lines.flatMap((line) => {
    if (line.startsWith('== ')) conversation = new Conversation();
    const said = line.startsWith('> ') ? conversation.play(line.slice(2)) : [];
    return [line, ...said.map((one) => `  ${one}`)];
  });
  return played.join('\n');
}

export class Conversation {
  readonly member = new FakeMember();
  private readonly parser = new LineProtocolParser();
  private script = '';
  private run: PipelineRun | undefined;

  private readonly commands: readonly (readonly [RegExp, (...words: string[]) => void])[] = [
    [/^(?:task|edit) (.+)$/, (script) => this.start(script)],
    [/^restart$/, () => this.restart()],
    [/^gap$/, () => this.attached.noteGap()],
    [/^join$/, () => this.join()],
    [/^wait$/, () => undefined],
    [/^given (alone|outdated|owed-points|hole|recent-gap)$/, (fact) => this.member.facts.add(fact)],
    [/^point (\S+) (\S+)(?: of (-?\d+)s)?$/, (host, fields, time) => this.write(host, fields, time)],
    [/^query (fails|returns) ?(\S*)$/, (outcome, value) => this.answerQuery(outcome, value)],
    [/^another member publishes (\w+) (\w+) of (-?\d+)s$/, (level, host, time) => this.setHead(level, host, time)],
    [
      /^the task (\w+) has published (\w+) (\w+) of (-?\d+)s$/,
      (by, level, host, time) => this.setHead(level, host, time, { task: by }),
    ],
    [/^no member runs (\w+), whose handlers have got (\w+)$/, (by, sent) => this.stopOtherTask(by, sent)],
    [/^somebody clears (\w+)$/, (host) => this.clear(host)],
    [/^a peer found (\w+) at (-?\d+)s(.*)$/, (level, time, rest) => this.answer(level, time, rest)],
    [/^nobody answers$/, () => present(this.member.doubts.shift(), 'a question').done(false)],
    [/^(all|not all) had it late$/, (who) => present(this.member.lateChanges.shift(), 'a question')(who === 'all')],
    [/^a peer asks about (\w+) at (-?\d+)s$/, (host, time) => this.giveOpinion(host, time)],
  ];

  /** A command may begin with the time at which it happens. Returns what the node has said. */
  play(line: string): readonly string[] {
    const [, time, command = ''] = /^(?:(\d+)s )?(.*)$/.exec(line) ?? [];
    if (time !== undefined) this.passTo(1000 * Number(time));

    const [pattern, act] = present(
      this.commands.find(([one]) => one.test(command)),
      `a command like "${command}"`,
    );
    act(...(pattern.exec(command) ?? []).slice(1));
    return this.member.said.splice(0);
  }

  private get attached() {
    return present(this.member.attached, 'a running task');
  }

  private start(script: string): void {
    this.run?.close();
    this.member.timers.length = 0;
    this.script = script;

    const whole = script.startsWith('batch') ? script : `${data}\n${script}`;
    const defined = definePipeline(whole.replaceAll('; ', '\n').replaceAll('…', toTopic));
    if (!defined.ok) throw new Error(defined.error.message);

    const started = defined.value.start(this.member.environment(), { dbrps: [{ db: 'db', rp: 'rp' }] });
    if (!started.ok) throw new Error(started.error);
    this.run = started.value;
  }

  private restart(): void {
    this.run?.close();
    this.run = undefined;
    this.member.carriedOver = undefined;
    this.start(this.script);
  }

  private join(): void {
    this.member.facts.delete('alone');
    this.member.heads.clear();
    for (const alert of this.attached.alerts) alert.noteJoined();
  }

  private passTo(untilMs: number): void {
    const { world, timers } = this.member;

    for (;;) {
      timers.sort((a, b) => a.atMs - b.atMs);
      const timerMs = timers[0]?.atMs ?? Infinity;
      const nextMs = Math.min(timerMs, this.run?.nextDeadline() ?? Infinity);
      if (nextMs > untilMs) break;

      world.nowMs = Math.max(world.nowMs, nextMs);
      if (nextMs === timerMs) timers.shift()?.work();
      else this.run?.wake(world.nowMs);
      this.answerProbes();
    }
    world.nowMs = untilMs;
  }

  /** Without a time, it is now. */
  private nsOf(time?: string): bigint {
    return time === undefined ? this.member.world.wallNs : this.member.startNs + BigInt(time) * 1_000_000_000n;
  }

  private write(host: string, fields: string, time?: string): void {
    const line = `m,host=${host} ${fields} ${this.nsOf(time)}`;
    const request = { database: 'db', retentionPolicy: 'rp', precision: 'n', nowNs: this.nsOf() } as const;

    const body = this.parser.parse(new TextEncoder().encode(line), request);
    if (!body.ok) throw new Error(body.error);
    this.run?.write(body.value);
  }

  private answerProbes(): void {
    const { selects } = this.member.world;
    if (selects.at(-1)?.statement === 'SHOW DATABASES') selects.pop()?.receiver.done(null);
  }

  /** The answer has one point of the host `a`, at the start of the query's range. */
  private answerQuery(outcome: string, value: string): void {
    const { statement, receiver } = present(this.member.world.selects.shift(), 'a query');
    if (outcome === 'fails') return receiver.done('connection refused');

    const [, start] = /time >= '([^']+)'/.exec(JSON.stringify(statement)) ?? [];
    const series = {
      name: 'm',
      tags: { host: 'a' },
      columns: ['time', 'v'],
      values: [[start, Number(value.slice(2))]],
    };
    receiver.line(JSON.stringify({ results: [{ series: [series] }] }));
    receiver.done(null);
  }

  private setHead(level = '', host = '', time?: string, origin = {}): void {
    const timeNs = this.nsOf(time);
    const source = { task, node: 0, name: 'm', group: `host=${host}`, tags: { host }, via: null, ...origin };
    const event = { level, timeNs, placeNs: timeNs, durationNs: 0n, message: '', details: '', origin: source };
    this.member.heads.set(host, event as unknown as SeenState);
  }

  private stopOtherTask(other: string, sent: string): void {
    const [head] = this.member.heads.values();
    this.member.orphan = { task: other, level: present(head, 'an alert').level, sent: sent as Level };
  }

  /** Without a cluster there is no head, so the member tells the node. */
  private clear(host: string): void {
    this.setHead('OK', host, undefined, { isCleared: true });
    if (this.member.facts.has('alone'))
      for (const alert of this.attached.alerts) alert.forget(topic, host, this.nsOf());
  }

  private answer(level: string, time: string, rest: string): void {
    const { doubt, done } = present(this.member.doubts[0], 'a question');
    const [, levelThen] = /had (\w+) then/.exec(rest) ?? [];
    const opinion = {
      ...noOpinion,
      isRunning: true,
      level: levelRank(level as Level),
      time: Number(this.nsOf(time)) / 1e9,
      interval: rest.includes('first') ? 0 : 10,
      isWarm: !rest.includes('cold'),
      isWhole: !rest.includes('hole'),
      levelThen: levelThen === undefined ? null : levelRank(levelThen as Level),
    };

    const weight = weigh(doubt, opinion);
    this.member.said.push(
      { overruled: '(it objects)', unopposed: '(no objection)', early: '(it is asked again)' }[weight],
    );
    if (weight === 'early') return;

    this.member.doubts.shift();
    done(weight === 'overruled');
  }

  private giveOpinion(host: string, time: string): void {
    const question = { task, topic, node: 0, group: `host=${host}`, event: host, time: Number(this.nsOf(time)) / 1e9 };
    const opinion = present(this.attached.alerts[0], 'an alert node').opinion(question);

    const { level, levelThen = null, lateLevel = null } = opinion;
    const words = [
      opinion.time === 0
        ? 'answer that it has no result'
        : `answer ${levelOfRank(level)} at ${this.member.formatSeconds(opinion.time)}`,
      levelThen !== null && levelThen !== level && `had ${levelOfRank(levelThen)} then`,
      lateLevel !== null && `had ${levelOfRank(lateLevel)} late`,
      !opinion.isWarm && 'cold',
      opinion.isWhole === false && 'may have a hole',
      !opinion.canEnd && "can't end the alert",
    ];
    this.member.said.push(words.filter(Boolean).join(', '));
  }
}
