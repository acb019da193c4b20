import { OUTSIDERS } from './cast';
import { passedInSilence } from './invariants/asked';
import { type Observed, observedOn, type Passed } from './invariants/observed';
import { waitsIn } from './invariants/questions';
import type { Evidence, Kind } from './promises/evidence';
import type { SeenMessage } from './slack-message';

/** The lines of the tally that the days which stress silence must fill. */
export const SILENCE_KINDS: readonly Kind[] = [
  ['email that was accepted, but never arrived', 5, lostEmails],
  [
    'post to a member who is deactivated in Slack',
    1,
    (evidence) => evidence.messages.filter(isUnread(evidence)).length,
  ],
  ['email to a linked person who is deactivated in Slack', 1, emailsInPlaceOfSlack],
  ['step that silence approved', 10, silences(() => true)],
  ['silence of an external approver that approved', 1, silences((_, { step }) => step.approvers.some(isOutsider))],
  ['silence that approved after an answer', 0.5, silences((observed, passed) => waitsIn(observed, passed).length > 0)],
  ['deadline with an unanswered question', 0.5, expiredByQuestion],
  ['silence that got more time after an outage', 1, extendedByOutage],
];

function lostEmails({ day }: Evidence): number {
  return day.stage.sandbox.mail.accepted().filter(({ isLost }) => isLost).length;
}

function isUnread({ day }: Evidence): (message: SeenMessage) => boolean {
  return ({ handle, postedAt }) => day.world.activeInSlack.get(handle)?.at(postedAt) === false;
}

function emailsInPlaceOfSlack({ records }: Evidence): number {
  return records.rows.filter(({ progress }) => progress.reason === 'slack-deactivated').length;
}

function isOutsider({ id }: { readonly id: string }): boolean {
  return OUTSIDERS.includes(id);
}

function silences(fits: (observed: Observed, passed: Passed) => boolean): Kind[2] {
  return ({ day }) =>
    observedOn(day).flatMap((each) => passedInSilence(each).filter((passed) => fits(each, passed))).length;
}

function extendedByOutage({ cases }: Evidence): number {
  return cases.flatMap(({ entries }) => entries).filter(({ event }) => event.because === 'outage').length;
}

function expiredByQuestion({ cases }: Evidence): number {
  return cases.flatMap(({ entries }) => entries).filter(({ event }) => event.noConsent === 'question').length;
}
