/** What `setup` reads from InfluxDB: whether the login suffices for the members, and where Telegraf writes. */
import { Agent } from 'node:https';
import type { Place } from '../../../../member/base/rules/dbrp-statement.ts';
import { quoteName } from '../../../../member/base/influx/influx-schema.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';
import type { MemberConfig } from '../../../../member/config/config.ts';
import { loginHeaders } from '../../../connections/access.ts';
import { httpCall, type Access } from '../../../watch/http-call.ts';
import { askInflux, withoutLogin, type AskInflux } from '../../../watch/subscriptions.ts';

export type InfluxOptions = MemberConfig['influxdb'][number];

export interface InfluxPlace extends Place {
  /** Whether it has recent points of `system`, which a Telegraf sends by default. */
  readonly hasTelegraf: boolean;
}

export interface InfluxPlaces {
  /** The places to which the members will subscribe. Each database's default retention policy comes first. */
  readonly places: readonly InfluxPlace[];
  /** The places that InfluxDB has too, but that the options for subscriptions leave out. */
  readonly excluded: readonly Place[];
}

export type InfluxSurvey =
  | (InfluxPlaces & {
      /** The `host:port` of each subscriber that gets its points over HTTPS. */
      readonly httpsSubscribers: readonly string[];
    })
  /** Why the places are unknown. */
  | { readonly warning: string };

export const nothingSubscribed: InfluxSurvey = { places: [], excluded: [], httpsSubscribers: [] };

/** Fails only if InfluxDB refuses the login. This computer may well be unable to reach what the servers reach. */
export async function surveyInflux(influx: InfluxOptions): Promise<Result<InfluxSurvey, string>> {
  const [url = ''] = influx.urls;
  const shown = `InfluxDB at ${withoutLogin(url)}`;
  if (influx['http-shared-secret'])
    return ok({ warning: `the login for ${shown} was not checked, because it is signed` });

  const access = accessFor(url, influx);
  const statement = influx['disable-subscriptions'] ? 'SHOW DATABASES' : 'SHOW SUBSCRIPTIONS';
  const answer = await httpCall(`${url.replace(/\/$/, '')}/query?q=${encodeURIComponent(statement)}`, access);
  if (!answer.ok)
    return ok({
      warning: `this computer can't reach ${shown}, so its address and login were not checked: ${answer.error}`,
    });

  const cure = "give an admin's login, for example in INFLUX_USERNAME and INFLUX_PASSWORD";
  if (answer.value.status === 401) return err(`${shown} has refused the login; ${cure}`);
  if (answer.value.status === 403) return err(`${shown} does not let this user manage subscriptions; ${cure}`);
  if (influx['disable-subscriptions']) return ok(nothingSubscribed);

  const version = String(answer.value.headers['x-influxdb-version']);
  if (/^v?[2-9]\./.test(version))
    return ok({
      warning: `${shown} has no subscriptions, so let Telegraf write to the members; see guides/influxdb.md#let-telegraf-write-to-the-members in the manual`,
    });

  const ask: AskInflux = (query) => askInflux(url, query, access);
  const places = await fetchPlaces(influx, ask);
  if (!places.ok) return ok({ warning: `the databases of ${shown} are unknown: ${places.error}` });

  const subscribers = await fetchHttpsSubscribers(ask);
  if (!subscribers.ok) return ok({ warning: `the subscribers of ${shown} are unknown: ${subscribers.error}` });
  return ok({ ...places.value, httpsSubscribers: subscribers.value });
}

/** Returns no whole URL, because that may hold a login. */
async function fetchHttpsSubscribers(ask: AskInflux): Promise<Result<readonly string[], string>> {
  const listed = await ask('SHOW SUBSCRIPTIONS');
  if (!listed.ok) return listed;

  const destinations = listed.value.flatMap(({ columns, values }) =>
    values.flatMap((row) => [row[columns.indexOf('destinations')]].flat().map(String)),
  );
  const secure = destinations.filter((url) => url.startsWith('https://') && URL.canParse(url));
  return ok([...new Set(secure.map((url) => new URL(url).host))]);
}

function accessFor(url: string, influx: InfluxOptions): Access {
  const { username, password, token } = influx;
  const basic = loginHeaders({ login: username === '' ? 'none' : 'password', user: username }, { password });
  const headers = token === '' ? basic : { authorization: `Token ${token}` };

  const skipsVerify = influx['insecure-skip-verify'] && url.startsWith('https:');
  return skipsVerify ? { headers, agent: new Agent({ rejectUnauthorized: false }) } : { headers };
}

async function fetchPlaces(influx: InfluxOptions, ask: AskInflux): Promise<Result<InfluxPlaces, string>> {
  const databases = await ask('SHOW DATABASES');
  if (!databases.ok) return databases;

  const names = databases.value.flatMap(({ values }) => values.map(([name]) => String(name)));
  const places: InfluxPlace[] = [];
  const excluded: Place[] = [];
  for (const db of names.filter((name) => !isInternal(name))) {
    const policies = await fetchPolicies(db, ask);
    if (!policies.ok) return policies;

    for (const rp of policies.value) {
      if (!isSubscribed(influx, { db, rp })) {
        excluded.push({ db, rp });
        continue;
      }

      const source = `${quoteName(db)}.${quoteName(rp)}."system"`;
      const points = await ask(`SELECT * FROM ${source} WHERE time > now() - 10m LIMIT 1`);
      if (!points.ok) return points;
      places.push({ db, rp, hasTelegraf: points.value.length > 0 });
    }
  }
  return ok({ places, excluded });
}

/** A database's retention policies, with the default one first. */
async function fetchPolicies(db: string, ask: AskInflux): Promise<Result<readonly string[], string>> {
  const listed = await ask(`SHOW RETENTION POLICIES ON ${quoteName(db)}`);
  if (!listed.ok) return listed;

  const policies = listed.value.flatMap(({ columns, values }) =>
    values.map((row) => ({ name: String(row[0]), isDefault: row[columns.indexOf('default')] === true })),
  );
  return ok(policies.toSorted((a, b) => Number(b.isDefault) - Number(a.isDefault)).map(({ name }) => name));
}

/** Such a database holds the statistics of InfluxDB or of Kapacitor, and none of the user's data. */
export const isInternal = (db: string): boolean => db.startsWith('_');

function isSubscribed(influx: InfluxOptions, { db, rp }: Place): boolean {
  const isIn = (table: InfluxOptions['subscriptions']): boolean => [table[db]].flat().includes(rp);
  const takesAll = Object.keys(influx.subscriptions).length === 0;
  return !isIn(influx['excluded-subscriptions']) && (takesAll || isIn(influx.subscriptions));
}
