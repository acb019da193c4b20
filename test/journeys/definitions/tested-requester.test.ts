import { afterAll, beforeAll, expect, it } from 'vitest';
import { POLICIES } from '../../support/filled-space';
import { accepted, openStory, PEOPLE, type Place, SHOP_1, type Story, step } from '../../support/story';

const [ADA, BEN, CLEO, DEV] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId, PEOPLE.dev.accountId];
const TWO_OF_THEM = { quorum: { type: 'number', pass: 2 }, exclude: ['requester'] };
const definition = { name: 'Try me', steps: [step(['ada', 'ben'], TWO_OF_THEM)] };

let story: Story;
beforeAll(async () => {
  story = await openStory();
  await story.editItem(SHOP_1.id, ADA, { reporter: { accountId: CLEO } });
  story.sandbox.jira.setActive(DEV, false);
});
afterAll(() => story.sandbox.close());

const tryOn = (subject: Place, requester?: string) =>
  story.admin('definitions/dry-run', { definition, subject, requester });

/** Ben creates the page, so that its creator, its owner, and the admin are different people. */
async function createPageOf(owner: string): Promise<Place> {
  const page = {
    kind: 'page',
    id: story.sandbox.confluence.create({ spaceId: POLICIES, title: `Page of ${owner}`, text: 'Rules', by: BEN }),
  } as const;
  await story.editPage(page.id, ADA, { owner });
  return page;
}

it('tests a work item as its reporter, and asks the people whom their request asks', async () => {
  const { requester, steps } = accepted(await tryOn(SHOP_1));
  await story.define(definition.name, definition.steps);
  await story.start(definition.name, { by: 'cleo' });

  expect([requester, steps[0]?.problem]).toEqual([CLEO, undefined]);
  expect(steps[0]?.people.map(({ id }) => id)).toEqual(
    (await story.approval('cleo')).steps[0]?.approvers.map(({ id }) => id),
  );
});

it('tests a page as its owner', async () => {
  expect(accepted(await tryOn(await createPageOf(CLEO))).requester).toBe(CLEO);
});

it('tests a page as its creator if its owner is deactivated', async () => {
  expect(accepted(await tryOn(await createPageOf(DEV))).requester).toBe(BEN);
});

it('tests as the person whom the admin chooses', async () => {
  expect(accepted(await tryOn(SHOP_1, BEN))).toMatchObject({
    requester: BEN,
    steps: [{ people: [{ id: ADA }], quorum: '2 must approve', problem: 'This step can’t get enough approvals.' }],
  });
});

it.each([DEV, 'unknown-account', '../1'])('refuses the requester %s', async (requester) => {
  expect(await tryOn(SHOP_1, requester)).toMatchObject({ ok: false, field: 'requester' });
});
