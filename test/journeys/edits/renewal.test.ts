import { describe, expect, it } from 'vitest';
import { accountId, person } from '../../../sandbox/world/world';
import { MINUTE_MS } from '../../../src/base/shared/durations';
import { asking, EVERYONE, type Options, openApproved, openPolicy, PAGE, type Policy, RENEWING } from './policy';

/** Dev has raised the limit of the approved page. */
async function openEdited(options: Options = {}): Promise<Policy> {
  const policy = await openApproved({ ...RENEWING, ...options });
  await policy.edit('dev', 950);
  return policy;
}

async function openRenewal(options?: Options): Promise<Policy> {
  const policy = await openEdited(options);
  await policy.renew();
  return policy;
}

describe('the renewal after an edit', () => {
  it('starts 30 minutes after the last edit in that editor’s name, and tells no one that it is approved', async () => {
    const policy = await openEdited();
    await policy.wait(20);
    await policy.edit('eva', 900);
    expect((await policy.newest()).renewsAt).toBe(policy.sandbox.clock.now() + 30 * MINUTE_MS);
    await policy.wait(29);
    expect(await policy.states()).toEqual(['approved']);

    await policy.wait(8);
    expect(await policy.decide('ben')).toMatchObject({ requester: accountId('eva'), version: 3 });
    expect(['dev', 'eva', 'cleo'].map(policy.labels)).toEqual([['Sent for approval'], ['Sent for approval'], []]);
  });

  it('is due four hours after the first edit at the latest', async () => {
    const policy = await openEdited();
    const first = policy.sandbox.clock.now();
    for (let limit = 1; limit <= 8; limit += 1) {
      policy.sandbox.clock.advance(28 * MINUTE_MS);
      await policy.edit('dev', limit);
    }

    expect((await policy.newest()).renewsAt).toBe(first + 240 * MINUTE_MS);
  });

  it('does not start after Request now, even if that request is cancelled', async () => {
    const policy = await openEdited();
    await policy.press('dev', 'request-again');
    await policy.act('dev', 'cancel');
    await policy.renew();

    expect(await policy.states()).toEqual(['cancelled', 'approved']);
    expect(policy.labels('cleo')).toEqual(['Not approved']);
  });

  it.each([
    ['the option is omitted', { changes: {} }],
    ['edits only mark the approval', { changes: { onChange: 'mark', renew: true } }],
    ['silence approves', { step: { deadline: { dueInMinutes: 60, onExpiry: 'approve' } } }],
  ])('does not start if %s', async (_when, options) => {
    const policy = await openRenewal(options);

    expect([await policy.states(), policy.labels('dev')]).toEqual([['approved'], ['Approval outdated']]);
  });

  it.each(['requester', 'last-editor'])(
    'asks no editor in a step that excludes the %s, even of a version that Baton missed',
    async (role) => {
      const policy = await openApproved({ ...RENEWING, step: { asks: asking('ben', 'lea', 'ana'), exclude: [role] } });
      policy.loseEvents();
      await policy.edit('ben', 950);
      policy.sandbox.faults.clear();
      await policy.edit('dev', 951);
      await policy.renew();
      await policy.edit('lea', 952);
      await policy.edit('dev', 953);
      await policy.act('dev', 'restart');

      expect((await policy.newest()).turns).toMatchObject([{ task: 'decide', who: [accountId('ana')] }]);
    },
  );

  it.each([
    [[], 'Approval requested', 0],
    [['last-editor'], 'Approval stuck', 1],
  ])('with the exclusions %j tells the only approver after his own edit: %s', async (exclude, label, warnings) => {
    const policy = await openApproved({ ...RENEWING, step: { exclude } });
    await policy.edit('ben', 950);
    await policy.renew();
    const check = await policy.asAdmin('definitions/check', { id: policy.definitionId, definition: policy.definition });

    expect([policy.last('ben')?.label, policy.messages('ada').length]).toEqual([label, warnings]);
    expect(check.warnings ?? []).toHaveLength(warnings);
  });

  it('starts in the uploader’s name after an embedded file is replaced', async () => {
    const policy = await openPolicy(RENEWING);
    const upload = () => policy.sandbox.confluence.attach(PAGE.id, 'rates.png', accountId('dev'));
    upload();
    await policy.edit('eva', 150, { storage: '<ac:image><ri:attachment ri:filename="rates.png" /></ac:image>' });
    await policy.start();
    await policy.decide('ben');
    upload();
    await policy.renew();

    expect([policy.labels('dev'), policy.labels('eva')]).toEqual([['Sent for approval'], []]);
    expect(await policy.decide('ben')).toMatchObject({ state: 'approved', requester: accountId('dev') });
  });

  it('asks the people who were chosen', async () => {
    const policy = await openPolicy({ ...RENEWING, step: { asks: { type: 'chosen' } } });
    await policy.start('rita', { chosen: [{ step: 0, people: [accountId('lea')] }] });
    await policy.decide('lea');
    await policy.edit('dev', 950);
    await policy.renew();

    expect(policy.labels('lea')).toEqual(['Approval outdated', 'Approval requested']);
  });

  it('gives a full term, after which no editor of approved content is excluded, and the owner hears of the lapse', async () => {
    const terms = { validity: { days: 4, renewDaysBefore: 1 } };
    const policy = await openRenewal({ terms, step: { asks: asking('ben', 'dev'), exclude: ['requester'] } });
    await policy.days(1);
    await policy.decide('ben');
    await policy.days(5);
    // The lapse is on a Saturday, so its notice waits until Monday morning.
    await policy.days(1);
    await policy.wait(70);

    expect(await policy.states()).toEqual(['pending', 'approved', 'approved']);
    expect(policy.labels('cleo')).toEqual(['No longer valid']);
    // Dev wrote the requested version, so he is asked only once his colleague can't decide.
    policy.sandbox.jira.setActive(accountId('ben'), false);
    await policy.days(2);
    expect(await policy.tasks('dev')).toEqual(['decide']);
  });
});

describe('a renewal that cannot start', () => {
  const switchOff = ({ asAdmin, definitionId: id, definition }: Policy) =>
    asAdmin('definitions/save', {
      id,
      version: 1,
      definition: { ...definition, terms: { changes: { onChange: 'ask-again' } } },
    });

  async function missManyVersions(policy: Policy): Promise<void> {
    policy.loseEvents();
    for (let limit = 1; limit <= 52; limit += 1) await policy.edit('dev', limit);
  }

  it.each<[string, (policy: Policy) => unknown]>([
    ['the definition no longer asked for that', switchOff],
    ['no editor who is an active member', ({ sandbox }) => sandbox.jira.setActive(accountId('dev'), false)],
    ['couldn’t open the work item or page', (policy) => policy.restrictTo(...EVERYONE)],
    ['couldn’t list everyone who edited', missManyVersions],
  ])('tells the contact person: %s', async (why, obstruct) => {
    const policy = await openEdited();
    await obstruct(policy);
    await policy.renew();

    expect(await policy.states()).toEqual(['approved']);
    expect(policy.last('rita')).toMatchObject({ label: 'Approval outdated', words: expect.stringContaining(why) });
  });

  it('is the contact person’s turn after a guest’s edit, until a member edits too', async () => {
    const policy = await openApproved(RENEWING);
    policy.sandbox.confluence.setLicense(accountId('dev'), 'guest');
    await policy.edit('dev', 950);
    await policy.renew();
    expect([await policy.states(), policy.labels('dev'), await policy.tasks('rita')]).toEqual([
      ['approved'],
      [],
      ['follow-up'],
    ]);

    await policy.edit('eva', 900);
    await policy.edit('dev', 901);
    await policy.renew();
    expect(await policy.newest()).toMatchObject({ state: 'pending', requester: accountId('eva') });
  });

  it('says so if too many people edited, and counts them all', async () => {
    const people = Array.from({ length: 99 }, (_, number) => person(`writer${number}`, `Writer ${number}`));
    const policy = await openApproved({ ...RENEWING, people });
    for (const writer of people) policy.sandbox.confluence.writeInDraft(PAGE.id, writer.accountId);
    await policy.edit('dev', 950);
    await policy.renew();

    expect(await policy.states()).toEqual(['approved']);
    expect(policy.last('rita')?.words).toMatch(/^(?=.*more than 50 people edited the page).*and 95 others/s);
    await policy.press('rita', 'request-again');
    expect(policy.last('ben')?.words).not.toContain('couldn’t list');
  });
});

describe('undoing the edit', () => {
  it('cancels Baton’s request, and the approval holds again', async () => {
    const policy = await openRenewal();
    await policy.edit('dev', 150);

    expect([await policy.states(), await policy.byline()]).toEqual([['cancelled', 'approved'], 'Approved']);
    expect(policy.last('ben')?.words).toContain('The edit was undone.');
    expect(['dev', 'cleo'].map(policy.labels)).toEqual([['Sent for approval'], []]);
  });

  it('after a cancellation ends that matter for good, also when the approval lapses', async () => {
    const policy = await openRenewal({ terms: { validity: { days: 2 } } });
    await policy.act('dev', 'cancel');
    await policy.edit('dev', 150);
    await policy.days(3);

    expect(policy.labels('cleo')).toEqual(['No action needed']);
  });

  it('leaves the request open if someone has objected', async () => {
    const policy = await openRenewal();
    await policy.decide('ben', 'request-changes');
    await policy.edit('dev', 150);

    expect(await policy.states()).toEqual(['pending', 'approved']);
  });

  it('leaves the request open if the validity’s renewal is due', async () => {
    const policy = await openRenewal({ terms: { validity: { days: 5, renewDaysBefore: 4 } } });
    await policy.days(1);
    await policy.edit('dev', 150);

    expect(await policy.states()).toEqual(['pending', 'approved']);
  });
});

describe('after a rejection', () => {
  it('the editor and the owner read who and why, and Baton does not ask again', async () => {
    const policy = await openRenewal();
    await policy.decide('ben', 'reject');
    await policy.days(1);

    expect(['dev', 'cleo'].map(policy.labels)).toEqual([['Sent for approval', 'Not approved'], ['Not approved']]);
    expect(policy.last('cleo')?.words).toMatch(/Rejected by .*“Too much.”\nEdit the page, or restore version 1./);
    expect(await policy.states()).toEqual(['rejected', 'approved']);
  });

  it.each([
    ['another edit', 200, 'eva'],
    ['the approved text', 150, 'dev'],
  ])('%s begins a new renewal', async (_what, limit, requester) => {
    const policy = await openRenewal();
    await policy.decide('ben', 'reject');
    await policy.edit('eva', limit);
    await policy.renew();

    expect(await policy.newest()).toMatchObject({ state: 'pending', requester: accountId(requester) });
    expect(await policy.byline()).toBe('Waiting for 1 approver');
  });

  it('the fifth try costs the editor no more messages than the first', async () => {
    const policy = await openApproved(RENEWING);
    for (const limit of [900, 800, 700, 600, 500]) {
      await policy.edit('dev', limit);
      await policy.renew();
      await policy.decide('ben', 'reject');
    }

    expect(policy.messages('dev')).toHaveLength(10);
    expect(policy.messages('dev').filter(({ buttons }) => buttons.includes('request-again'))).toHaveLength(1);
  });
});
