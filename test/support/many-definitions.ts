import { MAX_BRIEF_DEFINITIONS } from '../../src/approvals/panel/watch';
import { type Story, step } from './story';

/** Adds "Review 1", "Review 2", and so on for all spaces, until a brief panel leaves them out. */
export async function defineMany(story: Pick<Story, 'define' | 'sandbox'>): Promise<void> {
  for (let nth = 1; nth <= MAX_BRIEF_DEFINITIONS + 1; nth += 1) {
    await story.define(`Review ${nth}`, [step(['ben'])]);
    story.sandbox.clock.advance(1_000);
  }
}
