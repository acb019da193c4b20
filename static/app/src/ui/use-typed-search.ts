import { useQuery } from '@tanstack/react-query';
import { useEffect, useState } from 'react';

const TYPING_MS = 250;

/** Searches once the viewer stops typing, unless `text` is undefined. `found` always belongs to the current text. */
export function useTypedSearch<Found>(
  name: string,
  text: string | undefined,
  search: (text: string) => Promise<Found>,
): { found?: Found; isError: boolean } {
  const [searched, setSearched] = useState<string>();
  useEffect(() => {
    const timer = setTimeout(() => setSearched(text), TYPING_MS);
    return () => clearTimeout(timer);
  }, [text]);
  const { data, isError } = useQuery({
    queryKey: [name, searched],
    queryFn: () => search(searched ?? ''),
    enabled: searched !== undefined,
    staleTime: Number.POSITIVE_INFINITY,
    refetchInterval: false,
    retry: false,
  });
  return { found: searched === text ? data : undefined, isError };
}
