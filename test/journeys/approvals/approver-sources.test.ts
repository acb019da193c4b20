import { expect, it } from 'vitest';
import { account, slackUser } from '../../support/help-desk';
import {
  ADDRESS_FIELD,
  type Asking,
  askOutsider,
  FROM_PROFILE,
  OUTSIDE_STEP,
  OUTSIDERS,
  openOutsiders,
} from '../../support/outsiders';
import { choicesOf, wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, step, TEAM } from '../../support/story';

const typed = (text: string, step?: object): Asking => ({ step, fields: { [ADDRESS_FIELD]: text } });
/** Ben requests, and Ada runs Test. */
const managed = (manager: string | null, editable?: boolean): Asking => ({
  step: { asks: FROM_PROFILE },
  before({ sandbox }) {
    for (const user of [PEOPLE.ben.slack, PEOPLE.ada.slack])
      sandbox.slack.setManager({ team: TEAM, user, manager, editable });
  },
});
const SLACK_DOWN = [{ at: 'slack:team.profile.get', kind: 'server-error', times: 1_000 }] as const;

it.each<[string, Asking, string]>([
  ['two addresses', typed('pat@lighthouse.example, olga@lighthouse.example'), 'exactly one email address'],
  ['a name', typed('Pat'), 'exactly one email address'],
  ['another domain', typed('pat@notlighthouse.example'), 'allowed domain'],
  ['a subdomain', typed('pat@mail.lighthouse.example'), 'allowed domain'],
  [
    'an address in a step without outsiders',
    typed('pat@lighthouse.example', { outsiders: undefined }),
    'allowed domain',
  ],
  ['the reporter', typed('eva@lighthouse.example'), 'the reporter'],
  ['the reporter with a tag', typed('EVA+boss@Lighthouse.example'), 'the reporter'],
  [
    'an excluded assignee',
    {
      step: { exclude: ['assignee'] },
      fields: { [ADDRESS_FIELD]: 'ana+x@lighthouse.example', assignee: { accountId: account('ana') } },
    },
    'otherwise excluded',
  ],
  [
    'addresses that Jira withholds',
    { before: ({ sandbox }) => sandbox.jira.refuseEmails('not-approved') },
    'withholds',
  ],
  ['no manager', managed(null), 'no manager'],
  ['two managers', managed(`${slackUser('pat')},${slackUser('olga')}`), 'no manager'],
  ['a deactivated manager', managed('U0GIL0001'), 'no manager'],
  ['the reporter as manager', managed(slackUser('eva')), 'the reporter'],
  ['an editable profile field', managed(slackUser('pat'), true), 'edit themselves'],
  [
    'an outage of Slack',
    { step: { asks: FROM_PROFILE }, before: ({ sandbox }) => sandbox.faults.add(SLACK_DOWN) },
    'can’t look up',
  ],
])('is stuck with %s, as Test says, until an admin adds an approver', async (_, asking, reason) => {
  const { story, approval, definition, place, direct, mails } = await askOutsider('pat', asking);
  expect(JSON.stringify(await approval())).toContain(reason);
  expect([...direct(), ...mails()]).toEqual([]);
  expect(
    accepted(await story.admin('definitions/dry-run', { definition, subject: place })).steps[0]?.problem,
  ).toContain(reason);

  accepted(
    await story.act('ada', { type: 'add-approver', step: 0, who: PEOPLE.cleo.accountId, reason: 'Stuck' }, place),
  );
  expect(accepted(await story.decide('cleo', 'approve', { place })).state).toBe('approved');
});

it.each([typed('Ben+x@lighthouse.example'), managed(PEOPLE.ben.slack)])(
  'never asks the requester, and tells them (%#)',
  async (asking) => {
    const { story } = await askOutsider('pat', asking);
    expect(story.messages('ben').map(wordsOf)).toEqual([expect.stringContaining('an approver who is the requester')]);
  },
);

it('keeps the manager while Slack is down, and follows a change at the next daily lookup', async () => {
  const { story, sandbox, message, press } = await askOutsider('pat', managed(slackUser('pat')));
  sandbox.slack.setManager({ team: TEAM, user: PEOPLE.ben.slack, manager: slackUser('olga') });
  sandbox.faults.add(SLACK_DOWN);
  await story.hours(25);
  expect(choicesOf(message())).toContain('approve');

  sandbox.faults.clear();
  await story.hours(25);
  expect(choicesOf(message())).toEqual([]);
  expect(await press('olga', 'approve')).toContain('The approval is complete');
});

it('adds the field with the address to the default watched content', async () => {
  const { story, definitionId: id } = await askOutsider('pat');
  expect(accepted(await story.admin('definitions/get', { id })).form.terms.changes.parts).toEqual([
    'summary',
    'description',
    'title',
    'body',
    ADDRESS_FIELD,
  ]);
});

const fromField = (id: string) => ({ asks: { type: 'field', field: { id, name: 'Field' } } });

it('refuses definitions that could never ask the right person', async () => {
  const { story } = await openOutsiders();
  const wrong: [string, object, object?][] = [
    ['asks.field', fromField('customfield_10103')],
    ['asks.field', fromField('description')],
    ['asks.field', { asks: { type: 'manager', field: '' } }],
    ['outsiders.domains', { outsiders: { domains: [] } }],
    ['outsiders.domains', { outsiders: { domains: [...'abcdefghijk'].map((each) => `${each}.example`) } }],
    ...['*.a.example', '@a.example', 'example', ''].map((each): [string, object] => [
      'outsiders.domains[0]',
      { outsiders: { domains: [each] } },
    ]),
    ['outsiders', { deadline: { dueInMinutes: 60, onExpiry: 'approve' } }],
    ['outsiders', { asks: FROM_PROFILE }, { type: 'chosen', spaces: ['POL'] }],
  ];
  for (const [field, more, scope] of wrong) {
    const definition = { name: 'Wrong', scope, steps: [{ ...OUTSIDE_STEP, ...more }] };
    expect(await story.admin('definitions/save', { definition })).toMatchObject({
      ok: false,
      field: `steps[0].${field}`,
    });
  }
});

it('imports a field without approvers', async () => {
  const { story } = await openOutsiders();
  const definition = { name: 'Old', steps: [step([], fromField('customfield_10103'))] };
  expect(await story.admin('definitions/save', { definition, isImport: true })).toMatchObject({ ok: true });
});

it('lets a space ask outsiders only while it may ask external approvers', async () => {
  const { story, report, press } = await openOutsiders();
  const input = { space: { product: 'jira', key: 'HELP' }, definition: { name: 'Ours', steps: [OUTSIDE_STEP] } };
  expect(await story.admin('definitions/save', input)).toMatchObject({ ok: false, field: 'steps[0].outsiders' });

  accepted(await story.admin('space-policy/save', { allowsExternal: true }));
  accepted(await story.admin('definitions/save', input));
  const place = { kind: 'work-item', id: await report({ [ADDRESS_FIELD]: OUTSIDERS.olga.email }) } as const;
  await story.start('Ours', { place });
  accepted(await story.admin('space-policy/save', { allowsExternal: false }));
  await press('olga', 'approve');
  expect((await story.approval('ada', place)).state).toBe('pending');
});
