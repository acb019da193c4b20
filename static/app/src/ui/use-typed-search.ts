import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';

const TYPING_MS = 250;

/** Results are kept for as long as the page is open, unless `staleMs` says otherwise. */
export type SearchTiming = { pauseMs?: number; staleMs?: number };

/** Searches once the viewer stops typing, unless `text` is undefined. `found` always belongs to the current text. */
export function useTypedSearch<Found>(
  name: string,
  text: string | undefined,
  search: (text: string) => Promise<Found>,
  { pauseMs = TYPING_MS, staleMs = Number.POSITIVE_INFINITY }: SearchTiming = {},
): { found?: Found; isError: boolean } {
  const [searched, setSearched] = useState<string>();
  useEffect(() => {
    const timer = setTimeout(() => setSearched(text), text === '' ? 0 : pauseMs);
    return () => clearTimeout(timer);
  }, [text, pauseMs]);
  const { data, isError } = useQuery({
    queryKey: [name, searched],
    queryFn: () => search(searched ?? ''),
    enabled: searched !== undefined,
    staleTime: staleMs,
    refetchInterval: false,
    retry: false,
  });
  return searched === text ? { found: data, isError } : { isError: false };
}
