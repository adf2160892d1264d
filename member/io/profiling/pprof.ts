/**
 * Writes profiles in the same format as Kapacitor 1.5.4, so that `go tool pprof` and profile collectors can read them.
 */
import { BinaryWriter, WireType } from '@bufbuild/protobuf/wire';

export interface Frame {
  readonly name: string;
  readonly file: string;
  readonly line: number;
}

export interface Sample {
  /** The innermost call comes first. */
  readonly stack: readonly Frame[];
  readonly value: number;
}

export interface Profile {
  readonly type: string;
  readonly unit: string;
  readonly samples: readonly Sample[];
  readonly durationMs: number;
}

/** Encodes the `Profile` message from profile.proto. */
export function encodePprof({ type, unit, samples, durationMs }: Profile): Uint8Array {
  const texts = new Map([['', 0]]);
  const indexOf = (text: string): number => {
    if (!texts.has(text)) texts.set(text, texts.size);
    return texts.get(text) ?? 0;
  };
  const locations = new Map<string, Frame & { readonly id: number }>();
  const locationOf = (frame: Frame): number => {
    const key = `${frame.name}\n${frame.file}\n${frame.line}`;
    const location = locations.get(key) ?? { ...frame, id: locations.size + 1 };
    locations.set(key, location);
    return location.id;
  };
  const writer = new BinaryWriter();
  message(writer, 1, [indexOf(type), indexOf(unit)]);
  for (const { stack, value } of samples) {
    writer.tag(2, WireType.LengthDelimited).fork();
    for (const frame of stack) writer.tag(1, WireType.Varint).uint64(locationOf(frame));
    writer.tag(2, WireType.Varint).int64(Math.round(value)).join();
  }
  for (const { id, name, file, line } of locations.values()) {
    writer.tag(4, WireType.LengthDelimited).fork();
    writer.tag(1, WireType.Varint).uint64(id);
    message(writer, 4, [id, line]).join();
    message(writer, 5, [id, indexOf(name), indexOf(name), indexOf(file)]);
  }
  for (const text of texts.keys()) writer.tag(6, WireType.LengthDelimited).string(text);
  return writer
    .tag(10, WireType.Varint)
    .int64(Math.round(durationMs * 1e6))
    .finish();
}

/** Writes a nested message in which field 1 is `numbers[0]`, field 2 is `numbers[1]`, and so on. */
function message(writer: BinaryWriter, field: number, numbers: readonly number[]): BinaryWriter {
  writer.tag(field, WireType.LengthDelimited).fork();
  for (const [index, number] of numbers.entries()) writer.tag(index + 1, WireType.Varint).int64(number);
  return writer.join();
}
