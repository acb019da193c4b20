import { beforeEach } from 'vitest';
import type { ApprovalView } from '../../src/app/contract';
import { wordsOf } from './slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, type Place, type Story, step } from './story';

export const POLICY = [
  'This policy applies to everyone who travels for the company.',
  'Book trains in second class at the travel desk.',
  'Flights need the consent of your manager.',
  'Keep every receipt until the trip has been settled.',
  'Hotels may cost up to 150 euros a night.',
  'Meals are paid at 30 euros a day.',
].join('\n');
export const RAISED = POLICY.replace('150', '450');
export const CANNOT_SHOW = 'Baton can’t show what changed. Read the whole text.';
export const ADA = PEOPLE.ada.accountId;

export const descriptionOf = (text: string, ...after: readonly object[]): object => ({
  type: 'doc',
  version: 1,
  content: [
    ...text.split('\n').map((line) => ({ type: 'paragraph', content: [{ type: 'text', text: line }] })),
    ...after,
  ],
});

/** Before each test, gives the subject the policy as its text. A page then has version 2. */
export function withPolicy(place: Place) {
  let story: Story;
  let requests = 0;
  const write = (text: string) =>
    place.kind === 'page'
      ? story.editPage(place.id, ADA, { text })
      : story.editItem(place.id, ADA, { description: descriptionOf(text) });
  beforeEach(async () => {
    story = await openStory();
    await write(POLICY);
    return () => story.sandbox.close();
  });

  const define = (changes: object = {}, steps: readonly object[] = [step(['cleo'])], name = 'Travel') =>
    story.define(name, steps, { terms: { undoMinutes: 5, changes: { onChange: 'tell', ...changes } } });
  const ask = (name = 'Travel') => story.start(name, { place });

  /** Waits until the outcome is final. */
  async function decide(who: PersonName = 'cleo', kind: 'approve' | 'reject' = 'approve'): Promise<void> {
    accepted(await story.decide(who, kind, { place, comment: kind === 'reject' ? 'No.' : undefined }));
    await story.settle(10);
  }

  return {
    story: () => story,
    write,
    define,
    ask,
    decide,
    /** Has Cleo approve the text under a new definition, and returns the approval's ID. */
    async approveOnce(...definition: Parameters<typeof define>): Promise<string> {
      await define(...definition);
      const { id } = await ask();
      await decide();
      return id;
    },
    async askDirectly(...people: readonly PersonName[]): Promise<void> {
      requests += 1;
      const chosen = [{ step: 0, people: people.map((name) => PEOPLE[name].accountId) }];
      accepted(
        await story.at<ApprovalView>(place, 'approvals/start', 'ada', {
          definitionId: 'def-direct',
          chosen,
          requestId: `direct-request-${requests}`,
        }),
      );
      await story.sandbox.drain();
    },
    request: (who: PersonName = 'cleo') => requestTo(story, who),
  };
}

/** The newest open request in Slack. */
export function requestTo(story: Story, who: PersonName, title = ''): string {
  const found = story
    .messages(who)
    .map(wordsOf)
    .findLast((text) => text.startsWith('Approval requested') && text.includes(title));
  if (found === undefined) throw new Error(`${who} has no open request`);
  return found;
}
