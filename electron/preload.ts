/**
 * Exposes two objects to the page: `window.lab`, which talks to the host with the same protocol as in a browser, and
 * `window.desktop`, which has the desktop-only functions.
 */
import { contextBridge, ipcRenderer } from 'electron';
import type { Place } from './contract/app-link.ts';
import type { Desktop } from './contract/desktop.ts';
import { type SocketLike, socketBridge } from './contract/client/socket-bridge.ts';

const channel = 'lab:wire';
let socket: SocketLike | null = null;

/** Makes IPC look like a socket. `lab:lost` means that the main process has lost its connection to the lab's host. */
function open(): SocketLike {
  const opened: SocketLike = {
    send: (text) => ipcRenderer.send(channel, text),
    onopen: null,
    onclose: null,
    onmessage: null,
  };
  socket = opened;
  queueMicrotask(() => opened.onopen?.(undefined as never));
  return opened;
}

ipcRenderer.on(channel, (_event, text: unknown) => {
  socket?.onmessage?.({ data: text });
});
ipcRenderer.on('lab:lost', () => socket?.onclose?.(undefined as never));
contextBridge.exposeInMainWorld('lab', socketBridge({ open, later: (run, ms) => setTimeout(run, ms) }));

let runAction: (id: string) => void = () => undefined;
ipcRenderer.on('desktop:run', (_event, id: string) => runAction(id));
let openFolder: (dir: string) => void = () => undefined;
ipcRenderer.on('desktop:folder', (_event, dir: string) => openFolder(dir));
const desktop: Desktop = {
  onRecentFolder: (listener) => void (openFolder = listener),
  addRecentFolder: (dir) => ipcRenderer.send('desktop:recent', dir),
  chooseFolder: (title) => ipcRenderer.invoke('desktop:choose-folder', title),
  saveFile: (name, content) => ipcRenderer.invoke('desktop:save', name, content),
  setUnsaved: (count) => ipcRenderer.send('desktop:unsaved', count),
  showMenu: () => ipcRenderer.invoke('desktop:menu'),
  setFullScreen: (isOn) => ipcRenderer.send('desktop:full-screen', isOn),
  showTerminalMenu: (hasSelection) => ipcRenderer.invoke('desktop:terminal-menu', hasSelection),
  showActions(actions, run) {
    runAction = run;
    ipcRenderer.send('desktop:actions', JSON.stringify(actions));
  },
  onOpen(openPlace) {
    ipcRenderer.on('desktop:open', (_event, text: string) => openPlace(JSON.parse(text) as Place));
    ipcRenderer.send('desktop:ready', '');
  },
};
contextBridge.exposeInMainWorld('desktop', desktop);
