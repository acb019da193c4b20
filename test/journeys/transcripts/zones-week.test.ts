import { expect, it } from 'vitest';
import { accepted, PEOPLE, type PersonName, RETURN_POLICY, SHOP_2, step, TEAM } from '../../support/story';
import { ADAS_DEADLINE, openThreeZones, ZONES, type ZonesStory } from '../../support/three-zones';
import { formatTime, toPlainText } from './plain-text';

/** Ada asks from Los Angeles, and Ben in Tokyo is slow to answer. */
it('keeps what an approver in Tokyo and a requester in Los Angeles read in a week', async () => {
  const story = await openThreeZones();
  const allow = { requestChanges: true, abstain: false };
  await story.define('Budget', [step(['ben'], { deadline: ADAS_DEADLINE, allow })]);

  await story.until('Oct 13 10:00', 'ada');
  await story.start('Budget');
  await story.until('Oct 13 16:00', 'ada');
  await story.start('Budget', { place: RETURN_POLICY });
  await story.until('Oct 14 11:00', 'ada');
  await story.askDirectly('ben', '2026-10-16', SHOP_2);
  await story.until('Oct 15 14:00', 'ben');
  accepted(
    await story.decide('ben', 'request-changes', { comment: 'Say who pays for shipping.', place: RETURN_POLICY }),
  );
  await story.until('Oct 19 11:00', 'ben');
  accepted(await story.decide('ben', 'approve', { place: SHOP_2 }));
  await story.until('Oct 20 11:00', 'ada');
  accepted(await story.act('ada', { type: 'resubmit', step: 0, comment: 'We do.' }, RETURN_POLICY));
  await story.until('Oct 21 10:00', 'ben');
  accepted(await story.decide('ben', 'approve', { place: RETURN_POLICY }));
  await story.until('Oct 22 12:00', 'ada');

  await expect.soft(transcriptOf(story, 'ben')).toMatchFileSnapshot('zones-week/approver-in-tokyo.txt');
  await expect.soft(transcriptOf(story, 'ada')).toMatchFileSnapshot('zones-week/requester-in-los-angeles.txt');
});

/** Each message as it arrived, with all times in its reader's zone. */
function transcriptOf(story: ZonesStory, who: PersonName): string {
  const { names } = story.sandbox.slack.open({ team: TEAM, user: PEOPLE[who].slack });
  const entries = story.messages(who).map((message) => ({
    at: message.postedAt,
    text: toPlainText(message.history[0] ?? message, names, ZONES[who]),
  }));
  const printed = entries
    // Within one instant, the order of messages can depend on random IDs.
    .toSorted((one, other) => one.at - other.at || one.text.localeCompare(other.text, 'en'))
    .map(({ at, text }) => `${formatTime(at, ZONES[who])}\n${text.trim().replace(/^/gm, '    ')}`);
  return `${[`Messages: ${entries.length}, with times in ${ZONES[who]}`, ...printed].join('\n\n')}\n`.replace(
    / +$/gm,
    '',
  );
}
