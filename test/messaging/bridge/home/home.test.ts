import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Approval } from '../../../../src/approvals/core/model';
import { toRequest, toTask } from '../../../../src/approvals/slack/inbox';
import { APP_COMMAND } from '../../../../src/base/app-names';
import { toAccountId, toDefinitionId } from '../../../../src/base/shared/brand';
import { TransientError } from '../../../../src/base/shared/errors';
import { err } from '../../../../src/base/shared/result';
import { type HomeContent, renderHome } from '../../../../src/messaging/bridge/home/render';
import { DEFAULT_BEHAVIOR } from '../../../../src/messaging/workspaces/model';
import type { DelegationRule } from '../../../../src/site/people/core/delegation';
import { BEN, CLEO, DAY_MS, HOUR_MS, notification, page, RITA, step, userStep } from '../../../support/builders';
import { approvalAfter, approvalOf, awaitedOf, inFull, namedOnly, peopleOf } from '../../../support/running-approvals';
import { button, NOW, PERSON, TEAM, TOKEN } from '../../../support/slack-requests';
import {
  BEN_LINKED,
  entered,
  givenBridge,
  otherApproval,
  posted,
  refused,
  type Setting,
  submission,
} from '../given-bridge';
import { checkedView, textsOf } from '../view-limits';

const ZONE = 'Europe/Berlin';
const rule = (more: Partial<DelegationRule> = {}): DelegationRule => ({
  id: 'dlg-1',
  person: BEN,
  from: NOW,
  until: NOW + DAY_MS,
  definitions: 'all',
  to: [CLEO],
  createdAt: NOW,
  createdBy: BEN,
  ...more,
});

const item = (approval = approvalOf()) => toTask(awaitedOf(approval, BEN, TOKEN), BEN);

type Linked = Extract<HomeContent, { linked: true }>;
type Content = Omit<Linked, 'inbox'> & {
  readonly waiting: readonly ReturnType<typeof item>[];
  readonly started: readonly Approval[];
};
const content = ({ waiting = [item()], started = [], ...more }: Partial<Content> = {}): Linked => ({
  linked: true,
  account: BEN,
  trust: 'verified',
  at: NOW,
  inbox: { tasks: waiting, requests: started.map(inFull).map(toRequest) },
  delegations: [],
  preferences: undefined,
  people: peopleOf([RITA, BEN, CLEO]),
  behavior: DEFAULT_BEHAVIOR,
  ...more,
});
const delegated = approvalAfter([step({ asks: { type: 'user', people: [CLEO] } })], {
  type: 'staff',
  step: 0,
  staffing: { people: [{ id: CLEO, delegates: [{ id: BEN, until: Number.MAX_SAFE_INTEGER }] }], excluded: [] },
});
const actionsIn = (view: unknown) => JSON.stringify(view).match(/(?<="action_id":")[^"]+/g) ?? [];
const wordsOf = (more: Partial<Content>) => textsOf(renderHome(content(more))).join('\n');

describe('App Home', () => {
  it('tells a person without an account where their requests are, before it mentions linking', () => {
    expect(textsOf(renderHome({ linked: false })).join('\n')).toMatch(
      /can’t list them here.*Messages.*email.*If you have an Atlassian account.*\/baton link.*don’t need one/s,
    );
  });

  it('shows tasks from Jira and Confluence with the same buttons as their messages', () => {
    const view = renderHome(content({ waiting: [item(), item(approvalOf({ subject: page() }))] }));

    expect(textsOf(view)).toEqual(expect.arrayContaining(['OPS-1 · Open the new bridge', 'Travel policy']));
    expect(actionsIn(view).slice(0, 7)).toEqual([
      'read',
      'approve',
      'request-changes-form',
      'reject',
      'abstain',
      'open',
      'more',
    ]);
  });

  it('marks delegated tasks', () => {
    expect(wordsOf({ waiting: [item(delegated)] })).toContain('*Delegated to you* by <@U-cleo>');
    expect(wordsOf({ waiting: [item()] })).not.toContain('Delegated to you');
  });

  it('shows the number of tasks that do not fit', () => {
    const text = wordsOf({ waiting: Array.from({ length: 23 }, () => item()) });

    expect(text).toContain('… and 3 more');
  });

  it('shows an empty state when no tasks are waiting', () => {
    expect(wordsOf({ waiting: [] })).toContain('Nothing is waiting for you.');
  });

  it('offers a reminder button for the person’s own open requests', () => {
    const waiting = renderHome(content({ waiting: [], started: [approvalOf()] }));
    const outdated = renderHome(content({ waiting: [], started: [{ ...approvalOf(), outdatedAt: NOW }] }));

    expect(actionsIn(waiting)).toContain('remind');
    expect(JSON.stringify(waiting)).toContain('"value":"apr-1#0"');
    expect(actionsIn(outdated)).not.toContain('remind');
  });

  it('lists current delegations with a button to end each', () => {
    const rules = [
      rule(),
      rule({ id: 'dlg-2', from: NOW + HOUR_MS, definitions: [toDefinitionId('def-1')] }),
      rule({ id: 'over', until: NOW }),
    ];

    const view = renderHome(content({ waiting: [], delegations: rules }));

    const text = textsOf(view).join('\n');
    expect(text).toMatch(/You’re away. First day back: <!date.*>. <@U-cleo> can decide for you\./);
    expect(text).toMatch(/for you on 1 kind of approval from <!date.* until the end of <!date/);
    expect(actionsIn(view).filter((each) => each === 'end-delegation')).toHaveLength(2);
    expect(JSON.stringify(view)).not.toContain('"over"');
  });

  it('shows the settings and how the account was matched', () => {
    const preferences = { timeZone: ZONE, quietHours: { from: '20:00', to: '07:00' } };

    expect(wordsOf({ preferences })).toContain(`Quiet hours: 20:00 to 07:00 (${ZONE})`);
    expect(wordsOf({})).toContain('Quiet hours: none');
    expect(wordsOf({ trust: 'email-match' })).toContain(`Type \`${APP_COMMAND} link\``);
  });

  it('shows only linking instructions to an unlinked person', () => {
    const view = renderHome({ linked: false });

    expect(textsOf(view).join('\n')).toContain('/baton link');
    expect(actionsIn(view)).toEqual(['refresh']);
    expect(checkedView(view)).toEqual([]);
  });

  it.each([
    [
      'decisions need a login',
      { actWithoutLogin: false, actionButtons: true },
      ['approve-link', 'request-changes-link', 'reject-link'],
    ],
    ['action buttons are off', { actWithoutLogin: true, actionButtons: false }, ['open']],
  ])('shows no decision or reminder buttons if %s', (_how, behavior, expected) => {
    const found = actionsIn(renderHome(content({ behavior, started: [approvalOf()] })));

    expect(found.slice(0, expected.length)).toEqual(expected);
    expect(found).not.toContain('approve');
    expect(found).not.toContain('remind');
  });

  it('stays within 100 blocks for any content', async () => {
    const word = fc.string({ unit: 'binary', minLength: 1, maxLength: 255 });
    await fc.assert(
      fc.property(word, word, word, (name, title, person) => {
        const approval = approvalOf({
          name,
          subject: { title },
          steps: [userStep([BEN, CLEO], { type: 'all' }, name)],
        });
        const people = namedOnly(peopleOf([RITA, CLEO], { [RITA]: person, [CLEO]: person }));
        const view = renderHome(
          content({
            said: 'You approved OPS-1.',
            waiting: Array.from({ length: 50 }, (_, n) => ({ ...item(approval), blockId: `task-${n}` })),
            started: Array.from({ length: 50 }, () => approval),
            delegations: Array.from({ length: 20 }, (_, n) =>
              rule({ id: `dlg-${n}`, to: Array.from({ length: 10 }, () => CLEO) }),
            ),
            people,
          }),
        );

        expect(view.blocks.length).toBeLessThanOrEqual(100);
        expect(checkedView(view)).toEqual([]);
      }),
      { numRuns: 100 },
    );
  });
});

describe('handling App Home events and actions', () => {
  it('publishes App Home from the queue when the tab is opened', async () => {
    const { event, did, homes, drain } = givenBridge();

    await event({ type: 'app_home_opened', user: PERSON, tab: 'home', channel: 'D1' });
    expect(did).toEqual(['secret', 'enqueue home']);
    await drain();

    expect(homes).toMatchObject([{ user: PERSON, view: { type: 'home' } }]);
    expect(textsOf(homes[0]?.view)).toContain('OPS-1 · Open the new bridge');
  });

  it('records a decision and shows the outcome at the top', async () => {
    const { check, pressAtHome, homes, handled, drain, told, did } = givenBridge();

    await pressAtHome('approve');
    expect(handled).toMatchObject([{ what: { type: 'decide', by: BEN, kind: 'approve', step: 0, round: 0 } }]);
    expect(did.filter((each) => each === 'read' || each === 'link')).toEqual(['read']);
    await check();
    await drain();

    expect(textsOf(homes[0]?.view)[0]).toBe('You approved OPS-1.');
    expect(told).toEqual([]);
  });

  it('reports a queued decision once it is recorded', async () => {
    const { check, pressAtHome, homes, drain, posts } = givenBridge({ readMs: 2_000 });

    await pressAtHome('approve');
    await drain();
    await check();
    await drain();

    expect(homes.map(({ view }) => textsOf(view)[0])).toEqual(['You approved OPS-1.']);
    expect(posts).toEqual([]);
  });

  it('sends the comment back to the person if their queued decision is refused', async () => {
    const approval = approvalOf({ steps: [step({ asks: { type: 'user', people: [BEN] }, comment: 'always' })] });
    const { submit, homes, drain, posts } = givenBridge({ approval, readMs: 2_000, refusal: 'step-expired' });

    await submit('decide-approve@home', { comment: { comment: entered.text('Fine.') } });
    await drain();
    await drain();

    expect(textsOf(homes.at(-1)?.view)[0]).toBe('Waiting for you');
    expect(posts.map(({ message }) => message.text)).toEqual([
      expect.stringMatching(/^Too late: the deadline.*Fine\./s),
    ]);
  });

  it('publishes App Home directly if the queue is full', async () => {
    const approval = approvalOf({ steps: [step({ asks: { type: 'user', people: [BEN] }, comment: 'always' })] });
    const button = givenBridge({ enqueueFails: new TransientError('queue-full') });
    const form = givenBridge({ approval, enqueueFails: new TransientError('queue-full') });
    const neither = givenBridge({ enqueueFails: new TransientError('full'), publishFails: new TransientError('busy') });

    await button.pressAtHome('approve');
    await button.check();
    const sent = await form.submit('decide-approve@home', { comment: { comment: entered.text('Fine.') } });
    const answer = await neither.pressAtHome('approve');
    await form.check();
    await neither.check();

    expect(textsOf(button.homes[0]?.view)[0]).toBe('You approved OPS-1.');
    expect(sent.body).toBe('');
    expect(form.homes).toHaveLength(1);
    expect(answer).toEqual({ status: 200, body: '' });
    expect(neither.log.events()).toEqual(expect.arrayContaining(['follow-up-not-queued', 'follow-up-lost']));
  });

  it('identifies a person by their account link if they were sent no message', async () => {
    const known = givenBridge({ row: { slack: undefined } });
    const stranger = givenBridge({
      row: { slack: undefined },
      links: { [PERSON]: { account: CLEO, trust: 'verified' } },
    });

    await known.pressAtHome('approve');
    await stranger.pressAtHome('approve');

    expect(known.handled).toMatchObject([{ what: { by: BEN } }]);
    expect(stranger.handled).toEqual([]);
  });

  it('opens a form, and publishes App Home after the form is submitted', async () => {
    const approval = approvalOf({ steps: [step({ asks: { type: 'user', people: [BEN] }, comment: 'always' })] });
    const { check, pressAtHome, submit, shown, tasks, drain } = givenBridge({ approval });

    await pressAtHome('approve-form');
    await drain();
    expect(shown).toMatchObject([{ callback_id: 'decide-approve@home' }]);

    await submit('decide-approve@home', { comment: { comment: entered.text('Fine.') } });
    await check();
    expect(tasks).toEqual([
      { type: 'home', team: TEAM, user: PERSON, said: 'You approved OPS-1. The approval is complete.', token: TOKEN },
    ]);
  });

  it('shows each approval once, and omits settled and outdated ones', async () => {
    const settled = otherApproval('apr-2', { decisions: [[BEN, 'reject']] });
    const outdated = { ...otherApproval('apr-3'), outdatedAt: NOW };
    const rows = ['apr-1', 'apr-1', 'apr-2', 'apr-3', 'apr-gone'].map((id, n) =>
      notification({ key: `${id}:${n}`, record: otherApproval(id).id, recipient: BEN }),
    );
    const { bridge, homes } = givenBridge({ inbox: rows, others: [settled, outdated] });

    await bridge.runTask({ type: 'home', team: posted.team, user: posted.user });

    expect(
      JSON.stringify(homes[0]?.view)
        .match(/"value":"apr-[^"]*"/g)
        ?.map((each) => each.slice(9, -1)),
    ).toEqual(expect.arrayContaining(['apr-1:0']));
    expect(actionsIn(homes[0]?.view).filter((each) => each === 'approve')).toHaveLength(1);
  });

  it('publishes again if a decision made the page stale between rendering and publishing', async () => {
    const home = { type: 'home', team: posted.team, user: posted.user } as const;
    let isFirst = true;
    const { check, bridge, homes, pressAtHome, drain } = givenBridge({
      async beforePublished() {
        if (!isFirst) return;
        isFirst = false;
        await pressAtHome('approve');
        await check();
        await drain();
      },
    });

    await bridge.runTask(home);

    const isListed = homes.map(({ view }) => actionsIn(view).some((each) => each === 'approve'));
    expect(isListed).toEqual([false, true, false]);
    expect(homes.map(({ hash }) => hash)).toEqual([undefined, undefined, '2.2']);
  });

  it('logs that Slack refused the home tab', async () => {
    const { bridge, log } = givenBridge({ publishFails: refused('not_enabled') });

    await bridge.runTask({ type: 'home', team: posted.team, user: posted.user });

    expect(log.events()).toContain('home-not-published');
  });

  it('lets the requester remind the approvers', async () => {
    const { check, pressAtHome, handled, tasks } = givenBridge({
      links: { [PERSON]: { account: RITA, trust: 'verified' } },
    });

    await pressAtHome('remind', 'apr-1#0');
    await check();

    expect(handled).toMatchObject([{ what: { type: 'remind', by: { id: RITA }, step: 0 } }]);
    expect(tasks).toMatchObject([{ type: 'home', said: 'Reminder sent to <@U-ben> and <@U-cleo> about OPS-1.' }]);
  });

  it('allows only reminders if the token doesn’t belong to a message', async () => {
    const links = { [PERSON]: { account: toAccountId('eve'), trust: 'verified' as const } };
    const { pressAtHome, handled, shown, drain } = givenBridge({ links });

    await pressAtHome('approve', 'apr-1#0');
    await pressAtHome('view', 'apr-1#0');
    await drain();

    expect(handled).toEqual([]);
    expect(textsOf(shown).join('\n')).toContain('Only the requester and approvers');
  });

  it('reports a queued reminder only once it is sent', async () => {
    const setting: Setting = {
      links: { [PERSON]: { account: RITA, trust: 'verified' } },
      handleFails: new TransientError('store-busy'),
    };
    const { check, pressAtHome, tasks, drain, homes } = givenBridge(setting);

    await pressAtHome('remind', 'apr-1#0');
    const said = tasks.flatMap((task) => (task.type === 'home' ? [task.said] : []));
    delete setting.handleFails;
    await drain();
    await check();
    await drain();

    expect(said).toEqual([]);
    expect(textsOf(homes.at(-1)?.view)[0]).toBe('Reminder sent to <@U-ben> and <@U-cleo> about OPS-1.');
  });

  it.each(['apr-9#0', 'apr-1#99', '__proto__#0', 'apr-1', ''])('ignores the invalid token “%s”', async (token) => {
    const { pressAtHome, present } = givenBridge({ links: { [PERSON]: { account: RITA, trust: 'verified' } } });
    const before = present();

    expect(await pressAtHome('remind', token)).toEqual({ status: 200, body: '' });
    expect(present()).toEqual(before);
  });
});

describe('delegating', () => {
  const CLEO_USER = 'U0CLEO001';
  const links = { [PERSON]: BEN_LINKED, [CLEO_USER]: { account: CLEO, trust: 'verified' as const } };
  const values = {
    person: { person: entered.person(CLEO_USER) },
    'last-day': { 'last-day': entered.date('2026-10-20') },
  };

  it('opens its form without reading any records', async () => {
    const { pressAtHome, did, opened } = givenBridge();

    await pressAtHome('delegate', 'delegate');

    expect(did).toEqual(['secret', 'open view']);
    expect(opened.flatMap(checkedView)).toEqual([]);
    expect(opened).toMatchObject([{ callback_id: 'home-delegate' }]);
  });

  it.each([
    ['a button', { action_id: 'delegate', value: TOKEN }],
    [
      'the menu',
      { type: 'overflow', action_id: 'more', value: undefined, selected_option: { value: `delegate ${TOKEN}` } },
    ],
  ])('works from %s in a message', async (_what, buttonClick) => {
    const { click, submit, did, opened, saved, tasks } = givenBridge({ links: { [CLEO_USER]: links[CLEO_USER] } });

    await click({ actions: [button(buttonClick)] });
    expect(did).toEqual(['secret', 'open view']);
    expect(opened.flatMap(checkedView)).toEqual([]);
    expect(opened).toMatchObject([{ callback_id: 'delegate', private_metadata: TOKEN }]);
    const answer = await submit('delegate', values);

    expect(saved).toMatchObject([{ whose: BEN, draft: { to: [CLEO] }, by: BEN }]);
    expect(answer.body).toContain(`<@${CLEO_USER}> can decide for you until`);
    expect(tasks).toEqual([{ type: 'delegations', whose: BEN }]);
  });

  it('is allowed only for the recipient of the message', async () => {
    const { send, saved } = givenBridge({ links });

    const stolen = await send({ ...submission('delegate', values), user: { id: CLEO_USER, team_id: TEAM } });

    expect(JSON.parse(stolen.body).errors.person).toContain('belong to someone else');
    expect(saved).toEqual([]);
  });

  it('lasts until the end of the day in the person’s time zone', async () => {
    const { submit, saved, did, tasks } = givenBridge({ links });

    const answer = await submit('home-delegate', values);

    const until = Date.UTC(2026, 9, 20, 22);
    expect(answer).toEqual({ status: 200, body: '' });
    const draft = {
      requestId: expect.any(String),
      from: NOW,
      until,
      timeZone: 'Europe/Berlin',
      definitions: 'all',
      to: [CLEO],
    };
    expect(saved).toEqual([{ whose: BEN, draft, by: BEN }]);
    expect(did).not.toContain('delegations of ben changed');
    expect(tasks).toMatchObject([
      { type: 'delegations', whose: BEN },
      { type: 'home', said: expect.stringContaining(`<@${CLEO_USER}> can decide for you`) },
    ]);
  });

  it.each([
    ['an unlinked person', { ...values, person: { person: entered.person('U0NOBODY1') } }, 'person'],
    ['no day', { ...values, 'last-day': { 'last-day': { type: 'datepicker', selected_date: null } } }, 'last-day'],
    ['an invalid day', { ...values, 'last-day': { 'last-day': entered.date('2026-13-45') } }, 'last-day'],
  ])('shows a field error for %s', async (_what, wrong, block) => {
    const { submit, saved } = givenBridge({ links });

    const answer = await submit('home-delegate', wrong);

    expect(JSON.parse(answer.body)).toEqual({ response_action: 'errors', errors: { [block]: expect.any(String) } });
    expect(saved).toEqual([]);
  });

  it('requires a delegate only if the form was opened from a message', async () => {
    const { submit, saved } = givenBridge({ links });
    const alone = { ...values, person: { person: { type: 'users_select', selected_user: null } } };

    expect(JSON.parse((await submit('delegate', alone)).body).errors).toEqual({ person: 'Choose a person.' });
    await submit('home-delegate', alone);

    expect(saved).toMatchObject([{ whose: BEN, draft: { until: Date.UTC(2026, 9, 20, 22), to: [] } }]);
  });

  it('shows each validation error on its field', async () => {
    const faults = [
      { field: 'to[0]', problem: 'must be another person' },
      { field: 'until', problem: 'must not be in the past' },
    ];
    const { submit } = givenBridge({ links, saves: err({ type: 'faults', faults }) });

    const answer = await submit('home-delegate', values);

    expect(JSON.parse(answer.body).errors).toEqual({
      person: 'This must be another person.',
      'last-day': 'This must not be in the past.',
    });
  });

  it('can be ended with one click', async () => {
    const { pressAtHome, saved, did, tasks, drain } = givenBridge();

    await pressAtHome('end-delegation', 'dlg-1');

    expect(saved).toEqual([{ whose: BEN, remove: 'dlg-1' }]);
    expect(tasks).toMatchObject([{ type: 'delegations' }, { said: 'Removed.' }]);
    await drain();
    expect(did).toContain('delegations of ben changed');
  });

  it('is refused without a trusted link', async () => {
    const { submit, pressAtHome, saved } = givenBridge({ links, mayAct: ['verified'] });

    const answer = await submit('home-delegate', values);
    await pressAtHome('end-delegation', 'dlg-1');

    expect(JSON.parse(answer.body).errors.person).toContain('Only people with a linked account');
    expect(saved).toEqual([]);
  });
});

describe('delegating when decisions need a login', () => {
  const behavior = { actWithoutLogin: false, actionButtons: true };

  it('is shown without buttons', () => {
    const view = renderHome(content({ behavior, delegations: [rule()] }));

    expect(actionsIn(view)).not.toEqual(expect.arrayContaining(['delegate']));
    expect(actionsIn(view)).not.toEqual(expect.arrayContaining(['end-delegation']));
    expect(textsOf(view).join('\n')).toContain('<@U-cleo> can decide for you');
    expect(textsOf(view)).toContain('You can change this under Baton’s My settings in Jira or Confluence.');
  });

  it('is refused in old forms and buttons', async () => {
    const { submit, pressAtHome, saved, tasks } = givenBridge({ behavior });

    const answer = await submit('home-delegate', { person: { person: entered.person('U0CLEO001') } });
    await pressAtHome('end-delegation', 'dlg-1');

    expect(JSON.parse(answer.body).errors.person).toContain('Delegate there, under Baton’s My settings.');
    expect(saved).toEqual([]);
    expect(tasks).toMatchObject([
      { type: 'home', said: expect.stringContaining('Delegate there, under Baton’s My settings.') },
    ]);
  });

  it('remains possible if only the action buttons are turned off', async () => {
    const { pressAtHome, tasks } = givenBridge({ behavior: { actWithoutLogin: true, actionButtons: false } });

    await pressAtHome('end-delegation', 'dlg-1');

    expect(tasks).toMatchObject([{ type: 'delegations' }, { type: 'home', said: 'Removed.' }]);
  });

  it('does not affect quiet hours', async () => {
    const { submit, saved } = givenBridge({ behavior });

    await submit('home-settings', { 'quiet-from': { 'quiet-from': entered.time(null) } });

    expect(saved).toEqual([{ whose: BEN, preferences: { timeZone: ZONE } }]);
  });
});

describe('settings', () => {
  const quiet = (from: string | null, to: string | null) => ({
    'quiet-from': { 'quiet-from': entered.time(from) },
    'quiet-to': { 'quiet-to': entered.time(to) },
  });

  it('open a form with the current values', async () => {
    const preferences = { timeZone: ZONE, quietHours: { from: '20:00', to: '07:00' } };
    const { pressAtHome, did, shown } = givenBridge({ preferences });

    await pressAtHome('settings', 'settings');

    expect(did.slice(0, 2)).toEqual(['secret', 'open view']);
    expect(JSON.stringify(shown)).toContain('"initial_time":"20:00"');
    expect(shown.flatMap(checkedView)).toEqual([]);
  });

  it('tell an unlinked person how to link their account', async () => {
    const { pressAtHome, shown, tasks } = givenBridge({ links: {} });

    await pressAtHome('settings', 'settings');

    expect(textsOf(shown[0]).join('\n')).toContain('/baton link');
    expect(tasks).toEqual([]);
  });

  it.each([
    ['quiet hours that span midnight', quiet('20:00', '07:00'), { quietHours: { from: '20:00', to: '07:00' } }],
    ['no quiet hours', quiet(null, null), {}],
  ])('are saved with the person’s Slack time zone and %s', async (_what, values, preferences) => {
    const { submit, saved } = givenBridge();

    expect(await submit('home-settings', values)).toEqual({ status: 200, body: '' });
    expect(saved).toEqual([{ whose: BEN, preferences: { timeZone: ZONE, ...preferences } }]);
  });

  it.each([
    ['a start time but no end time', quiet('20:00', null), 'quiet-to'],
    ['an end time but no start time', quiet(null, '07:00'), 'quiet-from'],
    ['the same start and end time', quiet('07:00', '07:00'), 'quiet-to'],
  ])('are not saved with %s', async (_what, values, block) => {
    const { submit, saved } = givenBridge();

    const answer = await submit('home-settings', values);

    expect(JSON.parse(answer.body)).toMatchObject({
      response_action: 'errors',
      errors: { [block]: expect.any(String) },
    });
    expect(saved).toEqual([]);
  });
});
