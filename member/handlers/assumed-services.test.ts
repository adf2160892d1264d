import { expect, test } from 'vitest';
import { emptyEvent } from '../alerts/model/event.ts';
import { utc } from '../base/time/time-zone.ts';
import { assumedEnvironment } from './assumed-services.ts';
import { configurationObstacle } from './check/cannot-send.ts';
import { handlerTraps } from './check/handler-traps.ts';
import { Preparation } from './handlers.ts';
import { handlerKinds } from './registry.ts';

const needed = {
  post: { endpoint: 'mine' },
  slack: { workspace: 'mine' },
  discord: { workspace: 'mine' },
  kafka: { cluster: 'mine', topic: 't' },
  mqtt: { 'broker-name': 'mine', topic: 't' },
  snmptrap: { 'trap-oid': '1.3.6.1' },
};

test.for(handlerKinds.filter(({ service }) => service !== undefined))(
  '$kind renders a request without a configuration',
  ({ kind }) => {
    const spec = { topic: 't', id: 'h', kind, options: { ...needed[kind], 'until-ok': true }, match: '' };
    const environment = assumedEnvironment(spec, utc);
    const event = {
      ...emptyEvent,
      id: 'a',
      name: 'cpu',
      level: 'CRITICAL',
      message: 'm',
      timeNs: 1_772_445_600_000_000_000n,
    };
    expect(new Preparation(environment).deliveryOf(spec, event)).toMatchObject({ ok: true, value: { request: {} } });
    expect(configurationObstacle(spec, environment)).toBeUndefined();
    expect(handlerTraps(spec).filter(({ rule }) => rule !== 'retired-service')).toEqual([]);
  },
);
