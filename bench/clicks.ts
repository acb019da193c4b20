import { RETURN_POLICY, SHOP_1 } from '../test/support/story';
import { atMost, counted, type Line, type Section } from './budget';
import { CROWD, crowd, pressAsFirst } from './crowd';
import { measured, sum, type Usage } from './usage';

/** Measures one click on an approval with two approvers, whose Slack users are cached. */
async function measureClick(actionId: string, place = SHOP_1): Promise<Record<'click' | 'all', Usage>> {
  const story = await crowd(2, { quorum: 'all', ...(actionId === 'approve' ? {} : { comment: 'always' }) });
  await story.start(CROWD, { place });
  const { invocations, usage } = await measured(story.sandbox, () => pressAsFirst(story, actionId));
  await story.sandbox.close();
  return { click: sum(invocations.filter((each) => each.function === 'slack-interactivity')), all: usage };
}

const untilAcknowledged = (what: string, { reads, points }: Usage): readonly Line[] => [
  atMost(`${what}: store reads`, reads, 3),
  atMost(`${what}: REST points`, points, 0),
];

const fromEndToEnd = (what: string, { reads, writes, points }: Usage): Line =>
  counted(`${what}: store reads, writes, REST points`, `${reads}, ${writes}, ${points}`);

export async function countClicks(): Promise<readonly Section[]> {
  const [item, page] = [await measureClick('approve'), await measureClick('approve', RETURN_POLICY)];
  const modal = await measureClick('approve-form');
  return [
    {
      title: 'A click, until it is acknowledged',
      lines: [...untilAcknowledged('a decision', item.click), ...untilAcknowledged('a modal', modal.click)],
    },
    {
      title: 'A decision by click, with both messages and the property of its subject',
      lines: [fromEndToEnd('on a work item', item.all), fromEndToEnd('on a page', page.all)],
    },
  ];
}
