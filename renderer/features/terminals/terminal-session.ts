/**
 * One member's shell, with its xterm instance, output stream and DOM element. It lives outside React because a shell
 * must survive a change of tab, screen or layout. The terminal pane only displays the element.
 */
import { FitAddon } from '@xterm/addon-fit';
import { Terminal, type ITheme } from '@xterm/xterm';
import type { LabBridge } from '../../../electron/contract/bridge.ts';
import type { TerminalNotice } from '../../../electron/contract/notices.ts';
import type { HostError } from '../../../electron/contract/requests.ts';
import { copyText } from '../../ui/clipboard.ts';
import { isResting } from '../../ui/rest.ts';

export type ShellState =
  | { readonly kind: 'opening' }
  | { readonly kind: 'open' }
  | { readonly kind: 'ended'; readonly code: number }
  | { readonly kind: 'failed'; readonly error: HostError };

export type Question = Extract<TerminalNotice, { kind: 'question' }>;

const scrollback = 5_000;
const resizeDelayMs = 80;

export class TerminalSession {
  readonly member: string;
  readonly element: HTMLDivElement;
  readonly terminal: Terminal;
  private readonly bridge: LabBridge;
  private readonly fitAddon = new FitAddon();
  private readonly listeners = new Set<() => void>();
  private readonly stopFollowingRest: () => void;
  private id: string | null = null;
  private stop: (() => void) | null = null;
  private resizeTimer: ReturnType<typeof setTimeout> | null = null;
  private isClosed = false;
  private held: ShellState = { kind: 'opening' };
  /**
   * Called with the typed text. By default the text goes to this shell. The terminal pane can replace this callback to
   * send it to several shells.
   */
  onTyped: (data: string) => void = (data) => this.write(data);
  onQuestion: (question: Question) => void = () => undefined;

  constructor(bridge: LabBridge, member: string) {
    this.bridge = bridge;
    this.member = member;
    this.element = document.createElement('div');
    this.element.className = 'terminal-host unzoomed h-full w-full overflow-hidden';
    this.terminal = new Terminal({
      cursorBlink: true,
      fontFamily: '"JetBrains Mono Variable", "JetBrains Mono", ui-monospace, monospace',
      fontSize: fontSize(),
      lineHeight: 1.15,
      scrollback,
      overviewRuler: { width: 8 },
      theme: themeFromTokens(),
    });
    // Without a graphics card, a blinking cursor costs more than all the rest of an idle window.
    this.stopFollowingRest = isResting.subscribe((isAtRest) => (this.terminal.options.cursorBlink = !isAtRest));
    this.terminal.loadAddon(this.fitAddon);
    this.terminal.onData((data) => this.onTyped(data));
    this.terminal.attachCustomKeyEventHandler((event) => {
      if (!event.ctrlKey || !event.shiftKey || event.key.toLowerCase() !== 'c') return true;
      event.preventDefault();
      if (event.type === 'keydown') this.copy();
      return false;
    });
    this.element.addEventListener('contextmenu', (event) => void this.showMenu(event));
  }

  private copy(): void {
    if (this.terminal.hasSelection()) void copyText(this.terminal.getSelection());
  }

  /** A browser shows its own menu, which can copy and paste too. */
  private async showMenu(event: MouseEvent): Promise<void> {
    if (window.desktop === undefined) return;
    event.preventDefault();
    const choice = await window.desktop.showTerminalMenu(this.terminal.hasSelection());
    if (choice === 'copy') this.copy();
    if (choice === 'select-all') this.terminal.selectAll();
    if (choice === 'clear') this.terminal.clear();
  }

  get state(): ShellState {
    return this.held;
  }

  watch(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  private become(state: ShellState): void {
    this.held = state;
    for (const listener of this.listeners) listener();
  }

  /** Attaches the element to the page. The first call also draws the terminal and opens the shell. */
  showIn(place: HTMLElement): void {
    place.append(this.element);
    if (this.terminal.element === undefined) {
      this.terminal.open(this.element);
      this.fit();
      void this.open();
    } else this.restyle(); // Theme and text size may have changed while no pane showed the terminal.
  }

  async open(): Promise<void> {
    this.stop?.();
    if (this.held.kind === 'ended') this.terminal.write('\r\n');
    this.become({ kind: 'opening' });
    const { cols: columns, rows } = this.terminal;
    const answer = await this.bridge.request('terminal.open', { member: this.member, columns, rows });
    if (!answer.ok) {
      this.become({ kind: 'failed', error: answer.error });
      return;
    }
    const { id } = answer.value;
    if (this.isClosed) {
      void this.bridge.request('terminal.close', { id });
      return;
    }
    this.id = id;
    // The layout may have changed while the shell was starting.
    if (columns !== this.terminal.cols || rows !== this.terminal.rows) this.sendSize(id);
    this.become({ kind: 'open' });
    this.stop = this.bridge.subscribe('terminal', id, (notice) => {
      if (notice.kind === 'data') this.terminal.write(notice.data);
      else if (notice.kind === 'windows')
        this.terminal.options.windowsPty = { backend: 'conpty', buildNumber: notice.build };
      else if (notice.kind === 'question') this.onQuestion(notice);
      else {
        this.id = null;
        this.become({ kind: 'ended', code: notice.code });
      }
    });
  }

  write(data: string): void {
    if (this.id !== null) void this.bridge.request('terminal.write', { id: this.id, data });
  }

  /**
   * Fits the columns and rows to the element. The shell gets the new size only after the element has stopped resizing.
   */
  fit(): void {
    if (this.element.clientWidth < 40 || this.element.clientHeight < 30) return;
    const before = `${this.terminal.cols}x${this.terminal.rows}`;
    this.fitAddon.fit();
    if (this.id === null || before === `${this.terminal.cols}x${this.terminal.rows}`) return;
    if (this.resizeTimer !== null) clearTimeout(this.resizeTimer);
    const { id } = this;
    this.resizeTimer = setTimeout(() => this.sendSize(id), resizeDelayMs);
  }

  private sendSize(id: string): void {
    const { cols, rows } = this.terminal;
    void this.bridge.request('terminal.resize', { id, columns: Math.max(2, cols), rows: Math.max(1, rows) });
  }

  /** Call this after a change of theme or text size. */
  restyle(): void {
    this.terminal.options.theme = themeFromTokens();
    this.terminal.options.fontSize = fontSize();
    if (this.terminal.element !== undefined) this.fit();
  }

  close(): void {
    this.isClosed = true;
    this.stop?.();
    if (this.id !== null) void this.bridge.request('terminal.close', { id: this.id });
    this.stopFollowingRest();
    this.terminal.dispose();
    this.element.remove();
  }
}

/**
 * The text size setting zooms the page with CSS. xterm's measurements don't allow for that zoom, so the terminal is
 * left unzoomed and its font is scaled instead.
 */
function fontSize(): number {
  return 12 * (Number(document.documentElement.style.getPropertyValue('--zoom')) || 1);
}

/** Builds the terminal's colours from the current theme. */
function themeFromTokens(): ITheme {
  const style = getComputedStyle(document.documentElement);
  const token = (name: string, fallback: string): string => style.getPropertyValue(`--kl-${name}`).trim() || fallback;
  const ink = token('ink-1', '#eee');
  return {
    // xterm blends the selection with this colour, so it must be the real one and not transparent.
    background: token('sunken', '#000'),
    foreground: ink,
    cursor: ink,
    cursorAccent: token('sunken', '#000'),
    selectionBackground: token('focus-line', '#888'),
    selectionForeground: ink,
    scrollbarSliderBackground: token('line-2', '#333'),
    scrollbarSliderHoverBackground: token('line-3', '#444'),
    scrollbarSliderActiveBackground: token('line-3', '#444'),
    overviewRulerBorder: '#00000000',
    black: token('line-3', '#444'),
    red: token('dead', '#f66'),
    green: token('alive', '#4d9'),
    yellow: token('suspect', '#fb4'),
    blue: token('info', '#6bf'),
    magenta: token('fault', '#f6c'),
    cyan: token('frozen', '#7df'),
    white: token('ink-2', '#aaa'),
    brightBlack: token('ink-3', '#888'),
    brightRed: token('dead', '#f66'),
    brightGreen: token('alive', '#4d9'),
    brightYellow: token('suspect', '#fb4'),
    brightBlue: token('info', '#6bf'),
    brightMagenta: token('fault', '#f6c'),
    brightCyan: token('frozen', '#7df'),
    brightWhite: ink,
  };
}
