/** Chooses the database that the ready-made rules read. `data_silent` pages if that gets no data, so it is no guess. */
import { parsePlace, type Place } from '../../../member/base/dbrp-statement.ts';
import { fewNames } from '../../../member/base/few-names.ts';
import { err, ok, type Result } from '../../../member/base/result.ts';
import { surveyInflux, type InfluxOptions, type InfluxPlace } from './influx-survey.ts';
import { answerTo, type Interview } from './interview.ts';

export interface DatabaseWish {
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
  const survey = influx === undefined ? ok({ places: [] }) : await surveyInflux(influx);
  if (!survey.ok) return survey;

  if ('warning' in survey.value) interview.warn(survey.value.warning);
  const places = 'places' in survey.value ? survey.value.places : null;

  if (influx === undefined || influx['disable-subscriptions']) {
    interview.warn(
      'there is no rule data_silent, because the members subscribe to no InfluxDB. Point your writers at every member',
    );
    return ok(null);
  }
  if (!hasSendingDeadman) return chooseAmong(places, wish, interview);

  // A rule that counts all points of a database gets no fewer than any of the user's tasks on that database.
  const [only, other] = places ?? [];
  const certain = given ?? (other === undefined ? only : undefined);
  if (certain === undefined) {
    interview.warn(
      'there is no rule data_silent, which the global [deadman] might report as dead. To get it, start again with --dbrp and what your stream tasks read',
    );
    return ok(null);
  }

  const chosen = await chooseAmong(places, { ...wish, given: certain }, interview);
  return chosen.ok ? ok({ ...chosen.value, hasTelegraf: false }) : chosen;
}

/** `places` is null if InfluxDB has not listed them. */
async function chooseAmong(
  places: readonly InfluxPlace[] | null,
  { given, isMigration }: DatabaseWish,
  interview: Interview,
): Promise<Result<InfluxPlace, string>> {
  const wanted = given ?? usualPlace;
  if (places === null) {
    if (given === undefined)
      interview.warn(`the rules read ${placeName(wanted)}. For another database, start again with --dbrp`);
    return ok({ ...wanted, hasTelegraf: !isMigration });
  }

  const known = findPlace(places, wanted);
  if (known?.hasTelegraf === true) return ok(known);

  if (given === undefined) {
    const [telegrafs, other] = places.filter(({ hasTelegraf }) => hasTelegraf);
    if (telegrafs !== undefined && other === undefined) return ok(telegrafs);
    if (interview.ask !== null && places.length > 0) return askForPlace(places, interview);
  }

  if (!isMigration) {
    interview.warn(
      `${placeName(wanted)} has no recent data from Telegraf. Start Telegraf before the members, or data_silent will page`,
    );
    return ok({ ...wanted, hasTelegraf: false });
  }
  if (given !== undefined && known !== undefined) return ok(known);

  return err(
    `name a database that always gets data with --dbrp, so that you are paged if it stops; ${choicesText(places)}`,
  );
}

function askForPlace(places: readonly InfluxPlace[], interview: Interview): Promise<Result<InfluxPlace, string>> {
  const parse = (text: string): Result<InfluxPlace, string> => {
    const name = text.trim();
    const place = parsePlace(name);
    const chosen = places.find(({ db }) => db === name) ?? (place && findPlace(places, place));
    return chosen === undefined ? err(`must be a database; ${choicesText(places)}`) : ok(chosen);
  };

  interview.warn(`${placeName(usualPlace)} has no recent data from Telegraf; ${choicesText(places)}`);
  return answerTo({ prompt: 'Database to watch', parse }, interview);
}

function findPlace(places: readonly InfluxPlace[], { db, rp }: Place): InfluxPlace | undefined {
  return places.find((place) => place.db === db && place.rp === rp);
}

function choicesText(places: readonly Place[]): string {
  return `InfluxDB has ${places.length === 0 ? 'none yet' : fewNames(places.map(placeName), 10)}`;
}

function placeName({ db, rp }: Place): string {
  return db.includes('.') ? `"${db}".${rp}` : `${db}.${rp}`;
}
