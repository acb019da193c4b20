import { afterEach, expect, it } from 'vitest';
import { defaultWorld } from '../../../sandbox/world/world';
import { accepted, openStory, PEOPLE, RETURN_POLICY, type Story, step } from '../../support/story';

let story: Story;
afterEach(() => story.sandbox.close());

const LOS_ANGELES = 'America/Los_Angeles';
/** Friday, October 16, at 0:30 UTC. */
const deadline = { dueInMinutes: 88.5 * 60, timeZone: LOS_ANGELES };

async function openInTokyo(): Promise<void> {
  const workspaces = defaultWorld.workspaces.map((each) => ({
    ...each,
    members: each.members.map((member) => ({ ...member, tz: 'Asia/Tokyo' })),
  }));
  const people = defaultWorld.people.map((each) => ({ ...each, timeZone: 'America/New_York' }));
  story = await openStory({ world: { ...defaultWorld, workspaces, people } });
  accepted(await story.admin('mechanism/save', { usual: 'both', allowed: ['slack', 'email', 'both'] }));
}

it('uses the reader’s setting, then their Slack profile, then their Atlassian profile', async () => {
  await openInTokyo();
  accepted(await story.own('own-mechanism/save', 'cleo', { mechanism: 'email', timeZone: 'Europe/Berlin' }));
  await story.define('Go', [step(['ben', 'cleo', 'dev'], { deadline })]);
  await story.start('Go');

  expect(story.mailsTo('cleo')[0]?.text).toContain('by Fri, Oct 16, 2:30 AM CEST');
  expect(story.mailsTo('ben')[0]?.text).toContain('by Fri, Oct 16, 9:30 AM GMT+9');
  expect(story.mailsTo('dev')[0]?.text).toContain('by Thu, Oct 15, 8:30 PM EDT');
});

it('uses the deadline’s zone in an external approver’s email and page', async () => {
  story = await openStory();
  await story.define('Go', [step([], { asks: { type: 'external', emails: ['eve@partner.example'] }, deadline })]);
  await story.start('Go');

  const text = story.sandbox.mail.all()[0]?.text ?? '';
  const page = await story.sandbox.webTrigger(/https:\S+\/public\/\S+/.exec(text)?.[0] ?? '', { method: 'GET' });

  expect(text).toContain('Thu, Oct 15, 5:30 PM PDT');
  expect(await page.text()).toContain('by Thu, Oct 15, 2026, 5:30 PM PDT');
});

it('exports the macro in the zone of the person who exports it', async () => {
  await openInTokyo();
  accepted(await story.own('own-mechanism/save', 'cleo', { mechanism: 'email', timeZone: 'Europe/Berlin' }));
  await story.define('Go', [step(['ben'], { deadline })]);
  await story.start('Go', { place: RETURN_POLICY });
  const exportedBy = async ({ accountId }: { accountId: string }) =>
    JSON.stringify(await story.sandbox.exportMacro({ id: RETURN_POLICY.id, exportType: 'pdf', accountId }));

  expect(await exportedBy(PEOPLE.cleo)).toContain('Due Oct 16, 2026, 2:30 AM CEST');
  expect(await exportedBy(PEOPLE.ben)).toContain('Due Oct 16, 2026, 9:30 AM GMT+9');
  expect(await exportedBy(PEOPLE.dev)).toContain('Due Oct 15, 2026, 8:30 PM EDT');
});

it('alerts a contact to an outage in their zone', async () => {
  await openInTokyo();
  await story.admin('slack/save-contacts', { accounts: [PEOPLE.ada.accountId] });
  await story.define('Go', [step(['ben'])]);
  story.sandbox.faults.add(
    ['slack:chat.postMessage', 'slack:auth.test'].map((at) => ({ at, kind: 'server-error', times: 999 })),
  );
  await story.start('Go');
  await story.hours(2);

  const alert = story.sandbox.mail.all().find(({ subject }) => subject.includes('reachable'));
  expect(alert?.text).toContain('since Oct 12, 2026, 5:00 PM GMT+9');
});

it('gives the end of a pause in the reader’s zone, without another call to Jira', async () => {
  await openInTokyo();
  const definitionId = await story.define('Go', [step(['ben'])]);
  story.sandbox.jira.setValidators({ project: 'SHOP', transition: '21' }, [
    { module: 'approval-gate', configuration: { definitionId } },
  ]);
  await story.start('Go');
  story.sandbox.quota.leave(0);
  await story.press('ben', 'approve');
  const { refused } = story.sandbox.quota.state();
  const { accountId } = PEOPLE.ben;

  expect(await story.sandbox.issueStatus('SHOP-1', accountId)).toMatchObject({ label: 'Paused until 6:00 PM GMT+9' });
  expect(JSON.stringify(await story.move('SHOP-1', accountId, '21'))).toContain('paused until 6:00 PM GMT+9');
  expect(story.sandbox.quota.state().refused).toBe(refused);
});

it('gives an external approver the end of a pause in the deadline’s zone', async () => {
  story = await openStory();
  await story.define('Go', [step([], { asks: { type: 'external', emails: ['eve@partner.example'] }, deadline })]);
  await story.start('Go');
  const [url = ''] = /https:\S+\/public\/\S+/.exec(story.sandbox.mail.all()[0]?.text ?? '') ?? [];
  story.sandbox.quota.leave(0);

  const page = await story.sandbox.webTrigger(url, { body: 'decision=reject&comment=No' });

  expect(await page.text()).toContain('Baton is paused until 2:00 AM PDT');
});
