/** The only place where the page reads the wall clock, so that tests and screenshots can freeze it. */
let read = (): number => Date.now();

export function wallNow(): number {
  return read();
}

/** Replaces the clock. Returns a function that restores it. */
export function holdClock(replacement: () => number): () => void {
  const before = read;
  read = replacement;
  return () => {
    read = before;
  };
}

/** Splits a timestamp into hours, minutes and seconds, for chart axes. */
let face = (at: number): readonly number[] => {
  const date = new Date(at);
  return [date.getHours(), date.getMinutes(), date.getSeconds()];
};

export function clockFace(at: number): readonly number[] {
  return face(at);
}

/** Replaces the function that splits timestamps for chart axes, so that charts use the user's chosen time zone. */
export function setClockFace(chosen: typeof face): void {
  face = chosen;
}
