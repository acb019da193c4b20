import { useEffect, useState } from 'react';
import type { z } from 'zod';
import { parseJson } from '../../json';

const PREFIX = 'remembered:';

/** State that survives a reload of this browser tab. */
export function useRemembered<T>(name: string, schema: z.ZodType<T>, initial: T): [T, (value: T) => void] {
  const key = PREFIX + name;
  const [value, setValue] = useState(() => schema.catch(initial).parse(parseJson(sessionStorage.getItem(key) ?? '')));
  useEffect(() => sessionStorage.setItem(key, JSON.stringify(value)), [key, value]);
  return [value, setValue];
}

export function forgetRemembered(): void {
  for (const key of Object.keys(sessionStorage)) if (key.startsWith(PREFIX)) sessionStorage.removeItem(key);
}
