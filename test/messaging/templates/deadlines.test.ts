import { describe, expect, it } from 'vitest';
import { approvalCatalog, type MessageType } from '../../../src/approvals/notify/catalog';
import { withDeadlinesWorded } from '../../../src/messaging/blocks/deadline';
import type { Phrase } from '../../../src/messaging/core/phrase';
import { renderComment } from '../../../src/messaging/templates/comment';
import type { MessageContent, ReaderContext } from '../../../src/messaging/templates/content';
import { partIn } from '../../../src/messaging/templates/language';
import { renderMail } from '../../../src/messaging/templates/mail';
import { renderSlackMessage } from '../../../src/messaging/templates/slack';
import type { MessageSurface } from '../../../src/messaging/templates/visibility';
import { ADA, BEN, personInSlack, workItem } from '../../support/builders';
import { wordsOf } from '../../support/slack-reading';

const TOKYO = 'Asia/Tokyo';
const LOS_ANGELES = 'America/Los_Angeles';
const ENDS_AT = Date.parse('2027-01-07T23:59-08:00');
const DUE: Phrase = [{ at: ENDS_AT, dueOn: '2027-01-07' }];
const IN_SLACK = `Thu, Jan 7 (<!date^${ENDS_AT / 1_000}^{date_short_pretty} at {time} your time|`;

const SURFACES: Record<MessageSurface, [(content: MessageContent, reading: ReaderContext) => string, string]> = {
  slack: [(content, reading) => wordsOf(renderSlackMessage(content, reading)), IN_SLACK],
  email: [(content, reading) => renderMail(content, reading).text, 'Thu, Jan 7 (Fri, Jan 8, 2027, 4:59 PM GMT+9)'],
  comment: [
    (content, reading) => JSON.stringify(renderComment(content, reading)),
    'Thu, Jan 7 (Jan 8, 2027, 4:59 PM GMT+9)',
  ],
};

const TYPES = approvalCatalog.templates
  .filter(({ body }) => /\{\{(due|overdueSince)\}\}/.test(body))
  .map(({ id }) => id.replace('approval.', '') as MessageType);

const contentOf = (type: MessageType): MessageContent => ({
  ...approvalCatalog.say(type, { due: DUE, overdueSince: DUE }),
  about: workItem(),
});

describe.each(Object.entries(SURFACES))('a due date from Los Angeles on the surface %s', (_, [render, inTokyo]) => {
  const read = (type: MessageType, timeZone: string) =>
    render(contentOf(type), { row: { recipient: BEN }, people: new Map(), timeZone });

  it.each(TYPES)('has its time only for the reader in Tokyo, in the text %s', (type) => {
    expect(read(type, TOKYO)).toContain(inTokyo);
    expect(read(type, LOS_ANGELES)).toMatch(/Thu, Jan 7(?! \(|,)/);
  });
});

it.each([
  [TOKYO, IN_SLACK],
  [LOS_ANGELES, 'by Thu, Jan 7.'],
])('words a due date in a channel for a named person in %s', (timeZone, expected) => {
  const people = new Map([
    [ADA, { ...personInSlack(ADA), timeZone: LOS_ANGELES }],
    [BEN, { ...personInSlack(BEN), timeZone }],
  ]);

  const message = renderSlackMessage(contentOf('request'), { row: {}, people, timeZone: LOS_ANGELES });

  expect(wordsOf(message)).toContain(expected);
});

it('adds no English to a due date in another language', () => {
  const context = { language: 'de', timeZone: TOKYO, isRichText: false };

  const parts = withDeadlinesWorded(DUE, TOKYO, 'de').map((part) => partIn(context, part));

  expect(parts.join('')).toBe('07.01.2027 (08.01.2027, 16:59 Asia/Tokyo)');
});
