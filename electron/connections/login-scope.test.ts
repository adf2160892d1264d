import { expect, it, onTestFinished } from 'vitest';
import { StateStore } from '../watch/state-store.ts';
import { aConnection } from '../contract/testing/states.ts';
import { fakeKapacitor } from '../deploy/testing/fake-kapacitor.ts';
import { connectionHost } from '../host/gateways/connection-gateway.ts';
import { readConnection } from './read-connection.ts';
import { RemoteCluster } from './remote-cluster.ts';

it('sends a login only to the address that it was given for', async () => {
  const [open, guarded] = await Promise.all([fakeKapacitor(), fakeKapacitor()]);
  const urls = [open.url, guarded.url];
  const settings = aConnection({ urls, login: 'password', user: 'ops', loginUrls: [guarded.url] });
  const secrets = { password: 'pw' };
  const store = new StateStore(connectionHost(settings));
  const cluster = new RemoteCluster({ settings, secrets, store, onNoticed: () => undefined });
  onTestFinished(async () => {
    cluster.close();
    await Promise.all([open.close(), guarded.close()]);
  });
  await cluster.probeNow();
  await readConnection(settings, secrets);
  expect(new Set(open.asked.map(({ credentials }) => credentials))).toEqual(new Set(['']));
  expect(guarded.asked.map(({ credentials }) => credentials)).toContain(`Basic ${btoa('ops:pw')}`);
});
