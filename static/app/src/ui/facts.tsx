import type { ReactElement, ReactNode } from 'react';

export type Fact = string | false | undefined;

type Props = { items: readonly Fact[]; render?: (text: string) => ReactNode };

/** Shows short statements on one line, skipping empty ones. */
export const Facts = ({ items, render = String }: Props): ReactElement => (
  <ul className="facts">{[...new Set(items)].map((item) => (item ? <li key={item}>{render(item)}</li> : null))}</ul>
);
