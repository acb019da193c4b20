import { expect, it, onTestFinished } from 'vitest';
import { defaultWorld } from '../../../sandbox/world/world';
import { worldBody } from '../../../sandbox/world/world-body';
import { lacksRecordings, readRecordings } from '../../support/recordings';
import { wordsOf } from '../../support/slack-reading';
import { openStory, PEOPLE, step } from '../../support/story';

it.skipIf(lacksRecordings)('approves a work item with recorded fields and a recorded description', async () => {
  const items = readRecordings<{ key: string; fields: Record<string, unknown> }>('jira-work-items');
  const item = items.find(({ body }) => body.key === 'BTS-1');
  const fields = readRecordings('jira-fields').find(({ source }) => source.repo === item?.source.repo)?.body;
  const description = readRecordings('adf').find(({ source }) => source.path.endsWith('node_media.json'))?.body;
  const { summary, ...values } = item?.body.fields ?? {};
  const workItems = defaultWorld.workItems.map((each) => ({ ...each, fields: values }));
  const story = await openStory({ world: worldBody.parse({ ...defaultWorld, fields, workItems }) });
  onTestFinished(() => story.sandbox.close());
  await story.editItem('SHOP-1', PEOPLE.ada.accountId, { summary, description });
  const when = { op: 'exists', fact: 'field:duedate' };
  await story.define('Fix', [step(['ben'], { when })], { terms: { changes: { onChange: 'ask-again' } } });

  await story.start('Fix');
  for (const text of [String(summary), 'This is an image', 'Due date'])
    expect(wordsOf(story.message('ben'))).toContain(text);
  await story.press('ben', 'approve');
  await story.settle(65);

  expect(await story.approval()).toMatchObject({ state: 'approved', outdated: false });
  expect(story.property()).toMatchObject({ state: 'approved' });
});
