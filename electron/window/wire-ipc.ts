/** Connects the page to its host over Electron's IPC. Accepts messages only from the main frame of our own page. */
import { ipcMain, type IpcMainEvent, type WebContents } from 'electron';
import type { WireConnection, WireServer } from '../host/transport/wire-server.ts';
import { pageUrl } from './app-scheme.ts';

const channel = 'lab:wire';

export function serveWire(wire: WireServer): void {
  const connections = new Map<number, WireConnection>();
  ipcMain.on(channel, (event: IpcMainEvent, text: unknown) => {
    if (!isOurPage(event) || typeof text !== 'string') return;
    const { sender } = event;
    const connection = connections.get(sender.id) ?? connect(wire, sender, connections);
    if (!connection.receive(text)) connection.close();
  });
}

/** Closing the returned connection tells the page, which would otherwise go on showing its last state as live. */
function connect(wire: WireServer, page: WebContents, connections: Map<number, WireConnection>): WireConnection {
  const { id } = page;
  const send = (text: string): void => {
    if (!page.isDestroyed()) page.send(channel, text);
  };
  const hangUp = (): void => {
    end();
    // The page then reconnects automatically.
    if (!page.isDestroyed()) page.send('lab:lost');
  };
  const served = wire.connect(send, hangUp);
  const connection = { receive: (text: string) => served.receive(text), close: hangUp };
  connections.set(id, connection);
  // End the connection when the page reloads or navigates away. A reloaded page opens a new one and subscribes again.
  const leave = (details: { isMainFrame: boolean; isSameDocument: boolean }): void => {
    if (details.isMainFrame && !details.isSameDocument) end();
  };
  const end = (): void => {
    connections.delete(id);
    page.off('did-start-navigation', leave);
    page.off('destroyed', end);
    page.off('render-process-gone', end);
    served.close();
  };
  page.on('did-start-navigation', leave);
  page.once('destroyed', end);
  page.once('render-process-gone', end);
  return connection;
}

export function isOurPage({ senderFrame, sender }: Pick<IpcMainEvent, 'senderFrame' | 'sender'>): boolean {
  return senderFrame !== null && senderFrame === sender.mainFrame && senderFrame.url.startsWith(pageUrl);
}
