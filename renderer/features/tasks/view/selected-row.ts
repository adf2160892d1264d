/** Decides which group of a rule's view is selected. This module has no side effects. */
import type { Claim } from '../../../shared/rule-view/claims.ts';

interface Wish {
  /** The group that the user has clicked. */
  readonly key: string | undefined;
  readonly search: string;
  readonly isEdited: boolean;
}

/** `rows` are in the table's order. */
export function selectedRow(rows: readonly Claim[], { key, search, isEdited }: Wish): Claim | undefined {
  const clicked = rows.find((row) => row.key === key);
  if (clicked !== undefined) return clicked;
  if (isEdited || search !== '') return rows.find((row) => matchesSearch(row, search));

  return rows.find(({ level }) => level === undefined) ?? rows[0];
}

export function matchesSearch({ name, key }: Claim, search: string): boolean {
  return `${name} ${key}`.toLowerCase().includes(search.trim().toLowerCase());
}
