import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { accountId } from '../../../sandbox/world/world';
import { instantOf, type Name } from '../../support/company';
import { EXTERNAL, GO_AHEAD, KEY, openTeam, REVIEW, RITA, SUPPLIER, stepOf, type Team } from './team';

const REASON = 'The migration drops a column.';

async function afterCleosNo(...options: Parameters<typeof openTeam>) {
  const team = await openTeam(...options);
  await team.start();
  await team.decide('cleo', 'reject', REASON);
  return team;
}

/** The request, its dialog, App Home, My work, and the panel. */
async function everywhere(team: Team, who: Name) {
  await team.press(who, KEY, 'read');
  return [
    team.last(who),
    team.read(team.slackOf(who).views.at(-1) ?? { blocks: [] }),
    await team.home(who),
    JSON.stringify(await team.inMyWork(who, 'approvals/inbox')),
    JSON.stringify(await team.panel(who)),
  ];
}

describe('a rejection that doesn’t end the approval', () => {
  it('shows once on each of a colleague’s surfaces, without a new message', async () => {
    const team = await afterCleosNo();
    for (const text of await everywhere(team, 'ben')) expect(text.split(REASON), text).toHaveLength(2);
    expect(team.last('ben').match(/Cleo Dale/g)).toHaveLength(1);
    expect(team.messages('ben')).toHaveLength(1);
  });

  it('reaches a step that runs at the same time, until it is undone', async () => {
    const team = await afterCleosNo({ steps: [REVIEW, { ...GO_AHEAD, together: true }] });
    expect(team.last('lea')).toContain(`@Cleo Dale rejected in step Review: “${REASON}”`);
    await team.undo('cleo');
    expect(team.last('lea')).not.toContain('rejected');
  });

  it('leaves other comments hidden', async () => {
    const team = await afterCleosNo();
    await team.decide('ana', 'approve', 'Fine by me.');
    expect(team.last('ben') + (await team.home('ben'))).not.toContain('Fine by me.');
  });

  it('is told to the requester at once, and taken back everywhere by an undo', async () => {
    const team = await afterCleosNo();
    expect(team.last('rita')).toContain(`@Cleo Dale rejected: “${REASON}”\nThat didn’t end the approval.`);
    expect(team.last('rita')).not.toContain('Remind');
    await team.undo('cleo');
    expect(team.messages('rita')).toEqual([expect.stringMatching(/^No action needed/)]);
    expect(team.last('ben')).not.toContain('rejected');
  });

  it('is named without a comment, also in the next step and after an edit', async () => {
    const team = await openTeam();
    await team.start();
    await team.decide('cleo', 'reject');
    expect(await team.home('ben')).toContain('Cleo Dale rejected.');
    await team.decide('ana');
    await team.decide('ben');
    expect(team.last('lea')).toContain('@Cleo Dale rejected in step Review.');
    await team.edit();
    await team.wait(11);
    expect(team.last('dev')).toContain('@Cleo Dale rejected before everyone was asked again.');
    await team.decide('cleo');
    expect(team.last('dev')).not.toContain('rejected');
  });

  it('keeps its reason from a colleague who has lost access', async () => {
    const team = await openTeam();
    await team.start();
    await team.inMyWork('ben', 'approvals/inbox');
    const users = [...['ada', 'ana', 'cleo', 'rita'].map(accountId), APP_ACCOUNT.accountId];
    team.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 9 }]);
    team.sandbox.jira.restrict(KEY, { users }, RITA);
    await team.decide('cleo', 'reject', REASON);
    expect(team.last('ana')).toContain(REASON);
    expect(JSON.stringify(await team.inMyWork('ben', 'approvals/inbox'))).not.toContain(REASON);
    expect(team.last('ben') + (await team.home('ben'))).not.toContain(REASON);
  });

  it('is in the next email to a colleague, and without its reason in that to an external approver', async () => {
    const team = await afterCleosNo({ mode: 'email', steps: [REVIEW, EXTERNAL] });
    await team.wait(61);
    await team.act('rita', 'remind', { step: 0 });
    expect(team.emails('ben').at(-1)).toContain(`Cleo Dale rejected: “${REASON}”`);
    await team.decide('ana');
    await team.decide('ben');
    expect(team.emails(SUPPLIER).join()).toContain('Cleo Dale rejected in step Review.');
    expect(team.emails(SUPPLIER).join()).not.toContain(REASON);
  });

  it('fits beside others of the greatest length, and says what is cut', async () => {
    const rejecters: Name[] = ['ana', 'cleo', 'dev', 'eva', 'lea'];
    const team = await openTeam({
      steps: [stepOf('Review', ['ben', ...rejecters], { quorum: { type: 'number', pass: 1 } })],
    });
    await team.start({ note: 'n'.repeat(500) });
    await team.edit('Ships in many stages. '.repeat(200));
    for (const who of rejecters) await team.decide(who, 'reject', who.padEnd(2_000, ' no'));
    expect(team.last('ben').match(/rejected\. The reason is in the history/g)).toHaveLength(2);
    expect(team.last('ben').match(/rejected: “.*…” \(shortened\)/g)).toHaveLength(3);
    expect(team.last('ben')).toContain('[Approve]');
  });
});

describe('the request after a rejection', () => {
  async function afterLeasNo(...steps: object[]) {
    const team = await openTeam({ steps: [GO_AHEAD, ...steps] });
    const { id } = await team.start();
    await team.decide('lea', 'reject', REASON);
    return { ...team, rejected: { approvalId: id } };
  }

  it('tells a delegate who rejected, and why', async () => {
    const team = await afterLeasNo();
    await team.wait(11);
    const period = { from: team.sandbox.clock.now(), until: instantOf('Oct 17 00:00') };
    await team.inMyWork('lea', 'delegations/save', { ...period, definitions: 'all', to: [accountId('eva')] });
    await team.act('rita', 'restart');
    expect(team.last('eva')).toContain(`@Lea Frank rejected an earlier request on Mon 12 Oct: “${REASON}”`);
    for (const text of await everywhere(team, 'eva')) expect(text).toContain(REASON);
  });

  it('names it to a person who is asked directly, until it is undone', async () => {
    const team = await afterLeasNo();
    await team.askDirectly('ben');
    expect(team.last('ben')).toContain(REASON);
    await team.undo('lea', team.rejected);
    expect(team.last('ben')).not.toContain('rejected');
  });

  it('names one that an edit and a restart would have hidden', async () => {
    const team = await afterCleosNo();
    await team.edit();
    await team.act('rita', 'restart');
    expect(team.last('ben')).toContain(`@Cleo Dale rejected an earlier request on Mon 12 Oct: “${REASON}”`);
  });

  it('says that there was one, without details, if an admin has deleted it', async () => {
    const team = await afterLeasNo();
    await team.wait(11);
    await team.act('ada', 'delete');
    await team.start();
    expect(team.last('lea')).toContain('1 earlier rejection isn’t shown here.');
    expect(team.last('lea')).not.toContain(REASON);
  });

  it('names none once a later request was approved', async () => {
    const team = await afterLeasNo();
    await team.wait(11);
    await team.start();
    await team.decide('lea');
    await team.wait(11);
    await team.start();
    expect(team.last('lea')).toMatch(/^Approval requested/);
    expect(team.last('lea')).not.toContain('rejected');
  });

  it('gives an external approver the name, but no reason', async () => {
    const team = await afterLeasNo({ ...EXTERNAL, together: true });
    await team.wait(11);
    await team.start();
    const email = team.emails(SUPPLIER).at(-1) ?? '';
    const page = await team.sandbox.webTrigger(/https:\S+\/public\/\S+/.exec(email)?.[0] ?? '', { method: 'GET' });
    for (const text of [email, await page.text()]) {
      expect(text).toContain('Lea Frank rejected an earlier request');
      expect(text).not.toContain(REASON);
    }
  });
});
