/** Declares the parts of net-snmp that are used, because the package has no types of its own. */
declare module 'net-snmp' {
  export const Version2c: number;
  export const ObjectType: {
    readonly Integer: number;
    readonly OctetString: number;
    readonly Null: number;
    readonly TimeTicks: number;
    readonly Counter64: number;
  };
  export interface Varbind {
    readonly oid: string;
    readonly type: number;
    readonly value: string | number | Uint8Array | null;
  }
  export interface Session {
    trap(
      oid: string,
      varbinds: readonly Varbind[],
      options: { readonly upTime: number },
      done: (error: Error | null) => void,
    ): void;
    close(): void;
  }
  export function createSession(
    target: string,
    community: string,
    options: { readonly version: number; readonly trapPort: number; readonly transport: 'udp4' | 'udp6' },
  ): Session;
}
