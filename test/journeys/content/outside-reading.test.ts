import { describe, expect, it } from 'vitest';
import { DAY_MS } from '../../../src/base/shared/durations';
import { toPost } from '../../simulation/outsiders';
import { type AskedOutsider, type Asking, adfOf, askOutsider, OUTSIDERS } from '../../support/outsiders';
import { accepted, openStory, PEOPLE, RETURN_POLICY as place, step } from '../../support/story';

const ADA = PEOPLE.ada.accountId;
const [AUDITOR, NEWCOMER] = ['auditor@audit.example', 'newcomer@audit.example'];
const PICTURE = '<ac:image><ri:attachment ri:filename="form.png" /></ac:image>';
const policy = (hotel: string) => `<h2>Hotels</h2><p>Everyone stays at the ${hotel} on business trips.</p>${PICTURE}`;
const CHANGE = '<del>Ritz</del> → <ins>Hostel</ins>';
const CHANGED_UNSEEN = '<p>Changed since you were asked: this page shows the current version.</p>';

/** Version 2 of the page names the Ritz, and either external approver can approve it. */
async function askAuditors(changes: object = {}, earlier: readonly object[] = []) {
  const story = await openStory();
  const { sandbox } = story;
  const edit = (hotel: string, more = {}) => story.editPage(place.id, ADA, { storage: policy(hotel), ...more });
  sandbox.confluence.attach(place.id, 'form.png', ADA);
  await edit('Ritz');
  const audit = step([], {
    name: 'Audit',
    asks: { type: 'external', emails: [AUDITOR, NEWCOMER] },
    quorum: { type: 'any' },
  });
  const terms = { undoMinutes: 5, changes: { onChange: 'tell', ...changes } };
  const definition = { name: 'Audit', steps: [...earlier, audit], terms };
  const { id } = accepted(await story.admin('definitions/save', { definition }));
  await story.start('Audit', { place });
  const mails = (who: string) => sandbox.mail.all().filter(({ to }) => to.address === who);
  async function open(who = AUDITOR, request = { method: 'GET' }): Promise<string> {
    const link = mails(who).flatMap(({ text }) => /https:\S+\/public\/\S+/.exec(text) ?? []);
    const html = await (await sandbox.webTrigger(link.at(-1) ?? '', request)).text();
    await sandbox.drain();
    return html;
  }
  return {
    ...story,
    id,
    definition,
    edit,
    open,
    mails,
    post: (page: string, decision = 'approve') => open(AUDITOR, toPost(page, { decision })),
    loseEvents: () => sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 9 }]),
  };
}
type Audit = Awaited<ReturnType<typeof askAuditors>>;

describe('an external approver', () => {
  it.each(['tell', 'ask-again'])('sees changes only from what their page served, under %s', async (onChange) => {
    const { open, edit, mails, settle } = await askAuditors({ onChange });
    expect(await open()).toContain('can’t be shown here. Ask <bdi>Ada Brook</bdi> if you need them.');
    await open(NEWCOMER, { method: 'HEAD' });
    await edit('Hostel');
    await settle(6);

    expect(await open()).toContain(CHANGE);
    for (const page of [await open(NEWCOMER), await open(NEWCOMER)]) {
      expect(page).toContain(CHANGED_UNSEEN);
      expect(page).not.toContain('Ritz');
    }
    expect(JSON.stringify([mails(AUDITOR), mails(NEWCOMER)])).not.toMatch(/Ritz|Hostel/);
  });

  it.each([
    [364, true],
    [366, false],
  ])('who decided %i days ago, with no note of a visit, sees the changes since: %s', async (days, sees) => {
    const { open, post, edit, start, settle, sandbox } = await askAuditors();
    await post('');
    await settle(10);
    sandbox.clock.advance(days * DAY_MS);
    await edit('Hostel');
    await start('Audit', { place });

    expect(/since version 2 was approved.*Ritz/.test(await open())).toBe(sees);
    expect(await open(NEWCOMER)).not.toMatch(/Ritz|Changed since|version 2/);
  });

  it.each([{}, { onChange: 'ask-again' }, { onChange: 'ignore' }, { ignoreMinorEdits: true }])(
    'never gets text or a title that was removed before their step, with %j',
    async (changes) => {
      const { open, post, edit, decide, mails, act, settle } = await askAuditors(changes, [step(['cleo'])]);
      await edit('Hostel', { title: 'Travel', minor: true });
      accepted(await decide('cleo', 'approve', { place }));
      accepted(await act('ada', { type: 'remind', step: 1 }, place));
      const first = await open();
      const saved = await post(first);
      const undone = await post(saved, 'withdraw');
      await edit('Motel');
      const stale = await post(undone);
      await settle(10);

      expect([first, saved]).toEqual([expect.stringContaining('Hostel'), expect.stringContaining('Decision saved')]);
      expect(first).not.toContain('Changed since');
      expect(JSON.stringify([first, saved, undone, stale, await open(), mails(AUDITOR)])).not.toMatch(
        /Ritz|Return policy/,
      );
    },
  );

  it.each<[string, object, (audit: Audit) => unknown, number]>([
    ['an edit', {}, ({ edit }) => edit('Hostel'), 3],
    ['an ignored edit', { onChange: 'ignore' }, ({ edit }) => edit('Hostel'), 3],
    ['an ignored minor edit', { ignoreMinorEdits: true }, ({ edit }) => edit('Hostel', { minor: true }), 3],
    ['a replaced file', {}, ({ sandbox }) => sandbox.confluence.attach(place.id, 'form.png', ADA), 2],
    [
      'a change within the version',
      { onChange: 'ask-again' },
      ({ edit, sandbox }) => edit('Hostel').then(() => sandbox.confluence.deleteVersion(place.id, 2)),
      2,
    ],
  ])('decides only on what was served after %s without an event', async (_, changes, change, version) => {
    const audit = await askAuditors(changes);
    const before = await audit.open();
    audit.loseEvents();
    await change(audit);

    const again = await audit.post(before);

    expect(again).toContain('The content changed while this page was open');
    expect(await audit.post(again)).toMatch(new RegExp(`Decision saved.*Version</dt><dd dir="auto">${version}<`, 's'));
    const basis = /name="basis" value="([^"]+)"/.exec(again)?.[1];
    expect(JSON.stringify(audit.audited())).toContain(`"basis":"${basis}","version":${version}`);
  });

  it('gets no old text of a part that the earlier approval did not show', async () => {
    const { open, post, edit, start, settle, admin, definition, id } = await askAuditors({ parts: ['title'] });
    await post(await open());
    await settle(10);
    await edit('Hostel');
    accepted(await admin('definitions/save', { id, version: 1, definition: { ...definition, terms: {} } }));
    await start('Audit', { place });

    expect((await open()).match(/Ritz|Hostel/g)).toEqual(['Hostel']);
  });

  it('is not shown another version that took the number of theirs', async () => {
    const { open, post, edit, sandbox } = await askAuditors();
    await open();
    await edit('Savoy');
    await edit('Hostel');
    sandbox.confluence.deleteVersion(place.id, 2);

    const page = await open();

    expect(page).toMatch(/can’t show what changed.*Hostel/s);
    expect(page).not.toContain('Savoy');
    expect(await post(page)).toContain('Decision saved');
  });

  it('gets no form and no content once a lost edit has outdated the approval', async () => {
    const { open, edit, loseEvents } = await askAuditors({ onChange: 'mark' });
    loseEvents();
    await edit('Hostel');

    expect(await open()).toMatch(/<h1>The content has changed.*when approval is requested again/s);
  });

  it('gets no stored text and cannot decide while Baton cannot read the page', async () => {
    const { open, post, edit, sandbox } = await askAuditors();
    await edit('Hostel');
    sandbox.confluence.restrict(place.id, { users: [ADA] }, ADA);

    const page = await open();
    expect(page).toMatch(/can’t show the content right now.*Send question/s);
    expect(page).not.toMatch(/Ritz|Hostel|name="decision" value="approve"/);

    sandbox.confluence.restrict(place.id, undefined, ADA);
    expect(await post(await open())).toContain('Decision saved');
  });

  it.each([1_900_000, 2_100_000])('is told that a text of %i quotation marks is cut', async (length) => {
    const { open, edit } = await askAuditors();
    await edit('"'.repeat(length));

    const page = await open();

    expect(page.includes('The text is too long to show in full.')).toBe(true);
    expect(Buffer.byteLength(JSON.stringify(page))).toBeLessThan(4_500_000);
  });
});

describe('an outsider', () => {
  const stayAt = (hotel: string, more = '') => ({ description: adfOf(`I will stay at the ${hotel} in May.${more}`) });
  const LONG = ' Long.'.repeat(500);
  const refuse: Asking['before'] = ({ sandbox }) =>
    sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'slack-error', error: 'restricted_action', times: 9 }]);

  it.each([
    ['quoted it', '', undefined, CHANGE],
    ['had only the link', LONG, undefined, CHANGED_UNSEEN],
    ['never arrived', '', refuse, CHANGED_UNSEEN],
  ])('sees only changes from what they were shown, if their message %s', async (_, more, before, expected) => {
    const terms = { changes: { onChange: 'tell' } };
    const asked = await askOutsider('pat', { fields: stayAt('Ritz', more), before, terms });
    await asked.edit(stayAt('Hostel', more));

    expect((await asked.visit()).html).toContain(expected);
    expect(JSON.stringify([asked.mails(), asked.direct().map(({ blocks }) => blocks)])).not.toContain('Ritz');
  });

  describe.each(['tell', 'mark', 'ask-again', 'ignore'])('under %s', (onChange) => {
    const act = ({ story, place }: AskedOutsider, action: Parameters<AskedOutsider['story']['act']>[1]) =>
      story.act('ada', action, place);

    it.each(['olga', 'pat'] as const)('%s takes over a seat, and gets no removed text anywhere', async (name) => {
      const fields = { ...stayAt('Ritz'), summary: 'Ritz', customfield_10106: OUTSIDERS.uma.email };
      const asked = await askOutsider(name, { fields, terms: { changes: { onChange } } });
      await asked.edit({ ...stayAt('Hostel'), summary: 'A trip' });
      if (onChange === 'mark') accepted(await act(asked, { type: 'restart' }));
      const [from, to] = [OUTSIDERS.uma.id, OUTSIDERS[name].email];
      accepted(await act(asked, { type: 'reassign', step: 0, from, to, reason: 'Theirs' }));
      await asked.click('approve-with-comment');
      const seen = [await asked.everything()];
      await act(asked, { type: 'remind', step: 0 });
      await asked.edit(stayAt('Motel'));
      await asked.submit(name, {});
      await asked.story.settle(6);
      seen.push(await asked.everything());
      await act(asked, { type: 'restart' });

      expect(seen[0]).toContain('Hostel');
      expect([...seen, await asked.everything()].join()).not.toContain('Ritz');
    });
  });
});
