import type { Answer, FoundPlaces, PlaceCheck, ReplaceablePlace } from '../../../../../../src/app/contract';
import { inChunks, inParallelUpTo } from '../../../../../../src/base/shared/parallel';
import { REPLACEMENT_LIMITS as LIMITS } from '../../../../../../src/base/shared/replacement-limits';
import { ask } from '../../../api';
import { type Checks, keyOf } from './preview';

/** The preview's queries. They cost REST points, so they stay cached while the dialog is open. */

type Places = { places: readonly ReplaceablePlace[]; hidden: number; isCut: boolean };

const WHILE_OPEN = { gcTime: 0, staleTime: Number.POSITIVE_INFINITY, refetchOnReconnect: false };
const CALLS_AT_ONCE = 2;

export const placesQuery = (person: string) => ({
  ...WHILE_OPEN,
  queryKey: ['replacement/find', person],
  async queryFn(): Promise<Answer<Places>> {
    const found = new Map<string, ReplaceablePlace>();
    let hidden = 0;
    let cursors: FoundPlaces['cursors'];
    do {
      const answer: Answer<FoundPlaces> = await ask('replacement/find', { person, cursors });
      if (!answer.ok) return answer;
      for (const place of answer.value.places) found.set(keyOf(place), place);
      hidden += answer.value.hidden;
      cursors = answer.value.cursors;
    } while (cursors !== undefined && found.size < LIMITS.places);
    const isCut = cursors !== undefined || found.size > LIMITS.places;
    return { ok: true, value: { places: [...found.values()].slice(0, LIMITS.places), hidden, isCut } };
  },
});

export const checksQuery = (person: string, to: string, places: readonly ReplaceablePlace[]) => ({
  ...WHILE_OPEN,
  queryKey: ['replacement/check', person, to, places.map(keyOf)],
  async queryFn({ signal }: { signal: AbortSignal }): Promise<Answer<Checks>> {
    const checks = new Map<string, PlaceCheck>();
    let refusal: Answer<Checks> | undefined;
    await inParallelUpTo(CALLS_AT_ONCE, inChunks(LIMITS.placesPerCheck, places), async (some) => {
      signal.throwIfAborted();
      if (refusal !== undefined) return;
      const answer = await ask('replacement/check', { person, to, places: some.map(({ kind, id }) => ({ kind, id })) });
      if (!answer.ok) refusal = answer;
      else for (const [index, place] of some.entries()) checks.set(keyOf(place), answer.value[index] ?? {});
    });
    return refusal ?? { ok: true, value: checks };
  },
});
