import { expect, it } from 'vitest';
import { lastAnswerIn } from '../../../../src/approvals/core/steps/vote';
import {
  approverNoAccessKey,
  cannotEditKey,
  failedMessageKey,
  forwardedKey,
  moderatorNoAccessKey,
  notDeliveredKey,
} from '../../../../src/approvals/notify/keys';
import { planFaultHandover } from '../../../../src/approvals/notify/planning/forwarding';
import type { AccountId } from '../../../../src/base/shared/brand';
import { ADA, BEN, CLEO, OLGA, RITA, userStep, vote } from '../../../support/builders';
import { voteFor } from '../../../support/commands';
import { played } from '../../../support/running-approvals';

const { next: approval } = played(
  [
    { ...userStep([BEN]), vote: vote({ moderator: CLEO }) },
    { ...userStep([ADA]), together: true },
  ],
  voteFor(BEN, 0),
);
const [lastAnswer = 0] = approval.steps.map(lastAnswerIn);
const noAccess = approverNoAccessKey({ step: 1, recipient: RITA, index: 0 });
const ofModerator = moderatorNoAccessKey({ step: 0, recipient: RITA, lastAnswer }, CLEO);

const without = (...leavers: readonly AccountId[]) => ({
  profiles: {
    fetchActiveStatus: async (ids: readonly AccountId[]) => new Map(ids.map((id) => [id, !leavers.includes(id)])),
  },
  contacts: async () => [BEN],
});

it.each([
  noAccess,
  notDeliveredKey(noAccess),
  ofModerator,
  failedMessageKey('moderator-not-reached', ofModerator, RITA),
])('passes $topic on when its reader leaves, and again when the stand-in does', async (notice) => {
  const toOwner = forwardedKey(notice, OLGA);

  expect(await planFaultHandover(without(), approval, [notice])).toEqual([]);
  expect(await planFaultHandover(without(RITA), approval, [notice])).toEqual([toOwner]);
  expect(await planFaultHandover(without(RITA, OLGA), approval, [toOwner])).toEqual([forwardedKey(notice, BEN)]);
});

it('leaves a fault that is resolved, or holds up no step', async () => {
  const stored = [{ ...noAccess, isResolved: true } as const, cannotEditKey(RITA)];

  expect(await planFaultHandover(without(RITA), approval, stored)).toEqual([]);
});
