import { useEffect, useState } from 'react';
import type { z } from 'zod';
import { parseJson } from '../../json';

const NAMES = ['seen-steps', 'chapter-start'] as const;

/** State that survives a reload of this browser tab. */
export function useRemembered<T>(
  name: (typeof NAMES)[number],
  schema: z.ZodType<T>,
  initial: T,
): [T, (value: T) => void] {
  const [value, setValue] = useState(() => schema.catch(initial).parse(parseJson(sessionStorage.getItem(name) ?? '')));
  useEffect(() => sessionStorage.setItem(name, JSON.stringify(value)), [name, value]);
  return [value, setValue];
}

export function forgetRemembered(): void {
  for (const name of NAMES) sessionStorage.removeItem(name);
}
