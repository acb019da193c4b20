import { FIGURE } from '../by-hand';
import { AMOUNT, PAGES } from '../cast';
import type { Evidence } from './evidence';

/** What the people of a day put into their subjects. On a work item, they edit the summary, which is its title. */
const CONTENT: Readonly<Record<string, RegExp>> = {
  'the text of a page': new RegExp(`(Version \\d|") of (${PAGES.map(({ title }) => title).join('|')})`),
  'a detail': /cost-center-\d+/,
  'the amount': new RegExp(`${AMOUNT.name}\\W{1,4}n?(is |changed from )?\\d`),
  // The site check has Slack validate a made-up change of DEMO-1.
  'a changed word': / changed from |^(?!.*DEMO-1).*"strike":true/s,
  'the name of a file': new RegExp(`scan-\\d+\\.pdf|${FIGURE}`),
  'a stand-in for a value': /\uFDD0/,
};

/** With Titles only, no call to Slack has any content. */
export const titlesOnlyPromises = ({ day }: Evidence): string[] =>
  Object.entries(CONTENT).flatMap(([kind, pattern]) => {
    const leak = day.messages.sentWithTitlesOnly?.find(({ body }) => pattern.test(body));
    return leak
      ? [`titles only: Slack gets ${kind} through ${leak.via}: ${pattern.exec(leak.body)?.[0].slice(-80)}`]
      : [];
  });

export const callsWithTitlesOnly = ({ day }: Evidence): number => day.messages.sentWithTitlesOnly?.length ?? 0;

export const warningsWithTitlesOnly = ({ day }: Evidence): number =>
  day.messages.sentWithTitlesOnly?.filter(({ body }) => /(text|summary|Amount|Labels) changed\./.test(body)).length ??
  0;
