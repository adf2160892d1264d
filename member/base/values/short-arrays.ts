/**
 * Makes typed arrays that are often short, such as the columns of a window's batch. V8 gives each array of over 64 bytes
 * its own memory outside the heap, which costs more than filling it. So neighbours share a slab, as Node's buffers do.
 */
const mostOnHeap = 64;
const mostInSlab = 512;
/** One array that is kept holds its whole slab, so slabs are small. */
const slabBytes = 4_096;

let slab = new ArrayBuffer(slabBytes);
let used = 0;

const isShort = (bytes: number): boolean => bytes > mostOnHeap && bytes <= mostInSlab;

/** Returns the offset in `slab`, which it may replace. */
function reserve(bytes: number): number {
  if (used + bytes > slabBytes) [slab, used] = [new ArrayBuffer(slabBytes), 0];
  const offset = used;
  used += (bytes + 7) & ~7;
  return offset;
}

export function float64s(length: number): Float64Array {
  if (!isShort(8 * length)) return new Float64Array(length);
  const offset = reserve(8 * length);
  return new Float64Array(slab, offset, length);
}

export function int32s(length: number): Int32Array {
  if (!isShort(4 * length)) return new Int32Array(length);
  const offset = reserve(4 * length);
  return new Int32Array(slab, offset, length);
}

export function uint32s(length: number): Uint32Array {
  if (!isShort(4 * length)) return new Uint32Array(length);
  const offset = reserve(4 * length);
  return new Uint32Array(slab, offset, length);
}
