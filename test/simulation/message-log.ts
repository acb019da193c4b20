import type { ReceivedFromApp } from '../../sandbox/slack/listeners';
import { labelItem, labelPage } from './by-hand';
import type { Place } from './cast';
import { createDayRandom } from './random';
import type { StoredRow } from './records';
import { accepted } from './settings';
import type { Stage } from './stage';

/** A text that appears nowhere else, and that only people who can open the subject may read. */
export type Confidential = {
  readonly kind: 'detail' | 'note' | 'start-note' | 'reason';
  readonly text: string;
  readonly place: Place;
  readonly at: number;
  /** The person who added a detail. */
  readonly by?: string;
};

export type MessageLog = {
  readonly allowsCommentsInChannels: boolean;
  /** All that the app sent to Slack. Only a day with Titles only records it. */
  readonly sentWithTitlesOnly?: readonly ReceivedFromApp[];
  readonly confidential: Confidential[];
  /** The rows that an administrator selected for "Send to Slack", as they were at that time. */
  readonly selectedForSlack: { readonly row: StoredRow; readonly at: number }[];
};

/** The comment with which approvers return a step. */
export const CHANGE_REQUEST = 'Please revise the quote';

/** A separate random generator makes this choice, so that it doesn't affect the rest of the day. */
const SEED_MASK = 0xc07;
const WITH_COMMENTS_IN_CHANNELS = 0.7;

/** One day in seven, and none of the first few, on which the guards play their scenarios. */
const hasTitlesOnly = (seed: number): boolean => seed % 7 === 5;

/** On a day that stresses messages, gives each subject a detail, and may allow comments in channels. */
export async function prepareMessages(stage: Stage): Promise<MessageLog> {
  const commentsInChannels =
    stage.stressesMessages && createDayRandom(stage.seed ^ SEED_MASK).chance(WITH_COMMENTS_IN_CHANNELS);
  const confidential = stage.plans.flatMap(({ note: text, place }): Confidential[] =>
    text === undefined ? [] : [{ kind: 'start-note', text, place, at: stage.now() }],
  );
  const sentWithTitlesOnly = hasTitlesOnly(stage.seed) ? await turnOnTitlesOnly(stage) : undefined;
  const log = { allowsCommentsInChannels: commentsInChannels, sentWithTitlesOnly, confidential, selectedForSlack: [] };
  const settings = { actWithoutLogin: true, actionButtons: true, delivery: 'direct', commentsInChannels };
  if (commentsInChannels) await accepted(stage, 'slack/save-settings', settings);
  for (const place of new Set(stage.plans.flatMap((plan) => (plan.terms.details ? [plan.place] : []))))
    await addDetail(stage, log, place, 'ada');
  return log;
}

async function turnOnTitlesOnly(stage: Stage): Promise<readonly ReceivedFromApp[]> {
  const sent: ReceivedFromApp[] = [];
  await accepted(stage, 'slack/save-settings', { titlesOnly: true });
  stage.sandbox.slack.listen((received) => sent.push(received));
  return sent;
}

/** Adds a new label, because labels are the only detail that pages have too. Returns the HTTP status. */
export function addDetail(stage: Stage, { confidential }: MessageLog, place: Place, by: string): Promise<number> {
  const text = `cost-center-${100 + confidential.length}`;
  confidential.push({ kind: 'detail', text, place, at: stage.now(), by });
  return (place.kind === 'page' ? labelPage : labelItem)(stage, place.id, by, text);
}
