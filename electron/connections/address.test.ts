import { describe, expect, it } from 'vitest';
import { readAddress } from './address.ts';

describe('a pasted address', () => {
  it.each([
    ['http://localhost:9092', 'http://localhost:9092', null, null],
    ['https://kapacitor-1.eu.example.com:9092/', 'https://kapacitor-1.eu.example.com:9092', null, null],
    ['https://viewer:s3cret@host:9092', 'https://host:9092', 'viewer', 's3cret'],
    ['http://host:9092?u=admin&p=a%26b', 'http://host:9092', 'admin', 'a&b'],
    ['https://an%40user:p%3Aw@host:9092/prefix/', 'https://host:9092/prefix', 'an@user', 'p:w'],
    ['10.0.0.7:9092', 'http://10.0.0.7:9092', null, null],
    ['kapacitor-1', 'http://kapacitor-1:9092', null, null],
    ['https://host:443', 'https://host', null, null],
    ['https://kapacitor.example.com', 'https://kapacitor.example.com', null, null],
    ['http://proxy/kapacitor/', 'http://proxy/kapacitor', null, null],
    ['host:80', 'http://host', null, null],
    ['2001:db8::7', 'http://[2001:db8::7]:9092', null, null],
    ['[::1]:9092', 'http://[::1]:9092', null, null],
    ['KAPACITOR_URL="http://host:9092"', 'http://host:9092', null, null],
    ['http://host:9092/kapacitor/v1/ping', 'http://host:9092', null, null],
  ])('%s', (text, url, user, password) => {
    expect(readAddress(text)).toEqual({ ok: true, value: { url, user, password } });
  });

  it.each(['', '   ', 'ftp://host:9092', 'http://', 'two words', 'https://user:geheim@ho st'])(
    'refuses %j without repeating it',
    (text) => {
      const read = readAddress(text);
      expect(read.ok).toBe(false);
      expect(JSON.stringify(read)).not.toContain('geheim');
    },
  );
});
