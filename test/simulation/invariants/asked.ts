import { isSilenceConsent } from '../../model/rights';
import { APP, accountOf, emailOf, OUTSIDERS, PEOPLE, personOf, slackOf } from '../cast';
import { absencesOf, mayStandIn } from '../outside';
import { brokenOf } from '../routing/evidence';
import { HIDDEN, inChannels, messagesIn, type Version } from '../slack-message';
import { hasQuorum, maySilenceApprove } from './complete';
import { couldOpen, factsDuring, isSameContent } from './facts';
import { type Observed, type Passed, passedSteps } from './observed';
import { hasUnansweredQuestion, waitsIn } from './questions';

/**
 * Silence counts as approval only if the person had the request for this content, and was present and able to decide, for
 * more than half of the round. The subject must still be open, and no question may be waiting for its answer.
 */
export const asked = (observed: Observed): string[] =>
  passedInSilence(observed).flatMap((passed) => {
    const receivedBy = readInboxes(observed.day);
    const [start = passed.poll] = observed.polls;
    const wasOpen = factsDuring(observed, start).every(({ isClosed }) => !isClosed);
    const { dueInMinutes = 0 } = observed.plan.steps[passed.index]?.deadline ?? {};
    const hadMs = (who: string) => timeToDecide(observed, passed, who, receivedBy);
    const wasReached = hasQuorum(observed, passed, (who) => hadMs(who) > 0);
    return brokenOf({
      'of people who were not reached': !wasReached,
      'of people who had too little time':
        wasReached && !hasQuorum(observed, passed, (who) => isSilenceConsent(hadMs(who), dueInMinutes * MINUTE_MS)),
      'after an outage across its deadline': passed.poll.readFrom - (passed.step.dueAt ?? 0) > 15 * MINUTE_MS,
      'while a question was unanswered': hasUnansweredQuestion(observed, passed),
      'on a closed subject': wasOpen && factsDuring(observed, passed.poll).every(({ isClosed }) => isClosed),
      'on a subject that Baton cannot read': !couldOpen(observed, APP, passed.poll),
    }).map((text) => `step ${passed.index} has passed by the silence ${text}`);
  });

export const passedInSilence = (observed: Observed): readonly Passed[] =>
  passedSteps(observed).filter(
    (passed) => maySilenceApprove(observed, passed) && !hasQuorum(observed, passed, () => false),
  );

const MINUTE_MS = 60_000;

/** How long the approver or a delegate had a request for the content that the step passed with, and could answer it. */
function timeToDecide(observed: Observed, passed: Passed, approver: string, receivedBy: Inboxes): number {
  const { day, plan, polls } = observed;
  const { index, step, poll } = passed;
  const { dueAt = 0 } = step;
  const opened = polls.find(({ steps }) => steps[index]?.state === 'open') ?? poll;
  const isAboutContent = (at: number) =>
    plan.terms.onChange === 'ignore' || isSameContent(observed, { readFrom: polls[0]?.readFrom ?? 0, at }, poll);
  const isRequest = ({ from, text }: Version) =>
    opened.at <= from && text.includes(plan.name) && !HIDDEN.test(text) && isAboutContent(from);
  const standsFor = (who: string, at: number) =>
    who === approver || mayStandIn(day, { plan, delegate: personOf(who), person: personOf(approver), at });
  const arrivals = [...new Set([approver, ...PEOPLE, ...OUTSIDERS])].flatMap((who) =>
    receivedBy(who).flatMap((version) => (isRequest(version) && standsFor(who, version.from) ? [version.from] : [])),
  );

  const since = Math.min(dueAt, ...arrivals);
  const absences = absencesOf(day, approver);
  const waits = waitsIn(observed, passed).flatMap(({ who, from, until = dueAt }) =>
    who === approver ? [{ from, until }] : [],
  );
  const changes = [
    ...polls.map(({ at }) => at),
    ...[...absences, ...waits].flatMap(({ from, until }) => [from, until]),
  ];
  const starts = [...new Set([since, ...changes])].filter((at) => since <= at && at < dueAt).sort((a, b) => a - b);
  const hasDelegate = (at: number) => PEOPLE.some((who) => who !== approver && standsFor(who, at));
  const isAway = (at: number) => absences.some(({ from, until }) => from <= at && at < until) && !hasDelegate(at);
  const isMarked = (at: number) => plan.terms.onChange === 'mark' && polls.findLast((each) => each.at <= at)?.outdated;
  const awaitsAnswer = (at: number) => waits.some(({ from, until }) => from <= at && at < until);
  const canDecide = (at: number) => !isMarked(at) && !isAway(at) && !awaitsAnswer(at);
  return starts.reduce((sum, at, next) => sum + (canDecide(at) ? (starts[next + 1] ?? dueAt) - at : 0), 0);
}

/** Returns what really got to the person: direct messages, mentions in their channels, emails, and mentions on a page. */
type Inboxes = (who: string) => readonly Version[];

/** Reads Slack and the mailbox once, because a step can have many approvers. */
function readInboxes({ stage: { sandbox }, world }: Observed['day']): Inboxes {
  const [messages, { requests }] = [messagesIn(sandbox), inChannels(sandbox)];
  const mails = [...sandbox.mail.all(), ...sandbox.mail.ofProducts()];
  return (who) => {
    const direct = messages.flatMap((seen) => (seen.handle === who ? seen.versions() : []));
    const mentions = requests.flatMap(({ channel, versions }) =>
      versions().filter(
        ({ from, text }) => text.includes(slackOf(who)) && world.inChannel.get(channel)?.at(from).includes(who),
      ),
    );
    const emails = mails
      .filter(({ to }) => to.address === emailOf(who) || to.accountId === accountOf(who))
      .map(({ at, subject, text }) => ({ from: at, text: `${subject} ${text}` }));
    const inSlack = [...direct, ...mentions].filter(({ from }) => world.activeInSlack.get(who)?.at(from) !== false);
    return [...inSlack, ...emails];
  };
}
