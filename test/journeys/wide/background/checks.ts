import assert from 'node:assert/strict';
import { slackUserId } from '../../../../sandbox/world/world';
import { nameOf } from '../../../support/help-desk';
import { actionsOf } from '../../../support/slack-reading';
import { accepted, type Place, step, TEAM } from '../../../support/story';
import type { WideSite } from '../site';

/** How many of the entity's rows have this value in their attribute `state`. */
export const countIn = (site: WideSite, entity: 'approval' | 'assignment', state: string): number =>
  site.stored(entity).filter(({ value }) => value.state === state).length;

export const slackUserOf = (account: string): string => slackUserId(nameOf(account) ?? '');

export const messagesTo = ({ sandbox }: WideSite, account: string) =>
  sandbox.slack.open({ team: TEAM, user: slackUserOf(account) }).conversations.flatMap(({ messages }) => messages);

export const findRequest = (site: WideSite, account: string) =>
  messagesTo(site, account).findLast((message) => actionsOf(message).includes('approve'));

export function assertAllAsked(site: WideSite, people: readonly string[]): void {
  assert.deepEqual(
    people.filter((person) => findRequest(site, person) === undefined),
    [],
  );
}

export const stepAsking = (people: readonly string[], more: object = {}) =>
  step([], { asks: { type: 'user', people }, ...more });

/** Starts an approval as Ada, and leaves its messages in the queue. */
export async function request(site: WideSite, definitionId: string, place: Place): Promise<string> {
  const input = { definitionId, requestId: `request-on-${place.id}` };
  return accepted(await site.at<{ id: string }>(place, 'approvals/start', 'ada', input)).id;
}

export const stateOn = async (site: WideSite, place: Place): Promise<string> =>
  (await site.approval('ada', place)).state;
