import { describe, expect, it } from 'vitest';
import { type ApprovalRefusal, REFUSALS } from '../../../src/approvals/core/refusal';
import { PERSON, REASON } from '../../../src/approvals/notify/slack/answers';
import { entered, givenBridge, type Setting } from '../../messaging/bridge/given-bridge';

/** A refused form either stays open with the reason, or its one answer returns what the person typed. */

const TYPED = 'Dev knows the numbers';

async function submitReassignment(setting: Setting = {}) {
  const given = givenBridge(setting);
  const values = { [PERSON]: { [PERSON]: entered.person('U0DEV') }, [REASON]: { [REASON]: entered.text(TYPED) } };
  const { body } = await given.submit('reassign-approval', values);
  const answers = () => [...given.told, ...given.posts.map(({ message }) => message.text)];
  return { ...given, errors: Object.values(JSON.parse(body || '{}').errors ?? {}), answers };
}

/** The same submission is already being saved, so nothing is lost. */
const REPETITION: ApprovalRefusal = 'already-saving';

describe.each(REFUSALS.filter((refusal) => refusal !== REPETITION))('a reassignment refused as %s', (refusal) => {
  it('stays open with the reason if that is known at once', async () => {
    const { errors, answers, drain } = await submitReassignment({ refusal });
    await drain();

    expect(errors).toEqual([expect.stringMatching(/\w\.$/)]);
    expect(answers()).toEqual([]);
  });

  it('gets its text back if it was queued', async () => {
    const setting: Setting = { handleFails: new Error('the store is down'), refusal };
    const { answers, drain } = await submitReassignment(setting);

    setting.handleFails = undefined;
    await drain();

    expect(answers()).toEqual([expect.stringContaining(TYPED)]);
  });

  it('gets its text back after the check', async () => {
    const { errors, answers, refuseWaiting } = await submitReassignment();

    await refuseWaiting(refusal);

    expect(errors).toEqual([]);
    expect(answers()).toEqual([expect.stringContaining(TYPED)]);
  });
});

it('returns the text of a queued reassignment whose approval is gone', async () => {
  const setting: Setting = { handleFails: new Error('the store is down') };
  const { answers, drain } = await submitReassignment(setting);

  setting.isGone = true;
  await drain();

  expect(answers()).toEqual([expect.stringMatching(new RegExp(`can’t find.*${TYPED}`, 's'))]);
});
