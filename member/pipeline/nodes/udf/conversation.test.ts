import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { FrameReader } from './frame-reader.ts';
import { UdfConversation } from './conversation.ts';
import { readRequest, response, type FunctionInfo, type FunctionRequest } from './testing/function-messages.ts';

/** A conversation with a UDF. The test acts as the UDF and controls the clock. */
class Talk {
  nowMs = 0;
  readonly said: FunctionRequest[] = [];
  readonly heard: string[] = [];
  readonly conversation: UdfConversation;
  private readonly frames = new FrameReader();

  constructor(timeoutMs = 1000) {
    this.conversation = new UdfConversation(timeoutMs, {
      write: (bytes) => {
        this.frames.feed(new Uint8Array(bytes), (frame) => this.said.push(readRequest(frame)) > 0);
      },
      ready: () => this.heard.push('ready'),
      info: ({ wants, provides, options }) =>
        this.heard.push(`info ${wants} ${provides} ${JSON.stringify([...options])}`),
      snapshot: (bytes) => this.heard.push(`snapshot ${bytes.join(' ')}`),
      data: ({ kind }) => {
        this.heard.push(kind);
        return undefined;
      },
      odd: (message, error) => this.heard.push(`${message}: ${error}`),
      failed: (reason) => this.heard.push(`failed: ${reason}`),
    });
  }

  get at() {
    return { nowMs: this.nowMs, wallNs: 1_800_000_000_000_000_000n + BigInt(this.nowMs) * 1_000_000n };
  }

  init(snapshot?: Uint8Array): this {
    const request = {
      options: [{ name: 'n', values: [{ type: 'INT', value: -1n } as const] }],
      taskId: 't',
      nodeId: 'f2',
    };
    this.conversation.init(request, snapshot, this.at);
    return this;
  }

  hear(...messages: readonly Uint8Array[]): this {
    for (const message of messages) this.conversation.received(new Uint8Array(message), this.at);
    return this;
  }

  goTo(nowMs: number): this {
    while (this.conversation.nextDeadline() <= nowMs) {
      this.nowMs = this.conversation.nextDeadline();
      this.conversation.wake(this.at);
    }
    this.nowMs = nowMs;
    return this;
  }
}

const initialized = response((to) => to.outcome('init', null));
const keepalive = response((to) => to.keepalive(0n));
const infoResponse = (info: FunctionInfo) => response((to) => to.info(info));
const snapshotResponse = (snapshot: Uint8Array) => response((to) => to.snapshot(snapshot));

describe('the conversation', () => {
  test('asks the function for its description', () => {
    const talk = new Talk();
    talk.conversation.askInfo(talk.at);
    talk.hear(infoResponse({ wants: 1, provides: 0, options: { a: [0, 4], b: [] } }));
    expect(talk.said).toEqual([{ kind: 'info' }]);
    expect(talk.heard).toEqual(['info batch stream [["a",["BOOL","DURATION"]],["b",[]]]']);
  });

  test('initializes, restores the saved state, and only then is ready', () => {
    const talk = new Talk().init(Uint8Array.of(1, 2));
    expect(talk.conversation.isReady).toBe(false);
    talk.hear(initialized);
    expect(talk.conversation.isReady).toBe(false);
    talk.hear(response((to) => to.outcome('restore', null)));
    expect(talk.said).toEqual([
      { kind: 'init', options: [{ name: 'n', types: [1], values: [-1n] }], taskId: 't', nodeId: 'f2' },
      { kind: 'restore', snapshot: Uint8Array.of(1, 2) },
    ]);
    expect(talk.heard).toEqual(['ready']);
  });

  test('sends a keepalive every half timeout, and fails after a full timeout with no reply', () => {
    const talk = new Talk().init().hear(initialized).goTo(999);
    expect(talk.said.slice(1)).toEqual([{ kind: 'keepalive', timeNs: 1_800_000_000_500_000_000n }]);
    talk.hear(keepalive).goTo(1998);
    expect(talk.said).toHaveLength(4);
    expect(talk.heard).toEqual(['ready']);
    talk.goTo(2100);
    expect(talk.heard.slice(1)).toEqual([
      'failed: keepalive timedout, last keepalive received was: 2027-01-15 08:00:00.999 +0000 UTC',
    ]);
    expect(talk.conversation.nextDeadline()).toBe(Infinity);
  });

  test('a member that was frozen asks before it declares a function dead', () => {
    const talk = new Talk().init().hear(initialized);
    talk.nowMs = 60_000;
    talk.conversation.wake(talk.at);
    expect(talk.said.slice(1)).toEqual([{ kind: 'keepalive', timeNs: 1_800_000_060_000_000_000n }]);
    talk.goTo(60_499);
    expect(talk.heard).toEqual(['ready']);
    talk.goTo(60_500);
    expect(talk.heard.slice(1)).toEqual([
      'failed: keepalive timedout, last keepalive received was: 2027-01-15 08:00:00 +0000 UTC',
    ]);
  });

  test('any message counts as a sign of life', () => {
    const talk = new Talk().init().hear(initialized).goTo(900);
    talk.hear(snapshotResponse(new Uint8Array(0))).goTo(1800);
    expect(talk.heard).toEqual([
      'ready',
      'received message without requesting it: did not expect *agent.Response_Snapshot message',
    ]);
  });

  test('requests one snapshot at a time, and none before the function is ready', () => {
    const talk = new Talk().init();
    expect(talk.conversation.askSnapshot()).toBe(false);
    talk.hear(initialized);
    expect([talk.conversation.askSnapshot(), talk.conversation.askSnapshot()]).toEqual([true, false]);
    talk.hear(snapshotResponse(Uint8Array.of(7, 8)));
    expect(talk.conversation.askSnapshot()).toBe(true);
    expect(talk.heard).toEqual(['ready', 'snapshot 7 8']);
  });

  const failures: readonly (readonly [string, readonly Uint8Array[], string])[] = [
    ['a refused init', [response((to) => to.outcome('init', 'no'))], 'failed to initialize processes no'],
    ['an error', [response((to) => to.error('no more'))], 'no more'],
    ['an empty message', [Uint8Array.of(0)], 'read error: unexpected response message <nil>'],
    ['text', [new TextEncoder().encode('\u0005hello')], 'read error: proto: cant skip wire type 4'],
    ['a tag that is none', [Uint8Array.of(1, 0)], 'read error: proto: illegal tag: field no 0 wire type 0'],
  ];

  test.each(failures)('%s ends the conversation', (_what, messages, reason) => {
    const talk = new Talk().init().hear(...messages, keepalive);
    expect(talk.heard).toEqual([`failed: ${reason}`]);
    expect(talk.conversation.isOver).toBe(true);
  });

  test('fails if the output ends in the middle of a message, or too early', () => {
    const torn = new Talk().init().hear(Uint8Array.of(5, 1));
    torn.conversation.ended(null);
    expect(torn.heard).toEqual(['failed: read error: unexpected EOF, expected 5 more bytes']);
    const early = new Talk().init().hear(initialized);
    early.conversation.ended(null);
    expect(early.heard).toEqual(['ready', 'failed: UDF exited before the end of its input']);
  });

  test('after the end of its input, the function has a minute to finish, without further requests', () => {
    const talk = new Talk().init().hear(initialized);
    talk.conversation.end(talk.at);
    talk.goTo(59_999);
    expect(talk.said).toHaveLength(1);
    talk.hear(keepalive).goTo(119_000);
    expect(talk.heard).toEqual(['ready']);
    talk.goTo(120_000);
    expect(talk.heard).toEqual(['ready', 'failed: UDF did not end after its input was closed']);
  });

  test('refuses an edge or an option of an unknown kind', () => {
    const edge = new Talk();
    edge.conversation.askInfo(edge.at);
    edge.hear(infoResponse({ wants: 3, provides: 0, options: {} }));
    const option = new Talk();
    option.conversation.askInfo(option.at);
    option.hear(infoResponse({ wants: 0, provides: 0, options: { a: [9] } }));
    expect([edge.heard, option.heard]).toEqual([
      ['failed: unknown edge type 3 wanted'],
      ['failed: option a: unknown type 9'],
    ]);
  });

  test('no input makes it throw, and it fails at most once', async () => {
    await fc.assert(
      fc.property(fc.array(fc.uint8Array({ maxLength: 64 })), (chunks) => {
        const talk = new Talk().init().hear(initialized, ...chunks);
        talk.conversation.ended(null);
        expect(talk.heard.filter((line) => line.startsWith('failed')).length).toBeLessThanOrEqual(1);
      }),
    );
  });
});
