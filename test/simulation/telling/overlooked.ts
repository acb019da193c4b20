import { accepted, PEOPLE, step } from '../../support/story';
import { actInPanel, createSubject, type Day } from './site';

/** Leaves two approvals to the ending that only their requesters can move on. Ben is their only approver. */
export async function leaveToRequester(day: Day): Promise<void> {
  await askQuestion(day);
  await fixTypo(day);
  day.keepForEnding();
}

async function askQuestion(day: Day): Promise<void> {
  const { place } = await createSubject(day, day.random.pick(['page', 'work-item'] as const));
  const name = day.marker('Definition');
  await day.story.define(name, [step(['ben'])]);
  await day.story.start(name, { place });
  accepted(await actInPanel(day, place, 'ben', { type: 'ask', step: 0, comment: day.marker('Query') }));
}

/** In Cleo's request about her edit, an approver who edits too counts as a requester. */
async function fixTypo(day: Day): Promise<void> {
  const { story, sandbox } = day;
  const { place } = await createSubject(day, 'page');
  const name = day.marker('Definition');
  const terms = { undoMinutes: 0, changes: { onChange: 'ask-again' } };
  await story.define(name, [step(['ben'], { exclude: ['requester'] })], { terms });
  await story.start(name, { place });
  accepted(await story.decide('ben', 'approve', { place }));
  sandbox.confluence.edit(place.id, 'The first wording, and more.', PEOPLE.cleo.accountId);
  await story.settle(2);
  accepted(await story.act('cleo', { type: 'restart' }, place));
  sandbox.confluence.edit(place.id, 'The second wording.', PEOPLE.ben.accountId);
  await story.settle(20);
}
