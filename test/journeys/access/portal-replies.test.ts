import { describe, expect, it } from 'vitest';
import { measured } from '../../../bench/usage';
import { CUSTOMER } from '../../../sandbox/world/service-desk';
import { FOR_MARKETPLACE } from '../../support/licensed-manifest';
import { ADDRESS_FIELD, askOutsider, OUTSIDE_STEP, OUTSIDERS } from '../../support/outsiders';
import { portalOf, publicComments, raiseInPortal } from '../../support/portal';
import { wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, type Story, step } from '../../support/story';

const UMA = CUSTOMER.accountId;
const [ADA, CLEO, DEV] = [PEOPLE.ada.accountId, PEOPLE.cleo.accountId, PEOPLE.dev.accountId];
const WAITING = { name: 'Hardware', state: 'pending' };
const WITH_TEAM = { ...WAITING, isStuck: true };
const refusal = (words: string) => ({ ok: false, error: expect.stringContaining(words) });
const [LATE, NOT_REPORTER] = [refusal('no longer needs a reply'), refusal('Only the person')];

async function requestChanges(story: Story, comment = 'A cheaper one.'): Promise<void> {
  await story.press('ben', 'request-changes-form');
  await story.submit('ben', { comment });
}

/** Ben has requested changes to Uma's request. */
async function returned(options?: Parameters<typeof raiseInPortal>[0]) {
  const raised = await raiseInPortal(options);
  await requestChanges(raised.story);
  return { ...raised, id: (await raised.entry())?.asks?.id };
}

const resubmissionsIn = (story: Story) =>
  story.audited().filter((each) => JSON.stringify(each).includes('resubmitted'));

describe('a request for changes', () => {
  it('is shown to the reporter alone, for 2 REST points', async () => {
    const { sandbox, status, entry, id } = await returned();

    expect(await entry()).toEqual({ ...WAITING, asks: { id, type: 'changes', text: 'A cheaper one.' } });
    expect(await entry({ accountId: CLEO })).toBeUndefined();
    expect((await measured(sandbox, status)).usage.points).toBe(2);
  });

  it('is submitted again once, in the customer’s name, and as text', async () => {
    const { story, sandbox, key, reply, id } = await returned();
    const text = 'The <!channel> *small* one';

    const answers = [await reply({ id, text }), await reply({ id, text })];

    expect(answers.map((each) => accepted(each).approvals)).toEqual([[WAITING], [WAITING]]);
    expect(await reply({ id, text, requestId: 'reply-0002' })).toMatchObject(LATE);
    expect(resubmissionsIn(story)).toHaveLength(1);
    expect(publicComments(sandbox, key).slice(1)).toEqual([expect.stringContaining('submitted again by Uma Vale')]);
    expect(JSON.stringify(sandbox.jira.workItem(key)?.comments)).toContain(JSON.stringify({ type: 'text', text }));
    expect(wordsOf(story.message('ben'))).toMatch(/Uma Vale.*small/s);
    expect(JSON.stringify(story.message('ben').blocks)).not.toMatch(/"mrkdwn","text":"[^"]*<!channel>/);
  });

  it('gets its note into a comment after an outage, even if a later note has replaced it', async () => {
    const { story, sandbox, key, entry, reply, id } = await returned();
    sandbox.faults.add([{ at: 'jira:POST /rest/api/3/issue/{id}/comment', kind: 'server-error', times: 99 }]);
    accepted(await reply({ id, text: 'First note' }));
    await requestChanges(story, 'A smaller one.');
    accepted(await reply({ id: (await entry())?.asks?.id, text: 'Second note' }));
    expect(publicComments(sandbox, key)).toHaveLength(1);

    sandbox.faults.clear();
    await story.settle();

    expect(
      publicComments(sandbox, key)
        .join()
        .match(/(First|Second) note/g)
        ?.sort(),
    ).toEqual(['First note', 'Second note']);
  });

  it('refuses a reply that is empty, too long, or from anyone else', async () => {
    const { story, reply, id } = await returned();

    expect(await reply({ id, text: ' \n\u200b' })).toMatchObject({ ...refusal('Write your reply'), field: 'text' });
    expect(await reply({ id, text: 'a'.repeat(2_001) })).toMatchObject(refusal('2,000 characters'));
    expect(await reply({ id: 'nonsense', text: 'Done' })).toMatchObject(LATE);
    for (const accountId of [ADA, CLEO])
      expect(await reply({ id, text: 'Done' }, { accountId })).toMatchObject(NOT_REPORTER);
    expect(resubmissionsIn(story)).toEqual([]);
    accepted(await reply({ id, text: 'a'.repeat(2_000) }));
  });

  it('stays internal if its form didn’t say that the customer reads it', async () => {
    const { story, place, entry, reply } = await raiseInPortal();
    const { id } = accepted(await story.decide('ben', 'request-changes', { place, comment: 'Too greedy.' }));

    expect(await entry()).toEqual(WITH_TEAM);
    for (let sequence = 1; sequence < 8; sequence++)
      expect(await reply({ id: `${id}:${sequence}`, text: 'Done' })).toMatchObject(LATE);
  });

  it('takes no reply once it is undone, even if changes are requested again', async () => {
    const { story, place, entry, reply, id } = await returned();
    accepted(await story.withdraw('ben', place));
    expect(await entry()).toEqual(WAITING);
    await requestChanges(story, 'A smaller one.');

    expect(await reply({ id, text: 'It is cheaper now.' })).toMatchObject(LATE);
    expect((await entry())?.asks?.text).toBe('A smaller one.');
  });

  it('takes no reply after a restart', async () => {
    const { story, place, entry, reply, id } = await returned();
    accepted(await story.act('ada', { type: 'restart' }, place));
    await requestChanges(story);

    expect(await reply({ id, text: 'Done' })).toMatchObject(LATE);
    accepted(await reply({ id: (await entry())?.asks?.id, text: 'Done' }));
  });

  it('passes to a corrected reporter', async () => {
    const { story, sandbox, key, entry, reply, id } = await returned();
    await sandbox.jira.edit(key, { fields: { reporter: { accountId: CLEO } } }, ADA);
    await story.settle(1);

    expect([await entry(), await reply({ id, text: 'Done' })]).toMatchObject([undefined, NOT_REPORTER]);
    accepted(await reply({ id, text: 'Done' }, { accountId: CLEO }));
  });

  it.each(['the reporter', 'the owner'])('can be submitted again by %s if an agent started it', async (who) => {
    const { story, sandbox, place, entry, reply } = await raiseInPortal({ terms: { portal: false } });
    const steps = [step(['ben'], { allow: { requestChanges: true } })];
    sandbox.jira.setAdmin(DEV, true);
    accepted(
      await story.admin('definitions/save', { definition: { name: 'Budget', steps, terms: { portal: true } } }, 'dev'),
    );
    sandbox.jira.setAdmin(DEV, false);
    const { id: approvalId } = await story.start('Budget', { place });
    await requestChanges(story);

    const input = { approvalId, action: { type: 'resubmit', step: 0 }, requestId: 'again-0001' };
    if (who === 'the owner') accepted(await story.at(place, 'approvals/act', 'dev', input));
    else accepted(await reply({ id: (await entry())?.asks?.id, text: 'Done' }));

    expect(await entry()).toEqual({ ...WAITING, name: 'Budget' });
  });
});

describe('a question', () => {
  /** Pat, who has no account, has asked about Uma's request. */
  async function asked() {
    const desk = await askOutsider('pat');
    const startWhen = { op: 'is', fact: 'label', values: ['portal'] };
    await desk.story.define('Hardware', [{ ...OUTSIDE_STEP, allow: { requestChanges: true } }], {
      startWhen,
      terms: { portal: true },
    });
    const fields = { summary: 'A phone', labels: ['portal'], [ADDRESS_FIELD]: OUTSIDERS.pat.email };
    const { id, key } = await desk.after(desk.sandbox.jira.raise('HELP', fields, UMA));
    await desk.visit('decision=ask&question=Why&public=yes');
    return { ...desk, ...portalOf(desk.sandbox, key), place: { kind: 'work-item', id } as const };
  }

  it('is answered in the customer’s name, and as text', async () => {
    const { sandbox, story, place, entry, reply, mails, visit } = await asked();
    await story.hours(26);
    const { asks } = (await entry()) ?? {};
    expect(asks).toMatchObject({ type: 'question', text: 'Why' });

    expect(accepted(await reply({ id: asks?.id, text: 'Mine <b>broke</b>.' })).approvals).toEqual([WAITING]);

    expect(mails().at(-1)?.text).toContain('Uma Vale: “Mine <b>broke</b>.”');
    expect(`${mails().at(-1)?.html}${(await visit()).html}`).not.toContain('<b>broke');
    expect((await visit()).html).toMatch(/Uma Vale<\/bdi>, .*broke/s);
    expect(publicComments(sandbox, place.id).at(-1)).toMatch(/answered by Uma Vale.*Mine <b>broke/s);
    expect(story.messages('ada').map(wordsOf).join()).toMatch(/Answered.*<@U1UMA\w*>: “Mine/s);
  });

  it('gives way to changes, whose note reaches the outsider everywhere, unlike a note from the panel', async () => {
    const { story, place, entry, reply, mails, visit, message } = await asked();
    const returnIt = () => visit('decision=request-changes&comment=Cheaper&public=yes');
    const read = async () => [wordsOf(message()), mails().at(-1)?.text, (await visit()).html];
    await returnIt();
    accepted(await reply({ id: (await entry())?.asks?.id, text: 'The <!channel> small one' }));

    expect(await read()).toEqual(Array(3).fill(expect.stringMatching(/Uma.*The .* small one/is)));
    expect(JSON.stringify(message().blocks)).not.toMatch(/"mrkdwn","text":"[^"]*<!channel>/);

    await returnIt();
    accepted(await story.act('ada', { type: 'resubmit', step: 0, comment: 'SECRET' }, place));
    expect((await read()).join()).not.toMatch(/SECRET|small one/);
  });

  it('can be answered by an admin, but not by another agent', async () => {
    const { story, sandbox, place, entry, reply, mails } = await asked();
    const id = (await entry())?.asks?.id;
    const [question = 0] = (await story.approval('ada', place)).may.answer ?? [];
    const answer = () => story.act('dev', { type: 'answer', question, comment: 'Hers broke.' }, place);
    expect(await answer()).toMatchObject({ ok: false });

    sandbox.jira.setAdmin(DEV, true);
    accepted(await answer());

    expect(mails().at(-1)?.text).toContain('Dev Ellis: “Hers broke.”');
    expect(await reply({ id, text: 'Mine broke.' })).toMatchObject(LATE);
  });
});

describe('the service team is awaited', () => {
  it('while a step is stuck', async () => {
    const asks = { type: 'field', field: { id: 'assignee', name: 'Assignee' } };
    const { story, sandbox, key, entry } = await raiseInPortal({ steps: [step([], { asks })] });
    expect(await entry()).toEqual(WITH_TEAM);

    await sandbox.jira.edit(key, { fields: { assignee: { accountId: DEV } } }, ADA);
    await story.settle(1);

    expect(await entry()).toEqual(WAITING);
  });

  it('once an approval has lapsed', async () => {
    const { story, place, entry } = await raiseInPortal({ terms: { validity: { days: 1 } } });
    await story.decide('ben', 'approve', { place });
    await story.hours(25);

    expect(await entry()).toEqual({ ...WITH_TEAM, state: 'lapsed' });
  });

  it('after a refused start, while the definition applies', async () => {
    const { sandbox, key, status, entry } = await raiseInPortal({ manifest: FOR_MARKETPLACE, license: 'inactive' });
    expect((await measured(sandbox, status)).usage.points).toBe(2);

    await sandbox.jira.edit(key, { fields: { labels: [] } }, ADA);

    expect(await entry()).toBeUndefined();
  });

  it('after a refused start, until the request is closed', async () => {
    const { story, key, entry } = await raiseInPortal({ manifest: FOR_MARKETPLACE, license: 'inactive' });

    await story.move(key, ADA, '11');
    expect(await story.move(key, ADA, '21')).toBe('Done');

    expect(await entry()).toBeUndefined();
  });

  it('after a refused start, until its definition is archived', async () => {
    const { story, definitionId: id, entry } = await raiseInPortal({ manifest: FOR_MARKETPLACE, license: 'inactive' });
    expect(await entry()).toEqual(WITH_TEAM);

    accepted(await story.admin('definitions/archive', { id, archived: true }));

    expect(await entry()).toBeUndefined();
  });
});
