import { type ReactElement, useEffect } from 'react';
import { filterTexts as texts } from '../texts/filter';

type Searched = {
  /** What the viewer has typed and chosen. When it changes, even the same result is announced again. */
  search: unknown;
};

/** Lets the viewer finish typing, and a screen reader notice that the region was emptied. */
const QUIET_MS = 400;

/**
 * Tells screen readers what a search or filter found. The live region is in index.html, because they often skip one that
 * appears together with its text.
 */
export function SearchResult({ search, text }: Searched & { text: string }): ReactElement {
  return <Announcement key={JSON.stringify(search)} text={text} />;
}

type CountProps = Searched & { count: number; mayHaveMore?: boolean };

export const ResultCount = ({ search, count, mayHaveMore = false }: CountProps): ReactElement => (
  <SearchResult search={search} text={texts.results(count, mayHaveMore)} />
);

function Announcement({ text }: { text: string }): null {
  useEffect(() => {
    const region = document.getElementById('search-result');
    const timer = setTimeout(() => region?.replaceChildren(text), QUIET_MS);
    return () => {
      clearTimeout(timer);
      region?.replaceChildren();
    };
  }, [text]);
  return null;
}
