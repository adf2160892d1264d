/** Sends SNMP traps, version 2c. The library is loaded when the first trap is sent. */
import type { DeliveryAnswer, TrapRequest, TrapVariable } from '../../handlers/ports.ts';
import { readAddress } from './address.ts';

/** The uptime that Kapacitor 1.5.4 sends in every trap, in hundredths of a second. */
const upTime = 1000;

/**
 * Rejects if the SNMP trap can't be sent. Traps are not acknowledged, so there is no way to know whether it arrived.
 */
export async function sendTrap({ server, message }: TrapRequest): Promise<DeliveryAnswer> {
  const address = readAddress(server.address);
  if (!address.ok) throw new Error(address.error);
  const { createSession, ObjectType, Version2c } = await import('net-snmp');
  const { host, port } = address.value;
  const transport = host.includes(':') ? 'udp6' : 'udp4';
  const session = createSession(host, server.community, { version: Version2c, trapPort: port, transport });
  const types: Readonly<Record<TrapVariable['type'], number>> = {
    counter64: ObjectType.Counter64,
    integer: ObjectType.Integer,
    null: ObjectType.Null,
    text: ObjectType.OctetString,
    timeticks: ObjectType.TimeTicks,
  };
  const variables = message.variables.map(({ oid, type, value }) => ({
    oid: oid.replace(/^\./, ''),
    type: types[type],
    value:
      type === 'null' ? null : type === 'text' ? value : type === 'counter64' ? bytesOf(BigInt(value)) : Number(value),
  }));
  try {
    await new Promise<void>((resolve, reject) => {
      session.trap(message.oid.replace(/^\./, ''), variables, { upTime }, (error) =>
        error === null ? resolve() : reject(error),
      );
    });
    return { refusal: null };
  } finally {
    session.close();
  }
}

/** The shortest encoding of a non-negative number, as SNMP requires. */
function bytesOf(number: bigint): Buffer {
  const digits = number.toString(16);
  const bytes = Buffer.from(digits.length % 2 === 0 ? digits : `0${digits}`, 'hex');
  return (bytes[0] ?? 0) > 0x7f ? Buffer.concat([Buffer.from([0]), bytes]) : bytes;
}
