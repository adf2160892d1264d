/**
 * Starts the members that recordings are replayed against. They use the settings that Kapacitor 1.5.4 had when the
 * recordings were made.
 */
import { join } from 'node:path';
import { root } from '../fixtures/lab-process.ts';
import { startMember, type MemberProcess } from '../fixtures/member-process.ts';
import type { Servers } from './play/servers.ts';

const secret = 'conformance-secret';
const origins = 'allowed-origins = ["*"]';
const logging = '[logging]\nlevel = "ERROR"';
/** On a busy machine, a handler would otherwise catch up with several IDs at once, and change their order. */
const inTurn = '[alert]\nhandler-concurrency = { post = 1 }';
const withoutInflux = `${logging}\n[[influxdb]]\nname = "default"\nenabled = false`;

export class OwnServers {
  readonly #influx: string | null;
  readonly #members: MemberProcess[] = [];
  #guarded: MemberProcess | undefined;

  constructor(influx: string | null) {
    this.#influx = influx;
  }

  /**
   * Starts two members. The first is connected to InfluxDB if `usesInflux` is true. The second requires credentials.
   */
  async start(usesInflux: boolean): Promise<Servers> {
    this.#guarded ??= await this.#startMember(
      `${withoutInflux}\n[auth]\naccept-any-user = true`,
      `auth-enabled = true\nshared-secret = "${secret}"`,
    );
    const influx = `[[influxdb]]\nname = "default"\ndefault = true\nurls = ["${this.#influx}"]\ndisable-subscriptions = true`;
    const member = await this.#startMember(
      `${inTurn}\n${usesInflux && this.#influx !== null ? `${logging}\n${influx}` : withoutInflux}`,
    );
    return {
      url: member.api,
      influx: this.#influx,
      auth: { url: this.#guarded.api, secret },
      kapacitor: [process.execPath, join(root, 'dist/member/kapacitor.js')],
      kapacitord: [process.execPath, join(root, 'dist/member/kapacitord.js')],
    };
  }

  async #startMember(toml: string, http = ''): Promise<MemberProcess> {
    const member = await startMember({ toml, http: `${origins}\n${http}` });
    this.#members.push(member);
    return member;
  }

  async stop(): Promise<void> {
    await Promise.all(this.#members.map((member) => member.stop()));
  }
}
