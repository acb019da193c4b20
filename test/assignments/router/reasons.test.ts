import { describe, expect, it } from 'vitest';
import type { OpenWorkView } from '../../../src/assignments/panel/contract';
import { berlin, OFFICE_HOURS, read } from '../../support/help-desk';
import { wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, RELEASES, TEAM } from '../../support/story';
import { openWorkStory } from '../../support/work-story';
import { ACCEPT, ANA, BERT, CHLOE, DECLINE, EVA, givenDesk } from './given-desk';
import { FRIDAY, givenNight, HIGHEST, SATURDAY } from './given-night';

type Desk = Pick<Awaited<ReturnType<typeof givenDesk>>, 'view'>;

const FOR_IT = 'This belongs to IT';

const panelOf = async (desk: Desk, id: string) => (await desk.view(id))?.details.map(read).join(' ');
const whyOf = async (desk: Desk, id: string) => read((await desk.view(id))?.explanation?.summary);
const reasonsIn = async (desk: Desk, id: string) =>
  (await desk.view(id))?.reasons?.map(({ label, text }) => `${read(label)}: ${text}`);

describe('the reason for passing on an offer', () => {
  it('reaches the next person, the panel, and the lead, each with its author', async () => {
    const desk = await givenDesk();
    const id = await desk.report();

    await desk.press('ana', 'reassign');
    await desk.submit('ana', { reason: FOR_IT });
    expect(desk.told('bert')).toEqual([expect.stringContaining(`Reason from Ana: “${FOR_IT}”`)]);
    expect(JSON.stringify(await desk.call('bert', 'assignments/offers'))).toContain(FOR_IT);
    await desk.act(id, 'bert', { ...DECLINE, reason: FOR_IT });
    await desk.act(id, 'chloe', { ...DECLINE, reason: FOR_IT });

    const names = ['Ana', 'Bert', 'Chloe'];
    expect(desk.told('lea')).toEqual([
      expect.stringContaining(names.map((name) => `Reason from ${name}: “${FOR_IT}”.`).join(' ')),
    ]);
    expect(await reasonsIn(desk, id)).toEqual(names.map((name) => `Reason from ${name.toLowerCase()}: ${FOR_IT}`));
    const { leadTasks } = accepted(await desk.call<OpenWorkView>('lea', 'assignments/offers'));
    expect(leadTasks?.[0]?.reasons).toHaveLength(3);

    await desk.act(id, 'lea', { type: 'assign', to: EVA });
    expect(desk.told('eva')).toEqual([expect.stringContaining(`Reason from Chloe: “${FOR_IT}”`)]);
  });

  it('is never put into the mouth of someone who passes the work on after its author', async () => {
    const desk = await givenDesk();
    const id = await desk.held();
    await desk.act(id, 'ana', { type: 'reassign', to: BERT, reason: 'I’m out tomorrow' });

    await desk.act(id, 'bert', { type: 'reassign', to: CHLOE });

    expect(desk.told('chloe')).toEqual([
      expect.stringMatching(/Bert asks you to take over\..*Reason from Ana: “I’m out tomorrow”/),
    ]);
  });

  it('stays as text and whole, in Slack, App Home, and email, and never goes to a channel', async () => {
    const channel = { id: RELEASES, name: 'releases', workspace: TEAM };
    const story = await openWorkStory({ members: ['ben', 'cleo'], pool: { channel, lead: PEOPLE.dev.accountId } });
    accepted(await story.admin('pools/confirm-channel', { teamId: TEAM, channel: RELEASES }));
    await story.report();

    await story.answer('ben', 'reassign', { reason: 'Ask <!channel>\n*Approved* by IT' });

    expect(story.message('cleo').channel).not.toBe(RELEASES);
    expect(JSON.stringify(story.message('cleo').blocks)).toContain(
      '{"type":"rich_text_quote","elements":[{"type":"text","text":"Ask <!channel>"}',
    );
    expect(JSON.stringify(await story.openHome('cleo'))).toContain(
      'Reason from <@U0BEN0001>:\\n> Ask &lt;!channel&gt;\\n> *Approved* by IT',
    );
    await story.answer('cleo', 'reassign', { reason: FOR_IT });
    expect(story.mailsTo('dev').at(-1)?.text).toMatch(
      /Reason from Ben Castle:\s+> Ask <!channel>\n> \*Approved\* by IT\s+Reason from Cleo Dale: “This belongs to IT”/,
    );
    const inChannel = story.sandbox.slack
      .messages(TEAM)
      .filter((each) => each.channel === RELEASES && !each.ephemeralTo);
    expect(inChannel).toHaveLength(1);
    expect(JSON.stringify(inChannel)).not.toMatch(/by IT|to IT/);
    await story.sandbox.close();
  });

  it('is kept from a lead who can’t open the work item', async () => {
    const desk = await givenDesk({ agents: ['ana'] });
    const id = await desk.report();
    desk.jira.hideProject('SHOP', [desk.state(id).routing?.lead ?? '']);

    await desk.act(id, 'ana', { ...DECLINE, reason: FOR_IT });

    expect(desk.told('lea')).toEqual([expect.stringContaining('Assignee needed')]);
    expect(JSON.stringify([desk.messages('lea'), await desk.call('lea', 'assignments/offers')])).not.toContain(FOR_IT);
  });

  it('isn’t lost in a list', async () => {
    const desk = await givenDesk({ startAt: berlin(14, '16:50'), agents: ['ana'], pool: { hours: OFFICE_HOURS } });
    const ids = await desk.reportMany(4);
    await desk.until(berlin(14, '17:05'));
    for (const id of ids) await desk.act(id, 'ana', { ...DECLINE, reason: FOR_IT });

    await desk.until(berlin(15, '09:02'));

    expect(desk.told('lea')).toEqual(Array(4).fill(expect.stringContaining(FOR_IT)));
  });
});

describe('a page', () => {
  it('begins with "Urgent" for everyone who is asked, alone and in a list, whatever the site’s text says', async () => {
    const night = await givenNight();
    const text = { label: 'Arbeit', body: 'Bitte annehmen.' };
    accepted(await night.story.admin('templates/save', { id: 'assignment.offer', text }));
    await night.report(HIGHEST);
    expect(night.messages('ana').map(wordsOf).at(-1)).toMatch(/^Urgent · Arbeit: SHOP-3/);
    await night.report(HIGHEST);

    await night.until(berlin(SATURDAY, '03:15'));

    expect(['ana', 'bert', 'chloe', 'lea'].map((name) => night.told(name).at(-1)?.split('.')[0])).toEqual([
      ...Array(3).fill('Urgent · Work offered: 2 work items'),
      'Urgent · Assignee needed: 2 work items',
    ]);
    await night.press('bert', 'accept-all');
    expect(['ana', 'bert', 'lea'].flatMap(night.told).join()).not.toContain('Urgent');
  });

  it('begins with "Urgent" in the subject of an email', async () => {
    const night = await givenNight();
    night.sandbox.faults.add([
      { at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 3_600, times: 99 },
    ]);
    await night.report(HIGHEST);

    await night.story.settle(6);

    expect(night.sandbox.mail.all().map(({ subject }) => subject)).toEqual([
      expect.stringMatching(/^Urgent · Work offered: SHOP-3/),
    ]);
  });

  it('tells the lead who was asked and who is next, and the panel says how it was accepted', async () => {
    const night = await givenNight();
    const id = await night.report(HIGHEST);

    await night.act(id, 'ana', DECLINE);
    expect(night.told('lea').at(-1)).toMatch(/Baton asked Ana, who declined\. It asks Bert next/);
    expect(await panelOf(night, id)).toContain('Baton asked ana, who declined. It asks bert next (<time>).');

    await night.story.settle(11);
    expect(night.told('lea').at(-1)).toMatch(/Ana, who declined, and Bert, who hasn’t answered\. It asks Chloe next/);

    expect(night.told('bert').at(-1)).toContain('Why you: you’re in the rotation');
    expect(await whyOf(night, id)).toMatch(/chose Incidents, but no member has accepted\.$/);
    expect(await panelOf(night, id)).not.toContain('accepted yet. Baton has asked');
    expect(Object.keys(await night.notes(id, 'lea'))).toEqual(['ana', 'bert', 'chloe']);

    await night.act(id, 'bert', ACCEPT);
    expect(await whyOf(night, id)).toBe(
      'Nobody had accepted, so Baton also asked others in the rotation of Incidents, and bert accepted.',
    );
  });
});

it('doesn’t call the first pool’s people off shift while urgent work waits in the fallback pool', async () => {
  const night = await givenNight({ at: berlin(FRIDAY, '12:00'), fallsBack: true });
  const id = await night.report(HIGHEST);

  for (const name of ['ana', 'finn', 'dev']) accepted(await night.act(id, name, DECLINE));

  expect(night.state(id).routing?.pool).toBe(night.support);
  expect(await night.notes(id, 'lea')).toMatchObject({ bert: 'Not on call', chloe: 'Not on call' });
});

it('says that nobody is on call, although people are at work', async () => {
  const desk = await givenDesk({ startAt: berlin(FRIDAY, '12:00'), rule: { strategy: 'on-call', acceptMinutes: 10 } });
  const layers = [{ people: [ANA], start: '2026-12-21', handOver: '09:00' }];
  const rotation = { timeZone: 'Europe/Berlin', layers };
  accepted(await desk.after(desk.story.admin('schedule/save', { poolId: desk.poolId, rotation })));
  const id = await desk.report();

  await desk.story.settle(11);

  expect(await panelOf(desk, id)).toMatch(/^Nobody is on call in Support\./);
  expect(desk.told('lea').at(-1)).toMatch(/^Urgent · Assignee needed.*Nobody is on call in Support\./);
  expect(Object.values(await desk.notes(id, 'lea'))).toEqual(Array(3).fill('Not on call'));
});

it('says who had routed work before it was assigned by hand, in Baton or in Jira', async () => {
  const desk = await givenDesk();
  const id = await desk.held();

  await desk.act(id, 'lea', { type: 'assign', to: BERT });
  expect(await panelOf(desk, id)).toBe('Assigned by lea <time>. Reassigned from ana.');
  expect(await whyOf(desk, id)).toBe('lea chose bert by hand. Before that, Baton had chosen ana.');

  await desk.after(desk.jira.assign(id, ANA, EVA));
  expect(await panelOf(desk, id)).toBe('Assigned in Jira by eva <time>. Reassigned from bert.');
  expect(await whyOf(desk, id)).toMatch(/^eva assigned this work item to ana in Jira\./);
});
