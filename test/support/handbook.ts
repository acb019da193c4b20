import { z } from 'zod';
import type { SandboxOptions } from '../../sandbox/model';
import { POLICIES } from '../../sandbox/world/pages';
import type { World } from '../../sandbox/world/world';
import type { ExistingPreview, ExistingProgress } from '../../src/app/contract';
import { DAY_MS } from '../../src/base/shared/durations';
import { worldWithSpaceAdmins } from './space-admins';
import { accepted, openStory, PEOPLE, type PersonName, step } from './story';

export const OWNER_STEP = step([], { asks: { type: 'page-owner' } });
export const pageIdAt = (index: number): string => String(700_000 + index);

/** Policies has this many pages with the label `policy`. Ben owns them, and Cleo administers the space. */
export const worldWithHandbook = (pages: number): World => ({
  ...worldWithSpaceAdmins,
  pages: Array.from({ length: pages }, (_, n) => ({
    id: pageIdAt(n),
    spaceId: POLICIES,
    title: `Policy ${n + 1}`,
    author: PEOPLE.ben.accountId,
    labels: ['policy'],
    text: 'How we work.',
  })),
});

const subjectOf = z.object({ id: z.string() });

/** `definition` adds to the definition Handbook, which asks each page's owner. */
export async function openHandbook(pages: number, options: SandboxOptions = {}, definition: object = {}) {
  const story = await openStory({ world: worldWithHandbook(pages), ...options });
  // The pages are older than the definition, so its start condition starts none of them.
  story.sandbox.clock.advance(1_000);
  const definitionId = await story.define('Handbook', [OWNER_STEP], { ...definition });
  const ids = Array.from({ length: pages }, (_, n) => pageIdAt(n));
  const ask = <T = ExistingProgress | null>(name: string, payload: object = {}, by: PersonName = 'cleo', key = 'POL') =>
    story.inSpace<T>('space-approvals', `existing/${name}`, by, payload, key);
  return {
    ...story,
    definitionId,
    ids,
    ask,
    preview: async (more: object = {}) => accepted(await ask<ExistingPreview>('preview', { definitionId, ...more })),
    progress: async (by?: PersonName) => accepted(await ask('progress', {}, by)),

    async begin(perDay: number, more: object = {}): Promise<void> {
      accepted(await ask('start', { definitionId, ids, perDay, ...more }));
      await story.sandbox.drain();
    },

    async nextDay(): Promise<void> {
      story.sandbox.clock.advance(DAY_MS);
      await story.sandbox.drain();
    },

    /** The page of each stored approval, sorted. */
    startedPages: (): string[] =>
      story
        .stored('approval')
        .map(({ value }) => subjectOf.parse(Object(value.data).approval.subject).id)
        .sort(),
  };
}

export type Handbook = Awaited<ReturnType<typeof openHandbook>>;
