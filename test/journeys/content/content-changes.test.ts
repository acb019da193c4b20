import { describe, expect, it } from 'vitest';
import { shownChanges } from '../../support/shown-changes';
import { wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type Place,
  RETURN_POLICY as place,
  RELEASES,
  SHOP_1,
  type Story,
  step,
  TEAM,
} from '../../support/story';

const ADA = PEOPLE.ada.accountId;
const AMOUNT = 'customfield_10103';
const PDF = '<ac:link><ri:attachment ri:filename="terms.pdf" ri:version-at-save="1" /></ac:link>';

async function approve(story: Story, where: Place): Promise<void> {
  await story.define('Check', [step(['ben'])], {
    terms: { undoMinutes: 0, changes: { onChange: 'mark', ignoreMinorEdits: true } },
  });
  await story.start('Check', { place: where });
  accepted(await story.decide('ben', 'approve', { place: where }));
}

async function approvedPage(text: string): Promise<Story> {
  const story = await openStory();
  story.sandbox.confluence.attach(place.id, 'terms.pdf', ADA);
  await story.editPage(place.id, ADA, { text });
  await approve(story, place);
  return story;
}

async function upload(story: Story, name: string): Promise<void> {
  story.sandbox.confluence.attach(place.id, name, ADA);
  await story.sandbox.drain();
}

const isOutdated = async (story: Story) => (await story.approval('ada', place)).outdated;

describe('an approved page', () => {
  it('is outdated by a new version of a file that it embeds, even after a minor edit', async () => {
    const story = await approvedPage(`${PDF}\nTeh end`);
    await upload(story, 'notes.txt');
    await story.editPage(place.id, ADA, { text: `${PDF}\nThe end`, minor: true });
    expect(await isOutdated(story)).toBe(false);

    await upload(story, 'terms.pdf');

    expect(wordsOf(story.message('ada'))).toContain('/terms.pdf|[File: terms.pdf]> (replaced)');
    expect(await isOutdated(story)).toBe(true);
    accepted(await story.act('ada', { type: 'restart' }, place));
    expect(accepted(await story.decide('ben', 'approve', { place }))).toMatchObject({
      closed: { state: 'approved' },
    });
  });

  it('is outdated when an embedded file is deleted', async () => {
    const story = await approvedPage(PDF);

    story.sandbox.confluence.detach(place.id, 'terms.pdf', ADA);
    await story.sandbox.drain();

    expect(wordsOf(story.message('ada'))).toContain('Approval outdated');
  });

  it('is outdated when a check mark moves past an empty cell', async () => {
    const story = await approvedPage('<table><tr><td /><td>x</td></tr></table>');

    await story.editPage(place.id, ADA, { text: '<table><tr><td>x</td><td /></tr></table>' });

    expect(await isOutdated(story)).toBe(true);
  });

  it('stays current after formatting and minor edits, unless a minor edit follows an unreported major one', async () => {
    const story = await approvedPage('Pay 5');
    await story.editPage(place.id, ADA, { text: 'Pay <strong>5</strong>' });
    for (const text of ['Pay 5!', 'Pay 5.']) await story.editPage(place.id, ADA, { text, minor: true });
    expect(await isOutdated(story)).toBe(false);

    story.sandbox.confluence.edit(place.id, 'Pay 5,000', ADA);
    await story.editPage(place.id, ADA, { text: 'Pay 5,000.', minor: true });

    expect(await isOutdated(story)).toBe(true);
  });
});

it('outdates an approved work item when a task in its description is checked off', async () => {
  const story = await openStory();
  const setTask = (state: string) => {
    const task = { type: 'taskItem', attrs: { localId: 'a', state }, content: [{ type: 'text', text: 'Load test' }] };
    const content = [{ type: 'taskList', attrs: { localId: 'b' }, content: [task] }];
    return story.editItem('SHOP-1', ADA, { description: { type: 'doc', version: 1, content } });
  };
  await setTask('TODO');
  await approve(story, SHOP_1);

  await setTask('DONE');

  expect(wordsOf(story.message('ada'))).toContain('Description\n☐ → ☑ Load test');
});

it.each(['tell', 'mark', 'ask-again'])(
  'describes a changed amount in direct messages but not in the channel under the policy "%s"',
  async (onChange) => {
    const story = await openStory();
    const sentence = 'Amount changed from 500 to 50,000.';
    const delivery = { mode: 'both', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
    await story.editItem('SHOP-1', ADA, { [AMOUNT]: 500 });
    await story.define('Order', [step(['ben', 'cleo', 'dev'])], {
      terms: { delivery, changes: { onChange, parts: [AMOUNT, 'assignee'] } },
    });
    const { id: approvalId } = await story.start('Order');
    accepted(await story.decide('dev', 'approve'));

    await story.editItem('SHOP-1', ADA, { [AMOUNT]: 50_000, assignee: { accountId: PEOPLE.cleo.accountId } });
    await story.settle(10);

    const wordsIn = (isChannel: boolean) =>
      story
        .messages('ada')
        .filter(({ channel }) => (channel === RELEASES) === isChannel)
        .map(wordsOf)
        .join('\n');
    expect(wordsIn(false)).toContain(sentence);
    expect(wordsIn(true)).toContain('SHOP-1');
    expect(wordsIn(true)).not.toContain('50,000');
    if (onChange !== 'mark')
      expect(story.mailsTo('dev').at(-1)?.text).toMatch(/Assignee changed from .+ to Cleo Dale\./);
    expect(shownChanges(await story.approval())).toContain(sentence);
    expect(JSON.stringify(await story.onItem('approvals/history', 'ben', { approvalId }))).toContain(sentence);
    expect(JSON.stringify([story.messages('ben'), story.sandbox.mail.all()])).not.toMatch(/customfield|accountid:/);
  },
);

describe('an external approver', () => {
  async function pageFor({ sandbox }: Story): Promise<string> {
    const link = sandbox.mail
      .all()
      .flatMap(({ text }) => /https:\S+\/public\/\S+/.exec(text) ?? [])
      .at(-1);
    return (await sandbox.webTrigger(link ?? '', { method: 'GET' })).text();
  }

  it('sees characters and names instead of HTML entities and IDs', async () => {
    const story = await openStory();
    const ben = `<ac:link><ri:user ri:account-id="${PEOPLE.ben.accountId}" /></ac:link>`;
    await story.editPage(place.id, ADA, { text: `&pound;5,000, informaci&oacute;n: ${ben}` });
    await story.start('Supplier contract', { place });

    expect(await pageFor(story)).toContain('£5,000, información: Ben Castle');
  });

  it('sees the name and value of a watched field that was initially empty', async () => {
    const story = await openStory();
    const asks = { type: 'external', emails: ['signatory@supplier.example'] };
    await story.editItem('SHOP-1', ADA, { [AMOUNT]: null });
    await story.define('Order', [step([], { asks })], { terms: { changes: { parts: ['description', AMOUNT] } } });
    await story.start('Order');
    await pageFor(story);

    await story.editItem('SHOP-1', ADA, { [AMOUNT]: 50_000 });

    const html = await pageFor(story);
    expect(html).toContain('Amount: 50,000');
    expect(html).toContain('Amount changed from empty to 50,000.');
    expect(JSON.stringify(story.sandbox.mail.all())).not.toContain('50,000');
  });
});
