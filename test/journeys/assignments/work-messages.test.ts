import { afterEach, describe, expect, it } from 'vitest';
import { withCodes } from '../../../src/features/privacy/core/accounts';
import { APP_ID } from '../../support/atlassian-twins';
import { confirming } from '../../support/confirming';
import { accepted, PEOPLE, type PersonName, RELEASES, TEAM } from '../../support/story';
import { openWorkStory, readable, type WorkSetup, type WorkStory } from '../../support/work-story';

const [ADA, BEN, CLEO] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId];
const DEV = PEOPLE.dev.accountId;
const ITEM = 'SHOP-3 Cart is empty';

let story: WorkStory;
afterEach(() => story.sandbox.close());

async function reported(setup: WorkSetup = {}, count = 1): Promise<void> {
  story = await openWorkStory(setup);
  await story.report(count);
}

const assignedTo = async (who: string): Promise<number> =>
  (await story.search(`assignee = "${who}" AND summary ~ "Cart"`, ADA)).length;
const property = (): unknown => story.sandbox.jira.workItem('SHOP-3')?.properties['baton-assignment'];
const total = (what: 'restPoints' | 'slackCalls'): number =>
  story.sandbox.invocations().reduce((sum, each) => sum + each[what], 0);

async function beginQuietHours(who: PersonName): Promise<void> {
  await story.openHome(who);
  await story.pressAtHome(who, 'settings');
  await story.submit(who, { 'quiet-from': '00:00', 'quiet-to': '15:00' });
}

describe('an offer', () => {
  it('is updated when the work item is accepted and when it is handed over', async () => {
    await reported();
    expect(story.read('ben')).toEqual([
      `Work offered: ${ITEM}\nPlease accept or reassign by <time>.\nMedium priority · Bug · Reported by Ada Brook · Support · Why you: it’s your turn\n[accept] [reassign] [open]`,
    ]);
    expect(
      await story.search(`batonWork = routed AND batonPool = Support AND batonOfferedTo = "${BEN}"`, ADA),
    ).toHaveLength(1);

    await story.answer('ben', 'accept');
    expect(story.whispers('ben')).toEqual(['You accepted SHOP-3.']);
    expect(property()).toEqual({ state: 'claimed', pool: 'Support', rule: 'Everything', version: 1 });

    await story.answer('ben', 'reassign', { reason: 'Ask <!channel>' });
    expect(story.read('ben')[0]).toContain('to @cleo. You stay the assignee');
    expect(story.read('cleo')[0]).toContain('@ben asks you to take over: “Ask <!channel>”');
    expect(story.message('cleo').text).toContain('“Ask &lt;!channel&gt;”');
    for (const surface of [await story.openHome('cleo'), await story.own('assignments/offers', 'cleo')])
      expect(JSON.stringify(surface)).toMatch(/asks you to take over.*stays.*the assignee until someone accepts/);

    await story.answer('cleo', 'accept');
    expect(story.read('ben')).toEqual([
      `Assigned: ${ITEM}\n@cleo is now the assignee.\n[open]`,
      `Reassigned: ${ITEM}\n@cleo took over from you.\n[open]`,
    ]);
    const actors = story.stored('audit').flatMap(({ value }) => (value.list === 'assignment' ? [value.actor] : []));
    expect(actors).toEqual(expect.arrayContaining(['system', BEN, CLEO]));
  });

  it('costs at most 15 REST points and one history row until the assignee is written', async () => {
    await reported({ members: ['ben'] });
    const before = total('restPoints');
    await story.report();
    await story.answer('ben', 'accept');

    expect(total('restPoints') - before).toBeLessThanOrEqual(15);
    expect((await story.history()).filter(({ subject }) => subject === 'SHOP-4')).toMatchObject([
      { label: 'Work offered', status: 'updated' },
    ]);
  });

  it('is not updated when work starts, and loses its buttons when the work item is closed', async () => {
    await reported();
    await story.answer('ben', 'accept');
    const before = total('slackCalls');
    await story.startItem('SHOP-3', BEN);
    await story.settle(1);
    expect([total('slackCalls'), property()]).toMatchObject([before, { state: 'in-progress' }]);

    await story.closeItem('SHOP-3', CLEO);
    await story.settle(1);
    expect(story.read('ben')).toEqual([`Closed: ${ITEM}\n@cleo closed this work item.\n[open]`]);
  });

  it('shows that Jira is being updated while the assignee and property writes are retried', async () => {
    await reported();
    story.sandbox.faults.add([
      { at: 'jira:PUT /rest/api/3/issue/{id}/assignee', kind: 'rate-limited', retryAfterSeconds: 120 },
      {
        at: 'jira:PUT /rest/api/3/issue/{id}/properties/{propertyKey}',
        kind: 'rate-limited',
        retryAfterSeconds: 60,
        times: 2,
      },
    ]);
    await story.answer('ben', 'accept');
    expect(story.read('ben')[0]).toContain('Updating Jira…');
    expect(property()).toMatchObject({ state: 'routed' });

    await story.settle(10);
    expect(story.read('ben')[0]).toContain('You’re now the assignee.');
    expect(property()).toMatchObject({ state: 'claimed' });
  });

  it('refuses a form that is submitted after the offer has moved to the next person', async () => {
    await reported();
    await story.answer('ben', 'reassign');
    await story.settle(35);
    const outcome = await story.submit('ben', {});

    expect(JSON.stringify(outcome)).toMatch(/Too late: Baton offered SHOP-3 to Cleo Dale \([\d :-]+ UTC\)\./);
  });

  it.each([
    [
      'a colleague assigns it in Jira',
      ADA,
      CLEO,
      [`Reassigned: ${ITEM}\n@ada made @cleo the assignee in Jira.\n[open]`],
    ],
    [
      'a colleague unassigns it',
      ADA,
      undefined,
      [`Assignee changed: ${ITEM}\n@ada removed you as the assignee.\n[open]`],
    ],
    ['the assignee passes it on in Jira', BEN, CLEO, []],
  ])(
    'is followed by a new message only if the holder doesn’t know they lost the work: %s',
    async (_case, by, to, expected) => {
      await reported();
      await story.answer('ben', 'accept');
      await story.assignItem('SHOP-3', by, to);
      await story.settle(1);
      await story.assignItem('SHOP-3', ADA, ADA);
      await story.settle(1);

      expect([story.read('ben').slice(1), story.read('cleo')]).toEqual([expected, []]);
    },
  );

  it('is followed by a new message if its holder leaves the pool', async () => {
    await reported();
    await story.answer('ben', 'accept');
    const pool = { name: 'Support', lead: ADA, people: [{ id: CLEO }] };
    accepted(await confirming((shown) => story.admin('pools/save', { id: story.pool, version: 1, pool, ...shown })));
    await story.settle(10);

    expect(story.read('ben')[1]).toContain('Baton took this work item back because you left Support.');
  });

  it.each([
    [
      'a colleague',
      ADA,
      ['Work item moved: WARE-1 Cart is empty\nThis work item moved to WARE. You stayed the assignee.\n[open]'],
    ],
    ['its holder', BEN, []],
  ])(
    'is followed by a message about a move only if the holder doesn’t already know (moved by %s)',
    async (_who, by, expected) => {
      await reported();
      await story.answer('ben', 'accept');
      await story.moveToProject('SHOP-3', by, 'WARE');
      await story.settle(1);

      expect(story.read('ben').slice(1)).toEqual(expected);
    },
  );

  it.each([
    ['an offer', 1, true],
    ['a list of offers', 4, true],
    ['an assignment', 1, false],
    ['a list of assignments', 4, false],
  ])(
    'shows priority, type and reporter in %s, and erases the reporter’s name with their account',
    async (_what, count, needsAcceptance) => {
      await reported({ members: ['ben'], rule: { needsAcceptance } }, count);
      expect(story.read('ben')[0]?.match(/Medium priority · Bug · Reported by Ada Brook/g)).toHaveLength(count);

      const stored = [...story.stored('assignment'), ...story.stored('notification')];

      expect(JSON.stringify(stored)).toContain('Ada Brook');
      expect(JSON.stringify(withCodes(stored, { [ADA]: 'former-1' }))).not.toContain('Ada Brook');
    },
  );

  it('goes by email to a person without Slack', async () => {
    await reported({ members: ['dev'] });

    expect(story.mailsTo('dev')).toMatchObject([
      { subject: `Work offered: ${ITEM}`, text: expect.stringContaining('Accept or reassign in Jira') },
    ]);
  });

  it('ignores quiet hours, unlike the escalation that follows', async () => {
    story = await openWorkStory({ members: ['ben'] });
    await beginQuietHours('ben');
    await beginQuietHours('ada');
    await story.report();
    await story.settle(40);
    expect([story.read('ben').length, story.read('ada').length]).toEqual([1, 0]);

    await story.hours(14);
    expect(story.headlines('ada')).toEqual([`Assignee needed: ${ITEM}`]);
  });

  it('is posted in the pool’s channel, where only its recipient can accept', async () => {
    story = await openWorkStory({ pool: { channel: { id: RELEASES, name: 'releases', workspace: TEAM } } });
    accepted(await story.admin('pools/confirm-channel', { teamId: TEAM, channel: RELEASES }));
    await story.report();
    expect(story.read('ben')).toEqual([expect.stringContaining('@ben, please accept or reassign')]);
    expect(story.read('ben')[0]).not.toMatch(/priority|Reported by/);

    await story.answer('cleo', 'accept');
    expect(story.whispers('cleo')[0]).toContain('This offer is for <@U0BEN0001>.');
    await story.answer('ben', 'accept');
    expect(story.read('cleo')).toEqual([`Accepted: ${ITEM}\n@ben is now the assignee.\nSupport\n[reassign] [open]`]);

    story.sandbox.jira.restrict('SHOP-3', { users: [ADA, BEN, APP_ID] }, ADA);
    await story.closeItem('SHOP-3', BEN);
    await story.settle(1);
    expect(story.read('cleo')).toEqual(['Closed: SHOP-3\nThis work item is now restricted.\n[open]']);
  });

  it('says which space the work item moved to', async () => {
    await reported();
    await story.moveToProject('SHOP-3', ADA, 'WARE');
    await story.settle(1);

    expect(story.read('ben')).toEqual(['Offer ended: SHOP-3\nThis work item moved to WARE.\n']);
  });

  it.each([1, 5])('checks access again if Slack delays a message about %i work item(s)', async (count) => {
    story = await openWorkStory({ members: ['ben'] });
    story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 300 }]);
    await story.report(count);
    story.sandbox.jira.hideProject('SHOP', [BEN]);
    await story.settle(10);

    expect(story.read('ben')).toEqual([expect.stringContaining('[check-access]')]);
    expect(JSON.stringify([story.messages('ben'), await story.openHome('ben')])).not.toMatch(/Cart|SHOP/);
  });

  it('is listed beside approvals, and can be accepted in App Home', async () => {
    await reported();
    await story.start('Release approval');
    expect(await story.command('ben', '')).toContain('Waiting for you: 1 work item and 1 approval');

    await story.openHome('ben');
    await story.pressAtHome('ben', 'accept');
    await story.settle(1);
    expect(await assignedTo(BEN)).toBe(1);
    expect(readable(story.home('ben'))).not.toContain('[accept]');
  });
});

describe('a closing email', () => {
  const subjects = (): readonly string[] => story.mailsTo('dev').map(({ subject }) => subject);

  it.each([
    [1, ITEM, 'Baton offered this work item to Cleo Dale.'],
    [4, '4 work items', '- SHOP-6 Cart is empty'],
  ])('follows once if %i emailed offer(s) time out', async (count, name, text) => {
    await reported({ members: ['dev'] }, count);
    const pool = { name: 'Support', lead: ADA, people: [{ id: DEV }, { id: CLEO }] };
    accepted(await confirming((shown) => story.admin('pools/save', { id: story.pool, version: 1, pool, ...shown })));
    await story.settle(35);
    await story.closeItem('SHOP-3', ADA);
    await story.settle(5);

    expect(subjects()).toEqual([`Work offered: ${name}`, `Offer ended: ${name}`]);
    expect(story.mailsTo('dev')[1]?.text).toContain(text);
  });

  it('tells a lead where suggested work went, in wording that won’t go out of date', async () => {
    await reported({ pool: { lead: DEV }, rule: { mode: 'suggest' } });
    await story.assignItem('SHOP-3', ADA, CLEO);
    await story.settle(1);

    expect(subjects()).toEqual([`Assignee suggested: ${ITEM}`, `Suggestion ended: ${ITEM}`]);
    expect(story.mailsTo('dev')[1]?.text).toContain('This work item went to Cleo Dale.');
  });

  it.each([
    ['accept', 1],
    ['accept', 4],
    ['reassign', 1],
  ])('isn’t sent to a person who answered with "%s" (%i work items)', async (action, count) => {
    story = await openWorkStory({ members: ['ben'] });
    accepted(await story.admin('mechanism/save', { usual: 'both', allowed: ['slack', 'email', 'both'] }));
    await story.report(count);
    await story.answer('ben', count > 1 ? 'accept-all' : action, action === 'reassign' ? {} : undefined);
    await story.assignItem('SHOP-3', BEN, CLEO);
    await story.settle(5);

    expect(story.mailsTo('ben')).toMatchObject([{ subject: expect.stringContaining('Work offered') }]);
  });

  it.each([1, 4])('reveals nothing to a person who has lost access to %i work item(s)', async (count) => {
    await reported({ members: ['dev'] }, count);
    story.sandbox.jira.hideProject('SHOP', [DEV]);
    await story.settle(40);

    expect(JSON.stringify(story.sandbox.mail.all().slice(1))).not.toContain('Cart');
    expect(await story.history('dead')).toEqual([]);
  });
});

describe('a rule', () => {
  it('leaves no trace in shadow mode', async () => {
    await reported({ rule: { mode: 'shadow' } });

    expect([property(), await story.history()]).toEqual([undefined, []]);
  });

  it('adds one comment if comments are turned on', async () => {
    await reported({ rule: { needsAcceptance: false, comments: true } });
    const comments = story.sandbox.jira.workItem('SHOP-3')?.comments;

    expect(story.headlines('ben')).toEqual([`Assigned to you: ${ITEM}`]);
    expect(comments).toMatchObject([{ properties: { 'sd.public.comment': { internal: true } } }]);
    expect(JSON.stringify(comments)).toContain('Assigned to Ben Castle because it’s their turn. Rule: Everything.');
  });
});

describe('the holder', () => {
  it('is told that a hand-over was not accepted, even if the notice is delayed', async () => {
    await reported();
    await story.answer('ben', 'accept');
    await beginQuietHours('ben');
    await story.answer('ben', 'reassign', { who: `person:${CLEO}`, reason: 'Busy' });
    await story.answer('cleo', 'reassign', {});
    await story.hours(14);

    expect(story.headlines('ben')).toEqual([`You accepted: ${ITEM}`, `Still assigned to you: ${ITEM}`]);

    await story.assignItem('SHOP-3', ADA, ADA);
    await story.settle(1);
    expect(story.headlines('ben')[1]).toBe(`No action needed: ${ITEM}`);
  });
});

describe('the lead', () => {
  const SUGGEST = { rule: { mode: 'suggest' } };

  it.each([
    ['confirm', undefined, BEN],
    ['choose-other', { who: `person:${CLEO}` }, CLEO],
    ['choose-other', { who: `person:${CLEO}`, other: PEOPLE.ada.slack }, ADA],
  ])('resolves a suggestion with the action "%s" and the form values %j', async (action, values, assignee) => {
    await reported(SUGGEST);
    expect(story.read('ada')[0]).toContain('Baton suggests @ben because it’s their turn.');
    await story.answer('ada', action, values);

    expect(await assignedTo(assignee)).toBe(1);
    expect(story.headlines('ada')).toEqual([`Assigned: ${ITEM}`]);
  });

  it('can’t confirm a suggestion by submitting an empty form', async () => {
    await reported(SUGGEST);
    await story.answer('ada', 'choose-other');

    expect(JSON.stringify(await story.submit('ada', {}))).toContain('Choose a person.');
  });

  it('is told if Jira refuses the person they chose', async () => {
    await reported(SUGGEST);
    story.sandbox.jira.deny('SHOP', 'ASSIGNABLE_USER', [CLEO]);
    await story.answer('ada', 'choose-other', { who: `person:${CLEO}` });

    expect(story.read('ada').filter((each) => each.includes('@cleo couldn’t be assigned in SHOP.'))).toHaveLength(1);
    expect(story.read('cleo')).toEqual([]);
  });

  it('sees waiting work in App Home and takes it over', async () => {
    await reported({ members: ['ben'] });
    await story.answer('ben', 'reassign', {});
    expect(readable(await story.openHome('ada'))).toMatch(
      /Nobody in Support accepted.*Your pools\nSupport · 1 work item waiting since <time>/s,
    );

    await story.answer('ada', 'take-over', {});
    expect(await assignedTo(ADA)).toBe(1);
  });

  it.each([1, 4])('is alerted in quiet hours about %i unassignable on-call work item(s)', async (count) => {
    story = await openWorkStory({ rule: { strategy: 'on-call' } });
    await beginQuietHours('ada');
    await story.report(count);
    await story.settle(40);

    expect(story.headlines('ada')).toEqual([expect.stringContaining('Assignee needed')]);
  });

  it('is told who got the next offer after the holder lost access', async () => {
    await reported();
    await story.answer('ben', 'accept');
    story.sandbox.jira.restrict('SHOP-3', { users: [ADA, CLEO, APP_ID] }, ADA);
    await story.settle(1);

    expect(story.read('ada')[0]).toContain('@ben lost access, so Baton offered this work item to @cleo.');
    expect(story.headlines('ben')).toEqual(
      ['Assignment ended', 'Assignee changed'].map((label) => `${label}: a work item you can’t open`),
    );
  });

  it('sees a suggestion in the digest', async () => {
    await reported(SUGGEST);
    await story.openHome('ada');
    await story.pressAtHome('ada', 'digest');
    await story.submit('ada', { 'digest-wanted': 'on', 'digest-at': '15:00', 'digest-days': ['1'] });
    await story.hours(14);

    expect(story.read('ada')[1]).toMatch(/^Waiting for you: 1 work item.*Assignee suggested/s);
  });

  it('is told once that Baton lacks permission to assign work items, until it has assigned one', async () => {
    story = await openWorkStory({ rule: { needsAcceptance: false } });
    story.sandbox.jira.deny('SHOP', 'ASSIGN_ISSUES', [APP_ID]);
    await story.report(3);

    expect(story.headlines('ada')).toEqual(['Access needed: SHOP']);
    expect(story.read('ben')[0]).toContain('Jira doesn’t show this yet.');

    story.sandbox.jira.deny('SHOP', 'ASSIGN_ISSUES', []);
    await story.hours(26);

    expect(story.headlines('ada')[0]).toBe('No action needed: SHOP');
  });

  it('gets daily summaries, weekly ones, both, or none, as each pool’s setting says', async () => {
    const saturdayNoon = Date.UTC(2026, 9, 17, 12);
    story = await openWorkStory({ options: { startAt: saturdayNoon } });
    const rules = [];
    for (const summaries of [undefined, 'daily', 'weekly', 'off']) {
      const name = summaries ?? 'default';
      const pool = { name, lead: ADA, people: [{ id: BEN }], summaries };
      const { id } = accepted(await story.admin('pools/save', { pool }));
      rules.push({ name, when: { op: 'is', fact: 'label', values: [name] }, pool: id, strategy: 'round-robin' });
    }
    const table = { rules: [...rules, { name: 'Everything else', pool: story.pool, strategy: 'round-robin' }] };
    accepted(await story.admin('routing/save', { space: 'SHOP', version: 1, table }));
    for (const { name } of rules) {
      await story.createItem(ADA, { project: { key: 'SHOP' }, summary: 'Cart is empty', labels: [name] });
      await story.settle(3);
      await story.answer('ben', 'accept');
    }
    await story.hours(3 * 24);

    expect(story.headlines('ada').toSorted()).toEqual([
      'Team summary: daily, Sun, Oct 18',
      'Team summary: default, Sun, Oct 18',
      'Team summary: default, week of Mon, Oct 12',
      'Team summary: weekly, week of Mon, Oct 12',
    ]);
  });

  it('gets last week’s response times and accepted offers on Monday', async () => {
    const sunday = Date.UTC(2026, 9, 18, 10);
    await reported({ pool: { summaries: 'weekly' }, rule: { acceptMinutes: 30 }, options: { startAt: sunday } });
    await story.settle(40);
    await story.answer('cleo', 'accept');
    await story.hours(25);

    expect(story.read('ada')[0]?.split('\n').slice(2, 5)).toEqual([
      'Last week, the pool accepted 1 of 2 offers, within 10 minutes.',
      'From creation to finding someone: within 1 minute.',
      'From creation to acceptance: within 40 minutes.',
    ]);
  });

  it('gets one summary the next morning, and none after a day without offers', async () => {
    await reported();
    await story.answer('ben', 'reassign', {});
    await story.settle(11);
    await story.answer('cleo', 'accept');
    await story.hours(52);

    expect(story.read('ada')).toEqual([
      expect.stringMatching(
        /^Team summary: Support, Tue, Oct 13\nNo work is waiting to be offered. Baton isn’t routing 1 unassigned work item.\nSince Mon, Oct 12, the pool accepted 1 of 1 offer, within 11 minutes.\n@cleo: 1 of 10 open\n@ben: 0 of 10 open\n/,
      ),
    ]);
  });
});

describe('a bundle', () => {
  const BEN_ALONE: WorkSetup = { members: ['ben'], pool: { capacity: 50 } };

  it('lists 20 offers and accepts all that are still open', async () => {
    await reported(BEN_ALONE, 25);
    await story.closeItem('SHOP-3', ADA);
    await story.settle(1);
    expect(story.read('ben')).toEqual([
      expect.stringMatching(/^Work offered: 24 work items\n.*\n• SHOP-4 [\s\S]*And 4 more · 1 no longer waiting/),
    ]);

    expect(await story.command('ben', '')).toContain('Waiting for you: 24 work items');

    await story.answer('ben', 'accept-all');
    expect(story.headlines('ben')).toEqual(['You accepted: 24 work items']);
    expect(await assignedTo(BEN)).toBe(24);
  });

  it('lets its recipient accept some offers, decline the rest, and reassign later', async () => {
    await reported(BEN_ALONE, 6);
    await story.answer('ben', 'choose', { items: ['asg-20001', 'asg-20002'] });
    await story.answer('ben', 'choose', { items: ['all'], answer: 'reassign' });
    expect(story.headlines('ben')).toEqual(['You accepted: 2 work items']);
    expect(story.read('ada')[0]).toContain('Assignee needed: 4 work items\nNobody in Support accepted.\n');

    await story.answer('ben', 'reassign', { items: ['asg-20001'], other: PEOPLE.cleo.slack, reason: 'Busy' });
    await story.answer('cleo', 'accept');
    await story.answer('ada', 'assign', { other: PEOPLE.cleo.slack });
    expect([await assignedTo(BEN), await assignedTo(CLEO)]).toEqual([1, 5]);
    expect(story.headlines('ada')).toEqual(['No action needed: 4 work items']);
    expect(story.headlines('cleo').slice(1)).toEqual(['Assigned to you: 4 work items']);
  });

  it.each([
    ['includes offers that arrive within two minutes', 0, ['8']],
    ['is followed by a new bundle after two minutes', 2, ['4', '4']],
  ])('%s', async (_, minutes, counts) => {
    await reported(BEN_ALONE, 4);
    await story.settle(minutes);
    await story.report(4);
    expect(story.headlines('ben')).toEqual(counts.map((count) => `Work offered: ${count} work items`));

    await story.answer('ben', 'accept-all');
    expect(await assignedTo(BEN)).toBe(Number(counts[0]));
  });

  it('accepts only the work items that the message already shows', async () => {
    await reported(BEN_ALONE, 4);
    story.sandbox.faults.add([{ at: 'slack:chat.update', kind: 'rate-limited', retryAfterSeconds: 90 }]);
    await story.report(5);
    await story.answer('ben', 'accept-all');
    await story.settle(3);

    expect([await assignedTo(BEN), story.headlines('ben')]).toEqual([4, ['Work offered: 5 work items']]);
  });

  it('accepts no work that was added while the form was open', async () => {
    await reported(BEN_ALONE, 4);
    await story.answer('ben', 'choose');
    await story.report(5);
    await story.submit('ben', { items: ['all'] });

    expect(story.headlines('ben')).toEqual(['Work offered: 5 work items']);
  });

  it('shows a lead only the work items that they can open in Jira', async () => {
    story = await openWorkStory({ members: ['ben'], pool: { lead: CLEO }, rule: { mode: 'suggest' } });
    story.sandbox.jira.hideProject('SHOP', [CLEO]);
    await story.report(4);
    expect(JSON.stringify([story.messages('cleo'), await story.openHome('cleo')])).not.toMatch(/Cart|SHOP/);

    story.sandbox.jira.hideProject('SHOP', []);
    await story.answer('cleo', 'check-access');
    await story.answer('cleo', 'assign', {});
    expect(await assignedTo(BEN)).toBe(4);
  });

  it('is sent as one email to a person without Slack, so later offers need a new email', async () => {
    await reported({ members: ['dev'] }, 4);
    await story.report(5);

    expect(story.mailsTo('dev')).toMatchObject([
      { subject: 'Work offered: 4 work items', text: expect.stringContaining('- SHOP-6 Cart is empty') },
      { subject: 'Work offered: 5 work items' },
    ]);
  });
});
