/** A list's Filter button, and the chips that show which filters are active. */
import { Check, ListFilter, X } from 'lucide-react';
import { DropdownMenu } from 'radix-ui';
import type { ReactElement } from 'react';
import { Button } from './button.tsx';
import { classes } from './class-names.ts';
import { Icon } from './icon.tsx';
import { menuHeight, menuPanel, menuRow } from './menu.tsx';
import { useOverlayPlace } from './overlays.tsx';

/** One thing to filter, sort or group by. */
export interface Facet<V extends string | null = string | null> {
  readonly name: string;
  readonly value: V;
  /** With this value, the facet has no chip. Removing the chip restores it. */
  readonly defaultValue: V;
  /** `count` is the number of rows that the option leaves. */
  readonly options: readonly { readonly value: V; readonly name: string; readonly count?: number }[];
  onChange(value: V): void;
}

export function FilterButton({ facets }: { readonly facets: readonly Facet[] }): ReactElement {
  return (
    <DropdownMenu.Root modal={false}>
      <DropdownMenu.Trigger asChild>
        <Button look="ghost" icon={ListFilter}>
          Filter
        </Button>
      </DropdownMenu.Trigger>
      <DropdownMenu.Portal container={useOverlayPlace()}>
        <DropdownMenu.Content
          align="end"
          sideOffset={4}
          collisionPadding={8}
          loop
          className={classes(menuPanel, 'w-64')}
          style={{ maxHeight: menuHeight }}
        >
          {facets.map((facet) => (
            <FacetOptions key={facet.name} facet={facet} />
          ))}
        </DropdownMenu.Content>
      </DropdownMenu.Portal>
    </DropdownMenu.Root>
  );
}

function FacetOptions({ facet }: { readonly facet: Facet }): ReactElement {
  return (
    <DropdownMenu.RadioGroup
      aria-label={facet.name}
      value={JSON.stringify(facet.value)}
      className="border-line-2 not-first:mt-1 not-first:border-t not-first:pt-1"
    >
      <DropdownMenu.Label className="px-2 py-1 text-xs text-ink-3">{facet.name}</DropdownMenu.Label>
      {facet.options.map(({ value, name, count }) => (
        <DropdownMenu.RadioItem
          key={JSON.stringify(value)}
          value={JSON.stringify(value)}
          onSelect={() => facet.onChange(value)}
          className={classes(menuRow, 'data-[highlighted]:bg-press')}
        >
          <Icon of={Check} size={14} className={classes(value !== facet.value && 'invisible')} />
          <span className="truncate">{name}</span>{' '}
          <span className="num ml-auto text-xs text-ink-2">
            {count?.toLocaleString('en-US').replaceAll(',', '\u2009')}
          </span>
        </DropdownMenu.RadioItem>
      ))}
    </DropdownMenu.RadioGroup>
  );
}

/** A bar above the list. It is left out while no filter is active. */
export function FilterChips({ facets }: { readonly facets: readonly Facet[] }): ReactElement | null {
  const active = facets.filter(({ value, defaultValue }) => value !== defaultValue);
  if (active.length === 0) return null;

  return (
    <div
      role="group"
      aria-label="Active filters"
      className="flex shrink-0 flex-wrap gap-1.5 border-b border-line-1 py-1.5 pr-4 pl-5"
    >
      {active.map((facet) => (
        <FilterChip key={facet.name} facet={facet} />
      ))}
    </div>
  );
}

function FilterChip({ facet }: { readonly facet: Facet }): ReactElement {
  const option = facet.options.find(({ value }) => value === facet.value);
  const text = `${facet.name}: ${option?.name ?? facet.value}`;

  const remove = (): void => {
    facet.onChange(facet.defaultValue);
    // The chip disappears, so the keyboard goes on from the list's search field.
    document.querySelector<HTMLElement>('main [data-filter]')?.focus();
  };

  return (
    <button
      type="button"
      aria-label={`Remove ${text}`}
      onClick={remove}
      className="flex h-6 max-w-full items-center gap-1.5 rounded-sm bg-focus-soft px-2 text-xs font-medium hover:bg-press"
    >
      <span className="truncate">{text}</span>
      <Icon of={X} size={12} className="text-ink-2" />
    </button>
  );
}
