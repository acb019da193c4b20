import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { defaultWorld } from '../../../sandbox/world/world';
import type { ApprovalAction, ApprovalView } from '../../../src/app/contract';
import type { ApprovalEvent } from '../../../src/approvals/core/event';
import type { ApprovalPersonCommand } from '../../../src/approvals/core/person-command';
import { approvalAction } from '../../../src/approvals/panel/actions';
import { slackCommand } from '../../../src/approvals/schema/submission-schema';
import { openApi } from '../../support/api-client';
import { clickFor } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type Place,
  RELEASES,
  RETURN_POLICY,
  SHOP_1,
  type Story,
  step,
  TEAM,
} from '../../support/story';

/** Ben gives every command. */
const { ada, ben, cleo, dev } = PEOPLE;
const [GROUP] = defaultWorld.groups.map(({ id, name }) => ({ id, name }));

type Ids = { approvalId: string; definitionId: string };
/** Prepares a command while Ben still has every right, and returns the function that sends it. */
type Surface = (story: Story, ids: Ids, place: Place) => Promise<() => Promise<unknown>>;

const inProduct = (call: string, input: object = {}) => {
  const payload = (ids: Ids) => ({ ...ids, ...input, requestId: 'request-by-ben' });
  return {
    'the panel': async (story, ids, place) => () => story.at(place, call, 'ben', payload(ids)),
    'My work': async (story, ids) => () => story.own(call, 'ben', payload(ids)),
  } satisfies Record<string, Surface>;
};
const acting = (action: ApprovalAction) => inProduct('approvals/act', { action });

/** Clicks a button on a message that hasn’t been updated since. */
const button =
  (action: string): Surface =>
  async (story) =>
  () =>
    story.press('ben', action);
const inChannel =
  (action: string): Surface =>
  async ({ sandbox }) => {
    const { conversations } = sandbox.slack.open({ team: TEAM, user: ben.slack });
    const message = conversations.flatMap(({ messages }) => messages).findLast(({ channel }) => channel === RELEASES);
    if (message === undefined) throw new Error('the channel has no message');
    const click = { team: TEAM, channel: RELEASES, ts: message.ts, user: ben.slack, ...clickFor(message, action) };
    return () => sandbox.slack.click(click);
  };
const atHome =
  (action: string): Surface =>
  async (story) => {
    await story.openHome('ben');
    return () => story.pressAtHome('ben', action);
  };
const form =
  (action: string, values: Record<string, unknown>): Surface =>
  async (story) => {
    await story.press('ben', action);
    return () => story.submit('ben', values);
  };
const rule =
  (action: string, inputs: (ids: Ids) => Record<string, unknown>): Surface =>
  async ({ sandbox }, ids) =>
  () =>
    sandbox.automate({ action, inputs: inputs(ids), accountId: ben.accountId });
const script =
  (path: (ids: Ids) => string, body?: object): Surface =>
  async (story, ids) => {
    story.sandbox.jira.setAdmin(ben.accountId, true);
    const api = await openApi({ ...story, admin: (call, payload) => story.admin(call, payload, 'ben') });
    return () => api.post(path(ids), body);
  };

type Case = {
  /** As an approver, Ben is asked as a member of a group. As an admin, he has no part in the approval. */
  as: 'approver' | 'requester' | 'admin';
  step?: Record<string, unknown>;
  /** Set if Ben asks Cleo and Dev directly. */
  isDirect?: true;
  before?: (story: Story, place: Place) => Promise<unknown>;
  /** The event that shows that the command was applied. */
  event: ApprovalEvent['type'];
  from: Record<string, Surface>;
};

const REASON = { step: 0, reason: 'Knows it best.' };
const START = { definition: 'Sign-off', subject: { kind: 'work-item', key: 'SHOP-1' } };

async function askByEmail({ sandbox }: Story): Promise<void> {
  const link = /https:\S+\/public\/\S+/.exec(sandbox.mail.all().at(-1)?.text ?? '')?.[0] ?? '';
  await sandbox.webTrigger(link, { method: 'POST', body: 'decision=ask&question=Why' });
  await sandbox.drain();
}

const cancel: Case['before'] = (story, place) => story.cancel('ben', place);
const approve: Case['before'] = (story, place) => story.decide('ben', 'approve', { place });
const vote: Case['before'] = (story, place) => story.decide('cleo', 'vote', { options: [0], place });
const setDueDate: Case['before'] = (story, place) =>
  story.act(
    'ben',
    { type: 'move-due-date', dueOn: new Date(story.sandbox.clock.now()).toISOString().slice(0, 10) },
    place,
  );
const voteClosedBy = ({ accountId }: { accountId: string }) => ({
  vote: { options: [{ name: 'Monday' }, { name: 'Friday' }], moderator: accountId },
});

/** My work shows only the approvals in which a person takes part. */
const byAdmin = (action: ApprovalAction, more: Omit<Case, 'as' | 'from'>): Case => ({
  ...more,
  as: 'admin',
  from: { 'the panel': acting(action)['the panel'] },
});
const byRequesterOrAdmin = (
  action: ApprovalAction,
  more: Omit<Case, 'as' | 'from'>,
  from: Case['from'] = {},
): Case[] => [{ ...more, as: 'requester', from: { ...acting(action), ...from } }, byAdmin(action, more)];

/** Archive, unarchive and delete all send `shelve`. */
type CommandName = Exclude<ApprovalPersonCommand['type'], 'shelve'> | ApprovalAction['type'] | 'start';

const COMMANDS: Record<CommandName, readonly Case[]> = {
  decide: [
    {
      as: 'approver',
      step: { comment: 'on-reject' },
      event: 'decision.made',
      from: {
        ...inProduct('approvals/decide', { decision: 'approve' }),
        'a message': button('approve'),
        'a form': form('reject-form', { comment: 'Too early.' }),
        'App Home': atHome('approve'),
      },
    },
    {
      as: 'approver',
      step: { delivery: { mode: 'both', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } } },
      event: 'decision.made',
      from: { 'a channel message': inChannel('approve') },
    },
  ],
  withdraw: [
    {
      as: 'approver',
      before: approve,
      event: 'decision.withdrawn',
      from: { ...inProduct('approvals/withdraw'), 'a message': button('withdraw') },
    },
  ],
  reassign: [
    {
      as: 'approver',
      event: 'approver.reassigned',
      from: acting({ type: 'reassign', from: ben.accountId, to: ada.accountId, ...REASON }),
    },
    byAdmin({ type: 'reassign', from: cleo.accountId, to: dev.accountId, ...REASON }, { event: 'approver.reassigned' }),
  ],
  replace: [
    {
      as: 'admin',
      event: 'approver.reassigned',
      from: {
        'the settings':
          async (story, { approvalId: id }) =>
          () => {
            const input = { person: cleo.accountId, to: dev.accountId, places: [{ kind: 'approval', id }] };
            return story.admin('replacement/start', { ...input, ...REASON, requestId: 'request-by-ben' }, 'ben');
          },
      },
    },
  ],
  'reassign-in-slack': [
    {
      as: 'approver',
      event: 'approver.reassigned',
      from: { 'a form': form('reassign-approval', { person: ada.slack, reason: REASON.reason }) },
    },
  ],
  'add-approver': [
    {
      as: 'approver',
      before: approve,
      event: 'approver.added',
      from: acting({ type: 'add-approver', who: ada.accountId, ...REASON }),
    },
    byAdmin({ type: 'add-approver', who: dev.accountId, ...REASON }, { event: 'approver.added' }),
  ],
  'remove-approver': [
    {
      as: 'requester',
      isDirect: true,
      event: 'approver.removed',
      from: acting({ type: 'remove-approver', step: 0, who: cleo.accountId }),
    },
  ],
  'move-due-date': [
    {
      as: 'requester',
      isDirect: true,
      before: setDueDate,
      event: 'due-date.moved',
      from: acting({ type: 'move-due-date' }),
    },
  ],
  'close-vote': [
    {
      as: 'requester',
      step: voteClosedBy(ben),
      before: vote,
      event: 'step.closed',
      from: acting({ type: 'close-vote', step: 0 }),
    },
    byAdmin({ type: 'close-vote', step: 0 }, { step: voteClosedBy(ada), before: vote, event: 'step.closed' }),
  ],
  remind: byRequesterOrAdmin({ type: 'remind', step: 0 }, { event: 'step.reminded' }, { 'App Home': atHome('remind') }),
  resubmit: byRequesterOrAdmin(
    { type: 'resubmit', step: 0 },
    {
      step: { allow: { requestChanges: true, abstain: false } },
      before: (story, place) => story.decide('cleo', 'request-changes', { comment: 'Add a date.', place }),
      event: 'step.resubmitted',
    },
  ),
  ask: [
    {
      as: 'approver',
      event: 'question.asked',
      from: {
        ...acting({ type: 'ask', step: 0, comment: 'Why?' }),
        'a form': form('ask-question', { comment: 'Why?' }),
      },
    },
  ],
  answer: [
    {
      as: 'requester',
      step: { asks: { type: 'external', emails: ['signatory@supplier.example'] } },
      before: askByEmail,
      event: 'question.answered',
      from: {
        ...acting({ type: 'answer', question: 3, comment: 'To be safe.' }),
        'a form': form('answer-question', { comment: 'To be safe.' }),
      },
    },
  ],
  cancel: byRequesterOrAdmin(
    { type: 'cancel' },
    { event: 'approval.closed' },
    {
      'a rule': rule('cancel-approval', ({ approvalId }) => ({ approvalId })),
      'a script': script(({ approvalId }) => `/v1/approvals/${approvalId}/cancel`),
    },
  ),
  archive: byRequesterOrAdmin({ type: 'archive' }, { before: cancel, event: 'approval.shelved' }),
  unarchive: byRequesterOrAdmin(
    { type: 'unarchive' },
    {
      async before(story, place) {
        await story.cancel('ben', place);
        await story.act('ben', { type: 'archive' }, place);
      },
      event: 'approval.shelved',
    },
  ),
  delete: [byAdmin({ type: 'delete' }, { before: cancel, event: 'approval.shelved' })],
  restart: byRequesterOrAdmin({ type: 'restart' }, { before: cancel, event: 'approval.started' }),
  start: [
    {
      as: 'requester',
      before: cancel,
      event: 'approval.started',
      from: {
        'the panel': inProduct('approvals/start')['the panel'],
        'a rule': rule('start-approval', () => ({ definition: START.definition, workItemKey: 'SHOP-1' })),
        'a script': script(() => '/v1/approvals', START),
      },
    },
  ],
};

const IN_SLACK = ['a message', 'a channel message', 'a form', 'App Home'];
/**
 * The surfaces that are also tested with a page. The others don't depend on the kind of subject, or need a work item.
 */
const ON_PAGES = ['the panel', 'a message', 'a channel message'];

it.each([
  ['panel action', approvalAction, ['the panel']],
  ['command from Slack', slackCommand, IN_SLACK],
])('has a test case for every %s', (_what, schema, surfaces) => {
  const types = [...(schema._zod.propValues?.type ?? [])];
  const covered = Object.entries(COMMANDS)
    .filter(([, cases]) => cases.some(({ from }) => surfaces.some((name) => name in from)))
    .map(([type]) => type);

  expect(types).not.toEqual([]);
  expect(types.filter((type) => !covered.includes(String(type)))).toEqual([]);
});

type Loss = readonly [name: string, lose: (story: Story, place: Place) => unknown];

/** When the command arrives, Baton has not received an event about any of these losses of permission. */
const COMMON_LOSSES: readonly Loss[] = [
  [
    'is deactivated',
    ({ sandbox }) => {
      for (const product of [sandbox.jira, sandbox.confluence]) product.setActive(ben.accountId, false);
    },
  ],
  [
    'has lost access',
    ({ sandbox }, { kind, id }) =>
      kind === 'page'
        ? sandbox.confluence.restrict(
            id,
            { users: [ada, cleo, dev, APP_ACCOUNT].map((each) => each.accountId) },
            ada.accountId,
          )
        : sandbox.jira.hideProject('SHOP', [ben.accountId]),
  ],
];
const LOSSES: Record<Case['as'], readonly Loss[]> = {
  requester: COMMON_LOSSES,
  approver: [
    ...COMMON_LOSSES,
    [
      'left the group five minutes ago',
      ({ sandbox }) => {
        sandbox.jira.setMembers(GROUP?.id ?? '', [cleo.accountId]);
        sandbox.clock.advance(5 * 60_000);
      },
    ],
  ],
  admin: [...COMMON_LOSSES, ['is no longer an admin', ({ sandbox }) => sandbox.jira.setAdmin(ben.accountId, false)]],
};

const CASES_BY_SURFACE = Object.entries(COMMANDS).flatMap(([command, cases]) =>
  cases.flatMap(({ from, ...rest }) =>
    Object.entries(from).flatMap(([name, surface]) => {
      const places = rest.as !== 'admin' && ON_PAGES.includes(name) ? [SHOP_1, RETURN_POLICY] : [SHOP_1];
      return places.map((place) => [command, rest.as, place.kind, name, { ...rest, surface, place }] as const);
    }),
  ),
);

describe.each(CASES_BY_SURFACE)('%s by the %s on a %s, sent from %s', (_command, as, _kind, _name, testCase) => {
  const { step: more, isDirect, before, event, surface, place } = testCase;

  async function startSignOff(story: Story): Promise<Ids> {
    const group = as === 'approver' ? { asks: { type: 'group', groups: [GROUP] } } : {};
    const definitionId = await story.define('Sign-off', [step(['cleo'], { ...group, ...more })]);
    const { id: approvalId } = await story.start('Sign-off', { by: as === 'requester' ? 'ben' : 'ada', place });
    return { approvalId, definitionId };
  }

  async function askDirectly(story: Story): Promise<Ids> {
    const chosen = [{ step: 0, people: [cleo.accountId, dev.accountId] }];
    const input = { definitionId: 'def-direct', chosen, requestId: 'request-0' };
    const { id } = accepted(await story.at<ApprovalView>(place, 'approvals/start', 'ben', input));
    await story.sandbox.drain();
    return { approvalId: id, definitionId: input.definitionId };
  }

  /** Sends the command and returns how many events it caused. */
  async function sendCommand(lose?: Loss[1]): Promise<number> {
    const story = await openStory();
    if (as === 'admin') story.sandbox.jira.setAdmin(ben.accountId, true);
    const ids = await (isDirect ? askDirectly(story) : startSignOff(story));
    await before?.(story, place);
    const send = await surface(story, ids, place);
    const count = () => story.audited().filter(({ data }) => Object(data).event.type === event).length;
    const earlier = count();

    lose?.(story, place);
    await send();
    await story.sandbox.drain();
    return count() - earlier;
  }

  it('is applied for a person who has permission', async () => {
    expect(await sendCommand()).toBe(1);
  });

  it.each(LOSSES[as])('is refused for a person who %s', async (_loss, lose) => {
    expect(await sendCommand(lose)).toBe(0);
  });
});
