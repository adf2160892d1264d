/** The time zone in which a test runs. It notices whether a result may depend on the computer's. */
import { localZone, namedZone, type TimeZone } from '../../../member/base/time/time-zone.ts';

export class TestZone implements TimeZone {
  readonly #given: string | undefined;
  readonly #zone: TimeZone;
  #isUsed = false;

  /** Without a name, it is the computer's zone, as in a member. */
  constructor(given: string | undefined) {
    this.#given = given;
    this.#zone = given === undefined ? localZone() : namedZone(given);
  }

  readonly offset = (seconds: number): number => {
    this.#isUsed = true;
    return this.#zone.offset(seconds);
  };

  readonly name = (seconds: number): string => this.#zone.name(seconds);

  /** What a failure must say about the zone. */
  hints(): readonly string[] {
    if (!this.#isUsed || this.#given !== undefined) return [];
    const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
    return [
      `the result may depend on this computer's time zone, ${timeZone}. Give the test the members' one, as in zone: UTC`,
    ];
  }
}
