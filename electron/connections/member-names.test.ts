import { expect, it } from 'vitest';
import { nameFor } from './member-names.ts';

const namesOf = (...hosts: string[]) =>
  hosts.reduce<string[]>((taken, host) => [...taken, nameFor(`http://${host}:9092`, taken)], []);

it('ends each name in a number of its own', () => {
  expect(namesOf('kap-1.eu.example.com', 'kap-2.eu.example.com')).toEqual(['kap-1', 'kap-2']);
  expect(namesOf('127.0.2.1', '127.0.3.1', '127.0.4.2')).toEqual(['127.0.2.1', '127.0.3.1 #2', '127.0.4.2 #3']);
});

it('labels members on one host with a short number, not with their port or host name', () => {
  expect(nameFor('http://127.0.0.1:9093', ['127.0.0.1'])).toBe('127.0.0.1:9093 #2');
  expect(nameFor('http://localhost:9092', [])).toBe('localhost #1');
  expect(nameFor('http://localhost:9093', ['localhost #1'])).toBe('localhost:9093 #2');
});
