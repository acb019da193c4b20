import { afterEach, describe, expect, it } from 'vitest';
import { defaultWorld } from '../../../sandbox/world/world';
import { DIRECT } from '../../../src/approvals/core/direct';
import { listTo, pressLine } from '../../support/lists';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type Place, RETURN_POLICY, SHOP_1, type Story } from '../../support/story';

const TOKYO = 'Asia/Tokyo';
const LOS_ANGELES = 'America/Los_Angeles';
const TUESDAY = Date.parse('2027-01-05T18:00Z');
const { ada, ben } = PEOPLE;

let story: Story;
afterEach(() => story.sandbox.close());

/** Ada asks, and Ben reads, in Slack and by email. */
async function open(requesterZone: string, readerZone: string): Promise<void> {
  const workspaces = defaultWorld.workspaces.map((each) => ({
    ...each,
    members: each.members.map((member) => ({
      ...member,
      tz: member.userId === ben.slack ? readerZone : requesterZone,
    })),
  }));
  story = await openStory({ world: { ...defaultWorld, workspaces }, startAt: TUESDAY });
  accepted(await story.admin('mechanism/save', { usual: 'both', allowed: ['slack', 'email', 'both'] }));
}

async function askForThursday(timeZone: string, place: Place = SHOP_1): Promise<void> {
  const chosen = [{ step: 0, people: [ben.accountId] }];
  const input = { definitionId: DIRECT, requestId: `request-${place.id}`, chosen, dueOn: '2027-01-07', timeZone };
  accepted(await story.at(place, 'approvals/start', 'ada', input));
  await story.sandbox.drain();
}

/** Formats Slack's date codes as its client does. */
const asSlackShows = (text: string, timeZone: string): string =>
  text.replace(/<!date\^(\d+)\^([^|]*)\|[^>]*>/g, (_, seconds: string, format: string) => {
    const show = (options: Intl.DateTimeFormatOptions) =>
      new Date(Number(seconds) * 1_000).toLocaleString('en-US', { ...options, timeZone }).replace(/\s/g, ' ');
    return format
      .replace(/\{date_short(_pretty)?\}/, show({ month: 'short', day: 'numeric' }))
      .replace('{time}', show({ timeStyle: 'short' }));
  });

async function hoursUntil(isDone: () => boolean): Promise<void> {
  for (let hours = 0; hours < 7 * 24 && !isDone(); hours += 1) await story.hours(1);
}

const lastMail = (): string => story.mailsTo('ben').at(-1)?.text ?? '';
const lastMessage = (): string => wordsOf(story.message('ben'));

describe.each([
  {
    requester: LOS_ANGELES,
    reader: TOKYO,
    slack: 'Thu, Jan 7 (Jan 8 at 4:59 PM your time)',
    mail: 'Thu, Jan 7 (Fri, Jan 8, 4:59 PM GMT+9)',
    plain: 'Thu, Jan 7 (Jan 8, 2027, 4:59 PM GMT+9)',
    file: 'Jan 7, 2027 (Jan 8, 2027, 4:59 PM GMT+9)',
  },
  {
    requester: TOKYO,
    reader: LOS_ANGELES,
    slack: 'Jan 7 at 6:59 AM',
    mail: 'Thu, Jan 7, 6:59 AM PST',
    plain: 'Jan 7, 2027, 6:59 AM PST',
    file: 'Jan 7, 2027, 6:59 AM PST',
  },
  {
    requester: TOKYO,
    reader: TOKYO,
    slack: 'Thu, Jan 7',
    mail: 'Thu, Jan 7',
    plain: 'Thu, Jan 7',
    file: 'Jan 7, 2027',
  },
])('a due date chosen in $requester, and read in $reader', ({ requester, reader, slack, mail, plain, file }) => {
  const shown = (text: string): string => asSlackShows(text, reader);
  /** The words, and no further time after them. */
  const whole = (words: string): RegExp => new RegExp(`${RegExp.escape(words)}(?! \\(|, \\d| at)`);

  it('reads the same in the request, App Home, the command, the details, and a form', async () => {
    await open(requester, reader);
    await askForThursday(requester);

    expect(shown(lastMessage())).toContain(`by ${slack}.`);
    expect(shown(story.message('ben').text)).toContain(`by ${slack}.`);
    expect(lastMail()).toContain(`by ${mail}.`);
    expect(shown(wordsOf(await story.openHome('ben')))).toMatch(whole(`Due ${slack}`));
    await story.press('ben', 'view');
    expect(shown(wordsOf(story.modal('ben')))).toMatch(whole(`due ${slack}`));
    await story.press('ben', 'request-changes-form');
    expect(shown(wordsOf(story.modal('ben')))).toMatch(whole(`Due ${slack}`));
    expect(shown(await story.command('ben', 'list'))).toMatch(whole(`due ${slack}`));
  });

  it('keeps its words in a reminder, and once it is overdue', async () => {
    await open(requester, reader);
    await askForThursday(requester);
    await story.hours(2);

    accepted(await story.act('ada', { type: 'remind', step: 0 }));
    expect(shown(lastMessage())).toContain(`Please decide by ${slack}.`);
    await hoursUntil(() => lastMail().includes('Overdue'));
    expect(shown(lastMessage())).toContain(`Overdue since ${slack}.`);
    expect(lastMail()).toContain(`Overdue since ${mail}.`);
  });

  it('reads the same in the digest', async () => {
    await open(requester, reader);
    await askForThursday(requester);
    accepted(await story.own('digest/save', 'ben', { at: '12:00', days: [1, 2, 3, 4, 5], timeZone: reader }));

    await hoursUntil(() => lastMessage().includes('Waiting for you'));

    expect(shown(lastMessage())).toMatch(whole(`due ${slack}`));
    expect(shown(story.message('ben').text)).toContain(`due ${slack}.`);
  });

  it('reads the same in a list, and in its dialog', async () => {
    await open(requester, reader);
    accepted(await story.admin('mechanism/save', { usual: 'slack', allowed: ['slack'] }));
    for (let n = 1; n <= 7; n += 1) {
      const id = await story.createItem(ada.accountId, { summary: `Order ${n}` });
      await askForThursday(requester, { kind: 'work-item', id });
    }
    await story.settle(6);

    expect(listTo(story, 'ben').lines).toHaveLength(4);
    expect(shown(lastMessage())).toContain(`They’re due ${slack}.`);
    await pressLine(story, 'ben', 'Order 7');
    expect(wordsOf(story.modal('ben'))).toMatch(whole(`Due ${plain}`));
  });

  it('reads the same in an exported page', async () => {
    await open(requester, reader);
    await askForThursday(requester, RETURN_POLICY);

    const exported = await story.sandbox.exportMacro({ ...RETURN_POLICY, exportType: 'pdf', accountId: ben.accountId });

    expect(JSON.stringify(exported)).toContain(`"Due ${file}"`);
  });
});

it('names the zone of a moved due date in the history', async () => {
  await open(LOS_ANGELES, TOKYO);
  await askForThursday(LOS_ANGELES);

  const { id } = accepted(
    await story.act('ada', { type: 'move-due-date', dueOn: '2027-01-12', timeZone: LOS_ANGELES }),
  );

  const history = await story.onItem('approvals/history', 'ben', { approvalId: id });
  expect(JSON.stringify(history)).toContain('moved the due date to Jan 12, 2027 (PST)');
});
