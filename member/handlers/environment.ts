import type { TimeZone } from '../base/time-zone.ts';

/** Everything that handlers get from the member. Replaced as a whole when the configuration changes. */
export interface HandlerEnvironment {
  /** The current configuration by section. Each handler reads its own section. */
  readonly config: Readonly<Record<string, unknown>>;
  readonly endpoints: readonly HttpPostEndpoint[];
  /** The address of this member's API, for links in messages. */
  readonly apiUrl: string;
  /**
   * Sent as `X-Kapacitor-Member` with posts, so that receivers know which member handled an event. Null omits the
   * header.
   */
  readonly memberId: string | null;
  /** The member's time zone, for local times in body templates. */
  readonly zone: TimeZone;
  /** Null means that all requests go to their targets. */
  readonly inbox: Inbox | null;
}

/** A lab's inbox, which receives requests in place of their real targets. */
export interface Inbox {
  readonly url: string;
  /**
   * Checks whether a host is the local machine. Requests to local programs bypass the inbox. If null, everything goes
   * to the inbox, regardless of kind or target.
   */
  readonly isHere: ((host: string) => boolean) | null;
}

/** One `[[httppost]]` endpoint with its template files loaded. */
export interface HttpPostEndpoint {
  readonly endpoint: string;
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Used only when both the username and the password are set. */
  readonly username: string;
  readonly password: string;
  /** The text of `alert-template`, or of the file that it names. Empty if there is none. */
  readonly alertTemplate: string;
  /** Whether the template comes from a file. In 1.5.4, template files can't use the `json` function. */
  readonly isTemplateFile: boolean;
}
