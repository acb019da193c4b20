import { describe, expect, it } from 'vitest';
import { type Options, openPolicy } from '../edits/policy';
import { EXTERNAL, GO_AHEAD, KEY, openTeam, SUPPLIER } from './team';

async function openRejected(options?: Options) {
  const policy = await openPolicy(options);
  await policy.edit('rita', 450);
  await policy.start();
  await policy.decide('ben', 'reject');
  return policy;
}

describe('the request after a rejection, for a page that was never approved', () => {
  it('shows the correction in the message, the dialog, and the panel', async () => {
    const policy = await openRejected();
    await policy.edit('rita', 275);
    await policy.act('rita', 'restart');
    await policy.press('ben', 'read');

    const dialog = JSON.stringify(policy.slackOf('ben').views.at(-1));
    const panel = await policy.newest('ben');
    for (const text of [policy.last('ben')?.words, dialog, JSON.stringify(panel.sections)]) {
      expect(text).toMatch(/Changed since version 2 was rejected.*450.*275/s);
      expect(text).not.toMatch(/approved/i);
    }
    expect(panel.lastApprovedVersion).toBeUndefined();
  });

  it('says that nothing was corrected, until an edit comes', async () => {
    const policy = await openRejected();
    await policy.start();
    expect(policy.last('ben')?.words).toMatch(
      /You rejected version 2 on .*: “Too much.”\nSince then, nothing has changed in the text\./,
    );
    expect(policy.last('ben')?.words.match(/rejected/g)).toHaveLength(1);

    await policy.edit('rita', 275);

    expect(policy.last('ben')?.words).toMatch(/since you were asked.*275.*since version 2 was rejected/s);
    expect(policy.last('ben')?.words).not.toContain('nothing has changed');
  });

  it('compares with the latest rejection', async () => {
    const policy = await openRejected();
    await policy.edit('rita', 400);
    await policy.start();
    await policy.decide('ben', 'reject');
    await policy.edit('rita', 275);
    await policy.start();

    expect(policy.last('ben')?.words).toMatch(/Changed since version 3 was rejected.*400\W+275/s);
  });

  it('compares with nothing once the rejected request is deleted', async () => {
    const policy = await openRejected();
    const { id: approvalId } = await policy.newest();
    await policy.edit('rita', 275);
    await policy.start();

    await policy.call('ada', 'approvals/act', { approvalId, action: { type: 'delete' } });

    expect(policy.last('ben')?.words).toMatch(/^Approval requested(?!.*(was rejected|450))/s);
  });

  it('claims nothing if the rejected request ignored edits', async () => {
    const policy = await openRejected({ changes: { onChange: 'ignore' } });
    await policy.edit('rita', 275);
    await policy.start();

    expect(policy.last('ben')?.words).toMatch(/^Approval requested(?!.*as rejected)/s);
  });
});

it('shows the correction of a work item, also to an external approver who had read it', async () => {
  const team = await openTeam({ steps: [GO_AHEAD, { ...EXTERNAL, together: true }] });
  const openLink = async () => {
    const link = /https:\S+\/public\/\S+/.exec(team.emails(SUPPLIER).at(-1) ?? '')?.[0] ?? '';
    return (await team.sandbox.webTrigger(link, { method: 'GET' })).text();
  };
  await team.start();
  await openLink();
  await team.decide('lea', 'reject', 'Not at once.');
  await team.wait(11);
  await team.edit();
  await team.start();
  await team.press('lea', KEY, 'read');

  const dialog = team.read(team.slackOf('lea').views.at(-1) ?? { blocks: [] });
  for (const text of [team.last('lea'), dialog, await team.home('lea'), await openLink()])
    expect(text).toMatch(/Changed since it was rejected.*at once.*in stages/s);
  expect(team.emails(SUPPLIER).at(-1)).not.toMatch(/at once|in stages/);
});
