/** `/service-tests`: tests a configured service (http-api.md#storage-and-service-tests). */
import { serviceTestsPath, basePath } from '../../api/paths.ts';
import type { serviceTestList, serviceTestResult } from '../../api/routes/config.ts';
import type { Sent } from '../../api/routes/route.ts';
import { compileGlob } from '../../base/go/glob.ts';
import { ownOf } from '../../base/values/own-members.ts';
import { isWireObject } from '../../base/values/wire-value.ts';
import { parseLenientJson } from '../../io/documents/lenient-json.ts';
import {
  serviceTestOptions,
  wrongTestOption,
  type TestDefaults,
} from '../../services/service-tests/service-test-options.ts';
import type { ServiceTestApi } from '../../services/service-tests/service-tests.ts';
import { compact, failure, type Exchange, type PlainReply } from '../exchange.ts';
import { readText } from '../json-body.ts';
import type { Route } from '../router.ts';
import { type Linked, selfLink } from './task-view.ts';

const testsPath = basePath + serviceTestsPath;

export function serviceTestRoutes(api: ServiceTestApi): readonly Route[] {
  return [
    { method: 'GET', pattern: testsPath, handle: (exchange) => list(exchange, api) },
    {
      method: 'GET',
      pattern: `${testsPath}/`,
      handle: (exchange) => named(exchange, api, (name, options) => compact(serviceJson(name, options))),
    },
    {
      method: 'POST',
      pattern: `${testsPath}/`,
      handle: (exchange) => named(exchange, api, (name, options) => run(exchange, name, options, api)),
    },
  ];
}

function list(exchange: Exchange, api: ServiceTestApi): PlainReply {
  const pattern = compileGlob(exchange.query.get('pattern'));
  if (!pattern.ok) return failure(400, `bad pattern: ${pattern.error}`);
  const services = Object.entries(serviceTestOptions(api.config()))
    .filter(([name]) => pattern.value(name))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, options]) => serviceJson(name, options));
  return compact({ link: selfLink(testsPath), services: services.length === 0 ? null : services } satisfies Linked<
    Sent<typeof serviceTestList>
  >);
}

async function named(
  exchange: Exchange,
  api: ServiceTestApi,
  answer: (name: string, options: TestDefaults) => PlainReply | Promise<PlainReply>,
): Promise<PlainReply> {
  const name = exchange.path.slice(testsPath.length + 1).replace(/\/$/, '');
  if (name === '') return failure(400, 'must provide service name');
  const options = ownOf(serviceTestOptions(api.config()), name);
  return options === undefined ? failure(404, `service ${JSON.stringify(name)} not found`) : answer(name, options);
}

async function run(exchange: Exchange, name: string, defaults: TestDefaults, api: ServiceTestApi): Promise<PlainReply> {
  const text = await readText(exchange);
  if (text.trim() === '') return failure(400, 'failed to decode JSON body: EOF');
  const body = parseLenientJson(text);
  if (!body.ok) return failure(400, `failed to decode JSON body: ${body.error}`);
  // Kapacitor 1.5.4's client sends null to request the defaults.
  const given = body.value ?? {};
  if (!isWireObject(given)) return failure(400, 'failed to decode JSON body: expected an object');
  const wrong = wrongTestOption(defaults, given);
  if (wrong !== null) return failure(400, `failed to decode JSON body: ${wrong}`);
  const chosen = Object.entries(given).filter(([, value]) => value !== null);
  const error = await api.run(name, { ...defaults, ...Object.fromEntries(chosen) });
  return compact({ success: error === null, message: error ?? '' } satisfies Sent<typeof serviceTestResult>);
}

function serviceJson(name: string, options: TestDefaults) {
  return { link: selfLink(`${testsPath}/${name}`), name, options };
}
