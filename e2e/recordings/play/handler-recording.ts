/** What an alert handler sends to an external service. */
export interface HandlerRecording {
  readonly note: string;
  readonly kind: string;
  /** The service's name in the configuration and in service tests, if it differs from the handler's. */
  readonly service?: string;
  /** Configuration changes that the test needs. They are reverted afterwards. */
  readonly config?: readonly ConfigChange[];
  /**
   * How the handler is invoked. `topic`: as a topic handler with `options`. `inline`: through `properties` on the alert
   * node. `test`: as a service test with `options`.
   */
  readonly via: 'topic' | 'inline' | 'test';
  readonly options?: unknown;
  readonly properties?: readonly string[];
  /** Replaces `usualTask`, the TICKscript that raises the alerts. The test appends `.topic(…)` and `properties`. */
  readonly task?: string;
  readonly points?: readonly string[];
  /** How the service responds. */
  readonly respond?: { readonly status?: number; readonly body?: string };
  /** The test ends once nothing has arrived for this long. Set this only if the default is too short. */
  readonly settleMs?: number;

  /** The response to a service test. */
  readonly answer?: { readonly status: number; readonly success?: unknown };
  /** The alerts as received by a `post` handler on the same topic. */
  readonly events?: readonly unknown[];
  /** What the service received, in order. */
  readonly requests?: readonly unknown[];
}

export interface ConfigChange {
  readonly section: string;
  readonly element?: string;
  readonly set?: Readonly<Record<string, unknown>>;
  readonly add?: unknown;
}

export const usualTask = `stream
    |from()
        .measurement('cpu')
        .groupBy('host')
    |alert()
        .id('{{ .Name }}.{{ index .Tags "host" }}')
        .message('{{ .ID }} is {{ .Level }}, v={{ index .Fields "v" }} & "more"')
        .details('<b>{{ .Message }}</b>')
        .info(lambda: "v" > 1)
        .warn(lambda: "v" > 2)
        .crit(lambda: "v" > 3)`;
