import { describe, expect, it } from 'vitest';
import { accountId } from '../../../sandbox/world/world';
import { forgetMember } from '../../support/fill-store';
import { openMacro } from '../../support/sign-offs';
import { isOutdated, storyOf } from '../../support/story';
import { asking, EVERYONE, openApproved, openPolicy, PAGE, type Policy, RENEWING } from './policy';

const SECRET = 'Kingfisher';

/** Version 2 has the password, and is waiting for Ben. */
async function askWithPassword(onChange = 'ask-again'): Promise<Policy> {
  const policy = await openPolicy({ changes: { onChange } });
  await policy.edit('cleo', 0, { text: `The password is ${SECRET}.` });
  await policy.start();
  return policy;
}

const deleteVersion = ({ sandbox }: Policy, number: number) => sandbox.confluence.deleteVersion(PAGE.id, number);

/** Reads no page, so that it can't be what finds the deletion. */
async function recordsAndMessages({ sandbox, messages }: Policy): Promise<string> {
  await sandbox.drain();
  return JSON.stringify([
    sandbox.kvs.dumpEntity(sandbox.world.site.installationId, 'approval'),
    sandbox.kvs.dumpEntity(sandbox.world.site.installationId, 'notification'),
    EVERYONE.map(messages),
  ]);
}

async function everything(policy: Policy): Promise<string> {
  const approvals = await policy.approvals();
  const histories = await Promise.all(
    approvals.map(({ id }) => policy.call('ada', 'approvals/history', { approvalId: id })),
  );
  return JSON.stringify([approvals, histories]) + (await recordsAndMessages(policy));
}

describe('the quotes of a deleted version', () => {
  it.each(['ask-again', 'mark', 'tell'])('leave an open approval under %s', async (onChange) => {
    const policy = await askWithPassword(onChange);
    await policy.edit('cleo', 200);
    expect(await everything(policy)).toContain(SECRET);

    deleteVersion(policy, 2);
    expect(await everything(policy)).not.toContain(SECRET);
    expect(JSON.stringify(await policy.newest())).toContain('The text changed.');

    await policy.edit('cleo', 300);
    expect(await everything(policy)).not.toMatch(/Kingfisher|was added/);
  });

  it('leave archived, replaced, and rejected approvals, without a new message', async () => {
    const policy = await askWithPassword();
    await policy.decide('ben');
    await policy.act('ada', 'archive');
    await policy.edit('cleo', 200);
    for (const decision of ['reject', 'approve']) {
      await policy.start();
      await policy.decide('ben', decision);
    }
    await policy.wait(10);
    const before = [await policy.states(), EVERYONE.map(policy.labels)];

    deleteVersion(policy, 2);
    expect(await everything(policy)).not.toContain(SECRET);
    expect([await policy.states(), EVERYONE.map(policy.labels)]).toEqual(before);
  });

  it('leave the notices about an approved page', async () => {
    const policy = await askWithPassword();
    await policy.decide('ben');
    await policy.edit('cleo', 200);
    expect(policy.last('rita')?.words).toContain(SECRET);
    deleteVersion(policy, 2);
    expect(await everything(policy)).not.toContain(SECRET);
    expect(policy.last('rita')?.words).toContain('The text changed.');
  });

  it.each([0, 1, 2])('leave a rejected approval after %i further edits that it doesn’t follow', async (edits) => {
    const policy = await askWithPassword();
    await policy.decide('ben', 'reject');
    await policy.edit('cleo', 200);
    deleteVersion(policy, 2);
    for (let n = 0; n < edits; n += 1) await policy.edit('cleo', 300 + n);
    expect(await everything(policy)).not.toContain(SECRET);
  });

  it.each<[string, (policy: Policy, approvalId: string) => Promise<unknown>]>([
    ['the panel', (policy) => policy.inPanel(PAGE, 'eva', 'panel/watch')],
    ['the history', (policy, approvalId) => policy.inPanel(PAGE, 'eva', 'approvals/history', { approvalId })],
    ['the macro', ({ sandbox }) => openMacro(storyOf(sandbox), 'eva')],
    ['the dialog', (policy) => policy.press('ben', 'read')],
    ['an edit', (policy) => policy.edit('cleo', 300)],
    ['a new request', (policy) => policy.start()],
  ])('go after a read for %s', async (_, read) => {
    const policy = await askWithPassword();
    await policy.edit('cleo', 200);
    const { id } = await policy.newest();
    deleteVersion(policy, 2);
    expect(JSON.stringify([await read(policy, id)])).not.toContain(SECRET);
    expect(await recordsAndMessages(policy)).not.toContain(SECRET);
  });

  it('leave an older record, which has no time for its version', async () => {
    const policy = await askWithPassword();
    await policy.decide('ben', 'reject');
    await forgetMember(storyOf(policy.sandbox), 'approval', 'checkedVersion');
    await policy.edit('cleo', 200);
    deleteVersion(policy, 2);
    expect(await everything(policy)).not.toContain(SECRET);
  });

  it('go even if the page is hidden from Baton', async () => {
    const policy = await askWithPassword();
    await policy.edit('cleo', 200);
    await policy.restrictTo(...EVERYONE);
    deleteVersion(policy, 2);
    expect(await everything(policy)).not.toContain(SECRET);
  });

  it('don’t take the current version’s excerpt along', async () => {
    const policy = await askWithPassword();
    deleteVersion(policy, 1);
    await everything(policy);
    expect(policy.last('ben')?.words).toContain(SECRET);
  });
});

describe('an edit that reuses a version’s number', () => {
  it.each([
    ['is reported', false, false],
    ['follows a visit', true, false],
    ['isn’t reported', false, true],
  ])('keeps its author from approving it if it %s', async (_, isVisited, isLost) => {
    const policy = await openApproved({ ...RENEWING, step: { asks: asking('ben', 'lea'), exclude: ['requester'] } });
    await policy.edit('cleo', 200);
    deleteVersion(policy, 1);
    if (isVisited) await policy.approvals();
    if (isLost) policy.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 1 }]);
    await policy.edit('ben', 900);
    await policy.edit('eva', 901);
    await policy.renew();

    const { state, steps } = await policy.newest();
    expect([state, JSON.stringify(steps)]).toEqual(['pending', expect.stringContaining(accountId('lea'))]);
    await expect(policy.decide('ben')).rejects.toThrow();
  });
});

it.each([1, 2])('goes on ignoring minor edits, and only those, after version %i is deleted', async (number) => {
  const policy = await openApproved({ changes: { ignoreMinorEdits: true } });
  await policy.edit('cleo', 200, { minor: true });
  await policy.edit('cleo', 201, { minor: true });
  deleteVersion(policy, number);
  expect(isOutdated(await policy.newest())).toBe(false);
  await policy.edit('cleo', 202, { minor: true });
  expect(isOutdated(await policy.newest())).toBe(false);
  await policy.edit('cleo', 900);
  expect(isOutdated(await policy.newest())).toBe(true);
});

it('names no version as approved, or to restore, after Confluence has renumbered them', async () => {
  const policy = await openPolicy(RENEWING);
  await policy.edit('cleo', 200);
  await policy.start();
  await policy.decide('ben');
  deleteVersion(policy, 1);
  await policy.edit('dev', 900);
  await policy.renew();

  expect((await policy.decide('ben', 'reject')).lastApprovedVersion).toBeUndefined();
  expect(policy.last('dev')?.words).toContain('Edit the page, or restore the approved text');

  const shown = [await policy.approvals(), await openMacro(storyOf(policy.sandbox), 'eva')];
  expect(JSON.stringify(shown)).not.toMatch(
    /approvedVersion|pageVersion=|selectedPageVersions|version 2 was approved/i,
  );
  expect(JSON.stringify(EVERYONE.map(policy.messages))).not.toMatch(/version 2 was approved/i);
});

it.each([
  ['an earlier one', 1, undefined, 'approved a version of this page on'],
  ['that one', 2, undefined, 'approved a version of this page on'],
  ['a later one', 3, 2, 'approved version 2 on'],
])('says what is known of the approved version after %s is deleted', async (_, deleted, version, sentence) => {
  const policy = await openPolicy();
  await policy.edit('cleo', 200);
  await policy.start();
  await policy.decide('ben');
  for (const limit of [300, 400]) await policy.edit('cleo', limit);
  deleteVersion(policy, deleted);

  expect((await policy.newest()).approvedVersion?.version).toBe(version);
  expect(JSON.stringify(await openMacro(storyOf(policy.sandbox), 'eva'))).toContain(sentence);
});
