import { expect, test } from 'vitest';
import { freshDraft, loginQuestion, withAddresses } from './draft.ts';

const at = (url: string, user: string | null = null, password: string | null = null) => ({ url, user, password });

test('an address suggests a name, and production if it says so', () => {
  const name = (url: string) => {
    const { settings } = withAddresses(freshDraft, [at(url)]).value;
    return [settings.name, settings.isProduction, settings.isReadOnly];
  };
  expect(name('https://kapacitor-1.prod-eu.example.com:9092')).toEqual(['prod-eu', true, true]);
  expect(name('http://kapacitor-1:9092')).toEqual(['kapacitor-1', false, true]);
  expect(name('http://[2001:db8::7]:9092')).toEqual(['ipv6 2001-db8-7', false, true]);
  expect(name('http://10.0.0.7:9092')).toEqual(['10.0.0.7', false, true]);
});

test('credentials in an address become the login, and leave the address', () => {
  const draft = withAddresses(freshDraft, [at('http://a:9092', 'viewer', 'hunter22'), at('http://b:9092')]).value;
  expect(draft.settings).toMatchObject({ login: 'password', user: 'viewer', urls: ['http://a:9092', 'http://b:9092'] });
  expect(draft.secrets).toEqual({ password: 'hunter22' });
  expect(JSON.stringify(draft.settings)).not.toContain('hunter22');
});

test('a login is only for the address that it was given for', () => {
  const { value } = withAddresses(freshDraft, [at('http://a:9092'), at('https://b:9092', 'ops', 'pw')]);
  expect(value.settings.loginUrls).toEqual(['https://b:9092']);
  expect(withAddresses(freshDraft, [at('http://a:9092', 'ops', 'one'), at('http://b:9092', 'ops', 'two')]).ok).toBe(
    false,
  );
});

test('a stored login does not go to an address that is added later', () => {
  const stored = withAddresses(freshDraft, [at('https://b:9092', 'ops', 'pw')]).value;
  expect(stored.settings).not.toHaveProperty('loginUrls');
  const { value } = withAddresses({ ...stored, secrets: {} }, [at('https://b:9092'), at('http://c:9092')]);
  expect(value.settings.loginUrls).toEqual(['https://b:9092']);
});

test('a corrected address gets the login only once it has been entered again', () => {
  const typed = withAddresses(freshDraft, [at('https://mistyped', 'ops', 'pw')]).value;
  expect(loginQuestion(freshDraft, typed)).toBeNull();

  const corrected = withAddresses(typed, [at('https://right')]).value;
  expect(corrected.settings).not.toHaveProperty('loginUrls');
  expect([corrected.settings.user, corrected.secrets.password]).toEqual(['ops', null]);
  expect(loginQuestion(typed, corrected)).toContain('Enter the password again');

  const added = withAddresses(typed, [at('https://mistyped'), at('https://right')]).value;
  expect(loginQuestion(typed, added)).toContain('Tick the new ones');
  expect(loginQuestion(typed, withAddresses(typed, [at('https://right', 'ops', 'pw')]).value)).toBeNull();
});
