import { describe, expect, it } from 'vitest';
import type { Fault } from '../../../sandbox/faults';
import { CUSTOMER } from '../../../sandbox/world/service-desk';
import { toPost } from '../../simulation/outsiders';
import { askOutsider, OUTSIDERS } from '../../support/outsiders';
import { publicComments, raiseInPortal } from '../../support/portal';
import { wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, step } from '../../support/story';

const WARNING = 'and everyone on this request can read your comment.';
const POSTING = 'jira:POST /rest/api/3/issue/{id}/comment';
const MAY_RETURN = { allow: { requestChanges: true } };
const deadline = { dueInMinutes: 60, onExpiry: 'expire' };

async function raise(options?: Parameters<typeof raiseInPortal>[0]) {
  const raised = await raiseInPortal(options);
  const { story, sandbox, place } = raised;
  return {
    ...raised,
    heard: () => publicComments(sandbox, place.id),
    toOwner: () => story.messages('ada').map(wordsOf).join('\n'),
    decide: async (decision: 'reject' | 'request-changes' | 'approve', comment: string, by: 'ben' | 'dev' = 'ben') =>
      accepted(await story.decide(by, decision, { place, comment, isPublic: true })),
  };
}

describe('the outcome', () => {
  it.each(['olga', 'pat'] as const)('has the reason that the outsider %s chose to give in Slack', async (name) => {
    const { sandbox, id, click, screen, submit } = await askOutsider(name, { terms: { portal: true } });

    await click('reject-with-comment');
    expect(JSON.stringify(screen().views)).toContain(WARNING);
    await submit(name, { comment: 'No budget' });

    expect(publicComments(sandbox, id)).toEqual([expect.stringMatching(/rejected.*No budget/s)]);
  });

  it('is emailed with the reason from Slack’s form, as it was typed', async () => {
    const { story, sandbox, heard } = await raise({ steps: [step(['ben'], { comment: 'on-reject' })] });

    await story.press('ben', 'reject-form');
    expect(JSON.stringify(story.modal('ben'))).toContain(`Uma Vale ${WARNING}`);
    await story.submit('ben', { comment: '*No* {{requester}}\n<b>budget</b>' });

    expect(heard()).toEqual([
      expect.stringMatching(/rejected by Ben Castle\.\s.*\*No\* \{\{requester}}\s.*<b>budget<\/b>/s),
    ]);
    expect(sandbox.mail.ofProducts().filter(({ to }) => to.accountId === CUSTOMER.accountId)).toHaveLength(1);
  });

  it('names a corrected reporter in the form', async () => {
    const { story, sandbox, key } = await raise({ steps: [step(['ben'], { comment: 'on-reject' })] });
    await sandbox.jira.edit(key, { fields: { reporter: { accountId: PEOPLE.cleo.accountId } } }, PEOPLE.ada.accountId);
    await story.settle(1);

    await story.press('ben', 'reject-form');

    expect(JSON.stringify(story.modal('ben'))).not.toContain(`Uma Vale ${WARNING}`);
    expect(JSON.stringify(story.modal('ben'))).toContain(WARNING);
  });

  it.each([
    ['an approval', 'approve', true, 'approved'],
    ['a form that gave no warning', 'reject', undefined, 'rejected'],
  ] as const)('leaves out the comment of %s', async (_name, decision, isPublic, outcome) => {
    const { story, place, heard } = await raise();
    expect((await story.approval('ben', place)).may.decide?.customer).toEqual({
      id: CUSTOMER.accountId,
      reads: ['reject', 'request-changes'],
    });

    await story.decide('ben', decision, { place, comment: 'SECRET', isPublic });

    expect(heard()).toEqual([`Hardware: ${outcome} by Ben Castle.`]);
  });

  it('waits until it is final, and leaves out a decision that was undone', async () => {
    const { story, place, heard, decide } = await raise({ terms: { undoMinutes: 10 } });

    await decide('reject', 'SECRET');
    await story.withdraw('ben', place);
    await decide('approve', '');
    expect(heard()).toEqual([]);
    await story.settle();

    expect(heard()).toEqual(['Hardware: approved by Ben Castle.']);
  });

  it('leaves out a reason that was stored without a warning, once the undo period ends', async () => {
    const { story, place, heard } = await raise({ terms: { undoMinutes: 10 } });

    await story.decide('ben', 'reject', { place, comment: 'SECRET' });
    await story.settle();

    expect(heard()).toEqual(['Hardware: rejected by Ben Castle.']);
  });

  it('waits while an edit has outdated it', async () => {
    const terms = { undoMinutes: 10, changes: { onChange: 'mark' } };
    const { story, sandbox, key, heard, decide, toOwner } = await raise({ terms });
    async function rename(summary: string): Promise<void> {
      await sandbox.jira.edit(key, { fields: { summary } }, PEOPLE.dev.accountId);
      await story.settle();
    }

    await decide('approve', '');
    await rename('Two laptops');
    expect([heard(), toOwner()]).toEqual([[], expect.stringContaining('Approval outdated')]);
    await rename('A laptop');

    expect(heard()).toEqual(['Hardware: approved by Ben Castle.']);
  });

  it('is told for a cancellation, without its reason, and not for a restart', async () => {
    const { story, place, heard } = await raise();

    accepted(await story.act('ada', { type: 'restart', reason: 'SECRET' }, place));
    accepted(await story.act('ada', { type: 'cancel', reason: 'SECRET' }, place));

    expect(heard()).toEqual(['Hardware: cancelled.']);
  });

  it('names the delegate who decided', async () => {
    const { story, sandbox, heard, decide } = await raise();
    const now = sandbox.clock.now();
    accepted(
      await story.own('delegations/save', 'ben', {
        to: [PEOPLE.dev.accountId],
        from: now,
        until: now + 86_400_000,
        definitions: 'all',
      }),
    );
    await story.settle();

    await decide('reject', 'Too dear.', 'dev');

    expect(heard()).toEqual([expect.stringMatching(/rejected by Dev Ellis\.\s.*Too dear\./s)]);
  });

  it.each([
    [false, 1],
    [true, 2],
  ])('is left to the definition’s own public comment, unless there is a reason: %s', async (isPublic, count) => {
    const onRejected = [{ type: 'comment', text: 'Sorry, no.', public: true }];
    const { story, place, heard } = await raise({ terms: { onRejected } });

    await story.decide('ben', 'reject', { place, comment: 'Too dear.', isPublic });

    expect(heard()).toHaveLength(count);
  });

  it.each<Fault>([
    { at: POSTING, kind: 'timeout', effect: 'after', times: 2 },
    { at: 'queue:deliver:*', kind: 'duplicate', times: 5 },
    { at: 'queue:deliver:*', kind: 'lost', times: 2 },
  ])('is told once after $kind at $at', async (fault) => {
    const { story, sandbox, heard, decide } = await raise();
    sandbox.faults.add([fault]);

    await decide('reject', 'Too dear.');
    await story.settle();

    expect(heard()).toHaveLength(1);
  });

  it('is internal without the portal', async () => {
    const { heard, decide } = await raise({ terms: { portal: false } });

    await decide('reject', 'Too dear.');

    expect(heard()).toEqual([]);
  });

  it('reaches the owner too, if it is an expiry', async () => {
    const { story, heard, toOwner } = await raise({ steps: [step(['ben'], { deadline })] });

    await story.hours(2);

    expect(heard()).toEqual(['Hardware: expired.']);
    expect(toOwner()).toMatch(/Expired.*You can request approval again.*You stand in for/s);
  });

  it('reaches the owner too, if the reporter can open the work item', async () => {
    const { story } = await raise({ by: PEOPLE.dev.accountId, steps: [step(['ben'], { deadline })] });

    await story.hours(2);

    expect(story.headlines('ada')).toEqual([expect.stringContaining('Expired')]);
  });

  it('reaches both if an agent started the approval', async () => {
    const { story, sandbox, place } = await raise({ terms: { portal: false } });
    await story.define('Software', [step(['ben'], { deadline })], { terms: { portal: true } });
    await story.start('Software', { by: 'dev', place });

    await story.hours(2);

    expect(publicComments(sandbox, place.id)).toEqual(['Software: expired.']);
    expect(story.headlines('ada')).toEqual([expect.stringContaining('Expired')]);
  });

  it('doesn’t give away an external approver’s address', async () => {
    const asks = { type: 'external', emails: ['eve@partner.example'] };
    const { sandbox, heard } = await raise({ steps: [step([], { asks })] });
    const link = /https:\S+\/public\/\S+/.exec(sandbox.mail.all().at(-1)?.text ?? '')?.[0] ?? '';
    const page = await (await sandbox.webTrigger(link, { method: 'GET' })).text();

    await sandbox.webTrigger(link, toPost(page, { decision: 'approve', comment: 'SECRET' }));
    await sandbox.drain();

    expect(heard()).toEqual(['Hardware: approved by an external approver.']);
  });
});

it.each([
  ['a customer', CUSTOMER.accountId],
  ['a reporter with access', PEOPLE.dev.accountId],
])('tells the owner when the approval of %s lapses', async (_name, by) => {
  const { story, heard, decide, toOwner } = await raise({ by, terms: { validity: { days: 1 } } });

  await decide('approve', '');
  await story.hours(27);

  expect([heard().length, toOwner()]).toEqual([1, expect.stringContaining('No longer valid')]);
});

describe('a request for changes', () => {
  it('goes to the customer, and to the owner after a working day', async () => {
    const later = { dueInMinutes: 14_400, remindBeforeMinutes: [60], onExpiry: 'expire' };
    const { story, heard, decide, toOwner } = await raise({
      steps: [step(['ben'], { ...MAY_RETURN, deadline: later })],
    });

    await decide('request-changes', 'A cheaper one.');
    await story.hours(22);
    expect(heard()).toEqual([
      expect.stringMatching(/email doesn’t reach the approver.*A cheaper one\..*in the portal/s),
    ]);
    expect(toOwner()).toBe('');
    await story.hours(4);

    expect([heard().length, toOwner()]).toEqual([1, expect.stringContaining('no response yet')]);
  });

  it('goes to the owner at once if it isn’t public, and the approver reads who submits it', async () => {
    const { story, place, heard, toOwner } = await raise();

    await story.decide('ben', 'request-changes', { place, comment: 'SECRET' });

    expect([heard(), toOwner()]).toEqual([[], expect.stringContaining('The customer wasn’t told.')]);
    expect(story.message('ben').text).toMatch(new RegExp(`when (Ada Brook|<@${PEOPLE.ada.slack}>) submits`));
  });

  it('is taken back in a second comment if it is undone', async () => {
    const { story, place, heard, decide } = await raise();
    await decide('request-changes', 'A cheaper one.');

    accepted(await story.withdraw('ben', place));
    await story.settle();

    expect(heard().slice(1)).toEqual([expect.stringContaining('a request for changes was withdrawn')]);
  });

  it('is undone without a comment if it wasn’t public', async () => {
    const { story, place, heard } = await raise();
    await story.decide('ben', 'request-changes', { place, comment: 'SECRET' });

    accepted(await story.withdraw('ben', place));

    expect(heard()).toEqual([]);
  });

  it('is reported to the owner if Jira refuses the comment, until the request for changes is undone', async () => {
    const { story, place, sandbox, heard, decide, toOwner } = await raise();
    sandbox.faults.add([{ at: POSTING, kind: 'server-error', status: 403 }]);

    await decide('request-changes', 'A cheaper one.');

    expect([heard(), toOwner()]).toEqual([[], expect.stringContaining('Customer not told')]);

    accepted(await story.withdraw('ben', place));
    await story.settle(2);

    expect(story.headlines('ada').join()).not.toContain('Customer not told');
  });
});

describe('a question', () => {
  async function ask(asSent: (page: string) => string) {
    const pat = await askOutsider('pat', { terms: { portal: true } });
    const { html } = await pat.visit();
    expect(html).toContain(WARNING);
    await pat.visit(toPost(asSent(html), { decision: 'ask', question: 'Which model?' }).body);
    const toOwner = () => pat.story.messages('ada').filter((each) => wordsOf(each).includes('Which model?'));
    return { story: pat.story, toOwner, heard: () => publicComments(pat.sandbox, pat.id) };
  }

  it('goes to the customer, and once to the owner after a working day', async () => {
    const { story, heard, toOwner } = await ask((page) => page);

    await story.hours(22);
    expect(toOwner()).toEqual([]);
    await story.hours(30);

    expect(heard()).toEqual([expect.stringMatching(new RegExp(`${OUTSIDERS.pat.email}.*Which model`, 's'))]);
    expect(toOwner()).toHaveLength(1);
  });

  it('goes to the owner at once if its form gave no warning', async () => {
    const { heard, toOwner } = await ask((page) => page.replaceAll('name="public"', ''));

    expect([heard(), toOwner().length]).toEqual([[], 1]);
  });
});
