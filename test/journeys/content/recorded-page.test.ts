import { expect, it, onTestFinished } from 'vitest';
import { fileNamesIn, recordedPage } from '../../support/recorded-pages';
import { lacksRecordings } from '../../support/recordings';
import { openMacro } from '../../support/sign-offs';
import { wordsOf } from '../../support/slack-reading';
import { openStory, PEOPLE, RETURN_POLICY as place, step } from '../../support/story';

const ADA = PEOPLE.ada.accountId;

it.skipIf(lacksRecordings)('keeps a recorded page approved until its text is edited', async () => {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  const { confluence } = story.sandbox;
  const [first, second, third] = [
    recordedPage('544112828'),
    recordedPage('544112828', 1),
    recordedPage('544112828', 2),
  ];
  const shown = async () => [
    (await openMacro(story, 'ada')).signOffs[0]?.headline,
    Object(confluence.page(place.id)?.properties['baton-approval']).state,
  ];
  confluence.renameSpace('POL', 'QM');
  for (const name of fileNamesIn(first)) confluence.attach(place.id, name, ADA);
  await story.editPage(place.id, ADA, { title: 'User Agent', storage: first.storage });
  await story.define('Manual', [step(['ben'])], { terms: { changes: { onChange: 'ask-again' } } });

  await story.start('Manual', { place });
  expect(wordsOf(story.message('ben'))).toContain('User Agent');
  await story.press('ben', 'approve');
  expect(await shown()).toEqual(['Version 2 is approved', 'approved']);

  // Between the two copies, one picture's file was renamed.
  const renamed = fileNamesIn(first).find((name) => !fileNamesIn(second).includes(name)) ?? '';
  confluence.renameFile(place.id, renamed, 'kubernetes-agent-access-flow.png', ADA);
  await story.editPage(place.id, ADA, { storage: second.storage });
  await story.settle();
  expect(await shown()).toEqual(['Version 2 is approved', 'approved']);

  await story.editPage(place.id, ADA, { storage: third.storage });
  await story.settle();
  expect(await shown()).toEqual(['Approval outdated', 'outdated']);
});
