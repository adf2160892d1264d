/** Implements `BrowserWindow`, `webContents` and `ipcMain` with Chromium pages. */
import { EventEmitter } from 'node:events';
import { readFileSync } from 'node:fs';
import type { BrowserContext, CDPSession, Page, Request, Route } from 'playwright';
import { strict } from './strict.ts';
import type { Bounds, FromStandIn } from './protocol.ts';
import { bindingName, pageScript, preloadScript, preloadWorld } from './worlds.ts';

export interface WindowSurroundings {
  readonly context: Promise<BrowserContext>;
  readonly tell: (message: FromStandIn) => void;
  /** Handles requests to the app's own URL scheme. */
  readonly answer: (url: string, method: string) => Promise<Response>;
  readonly onAllClosed: () => void;
}

/** The origin used instead of `lab://app` when the page runs in plain Chromium. */
export const pageOrigin = 'http://app.lab.localhost';
const appOrigin = 'lab://app';

export function appUrl(url: string): string {
  return url.startsWith(pageOrigin) ? appOrigin + url.slice(pageOrigin.length) : url;
}

export const ipcMain = new EventEmitter();

interface WindowOptions extends Bounds {
  readonly show?: boolean;
  readonly webPreferences?: {
    readonly preload?: string;
    readonly sandbox?: boolean;
    readonly contextIsolation?: boolean;
    readonly nodeIntegration?: boolean;
  };
}

export type OpenHandler = (details: { url: string }) => { action: 'deny' | 'allow' };

let nextId = 1;
const windows: StandInWindow[] = [];

/** Creates the fake `BrowserWindow` class. Its windows reach the rest of the fake Electron through `surroundings`. */
export function browserWindowClass(surroundings: WindowSurroundings): unknown {
  class BrowserWindow extends StandInWindow {
    constructor(options: WindowOptions) {
      super(options, surroundings);
      // Returning an object from a constructor replaces `this`. The `strict` wrapper behaves like this window, but
      // throws if the app uses a function that the stand-in doesn't implement.
      return strict('BrowserWindow', this);
    }

    static getAllWindows(): StandInWindow[] {
      return [...windows];
    }
  }
  return strict('BrowserWindow', BrowserWindow);
}

export function lastWindow(): StandInWindow | undefined {
  return windows.at(-1);
}

export class StandInWindow extends EventEmitter {
  readonly id = nextId++;
  readonly webContents: unknown;
  private readonly contents = new EventEmitter();
  private readonly surroundings: WindowSurroundings;
  private readonly page: Promise<Page>;
  private session: CDPSession | null = null;
  private worldId: number | null = null;
  private openHandler: OpenHandler = () => ({ action: 'deny' });
  private url = '';
  private isGone = false;
  private isLoading = false;
  private isLarge = false;
  /** Stored but never applied. The page's size is fixed. */
  bounds: Bounds;

  constructor(options: WindowOptions, surroundings: WindowSurroundings) {
    super();
    const { preload, sandbox, contextIsolation, nodeIntegration } = options.webPreferences ?? {};
    if (sandbox !== true || contextIsolation !== true || nodeIntegration === true) {
      throw new Error('stand-in: only sandboxed windows with context isolation and without Node are modelled');
    }
    this.surroundings = surroundings;
    const { x = 0, y = 0, width, height } = options;
    this.bounds = { x, y, width, height };
    this.webContents = this.makeContents();
    windows.push(this);
    this.page = this.open(preload);
    // The error is ignored here, because `loadURL` awaits the page and reports it.
    this.page.catch(() => undefined);
  }

  async loadURL(url: string): Promise<void> {
    if (!url.startsWith(appOrigin)) throw new Error(`stand-in: loadURL of ${url} is not modelled`);
    const page = await this.page;
    this.isLoading = true;
    await page.goto(pageOrigin + url.slice(appOrigin.length));
    this.surroundings.tell({ kind: 'window', id: this.id, bounds: this.bounds });
    this.emit('ready-to-show');
  }

  show(): void {
    this.emit('show');
  }

  getNormalBounds(): Bounds {
    return this.bounds;
  }

  isMaximized(): boolean {
    return this.isLarge;
  }

  maximize(): void {
    this.isLarge = true;
  }

  isMinimized(): boolean {
    return false;
  }

  restore(): void {
    this.emit('restore');
  }

  focus(): void {
    this.emit('focus');
  }

  close(): void {
    void this.closeByUser();
  }

  /** Closes the window as a user would. */
  async closeByUser(): Promise<void> {
    this.emit('close');
    await (await this.page).close();
  }

  private makeContents(): unknown {
    const mainFrame = this.makeFrame();
    const methods = {
      id: this.id,
      mainFrame,
      session: strict('session', {
        setPermissionRequestHandler: () => undefined,
        setSpellCheckerLanguages: () => undefined,
        setSpellCheckerEnabled: () => undefined,
        setPermissionCheckHandler: () => undefined,
      }),
      executeJavaScript: async (expression: string, userGesture = false) =>
        this.session?.send('Runtime.evaluate', { expression, userGesture }),
      isDestroyed: () => this.isGone,
      setWindowOpenHandler: (handler: OpenHandler) => (this.openHandler = handler),
      send: (channel: string, ...args: unknown[]) => this.send(channel, args),
      on: (event: string, listener: (...args: unknown[]) => void) => this.contents.on(event, listener),
      once: (event: string, listener: (...args: unknown[]) => void) => this.contents.once(event, listener),
      off: (event: string, listener: (...args: unknown[]) => void) => this.contents.off(event, listener),
    };
    return strict('webContents', methods);
  }

  private makeFrame(): unknown {
    const urlOf = (): string => this.url;
    return strict('WebFrameMain', {
      get url() {
        return urlOf();
      },
    });
  }

  private async open(preload: string | undefined): Promise<Page> {
    const context = await this.surroundings.context;
    const page = await context.newPage();
    const session = await context.newCDPSession(page);
    this.session = session;
    session.on('Runtime.executionContextCreated', ({ context: world }) => {
      if (world.name === preloadWorld) this.worldId = world.id;
    });
    session.on('Runtime.bindingCalled', ({ name, payload }) => {
      if (name === bindingName) this.received(payload);
    });
    await session.send('Runtime.enable');
    await session.send('Page.enable');
    await session.send('Runtime.addBinding', { name: bindingName, executionContextName: preloadWorld });
    await session.send('Page.addScriptToEvaluateOnNewDocument', { source: pageScript });
    if (preload !== undefined) {
      const source = preloadScript(readFileSync(preload, 'utf8'));
      await session.send('Page.addScriptToEvaluateOnNewDocument', { source, worldName: preloadWorld });
    }
    await page.route('**/*', (route, request) => this.serve(route, request));
    // Use the URL from this event, because the popup itself has no URL until it has made a network request.
    session.on('Page.windowOpen', ({ url }) => this.opening(url));
    page.on('popup', (popup) => void popup.close());
    page.on('close', () => this.gone());
    page.on('crash', () => this.contents.emit('render-process-gone'));
    return page;
  }

  private async serve(route: Route, request: Request): Promise<void> {
    const isDocument = request.isNavigationRequest() && request.frame().parentFrame() === null;
    // Without the `aborted` error code, Chromium would navigate away and show an error.
    if (isDocument && !this.mayNavigate(request.url())) return route.abort('aborted');
    if (!request.url().startsWith(`${pageOrigin}/`)) {
      this.surroundings.tell({ kind: 'refused', url: request.url() });
      return route.abort();
    }
    if (isDocument) {
      this.contents.emit('did-start-navigation', { isMainFrame: true, isSameDocument: false });
      this.url = appUrl(request.url());
      this.worldId = null;
    }
    const response = await this.surroundings.answer(appUrl(request.url()), request.method());
    await route.fulfill({
      status: response.status,
      headers: Object.fromEntries(response.headers),
      body: Buffer.from(await response.arrayBuffer()),
    });
  }

  /** Checks with the app before allowing page-initiated navigation. Loads requested by the app are always allowed. */
  private mayNavigate(url: string): boolean {
    if (this.isLoading) {
      this.isLoading = false;
      return true;
    }
    let isPrevented = false;
    this.contents.emit('will-navigate', { url: appUrl(url), preventDefault: () => (isPrevented = true) });
    return !isPrevented;
  }

  private opening(url: string): void {
    const { action } = this.openHandler({ url: appUrl(url) });
    if (action !== 'deny') throw new Error('stand-in: windows opened by pages are not modelled');
  }

  private received(payload: string): void {
    const { channel, args } = JSON.parse(payload) as { channel: string; args: string[] };
    const { mainFrame } = this.webContents as { mainFrame: unknown };
    if (ipcMain.listenerCount(channel) === 0) throw new Error(`stand-in: nobody listens on ${channel}`);
    ipcMain.emit(channel, { sender: this.webContents, senderFrame: mainFrame }, ...args);
  }

  private send(channel: string, args: unknown[]): void {
    if (args.some((arg) => typeof arg !== 'string'))
      throw new Error('stand-in: only texts are modelled as arguments of webContents.send');
    if (this.worldId === null || this.session === null) return;
    const expression = `globalThis.__standInFromMain(${JSON.stringify(channel)}, ${JSON.stringify(JSON.stringify(args))})`;
    // If the page disappears in the meantime, the message is lost, as in the real Electron.
    this.session.send('Runtime.evaluate', { expression, contextId: this.worldId }).catch(() => undefined);
  }

  private gone(): void {
    this.isGone = true;
    windows.splice(windows.indexOf(this), 1);
    this.contents.emit('destroyed');
    this.emit('closed');
    if (windows.length === 0) this.surroundings.onAllClosed();
  }
}
