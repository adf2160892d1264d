/** Chooses the database that the ready-made rules read. `data_silent` pages if that gets no data, so it is no guess. */
import { join } from 'node:path';
import { parsePlace, type Place } from '../../../../member/base/rules/dbrp-statement.ts';
import { fewNames } from '../../../../member/base/text/few-names.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import {
  nothingSubscribed,
  surveyInflux,
  type InfluxOptions,
  type InfluxPlace,
  type InfluxPlaces,
} from './influx-survey.ts';
import { answerTo, type Interview } from './interview.ts';
import { hostOf } from './server-names.ts';

export interface DatabaseWish {
  /** The name of the cluster's folder. */
  readonly name: string;
  readonly servers: readonly string[];
  /** The members' default InfluxDB, if they have one. */
  readonly influx: InfluxOptions | undefined;
  /** The value of `--dbrp`. */
  readonly given: Place | undefined;
  readonly isMigration: boolean;
  /** True if a global deadman sends to a global service. It then reports every rule that gets few points. */
  readonly hasSendingDeadman: boolean;
}

const usualPlace = { db: 'telegraf', rp: 'autogen' };

/** Also checks InfluxDB's login. Null, after a warning, if no rule can run without false alerts. */
export async function chooseDatabase(
  wish: DatabaseWish,
  interview: Interview,
): Promise<Result<InfluxPlace | null, string>> {
  const { influx, given, hasSendingDeadman } = wish;
  const survey = influx === undefined ? ok(nothingSubscribed) : await surveyInflux(influx);
  if (!survey.ok) return survey;

  if ('warning' in survey.value) interview.warn(survey.value.warning);
  else warnOfSubscribers(survey.value.httpsSubscribers, wish, interview);
  const listed = 'places' in survey.value ? survey.value : null;

  if (influx === undefined || influx['disable-subscriptions']) {
    const lack =
      given === undefined ? 'there is no rule data_silent' : '--dbrp has no effect, and there is no rule data_silent';
    interview.warn(`${lack}, because the members subscribe to no InfluxDB. Point your writers at every member`);
    return ok(null);
  }
  if (!hasSendingDeadman) return chooseAmong(listed, wish, interview);

  // A rule that counts all points of a database gets no fewer than any of the user's tasks on that database.
  const [only, other] = listed?.places ?? [];
  const certain = given ?? (other === undefined ? only : undefined);
  if (certain === undefined) {
    interview.warn(
      `there is no rule data_silent, which the global [deadman] might report as dead. To get it, ${startAgain(wish)} and the DB.RP that your stream tasks read`,
    );
    return ok(null);
  }

  const chosen = await chooseAmong(listed, { ...wish, given: certain }, interview);
  return chosen.ok ? ok({ ...chosen.value, hasTelegraf: false }) : chosen;
}

const startAgain = ({ name }: DatabaseWish): string =>
  `delete the folder ${join(name, 'server')} before you install it, and repeat this command with --dbrp`;

/** The next step makes InfluxDB trust the members. Done the obvious way, it then trusts nobody else. */
function warnOfSubscribers(subscribers: readonly string[], { servers }: DatabaseWish, interview: Interview): void {
  const others = subscribers.filter((address) => !servers.includes(hostOf(address)));
  if (others.length === 0) return;

  interview.warn(
    `InfluxDB already sends points over HTTPS to ${fewNames(others)}. ` +
      `Its option ca-certs replaces the system's authorities, so ca.pem alone would stop those points. ` +
      'Keep the present authorities in that file, as guides/operating.md#2-let-influxdb-trust-the-members in the manual shows',
  );
}

/** `listed` is null if InfluxDB has not listed its databases. */
async function chooseAmong(
  listed: InfluxPlaces | null,
  wish: DatabaseWish,
  interview: Interview,
): Promise<Result<InfluxPlace, string>> {
  const { given, isMigration } = wish;
  const wanted = given ?? usualPlace;
  if (listed === null) {
    if (given === undefined)
      interview.warn(`the rules read ${placeName(wanted)}. For another database, ${startAgain(wish)} DB.RP`);
    return ok({ ...wanted, hasTelegraf: !isMigration });
  }

  const { places } = listed;
  const known = findPlace(places, wanted);
  if (known?.hasTelegraf === true) return ok(known);

  if (given === undefined) {
    const [telegrafs, other] = places.filter(({ hasTelegraf }) => hasTelegraf);
    if (telegrafs !== undefined && other === undefined) return ok(telegrafs);
    if (interview.ask !== null && places.length > 0) return askForPlace(listed, interview);
  }

  if (!isMigration) {
    interview.warn(
      `${placeName(wanted)} has no recent data from Telegraf. Start Telegraf before the members, or data_silent will page`,
    );
    return ok({ ...wanted, hasTelegraf: false });
  }
  if (given !== undefined && known !== undefined) return ok(known);

  const isExcluded = listed.excluded.some((place) => placeName(place) === placeName(wanted));
  const cause = isExcluded ? "is not among the file's subscriptions" : 'is not in InfluxDB';
  const lead = given === undefined ? '' : `${placeName(given)} ${cause}; `;
  return err(
    `${lead}name a database that always gets data with --dbrp, so that you are paged if it stops; ${choicesText(listed)}`,
  );
}

function askForPlace(listed: InfluxPlaces, interview: Interview): Promise<Result<InfluxPlace, string>> {
  const { places } = listed;
  const parse = (text: string): Result<InfluxPlace, string> => {
    const name = text.trim();
    const place = parsePlace(name);
    const chosen = places.find(({ db }) => db === name) ?? (place && findPlace(places, place));
    return chosen === undefined ? err(`must be a database; ${choicesText(listed)}`) : ok(chosen);
  };

  interview.warn(`${placeName(usualPlace)} has no recent data from Telegraf; ${choicesText(listed)}`);
  return answerTo({ prompt: 'Database to watch', parse }, interview);
}

function findPlace(places: readonly InfluxPlace[], { db, rp }: Place): InfluxPlace | undefined {
  return places.find((place) => place.db === db && place.rp === rp);
}

function choicesText({ places, excluded }: InfluxPlaces): string {
  const named = (some: readonly Place[]): string => fewNames(some.map(placeName), 10);
  if (excluded.length === 0) return `InfluxDB has ${places.length === 0 ? 'none yet' : named(places)}`;
  if (places.length > 0) return `the members will subscribe to ${named(places)}`;

  return (
    `InfluxDB has ${named(excluded)}, but subscriptions or excluded-subscriptions in the file's [[influxdb]] ` +
    'leaves all of them out. Correct that in a copy of the file'
  );
}

export function placeName({ db, rp }: Place): string {
  return db.includes('.') ? `"${db}".${rp}` : `${db}.${rp}`;
}
