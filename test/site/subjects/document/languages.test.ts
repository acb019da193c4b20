import { expect, it } from 'vitest';
import { toSectionView } from '../../../../src/approvals/views/card-view';
import { passageSpans } from '../../../../src/messaging/blocks/passages';
import { changeLines } from '../../../../src/messaging/templates/changes';
import { checksum } from '../../../../src/site/subjects/core/checksum';
import { checksumOfLine, joinPieces, plainPassage } from '../../../../src/site/subjects/core/comparison/changed-lines';
import { compared, messageOf, p } from './given-document';

const changeIn = (sentence: string, before: string, after: string) =>
  messageOf(compared(p(sentence.replace('#', before)), p(sentence.replace('#', after))));

it.each([
  ['Le plafond est de # € par nuit.', '1 500', '1 900'],
  ['Le budget est de # euros.', '2\u202f300\u202f000', '2\u202f800\u202f000'],
  ['La prime est de #€.', '12\u00a0000,50', '12\u00a0400,50'],
  ['Le loyer est de # €.', '900', '1 900'],
  ['Nous avons formé en 2026 # personnes.', '300', '450'],
  ['Nous avons formé en 2026 # personnes.', '1 300', '1 450'],
  ['Nous avons formé en # 300 personnes.', '2025', '2026'],
  ['Le local B2 # places.', '120', '140'],
  ['宿泊費の上限は#円です。', '1万5000', '1万8000'],
  ['予算は2026年#円です。', '1億2,000万', '1億5,000万'],
  ['手当は#円とします。', '３万５千', '３万８千'],
  ['手当は#円とします。', '一万五千', '一万八千'],
  ['手当は#円とします。', '千五百', '千八百'],
  ['手当は#円とします。', '1万 5000', '1万 8000'],
  ['The limit is # a night.', 'R1 500', 'R1 900'],
  ['The limit is # a night.', 'PLN1 500', 'PLN1 900'],
  ['숙박비는 #원입니다.', '1만 5000', '1만 8000'],
])('marks the whole amount in "%s", from %s to %s', (sentence, before, after) => {
  const marks = `[removed: ${before}] → [added: ${after}]`;

  expect(changeIn(sentence, before, after).replace(/\s/g, ' ')).toContain(marks.replace(/\s/g, ' '));
});

it('doesn’t mark an amount whose groups only got another kind of space', () => {
  expect(changeIn('Le plafond est de #.', '1 500 euros par nuit', '1\u202f500 euros par jour')).not.toMatch(
    /removed: 1/,
  );
});

it.each([
  ['מחיר המלון לא יעלה על # שקלים ללילה', '150', '450'],
  ['הבקשה תאושר בידי # בלבד', 'המנהלת', 'הוועדה'],
  ['VPN: עד # משתמשים', '10', '40'],
  ['الحد الأقصى # دينار', '١٥٠', '٤٥٠'],
])('leads from the old words to the new in "%s" with a sign that is mirrored', (sentence, before, after) => {
  expect(changeIn(sentence, before, after)).toContain(`[removed: ${before}] » [added: ${after}]`);
});

const line = {
  rank: 0,
  pieces: joinPieces([{ text: 'עד ' }, { text: '150', mark: 'removed' }, { text: '450', mark: 'added' }]),
};
const section = { heading: 'What changed', sentences: [], passages: [line], notes: [] };

it.each([
  ['pages', () => toSectionView(section)],
  ['messages and email', () => changeLines([section], new Map())],
  ['Slack’s dialog', () => passageSpans(line)],
  ['plain text', () => plainPassage(line)],
])('has that sign in %s', (_, render) => {
  expect(JSON.stringify(render()).match(/[→←»]/g)).toEqual(['»']);
});

it('keeps the checksum of a right-to-left line', () => {
  expect(checksumOfLine(line)).toBe(checksum(['עד [removed: 150] → [added: 450]']));
});
