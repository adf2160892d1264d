/** `snmptrap`: sends an SNMP trap, version 2c. Receivers do not acknowledge traps, so a lost trap goes undetected. */
import { int, needed, secret, text } from '../../base/config/config-fields.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { goQuote } from '../../base/go/go-quote.ts';
import { utf8Length } from '../../base/bytes/utf8.ts';
import { alertService } from '../alert-service.ts';
import { listOf, recordOf, textOf, type JsonObject } from '../json-parts.ts';
import { withTemplates } from '../option-templates.ts';
import * as option from '../options.ts';
import type { TrapVariable } from '../ports.ts';
import * as script from '../script.ts';
import { textWithin } from '../shorten.ts';
import { serviceSection } from '../section-fields.ts';

interface TrapData {
  readonly oid: string;
  readonly type: string;
  readonly value: string;
}

export const snmptrap = alertService({
  kind: 'snmptrap',
  role: 'unknown',
  section: serviceSection({
    addr: text('The address that gets the traps, as host:port.', 'localhost:162', needed),
    community: secret('The SNMP community.', 'kapacitor'),
    retries: int('Has no effect here. Each trap is sent once.', 1),
  }),
  address: ['addr'],
  // A trap has no response to wait for.
  concurrency: 1,
  example: { addr: 'snmp.example.com:162' },
  options: {
    'trap-oid': option.text(),
    'data-list': option.list(option.group({ oid: option.text(), type: option.text(), value: option.text() })),
  },
  needs: [
    { what: 'address', setting: 'addr' },
    { what: 'trap OID', options: ['trap-oid'] },
  ],
  form: { title: 'SNMP trap', labels: { 'trap-oid': 'Trap OID', 'data-list': 'Data' } },
  script: {
    name: 'snmpTrap',
    goType: '*pipeline.SNMPTrapHandler',
    help: {
      snmpTrap: [
        'Sends an SNMP trap with this OID.',
        ".snmpTrap('1.3.6.1.2.1.1')\n    .data('1.3.6.1.2.1.1.7', 's', '{{ .Message }}')",
      ],
      trapOid: ['The trap OID.', ".trapOid('1.3.6.1.2.1.1')"],
      data: ['Adds a value: its OID, its type and the value.', ".data('1.3.6.1.2.1.1.7', 's', '{{ .Message }}')"],
    },
    create: script.withText('trap-oid'),
    properties: {
      trapOid: script.text('trap-oid'),
      data: script.call(['string', 'string', 'string'], ([oid = '', type = '', value = ''], options) => ({
        'data-list': [...listOf(options['data-list']), { oid, type, value }],
      })),
    },
    problem,
  },
  prepare: ({ 'trap-oid': oid, 'data-list': list }, { zone }) =>
    withTemplates({ data: list.map(({ value }) => value) }, zone, ({ data }, _event, { addr: address, community }) => {
      if (!isOid(oid)) return err(`invalid trap Oid ${goQuote(oid)}`);
      const values = withinOnePacket(data);
      const variables: TrapVariable[] = [];
      for (const [index, one] of list.entries()) {
        const variable = variableOf({ ...one, value: values[index] ?? '' });
        if (!variable.ok) return variable;
        variables.push(variable.value);
      }
      return ok({ port: 'snmp', server: { address, community }, message: { oid, variables } });
    }),
  testOptions: () => ({
    'trap-oid': '1.1.1.1',
    'data-list': [{ oid: '1.1.1.1.2', type: 's', value: 'test snmptrap message' }],
  }),
});

const types: ReadonlyMap<string, { readonly type: TrapVariable['type']; readonly range?: readonly [bigint, bigint] }> =
  new Map([
    ['c', { type: 'counter64', range: [0n, 2n ** 64n - 1n] }],
    ['i', { type: 'integer', range: [-(2n ** 31n), 2n ** 31n - 1n] }],
    ['n', { type: 'null' }],
    ['s', { type: 'text' }],
    ['t', { type: 'timeticks', range: [0n, 2n ** 32n - 1n] }],
  ]);

/**
 * Converts one item of trap data to an SNMP variable binding. Numbers that are too large are rejected, whereas
 * Kapacitor 1.5.4 discards their high bits.
 */
function variableOf({ oid, type, value }: TrapData): Result<TrapVariable, string> {
  const known = types.get(type);
  if (known === undefined) return err(`Snmptrap Datatype not known: ${type}`);
  if (!isOid(oid)) return err(`invalid data Oid ${goQuote(oid)}`);
  if (known.range === undefined) return ok({ oid, type: known.type, value });
  const [lowest, highest] = known.range;
  const number = /^[+-]?\d+$/.test(value) ? BigInt(value) : undefined;
  if (number === undefined || number < lowest || number > highest)
    return err(`the value of ${oid} must be a whole number from ${lowest} to ${highest}, not ${goQuote(value)}`);
  return ok({ oid, type: known.type, value: String(number) });
}

/** A trap is one UDP packet of at most 65,507 bytes, including its names. */
const mostValueBytes = 60_000;

function withinOnePacket(values: readonly string[]): readonly string[] {
  if (utf8Length(values.join('')) <= mostValueBytes) return values;
  return values.map((value) => textWithin(value, Math.floor(mostValueBytes / values.length)));
}

function isOid(text: string): boolean {
  return /^\.?[0-2](\.\d+)+$/.test(text);
}

/**
 * Validates the trap options when a script is defined, as 1.5.4 does. A topic handler's options are not validated until
 * it sends a trap.
 */
function problem(options: JsonObject): string | undefined {
  const oid = textOf(options['trap-oid']);
  if (oid === '') return 'invalid SNMP trap "": you must supply a trap Oid';
  const bad = listOf(options['data-list'])
    .map(recordOf)
    .find((data) => !types.has(textOf(data['type'])));
  if (bad === undefined) return undefined;
  return `invalid SNMP trap "${oid}": unsupported data type "${textOf(bad['type'])}" for data entry "${textOf(bad['oid'])}"`;
}
