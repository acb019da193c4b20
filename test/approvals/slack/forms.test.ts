import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { StepDefinition } from '../../../src/approvals/core/definition';
import { toSlackUserId } from '../../../src/base/shared/brand';
import { TransientError, UnreadableError } from '../../../src/base/shared/errors';
import {
  connected,
  connection,
  entered,
  givenBridge,
  posted,
  refused,
  type Setting,
  submission,
} from '../../messaging/bridge/given-bridge';
import { checkedView, textsOf } from '../../messaging/bridge/view-limits';
import { BEN, CLEO, step, vote } from '../../support/builders';
import { approvalAfter, approvalOf } from '../../support/running-approvals';
import { button, MESSAGE, NOW, PERSON, TEAM, TOKEN } from '../../support/slack-requests';

const asking = (more: Partial<StepDefinition> = {}) =>
  approvalOf({ steps: [step({ asks: { type: 'user', people: [BEN, CLEO] }, ...more })] });
const reasons = asking({ comment: 'always' });
const voting = (count: number, choice: 'single' | 'multiple' = 'single') =>
  asking({
    vote: vote({
      choice,
      options: Array.from({ length: count }, (_, n) => ({ name: `Option ${n}`, rejects: n === count - 1 })),
    }),
  });
const press = (action: string) => ({ actions: [button({ action_id: action })] });

describe('a form behind a button', () => {
  it('opens before anything is read from the store', async () => {
    const { click, did, opened, shown } = givenBridge({ approval: reasons });

    const answer = await click(press('reject-form'));

    expect(answer).toEqual({ status: 200, body: '' });
    expect(did).toEqual(['secret', 'open view', 'read', 'fill view 1.a']);
    expect(textsOf(opened[0])).toContainEqual(expect.stringContaining('Loading'));
    expect(opened[0]).not.toHaveProperty('private_metadata');
    expect(shown).toMatchObject([
      { private_metadata: expect.stringContaining(TOKEN), callback_id: 'decide-reject', submit: { text: 'Reject' } },
    ]);
  });

  it('requires a comment only if the step does', async () => {
    const required = givenBridge({ approval: reasons });
    const offered = givenBridge({ approval: voting(2) });

    await required.click(press('approve-form'));
    await offered.click(press('vote-form'));

    expect(inputsOf(required.shown[0])).toMatchObject([
      {
        block_id: 'comment',
        optional: false,
        element: { type: 'plain_text_input', max_length: 2_000, multiline: true },
      },
    ]);
    expect(inputsOf(offered.shown[0])).toMatchObject([
      { block_id: 'options' },
      { block_id: 'comment', optional: true },
    ]);
  });

  it.each([
    [2, 'single', ['radio_buttons']],
    [10, 'single', ['radio_buttons']],
    [11, 'single', ['static_select']],
    [20, 'single', ['static_select']],
    [10, 'multiple', ['checkboxes']],
    [11, 'multiple', ['multi_static_select']],
    [20, 'multiple', ['multi_static_select']],
  ] as const)('shows %i options in a %s-choice vote as %j', async (count, choice, types) => {
    const { click, shown } = givenBridge({ approval: voting(count, choice) });

    await click(press('vote-form'));

    const choices = inputsOf(shown[0]).filter(({ block_id }) => block_id !== 'comment');
    expect(choices.map(({ element }) => element.type)).toEqual(types);
    expect(choices.flatMap(({ element }) => element.options ?? [])).toHaveLength(count);
    expect(checkedView(shown[0])).toEqual([]);
  });

  it('names the approver for whom a delegate decides', async () => {
    const approval = approvalAfter([step({ asks: { type: 'user', people: [CLEO] }, comment: 'always' })], {
      type: 'staff',
      step: 0,
      staffing: { people: [{ id: CLEO, delegates: [{ id: BEN, until: Number.MAX_SAFE_INTEGER }] }], excluded: [] },
    });
    const { click, shown } = givenBridge({ approval });

    await click(press('approve-form'));

    expect(textsOf(shown[0])).toContain('For <@U-cleo>');
  });

  it('is filled from the queue if opening took too long', async () => {
    const { click, did, shown, drain } = givenBridge({ approval: reasons, openMs: 1_500 });

    await click(press('reject-form'));
    expect(did).toEqual(['secret', 'open view', 'enqueue fill']);

    await drain();
    expect(shown).toMatchObject([{ callback_id: 'decide-reject' }]);
  });

  it('is filled from the queue if filling failed', async () => {
    const { click, did } = givenBridge({ approval: reasons, updateFails: new TransientError('ratelimited') });

    await click(press('reject-form'));

    expect(did.at(-1)).toBe('enqueue fill');
  });

  it.each(['hash_conflict', 'not_found', 'view_not_found'])(
    'is left unchanged if Slack answers the update with %s',
    async (code) => {
      const { click, tasks, told } = givenBridge({ approval: reasons, updateFails: refused(code) });

      expect(await click(press('reject-form'))).toEqual({ status: 200, body: '' });
      expect([tasks, told]).toEqual([[], []]);
    },
  );

  it('is not retried after a permanent refusal', async () => {
    const { click, tasks } = givenBridge({ approval: reasons, updateFails: refused('account_inactive') });

    await click(press('reject-form'));

    expect(tasks).toEqual([]);
  });

  it.each(['expired_trigger_id', 'exchanged_trigger_id', 'invalid_trigger_id'])(
    'is replaced by a request to try again if opening fails with %s',
    async (code) => {
      const { click, did, told } = givenBridge({ approval: reasons, openFails: refused(code) });

      await click(press('reject-form'));

      // The read is for noting that the person tried to object.
      expect(did).toEqual(['secret', 'open view', 'read', 'reply']);
      expect(told).toEqual([expect.stringContaining('Try again')]);
    },
  );

  it('is replaced by a request to try again if there is no trigger ID', async () => {
    const { click, did } = givenBridge({ approval: reasons });

    await click({ ...press('reject-form'), trigger_id: undefined });

    expect(did).toEqual(['secret', 'read', 'reply']);
  });

  it.each<[string, Setting, string]>([
    ['the approval has ended', { approval: approvalOf({ decisions: [[BEN, 'reject']] }) }, 'rejected this'],
    [
      'the message belongs to another person',
      { row: { slack: { ...posted, user: toSlackUserId('U0CLEO001') } } },
      'belong to <@U-ben>',
    ],
    [
      'the message is unknown',
      { row: { slack: { ...posted, posted: { ...MESSAGE, ts: '9.9' } } } },
      'does not know this message',
    ],
    [
      'the approval cannot be read',
      { readFails: new UnreadableError('stored approval', []) },
      'Couldn’t load the form',
    ],
    [
      'deciding requires a login',
      { behavior: { actWithoutLogin: false, actionButtons: true } },
      'Decisions are made in Jira',
    ],
    [
      'action buttons are turned off',
      { behavior: { actWithoutLogin: true, actionButtons: false } },
      'Decisions are made in Jira',
    ],
  ])('shows an explanation and no submit button if %s', async (_what, setting, text) => {
    const { click, shown } = givenBridge(setting);

    await click(press('reject-form'));

    expect(textsOf(shown[0]).join('\n')).toContain(text);
    expect(shown[0]).not.toHaveProperty('submit');
    expect(checkedView(shown[0])).toEqual([]);
  });

  it('stores the message’s location if Slack never confirmed the original post', async () => {
    const { click, written } = givenBridge({
      approval: reasons,
      row: { slack: { team: posted.team, user: posted.user } },
    });

    await click(press('reject-form'));

    expect(written).toMatchObject([{ slack: posted }]);
  });
});

describe('a submitted form', () => {
  const send = { comment: { comment: entered.text('Too risky.') } };

  it('is handled like a click, and has the same command ID when repeated', async () => {
    const { submit, handled, did } = givenBridge({ approval: reasons });

    const answer = await submit('decide-reject', send);
    await submit('decide-reject', send);

    const id = handled[0]?.command.id;
    expect(id).toMatch(/^slack:[0-9a-f]{32}$/);
    expect(handled).toMatchObject([
      {
        what: { type: 'decide', by: BEN, kind: 'reject', via: 'slack', step: 0, round: 0, comment: 'Too risky.' },
        command: { id },
        attempts: 2,
      },
      { command: { id } },
    ]);
    expect(did.slice(0, 3)).toEqual(['secret', 'read', 'decide']);
    expect(answer).toEqual({ status: 200, body: '' });
  });

  it('records all chosen options', async () => {
    const { submit, handled } = givenBridge({ approval: voting(12, 'multiple') });

    await submit('decide-vote', {
      options: { options: { ...entered.options('1', '9', '11'), type: 'multi_static_select' } },
      comment: { comment: entered.text(null) },
    });

    expect(handled).toMatchObject([{ what: { kind: 'vote', options: [1, 9, 11], comment: undefined } }]);
  });

  it.each([
    ['no option', voting(3), 'decide-vote', { options: { options: entered.options() } }, 'options'],
    ['an invalid option', voting(3), 'decide-vote', { options: { options: entered.option('__proto__') } }, 'options'],
    [
      'two options in a single-choice vote',
      voting(3),
      'decide-vote',
      { options: { options: entered.options('0', '1') } },
      'options',
    ],
    ['no comment', reasons, 'decide-reject', { comment: { comment: entered.text('  ') } }, 'comment'],
    [
      'a comment that is too long',
      reasons,
      'decide-reject',
      { comment: { comment: entered.text('x'.repeat(2_001)) } },
      'comment',
    ],
  ])('shows an error next to the input if it has %s', async (_what, approval, form, values, block) => {
    const { submit } = givenBridge({ approval });

    const answer = await submit(form, values);

    expect(JSON.parse(answer.body)).toEqual({ response_action: 'errors', errors: { [block]: expect.any(String) } });
  });

  it('stays open with the reason, and sends nothing, if the decision comes too late', async () => {
    const late = approvalOf({
      steps: [step({ asks: { type: 'user', people: [BEN, CLEO] } })],
      decisions: [[CLEO, 'reject']],
    });
    const { submit, did, drain, posts } = givenBridge({ approval: late });

    const answer = await submit('decide-approve', { comment: { comment: entered.text('I <!channel> like it') } });

    expect(JSON.parse(answer.body)).toEqual({
      response_action: 'errors',
      errors: { comment: expect.stringMatching(/^Too late: cleo rejected this \([^<>]+\)\.$/) },
    });
    expect(did).toContain('refresh');
    await drain();
    expect(posts).toEqual([]);
  });

  it('keeps its content after an unexpected error', async () => {
    const { submit } = givenBridge({ approval: reasons, readFails: new Error('gone') });

    const answer = await submit('decide-reject', send);

    expect(JSON.parse(answer.body)).toEqual({
      response_action: 'errors',
      errors: { comment: expect.stringContaining('Something went wrong') },
    });
  });

  const revoked = { ...connection, state: { status: 'revoked', since: NOW } } as const;
  it.each<[string, Setting, object, string]>([
    [
      'the workspace was disconnected',
      { secrets: { ...connected, connections: [revoked] } },
      {},
      'no longer connected',
    ],
    [
      'Slack does not identify the sender',
      { personFails: new TransientError('ratelimited') },
      { user: { id: PERSON }, enterprise: { id: 'E1' } },
      'Something went wrong',
    ],
  ])('keeps its content when %s', async (_why, setting, more, text) => {
    const { send: deliver, handled } = givenBridge({ approval: reasons, ...setting });

    const answer = await deliver({ ...submission('decide-reject', send), ...more });

    expect(JSON.parse(answer.body)).toEqual({
      response_action: 'errors',
      errors: { comment: expect.stringContaining(text) },
    });
    expect(handled).toEqual([]);
  });

  it('confirms the decision even if names cannot be read', async () => {
    const { check, submit, told } = givenBridge({
      approval: approvalOf(),
      peopleFail: new TransientError('store: 503'),
    });

    await submit('decide-approve', send);
    await check();

    expect(told).toEqual(['You approved OPS-1.']);
  });

  it('stays open with its comment if the decision couldn’t be stored', async () => {
    const { submit } = givenBridge({ approval: reasons, handleFails: new TransientError('store: 503') });

    const answer = await submit('decide-reject', send);

    expect(JSON.parse(answer.body)).toMatchObject({ errors: { comment: expect.stringContaining('hasn’t saved') } });
  });

  it('is queued if time runs out, and its comment is sent back if the decision is refused', async () => {
    const { submit, tasks, drain, posts, told } = givenBridge({
      approval: reasons,
      readMs: 1_500,
      refusal: 'step-expired',
      replies: false,
    });

    const answer = await submit('decide-reject', send);
    expect(answer).toEqual({ status: 200, body: '' });
    expect(tasks).toMatchObject([
      { type: 'command', what: { comment: 'Too risky.', round: 0 }, to: { team: TEAM, user: PERSON } },
    ]);

    await drain();
    await drain();
    expect(told).toEqual([]);
    expect(posts).toMatchObject([{ to: PERSON, message: { text: expect.stringContaining('Too risky.') } }]);
  });

  it('is refused if it comes from another person or has a forged token', async () => {
    const { submit, send: deliver, handled } = givenBridge({ approval: reasons, links: {} });

    const stolen = await deliver({ ...submission('decide-reject', send), user: { id: 'U0CLEO001', team_id: TEAM } });
    const forged = await submit('decide-reject', send, { private_metadata: 'apr-1:forged' });

    expect(handled).toEqual([]);
    expect(JSON.parse(stolen.body).errors.comment).toContain('These buttons belong to');
    expect(JSON.parse(forged.body).errors.comment).toContain('does not know this message');
  });

  it.each(['', 'decide-', 'decide-dance', 'something-else', 'decide-reject-form'])(
    'is ignored if it has the unknown callback ID “%s”',
    async (form) => {
      const { submit, handled } = givenBridge({ approval: reasons });

      expect(await submit(form, send)).toMatchObject({ status: 200, body: '' });
      expect(handled).toEqual([]);
    },
  );
});

describe('the details modal', () => {
  it('opens immediately and is filled from the queue', async () => {
    const { click, did, shown, drain } = givenBridge({ approval: approvalOf({ decisions: [[CLEO, 'approve']] }) });

    await click(press('view'));
    expect(did).toEqual(['secret', 'open view', 'enqueue fill']);

    await drain();
    const text = textsOf(shown[0]).join('\n');
    expect(text).toContain('Requested by <@U-rita>');
    expect(text).toMatch(/<@U-cleo> approved <!date/);
    expect(text).toContain('<@U-ben> is asked');
    expect(shown[0]).not.toHaveProperty('submit');
  });

  it.each<[string, Setting, string]>([
    [
      'was linked to another account',
      { links: { [PERSON]: { account: CLEO, trust: 'verified' } } },
      'was meant for someone else',
    ],
    ['is not trusted enough', { mayAct: ['verified'] }, 'Only people with a linked account'],
  ])('hides the details from a person who %s', async (_who, setting, words) => {
    const approval = approvalOf({ decisions: [[CLEO, 'approve', 'Fine by me']] });
    const { click, shown, drain } = givenBridge({ approval, comments: new Map([[2, 'Fine by me']]), ...setting });

    await click(press('view'));
    await drain();

    expect(textsOf(shown[0]).join('\n')).toContain(words);
    expect(textsOf(shown[0]).join('\n')).not.toContain('<@U-cleo>');
  });

  it('shows comments', async () => {
    const approval = approvalOf({ decisions: [[CLEO, 'approve', 'Fine by me']] });
    const sequence = approval.steps[0]?.approvers.find(({ id }) => id === CLEO)?.decision?.sequence ?? 0;
    const { click, shown, drain } = givenBridge({ approval, comments: new Map([[sequence, 'Fine by me']]) });

    await click(press('view'));
    await drain();

    expect(textsOf(shown[0]).join('\n')).toContain('> Fine by me');
  });
});

it('keeps forms within Slack’s limits for any text', async () => {
  const word = fc.string({ unit: 'binary', minLength: 1, maxLength: 255 });
  await fc.assert(
    fc.property(
      word,
      word,
      word,
      fc.constantFrom('single', 'multiple'),
      fc.integer({ min: 2, max: 20 }),
      async (name, title, option, choice, count) => {
        const options = Array.from({ length: count }, () => ({ name: option, rejects: true }));
        const approval = approvalOf({
          name,
          subject: { title },
          steps: [
            step({
              name,
              asks: { type: 'user', people: [BEN, CLEO] },
              vote: vote({ options, choice: choice === 'single' ? 'single' : 'multiple' }),
            }),
          ],
        });
        const { click, shown, drain } = givenBridge({ approval });

        await click(press('vote-form'));
        await click(press('view'));
        await drain();

        expect(shown.flatMap(checkedView)).toEqual([]);
      },
    ),
    { numRuns: 60 },
  );
});

type Input = { block_id: string; optional?: boolean; element: { type: string; options?: unknown[] } };

const inputsOf = (view: { blocks: readonly object[] } | undefined): Input[] =>
  (view?.blocks ?? []).filter((block): block is Input => 'element' in block);
