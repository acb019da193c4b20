import type * as z from 'zod/mini';
import { type Answer, answered } from '../../base/shared/answer';
import type { Administrator } from '../../base/shared/brand';
import { parseOrThrow } from '../../base/shared/parse';
import type { SiteItem } from './file-schema';
import { type ItemKind, type Section, unwrapAnswer } from './section';

type Call = (caller: Administrator, payload: unknown) => Promise<Answer<unknown>>;

type Setting<T> = {
  kind: ItemKind;
  name: string;
  schema: z.ZodMiniType<T>;
  get: Call;
  save: Call;
  note: (wanted: T) => string;
  turnsOn: (present: T, wanted: T) => readonly string[];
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
  turnsOn,
}: Setting<T>): Section {
  const read = async (caller: Administrator): Promise<T> => schema.parse(unwrapAnswer(await get(caller, {})));
  return {
    kind,
    items: async (caller) => [{ name, value: await read(caller) }],
    async plan({ value }, { caller }) {
      const wanted = parseOrThrow(schema, value, name);
      const present = await read(caller);
      return answered({
        present,
        wanted,
        notes: [note(wanted)],
        turnsOn: turnsOn(present, wanted),
        save: () => save(caller, wanted),
      });
    },
  };
}
