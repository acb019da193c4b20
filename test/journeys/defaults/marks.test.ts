import { expect, it, onTestFinished } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { account } from '../../support/help-desk';
import { openCompany, type Request, requestApproval } from './company';
import { DEFAULTS } from './definitions';

/** `cheating.test.ts` asks the web API whether an approval holds. These read what people and searches see. */

const setup = { approvers: ['bert', 'carla'] };
const SAM = account('sam');

async function openApproved(key: string, kind: Request['place']['kind']): Promise<Request> {
  const source = DEFAULTS.find((each) => each.key === key && each.kind === kind);
  if (source === undefined) throw new Error(`There is no ${key} for a ${kind}`);
  const story = await openCompany(setup.approvers);
  onTestFinished(() => story.sandbox.close());
  const request = await requestApproval(story, source, setup);
  await request.approveAsAsked();
  await request.wait();
  return request;
}

it('takes the label off an Urgent change that is rewritten', async () => {
  const { story, place, rewrite, wait } = await openApproved('urgent-change', 'work-item');
  const labels = () => story.sandbox.jira.workItem(place.id)?.labels;
  expect(labels()).toContain('urgent-change-approved');

  await rewrite('sam');
  await wait();

  expect(labels()).not.toContain('urgent-change-approved');
});

it('marks a Purchase as outdated once its amount is raised', async () => {
  const { story, place, wait } = await openApproved('purchase', 'work-item');
  const property = () => story.sandbox.jira.workItem(place.id)?.properties['baton-approval'];
  expect(property()).toMatchObject({ state: 'approved' });

  await story.editItem(place.id, SAM, { [AMOUNT]: 50_000 });
  await wait();

  expect(property()).toMatchObject({ state: 'outdated', approved: [] });
});

it('stops saying "Approved" in the byline of a page once a file that it lists is replaced', async () => {
  const { story, place, wait } = await openApproved('editor', 'page');
  const byline = () => Object(story.sandbox.confluence.page(place.id)?.properties['baton-approval']).title;
  expect(byline()).toBe('Approved');

  story.sandbox.confluence.attach(place.id, 'quote.pdf', SAM);
  await wait();

  expect(byline()).not.toMatch(/^Approved/);
});
