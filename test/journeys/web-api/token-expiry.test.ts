import { afterEach, beforeEach, expect, it } from 'vitest';
import { openApi } from '../../support/api-client';
import { accepted, openStory, PEOPLE, type PersonName, type Story } from '../../support/story';

const { ada, cleo } = PEOPLE;
let story: Story;

/** Ada has a token for four days, and Cleo is the contact. */
beforeEach(async () => {
  story = await openStory();
  story.sandbox.jira.setAdmin(cleo.accountId, true);
  accepted(await story.admin('slack/save-contacts', { accounts: [cleo.accountId] }));
  await openApi(story, { days: 4 });
});
afterEach(() => story.sandbox.close());

const warningsTo = (who: PersonName) =>
  story.sandbox.mail
    .all()
    .filter(({ to, subject }) => to.address === `${who}@lighthouse.example` && /token/.test(subject));

it('warns only the creator, once, before a token expires', async () => {
  await story.hours(47);
  expect(warningsTo('ada')).toEqual([]);

  await story.hours(48);

  expect(warningsTo('ada').map(({ text }) => text)).toEqual([
    expect.stringMatching(/The API token “CI” expires on Oct 16, 2026.*Create a new token.*you created this token/s),
  ]);
  expect(warningsTo('cleo')).toEqual([]);
  expect(accepted(await story.admin('api/get')).tokens[0]).not.toHaveProperty('warnedAt');
});

it.each<[string, () => unknown]>([
  ['deactivated', () => story.sandbox.jira.setActive(ada.accountId, false)],
  [
    'no longer an admin',
    () => {
      story.sandbox.jira.setAdmin(ada.accountId, false);
      return story.admin('health/services', {}, 'cleo');
    },
  ],
])('warns the contacts if the creator is %s', async (_, leave) => {
  await leave();

  await story.hours(95);

  expect([warningsTo('ada').length, warningsTo('cleo').length]).toEqual([0, 1]);
});
