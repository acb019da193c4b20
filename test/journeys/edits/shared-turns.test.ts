import { describe, expect, it } from 'vitest';
import { accountId } from '../../../sandbox/world/world';
import { asking, type Options, openApproved, type Policy, RENEWING } from './policy';

/** Eva has raised the limit, and Dev has edited after her, so the renewal is in his name. */
async function openRenewal(options?: Options): Promise<Policy> {
  const policy = await openApproved({ ...RENEWING, ...options });
  await policy.edit('eva', 950);
  await policy.edit('dev', 951);
  await policy.renew();
  return policy;
}

async function openReturned(options?: Options): Promise<Policy> {
  const policy = await openRenewal(options);
  await policy.decide('ben', 'request-changes');
  await policy.wait(1);
  return policy;
}

describe('a request for changes to several people’s edits', () => {
  it('reaches each editor, in Slack and in My work', async () => {
    const policy = await openReturned();

    for (const editor of ['eva', 'dev']) {
      expect(policy.labels(editor)).toEqual(['Sent for approval', 'Changes requested']);
      expect(policy.messages(editor)[0]?.words).not.toContain('no longer applies');
      expect(policy.last(editor)?.words).toMatch(/Too much.*can do this too/s);
      expect(await policy.inMyWork(editor, 'approvals/inbox')).toMatchObject([
        { task: { type: 'resubmit', remark: 'Too much.' } },
      ]);
    }
  });

  it.each(['eva', 'dev'])('ends for both when %s submits again', async (editor) => {
    const policy = await openReturned();
    await policy.edit(editor, 200);
    await policy.act(editor, 'resubmit', { step: 0 });
    await policy.wait(1);

    expect([policy.last('eva')?.label, policy.last('dev')?.label]).toEqual(['No action needed', 'No action needed']);
    expect([await policy.tasks('eva'), await policy.tasks('dev')]).toEqual([[], []]);
    expect(await policy.decide('ben')).toMatchObject({ state: 'approved', requester: accountId('dev') });
  });

  it('reminds both alike', async () => {
    const policy = await openReturned({ step: { deadline: { dueInMinutes: 1_440 } } });
    await policy.days(10);

    expect(policy.labels('eva').length).toBeGreaterThan(2);
    expect(policy.labels('eva')).toEqual(policy.labels('dev'));
    expect(await policy.tasks('eva')).toEqual(['resubmit']);
  });

  it('gives an editor no other right, and the page’s owner none', async () => {
    const policy = await openReturned();

    expect((await policy.newest('eva')).may).toMatchObject({
      resubmit: { step: 0 },
      cancel: false,
      restart: false,
      addTo: [],
    });
    expect((await policy.newest('cleo')).may.resubmit).toBeUndefined();
  });

  it('is not sent to the editor who made it', async () => {
    const policy = await openRenewal({ step: { asks: asking('ben', 'eva'), exclude: [] } });
    await policy.decide('eva', 'request-changes');

    expect(policy.messages('eva').filter(({ words }) => words.includes('Submit again'))).toEqual([]);
    expect(policy.last('dev')?.label).toBe('Changes requested');
  });
});

describe('an approver whose edit the requester has asked about', () => {
  async function openReturned(...approvers: ('ben' | 'lea')[]): Promise<Policy> {
    const policy = await openApproved({ step: { asks: asking(...approvers), exclude: ['requester'] } });
    await policy.edit('ben', 950);
    await policy.act('rita', 'restart');
    await policy.decide(approvers.at(-1) ?? 'ben', 'request-changes');
    return policy;
  }

  it('can’t approve after submitting again', async () => {
    const policy = await openReturned('ben', 'lea');
    await policy.act('ben', 'resubmit', { step: 0 });

    expect((await policy.newest('ben')).may.decide).toBeUndefined();
    expect(await policy.decide('lea')).toMatchObject({ state: 'approved' });
  });

  it('has no turn if no approver would be left', async () => {
    const { may, turns } = await (await openReturned('ben')).newest('ben');

    expect([may.resubmit, turns.flatMap(({ who }) => who)]).toEqual([undefined, [accountId('rita')]]);
  });
});

it('lets any editor answer a question', async () => {
  const policy = await openRenewal();
  const { sandbox } = policy;
  await policy.act('ada', 'add-approver', { step: 0, who: 'kim@supplier.example', reason: 'Books our hotels.' });
  const link = /https:\S+\/public\/\S+/.exec(sandbox.mail.all().at(-1)?.text ?? '')?.[0] ?? '';
  await sandbox.webTrigger(link, { body: 'decision=ask&seen=1&question=Why' });
  await policy.wait(1);
  expect((await policy.newest('eva')).may.answer).toHaveLength(1);
  expect(await policy.tasks('eva')).toEqual(['follow-up']);

  await policy.press('eva', 'answer-question', 'Prices rose.');
  await policy.wait(1);

  expect([policy.last('eva')?.label, policy.last('dev')?.label]).toEqual(['You answered', 'Answered']);
  expect(sandbox.mail.all().at(-1)?.text).toMatch(/Eva.*Prices rose/);
  expect(await policy.tasks('eva')).toEqual([]);
});
