import { expect, test } from 'vitest';
import { netstatPid } from './port-holder.ts';

test('on Windows, a port belongs to the program that listens on it, not to its clients', () => {
  const output = [
    '  Proto  Lokale Adresse    Remoteadresse     Status        PID',
    '  TCP    127.0.0.1:50001   127.0.0.1:9092    HERGESTELLT   11',
    '  TCP    127.0.0.1:9092    127.0.0.1:50002   WARTEND       0',
    '  TCP    [::]:9092         [::]:0            ABHÖREN       22',
    '  UDP    0.0.0.0:9090      *:*                             33',
  ].join('\r\n');
  const found = [
    netstatPid(output, { port: 9092, udp: false }),
    netstatPid(output, { port: 9090, udp: true }),
    netstatPid(output, { port: 9090, udp: false }),
  ];
  expect(found).toEqual(['22', '33', undefined]);
});
