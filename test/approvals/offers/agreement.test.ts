import { expect, it } from 'vitest';
import { directDefinition } from '../../../src/approvals/core/direct';
import type { Approval } from '../../../src/approvals/core/model';
import { withDelegationsAt } from '../../../src/approvals/core/steps/seat';
import { followUpOfFault } from '../../../src/approvals/notify/follow-ups';
import { toRequest } from '../../../src/approvals/slack/inbox';
import { allowedActionsOf } from '../../../src/approvals/views/may-view';
import { DEFAULT_BEHAVIOR } from '../../../src/messaging/workspaces/model';
import { inSlack, noticeTo } from '../../support/approval-messages';
import {
  BEN,
  CLEO,
  changePolicy,
  DAY_MS,
  decision,
  definition,
  fingerprint,
  notification,
  RITA,
  step,
  terms,
  userStep,
} from '../../support/builders';
import { asker, delegate, observation, reminder, resubmission, staffing } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { DEV, inFull, played, replayed, startedApproval } from '../../support/running-approvals';
import { wordsOf } from '../../support/slack-reading';

/** Messages and lists promise what the panel offers. These are the cases that the walk rarely or never reaches. */

const inPanel = (approval: Approval, by = RITA, at = START) => allowedActionsOf(approval, asker(by), at);

it.each([
  ['has not answered', [], true],
  ['has objected', [decision(BEN, 'request-changes', 'Shorter'), resubmission(asker(RITA), fingerprint())], false],
])('advises Reassign only if the panel has it, for an approver who %s', (_what, commands, isOffered) => {
  const direct = directDefinition(
    { details: [], watched: [], version: 1 },
    { requester: RITA, mustApprove: 'everyone', people: 1 },
  );
  const started = startedApproval(direct, { chosen: [{ step: 0, people: [BEN] }] });
  const { next: approval } = replayed(started, [staffing([BEN]), ...commands]);
  const notice = notification({ kind: 'notice', topic: 'not-delivered', step: 0, recipient: RITA });

  const { text, advice = [] } = followUpOfFault(approval, notice, approval.steps[0]);

  expect(inPanel(approval).reassign.length > 0).toBe(isOffered);
  expect(advice.includes('Select Reassign under Approvals.')).toBe(isOffered);
  expect(text.includes('ask an admin to choose someone else')).toBe(!isOffered);
  expect(wordsOf(inSlack(approval, notice)).includes('you can reassign')).toBe(isOffered);
});

it.each([
  ['runs', START, true],
  ['has ended', START + 2 * DAY_MS, false],
])('words an edit for a person who has yet to decide only if they can, when a delegation %s', (_what, at, can) => {
  const telling = definition({
    steps: [userStep([BEN])],
    terms: terms({ changes: changePolicy({ onChange: 'tell' }) }),
  });
  const edit = observation(fingerprint({ summary: 'Close it' }));
  const approval = withDelegationsAt(played(telling, staffing([[BEN, delegate(DEV)]]), edit).next, at);

  const words = wordsOf(inSlack(approval, noticeTo('content-changed', { recipient: DEV })));

  expect(inPanel(approval, DEV, at).decide !== undefined).toBe(can);
  expect(words.includes('after you were asked')).toBe(can);
});

it('offers Remind in App Home for the second of two open steps, after a reminder in the first', () => {
  const steps = [userStep([BEN]), step({ together: true, asks: { type: 'user', people: [CLEO] } })];
  const { next: approval } = played(steps, reminder(asker(RITA)));

  const buttons = toRequest(inFull(approval)).buttons(DEFAULT_BEHAVIOR);

  expect(inPanel(approval).remind).toEqual([1]);
  expect(buttons).toMatchObject([{ action_id: 'remind', value: 'apr-1#1' }, { action_id: 'open' }]);
});

it('keeps the progress in App Home while no reminder can be sent', () => {
  const { next: approval } = played([userStep([BEN, CLEO])], reminder(asker(RITA)));

  expect(toRequest(inFull(approval)).progress).toBe('0 of 2 approvals');
});
