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
  const texts = new Numbered(['']);
  const frames = new Numbered<string>();
  const locations: Frame[] = [];
  const locationOf = (frame: Frame): number => {
    const id = frames.of(`${frame.name}\n${frame.file}\n${frame.line}`) + 1;
    if (id > locations.length) locations.push(frame);
    return id;
  };
  const writer = new BinaryWriter();
  message(writer, 1, [texts.of(type), texts.of(unit)]);
  for (const { stack, value } of samples) {
    writer.tag(2, WireType.LengthDelimited).fork();
    for (const frame of stack) writer.tag(1, WireType.Varint).uint64(locationOf(frame));
    writer.tag(2, WireType.Varint).int64(Math.round(value)).join();
  }
  for (const [index, { name, file, line }] of locations.entries()) {
    const id = index + 1;
    writer.tag(4, WireType.LengthDelimited).fork();
    writer.tag(1, WireType.Varint).uint64(id);
    message(writer, 4, [id, line]).join();
    message(writer, 5, [id, texts.of(name), texts.of(name), texts.of(file)]);
  }
  for (const text of texts.values) writer.tag(6, WireType.LengthDelimited).string(text);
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

/** Assigns each distinct value an index, starting at 0. */
class Numbered<T> {
  readonly values: T[];
  private readonly numbers: Map<T, number>;

  constructor(values: readonly T[] = []) {
    this.values = [...values];
    this.numbers = new Map(values.map((value, index) => [value, index]));
  }

  of(value: T): number {
    let number = this.numbers.get(value);
    if (number === undefined) {
      number = this.values.push(value) - 1;
      this.numbers.set(value, number);
    }
    return number;
  }
}
