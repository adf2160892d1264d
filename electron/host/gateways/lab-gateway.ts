/**
 * Gives this process's pages access to one lab. If another process, such as `kapacitor-lab up`, is running the lab,
 * pages are connected to that process. After that process exits, the user can start the lab from this one.
 */
import { ok, type Result } from '../../../member/base/errors/result.ts';
import type { LabFolder } from '../../lab/storage/lab-folder.ts';
import { attach, supervisorOf } from '../control/control-client.ts';
import type { OpenedHost } from '../open-host.ts';
import type { WireConnection, WireServer } from '../transport/wire-server.ts';

export interface LabGatewayOptions {
  /** Opens a lab's host in this process. */
  readonly open: (folder: LabFolder) => Promise<Result<OpenedHost, string>>;
  readonly onTrouble: (message: string) => void;
}

const lookEveryMs = 1_000;

export class LabGateway implements WireServer {
  private readonly options: LabGatewayOptions;
  private place: LabFolder;
  private opening: Promise<Result<OpenedHost, string>> | null = null;
  private opened: OpenedHost | null = null;
  /** One disconnect function for each page that is served by this process, rather than forwarded to another one. */
  private readonly ownPages = new Set<() => void>();
  private readonly timer: NodeJS.Timeout;

  constructor(folder: LabFolder, options: LabGatewayOptions) {
    this.place = folder;
    this.options = options;
    this.timer = setInterval(() => void this.followOther(), lookEveryMs);
  }

  /** Creates a `LabGateway` for a lab that this process has already opened. */
  static of(opened: OpenedHost, options: LabGatewayOptions): LabGateway {
    const gateway = new LabGateway(opened.lab.plan, options);
    gateway.opened = opened;
    gateway.opening = Promise.resolve(ok(opened));
    return gateway;
  }

  /** The lab's folder. It can change if the lab is given new options (`replan`) before its first start. */
  get folder(): LabFolder {
    return this.opened?.lab.plan ?? this.place;
  }

  /** The lab, if this process has opened it. */
  get own(): OpenedHost | null {
    return this.opened;
  }

  connect(send: (text: string) => void, hangUp: () => void): WireConnection {
    const early: string[] = [];
    let connection: WireConnection | null = null;
    let isOpen = true;
    const close = (): void => {
      isOpen = false;
      connection?.close();
    };
    const end = (): void => {
      if (!isOpen) return;
      close();
      hangUp();
    };
    void this.reach(send, end).then((reached) => {
      connection = reached;
      if (!isOpen) reached?.close();
      else if (reached === null || !early.every((text) => reached.receive(text))) end();
    });
    return {
      receive: (text) => (connection === null ? early.push(text) > 0 : connection.receive(text)),
      close,
    };
  }

  async openOwn(): Promise<Result<OpenedHost, string>> {
    this.opening ??= this.options.open(this.place);
    const own = await this.opening;
    if (own.ok) this.opened = own.value;
    else this.opening = null;
    return own;
  }

  /** Stops the lab if this process runs it. */
  async close(): Promise<void> {
    clearInterval(this.timer);
    const own = await this.opening;
    if (own?.ok === true) await own.value.host.close();
  }

  private async reach(send: (text: string) => void, end: () => void): Promise<WireConnection | null> {
    const other = await attach(this.folder.dir, send, end);
    if (other !== null) return other;
    const own = await this.openOwn();
    if (!own.ok) {
      this.options.onTrouble(own.error);
      return null;
    }
    const connection = own.value.wire.connect(send, end);
    this.ownPages.add(end);
    return {
      receive: (text) => connection.receive(text),
      close: () => {
        this.ownPages.delete(end);
        connection.close();
      },
    };
  }

  /**
   * If another process has started this lab in the meantime, disconnects the pages so that they reconnect to that
   * process.
   */
  private async followOther(): Promise<void> {
    const own = this.opened;
    if (own === null) return;
    const { dir, name } = own.lab.plan;
    const supervisor = await supervisorOf(dir);
    if (supervisor === null || supervisor === process.pid || this.opened !== own) return;
    // Discard the opened lab, because the other process may change the plan. The lab is reopened when needed.
    this.place = { dir, name };
    this.opening = null;
    this.opened = null;
    await own.host.close();
    for (const end of this.ownPages) end();
  }
}
