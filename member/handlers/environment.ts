import type { TimeZone } from '../base/time/time-zone.ts';

/** Everything that the member provides to handlers. The whole object is replaced when the configuration changes. */
export interface HandlerEnvironment {
  /** The current configuration by section. Each handler reads its own section. */
  readonly config: Readonly<Record<string, unknown>>;
  readonly endpoints: readonly HttpPostEndpoint[];
  /** The address of this member's API, for links in messages. */
  readonly apiUrl: string;
  /** The address of the on-call page. Empty or missing while the page is off. */
  readonly pageUrl?: string;
  /**
   * Sent in the `X-Kapacitor-Member` header of POST requests, so that receivers can tell which member handled an event.
   * If null, the header is omitted.
   */
  readonly memberId: string | null;
  /** The member's time zone, for local times in body templates. */
  readonly zone: TimeZone;
  /** Topic handlers of these kinds send nothing. */
  readonly disabledKinds?: readonly string[];
  /** The inbox that intercepts requests. If null, all requests go to their real targets. */
  readonly inbox: Inbox | null;
}

/** A lab's inbox, which receives requests in place of their real targets. */
export interface Inbox {
  readonly url: string;
  /**
   * Checks whether a host is the local machine. Requests to such hosts go to their real target instead of the inbox. If
   * `isHere` is null, every request goes to the inbox, regardless of its kind or target.
   */
  readonly isHere: ((host: string) => boolean) | null;
}

/** One `[[httppost]]` endpoint with its template files loaded. */
export interface HttpPostEndpoint {
  readonly endpoint: string;
  /** A template. */
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Credentials for basic authentication. They are used only if both are set. */
  readonly username: string;
  readonly password: string;
  /** The value of `alert-template`, or the contents of the template file. Empty if there is no template. */
  readonly alertTemplate: string;
}
