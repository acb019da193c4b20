import { expect, it } from 'vitest';
import { measured } from '../../../bench/usage';
import { DAY_MS, HOUR_MS } from '../../../src/base/shared/durations';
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
import { accepted, PEOPLE, type Story, step, TEAM } from '../../support/story';

const typed = (text: string, step?: object): Asking => ({ step, fields: { [ADDRESS_FIELD]: text } });
/** Ben requests, also in Test. */
const managed = (manager: string | null, editable?: boolean): Asking => ({
  step: { asks: FROM_PROFILE },
  before({ sandbox }) {
    sandbox.slack.setManager({ team: TEAM, user: PEOPLE.ben.slack, manager, editable });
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
  ['two named addresses', typed('Pat <pat@lighthouse.example>, Olga <olga@lighthouse.example>'), 'exactly one'],
  ['an empty field', { fields: { [ADDRESS_FIELD]: null } }, 'no approvers in the field Manager email'],
  ['only spaces', typed('  '), 'no approvers in the field Manager email'],
  [
    'an unlicensed account at another domain',
    typed(OUTSIDERS.olga.email, { outsiders: { domains: ['a.example'] } }),
    'no access',
  ],
  ['a customer in a step without outsiders', typed(OUTSIDERS.uma.email, { outsiders: undefined }), 'no access'],
  [
    'a manager without access',
    { ...managed(slackUser('olga')), step: { asks: FROM_PROFILE, outsiders: undefined } },
    'no access',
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
  const test = { definition, subject: place, requester: PEOPLE.ben.accountId };
  expect(accepted(await story.admin('definitions/dry-run', test)).steps[0]?.problem).toContain(reason);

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

it.each([' PAT@Lighthouse.example ', 'Lee, Pat <pat@lighthouse.example>', 'mailto:pat@lighthouse.example'])(
  'reads the address in “%s”',
  async (text) => {
    expect(await (await askOutsider('pat', typed(text))).click('approve')).toContain('You approved');
  },
);

it.each(['an hour', 'a visit'])('asks an account that was given access, after %s', async (wait) => {
  const { story, sandbox, id, direct, click, after } = await askOutsider('olga', { step: { outsiders: undefined } });
  expect(direct()).toEqual([]);
  sandbox.jira.setLicense(account('olga'), true);
  const visit = {
    module: 'approval-panel',
    functionKey: 'approvals/list',
    accountId: account('olga'),
    context: { extension: { issue: { id } } },
  };
  await (wait === 'an hour' ? story.hours(1) : after(sandbox.invoke(visit)));
  expect(await click('approve')).toContain('You approved');
});

async function skip({ sandbox }: Story, ms: number): Promise<void> {
  sandbox.clock.advance(ms);
  await sandbox.drain();
}

const NO_SCOPE = [{ at: 'slack:team.profile.get', kind: 'slack-error', error: 'missing_scope', times: 1_000 }] as const;

it('asks Slack only daily for a manager that stays unknown', async () => {
  const { story, sandbox } = await askOutsider('pat', {
    step: { asks: FROM_PROFILE },
    before: (desk) => desk.sandbox.faults.add(NO_SCOPE),
  });
  await skip(story, DAY_MS);
  const lookupsIn = async (ms: number) => (await measured(sandbox, () => skip(story, ms))).usage.slack;
  expect(await lookupsIn(2 * HOUR_MS)).toBe(0);
  expect(await lookupsIn(DAY_MS)).toBeGreaterThan(0);
});

it.each<[string, number, Asking]>([
  ['an address', 2, {}],
  ['an account, whose domain is checked', 5, typed(OUTSIDERS.olga.email)],
])('lets one more approval wait for %s at %i REST points a day', async (_, points, asking) => {
  const { story, sandbox, place } = await askOutsider('pat', asking);
  const day = async () => (await measured(sandbox, () => skip(story, DAY_MS + HOUR_MS))).usage.points;
  await day();
  const withOne = await day();
  await story.start('Hardware order', { by: 'ben', place });
  await day();
  expect((await day()) - withOne).toBe(points);
});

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

it('refuses the reporter’s manager as a successor, whom a later step will ask', async () => {
  const { story, approval } = await askOutsider('pat', {
    step: { asks: { type: 'user', people: [PEOPLE.dev.accountId] }, outsiders: undefined },
    later: [{ ...OUTSIDE_STEP, name: 'Later', asks: FROM_PROFILE }],
    terms: { portal: true },
    before: ({ sandbox }) =>
      sandbox.slack.setManager({ team: TEAM, user: slackUser('eva'), manager: PEOPLE.cleo.slack }),
  });
  const places = [{ kind: 'approval', id: (await approval()).id }];
  const handover = { person: PEOPLE.dev.accountId, to: PEOPLE.cleo.accountId, places };

  expect(accepted(await story.admin('replacement/check', handover))).toEqual([{ obstacle: 'has-place' }]);
});

it('watches the field with the address, without listing it for external approvers', async () => {
  const asked = await askOutsider('pat', { terms: { changes: { onChange: 'mark' } } });
  const { form } = accepted(await asked.story.admin('definitions/get', { id: asked.definitionId }));
  expect(form.terms.changes.parts).toEqual([]);

  await asked.visit('decision=approve');
  await asked.edit({ [ADDRESS_FIELD]: OUTSIDERS.olga.email });
  expect(await asked.approval()).toMatchObject({ state: 'approved', outdated: true });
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

it('imports a field without approvers, with a warning in a site file', async () => {
  const { story } = await openOutsiders();
  const definition = { name: 'Old', steps: [step([], fromField('customfield_10103'))] };
  expect(await story.admin('definitions/save', { definition, isImport: true })).toMatchObject({ ok: true });
  const file = { ...definition, name: 'Text', names: { customfield_10103: 'Amount' } };
  accepted(await story.admin('definitions/save', { definition: JSON.stringify(file) }));

  const item = { kind: 'definition', name: 'New', value: { name: 'New', steps: [step([], fromField('description'))] } };
  expect(JSON.stringify(await story.admin('site/preview', { item, earlier: [] }))).toContain(
    'Step Review will be stuck',
  );
  accepted(await story.admin('site/import', { item }));
  expect(JSON.stringify(await story.admin('definitions/list'))).toContain('"New"');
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
