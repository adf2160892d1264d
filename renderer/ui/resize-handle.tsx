import { useRef, type ReactElement } from 'react';

interface ResizeHandleProps {
  readonly label: string;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly onChange: (height: number) => void;
}

const keySteps: Readonly<Record<string, number>> = { ArrowUp: 24, ArrowDown: -24 };

/** The top edge of a pane, which must be positioned. Dragging it, or Up and Down, changes the pane's height. */
export function ResizeHandle({ label, value, min, max, onChange }: ResizeHandleProps): ReactElement {
  const start = useRef<number | null>(null);
  const change = (height: number): void => onChange(Math.round(Math.min(max, Math.max(min, height))));
  return (
    <div
      role="separator"
      aria-label={label}
      aria-orientation="horizontal"
      aria-valuenow={value}
      aria-valuemin={min}
      aria-valuemax={max}
      tabIndex={0}
      className="absolute inset-x-0 -top-1 z-10 flex h-2.5 cursor-row-resize touch-none items-end justify-center"
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId);
        start.current = value + event.clientY;
      }}
      onPointerMove={({ clientY }) => start.current !== null && change(start.current - clientY)}
      onLostPointerCapture={() => (start.current = null)}
      onKeyDown={(event) => {
        const step = keySteps[event.key];
        if (step === undefined) return;
        event.preventDefault();
        change(value + step);
      }}
    >
      <span className="h-[3px] w-7 rounded-full bg-line-3" />
    </div>
  );
}
