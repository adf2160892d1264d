/** Keeps a tunnel open. After a failure, it retries with backoff, unless only the user can fix the problem. */
import { err, type Result } from '../../../member/base/errors/result.ts';
import type { TunnelSettings } from '../../contract/connections.ts';
import { needsUser, type SshFailure } from './ssh-failure.ts';
import { SshTunnel, type Entrance } from './ssh-tunnel.ts';

const firstRetryMs = 2_000;
const lastRetryMs = 60_000;

export class TunnelKeeper {
  /** Why the tunnel is closed. Null while it is open or being opened for the first time. */
  failure: SshFailure | null = null;
  private readonly settings: TunnelSettings;
  private readonly password: string | null;
  private readonly onChange: () => void;
  private opening: Promise<Result<SshTunnel, SshFailure>>;
  /** True while no ssh process is running. */
  private isDown = false;
  private failures = 0;
  private timer: NodeJS.Timeout | null = null;
  private isClosed = false;

  /** `onChange` is called when the tunnel opens or closes. */
  constructor(settings: TunnelSettings, password: string | null, onChange: () => void) {
    this.settings = settings;
    this.password = password;
    this.onChange = onChange;
    this.opening = this.open();
  }

  /** The local socket that leads to a server. It waits while the tunnel is being opened. */
  async entranceTo(url: string): Promise<Result<Entrance, SshFailure>> {
    const { hostname, port, protocol } = new URL(url);
    const tunnel = await this.opening;
    if (!tunnel.ok) return tunnel;

    const host = hostname.replace(/^\[|\]$/g, '');
    const defaultPort = protocol === 'https:' ? 443 : 80;
    return tunnel.value.entranceTo(host, Number(port) || defaultPort);
  }

  /** Opens the tunnel now, unless it is open or being opened. */
  reopen(): void {
    if (!this.isDown || this.isClosed) return;
    if (this.timer !== null) clearTimeout(this.timer);
    this.isDown = false;
    this.opening = this.open();
  }

  close(): void {
    this.isClosed = true;
    if (this.timer !== null) clearTimeout(this.timer);
    void this.opening.then((tunnel) => {
      if (tunnel.ok) tunnel.value.close();
    });
  }

  private async open(): Promise<Result<SshTunnel, SshFailure>> {
    const opened = await SshTunnel.open(this.settings, this.password);
    if (!opened.ok) {
      this.handleFailure(opened.error, !needsUser(opened.error));
      return opened;
    }

    this.failures = 0;
    if (this.failure !== null) {
      this.failure = null;
      // Notify only after this function has returned the tunnel, because the listener may start using it right away.
      setImmediate(this.onChange);
    }

    void opened.value.ended.then((failure) => this.handleFailure(failure, true));
    return opened;
  }

  private handleFailure(failure: SshFailure, retries: boolean): void {
    if (this.isClosed) return;

    this.failure = failure;
    this.opening = Promise.resolve(err(failure));
    this.isDown = true;

    const waitMs = Math.min(lastRetryMs, firstRetryMs * 2 ** this.failures);
    this.failures += 1;
    if (retries) this.timer = setTimeout(() => this.reopen(), waitMs);

    this.onChange();
  }
}
