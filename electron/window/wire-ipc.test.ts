import { EventEmitter } from 'node:events';
import { ipcMain } from 'electron';
import { expect, test, vi } from 'vitest';
import { serveWire } from './wire-ipc.ts';

vi.mock('electron', async () => {
  const events = await import('node:events');
  return { ipcMain: new events.EventEmitter() };
});
vi.mock('./app-scheme.ts', () => ({ pageUrl: 'app://lab/' }));

test('a page whose message is refused hears that it is disconnected, and can connect again', () => {
  const close = vi.fn();
  const connect = vi.fn(() => ({ receive: (text) => text === 'valid', close }));
  serveWire({ connect });

  const mainFrame = { url: 'app://lab/' };
  const page = Object.assign(new EventEmitter(), { id: 1, mainFrame, send: vi.fn(), isDestroyed: () => false });
  const sendFromPage = (text) => ipcMain.emit('lab:wire', { sender: page, senderFrame: mainFrame }, text);

  sendFromPage('invalid');
  expect(page.send.mock.calls).toEqual([['lab:lost']]);
  expect(close).toHaveBeenCalledOnce();
  expect(page.eventNames()).toEqual([]);

  sendFromPage('valid');
  expect(connect).toHaveBeenCalledTimes(2);
});
