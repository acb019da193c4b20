import type { ReactElement } from 'react';

export type Fact = string | false | undefined;

/** Short statements on one line. Missing ones are left out. */
export const Facts = ({ items }: { items: readonly Fact[] }): ReactElement => (
  <ul className="facts">{[...new Set(items)].map((item) => (item ? <li key={item}>{item}</li> : null))}</ul>
);
