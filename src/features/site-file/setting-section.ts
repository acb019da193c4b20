import type * as z from 'zod/mini';
import { type Answer, answered } from '../../base/shared/answer';
import type { Administrator } from '../../base/shared/brand';
import { parseOrThrow } from '../../base/shared/parse';
import type { SiteItem } from './file-schema';
import { type Section, unwrapAnswer } from './section';

type Call = (caller: Administrator, payload: unknown) => Promise<Answer<unknown>>;

type Setting<T> = {
  kind: string;
  name: string;
  schema: z.ZodMiniType<T>;
  get: Call;
  save: Call;
  note: (wanted: T) => string;
};

/**
 * Creates a section with a single item. Only the fields in the schema are exported, so no secret can leak into the
 * file.
 */
export function settingSection<T extends SiteItem['value']>({
  kind,
  name,
  schema,
  get,
  save,
  note,
}: Setting<T>): Section {
  const read = async (caller: Administrator): Promise<T> => schema.parse(unwrapAnswer(await get(caller, {})));
  return {
    kind,
    items: async (caller) => [{ name, value: await read(caller) }],
    async plan({ value }, { caller }) {
      const wanted = parseOrThrow(schema, value, name);
      return answered({ present: await read(caller), wanted, notes: [note(wanted)], save: () => save(caller, wanted) });
    },
  };
}
