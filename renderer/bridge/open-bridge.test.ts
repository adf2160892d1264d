// @vitest-environment jsdom
import { afterEach, expect, test, vi } from 'vitest';
import { openBridge, wireAddress } from './open-bridge.ts';

afterEach(() => vi.unstubAllGlobals());

test("uses the preload's bridge if there is one", () => {
  const lab = { request: () => undefined, subscribe: () => undefined, watch: () => undefined };
  vi.stubGlobal('lab', lab);
  expect(openBridge()).toBe(lab);
});

test("derives the WebSocket address from the page's address", () => {
  expect(wireAddress({ protocol: 'http:', host: '127.0.0.1:4711' })).toBe('ws://127.0.0.1:4711/wire');
  expect(wireAddress({ protocol: 'https:', host: 'lab.example' })).toBe('wss://lab.example/wire');
});

test("sends the page's secret when it opens a socket, and reports when the socket closes", async () => {
  const sockets: FakeSocket[] = [];
  class FakeSocket extends EventTarget {
    readonly address: string;
    constructor(address: string) {
      super();
      this.address = address;
      sockets.push(this);
    }
    send(): void {}
  }
  vi.stubGlobal('WebSocket', FakeSocket);
  const token = 't'.repeat(43);
  window.history.replaceState(null, '', `/#${token}`);
  const held: unknown[] = [];
  vi.stubGlobal('fetch', (_path: string, { body }: RequestInit) => {
    held.push(body);
    return Promise.resolve(new Response('secret\n'));
  });
  const link = openBridge();
  const heard: boolean[] = [];
  const stop = link.watch('triangle-mon', (isConnected) => heard.push(isConnected));
  await vi.waitFor(() => expect(sockets[0]?.address).toMatch(/\/wire\?secret$/));
  expect([held, window.location.hash]).toEqual([[token], '']);
  sockets[0]?.dispatchEvent(new Event('open'));
  sockets[0]?.dispatchEvent(new Event('close'));
  stop();
  expect(heard).toEqual([false, true, false]);
});
