import { type Story, step } from './story';

/** Adds "Review 1", "Review 2", and so on up to 21, for all spaces. */
export async function defineMany(story: Pick<Story, 'define' | 'sandbox'>): Promise<void> {
  for (let nth = 1; nth <= 21; nth += 1) {
    await story.define(`Review ${nth}`, [step(['ben'])]);
    story.sandbox.clock.advance(1_000);
  }
}
