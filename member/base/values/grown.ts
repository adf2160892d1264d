type TypedArray = Float64Array | Int32Array | Uint32Array | Uint8Array;

/** Returns a longer copy of the array. The new elements are set to `filler`. */
export function grown<A extends TypedArray>(values: A, length: number, filler = 0): A {
  const longer = new (values.constructor as new (length: number) => A)(length);
  if (filler !== 0) longer.fill(filler, values.length);
  longer.set(values);
  return longer;
}
