import { isExternal, type PersonId } from '../../../base/shared/brand';
import type { Audience } from '../../../messaging/core/model';
import type { Phrase } from '../../../messaging/templates/phrase';
import { joinPhrases, phrase } from '../../../messaging/templates/phrase';
import { headingOnly, listsChanges } from '../../../site/subjects/core/comparison/change-section';
import type { Step } from '../../core/model';
import { decisionOffer, questionOffer } from '../../core/offers/offers';
import { isUndecided, roundOf } from '../../core/steps/steps';
import { awaitsModerator } from '../../core/steps/vote';
import { lateFileNotes, pastRejectionNotes, restartNotes } from '../remarks';
import { answerNotesForAll } from '../words/answer-notes';
import { changeForAll } from '../words/changed';
import { includedNotes } from '../words/included';
import { sectionsFor } from '../words/sections';
import { itemOf } from '../words/status';
import { closureNotes, decisionsSoFar, messageForAllReaders } from './closed-request';
import { type ApprovalMessage, decisionsIn, listPhrase, type MessageSource, namesFor, say, stepFacts } from './message';
import { briefStepResult, stepResult } from './outcome';
import { passedResultOf } from './passed-steps';
import { overdueNotes } from './request';
import { cardIn } from './review';

/**
 * The post that asks a step's approvers in a Slack channel. Each round gets a post of its own, which is redrawn as the
 * approval changes. `thread.ts` has the replies below it.
 */

/** The limit for delegates, and for approvers outside the channel. Those left out get a direct message. */
const MAX_NAMED = 10;

/**
 * A channel message contains no reader-specific text and no excerpt, because admins have confirmed only that titles may
 * be shown in the channel.
 */
export function channelMessage(source: MessageSource, step: Step): ApprovalMessage {
  const message = messageForAllReaders(source, step) ?? stepMessage(source, step);
  const { approval, row } = source;
  // Only a post that still asks for decisions has `offers`, and only it warns of a change.
  const change = message.offers === undefined ? undefined : changeForAll(approval, row.step);
  const hasChanges = listsChanges(sectionsFor(approval, change, { id: approval.requester }));
  return {
    details: isFromEarlierRound(source, step) ? [] : decisionsSoFar(source, step),
    ...message,
    changed: change && { sections: [headingOnly(change)], isFirst: true },
    page: cardIn(source),
    facts: stepFacts(source),
    offers: message.offers && { ...message.offers, isChanged: change?.isSinceAsked, hasChanges },
  };
}

const isFromEarlierRound = ({ row }: MessageSource, step: Step): boolean => row.round < roundOf(step);

function stepMessage(source: MessageSource, step: Step): ApprovalMessage {
  const { approval, row } = source;
  if (step.status !== 'open') {
    const listsDecisions = !isFromEarlierRound(source, step) && !row.hidden;
    // The default text doesn't repeat the names that the list of decisions has.
    const briefValues = listsDecisions ? { result: briefStepResult(step) } : undefined;
    return { ...say(source, 'channel-step-closed', { result: stepResult(step) }), briefValues };
  }
  if (isFromEarlierRound(source, step)) return say(source, 'replaced');
  const undecided = step.approvers.filter(isUndecided);
  if (undecided.length === 0) {
    return say(source, 'channel-decided', {
      moderator: awaitsModerator(approval, step) ? step.vote?.moderator : undefined,
    });
  }
  const waiting = undecided.map(({ id }) => id);
  const delegates = [...new Set(undecided.flatMap((approver) => approver.delegates.map(({ id }) => id)))].filter((id) =>
    decisionOffer(approval, id, { step: row.step }),
  );
  const message = say(source, 'channel-request', {
    again: row.round > 0,
    automatic: approval.automatic,
    options: step.vote?.options.map(({ name }) => name),
    waiting: listPhrase(entriesFor(waiting, row.audience), Number.POSITIVE_INFINITY),
    delegates: listPhrase(entriesFor(delegates), MAX_NAMED),
  });
  // All share the post's buttons, so it has those that work for anyone. External approvers decide by email.
  const colleagues = [...waiting, ...delegates].filter((id) => !isExternal(id));
  return {
    ...message,
    notes: [
      ...overdueNotes(source),
      ...answerNotesForAll(approval, step),
      ...(row.hidden ? [] : backgroundNotes(source)),
      ...closureNotes(approval),
    ],
    offers: {
      decide: firstOfferAmong(colleagues, (id) => decisionOffer(approval, id, { step: row.step })?.step),
      ask: firstOfferAmong(colleagues, (id) => questionOffer(approval, id, { step: row.step })),
    },
  };
}

function firstOfferAmong<T>(people: readonly PersonId[], offerTo: (id: PersonId) => T | undefined): T | undefined {
  const person = people.find((id) => offerTo(id) !== undefined);
  return person && offerTo(person);
}

/** The post may be all that an approver reads. It says what has happened so far, but quotes no one. */
function backgroundNotes({ approval, row, isTitlesOnly }: MessageSource): readonly Phrase[] {
  const otherSteps = approval.steps.filter((_, index) => index !== row.step);
  const where = isTitlesOnly ? 'under View details' : `when you read the ${itemOf(approval.subject)}`;
  const note = `The request has a note, which you see ${where}.`;
  return [
    ...pastRejectionNotes(approval, row.step),
    ...restartNotes(approval),
    ...otherSteps.flatMap(summaryOf),
    ...lateFileNotes(approval),
    ...includedNotes(approval, { hidesTitles: true }),
    ...(approval.note === undefined ? [] : [[note]]),
  ];
}

/** "Review: 2 approved, 1 rejected. Cleo Dale said no." Empty if there is nothing to say. */
function summaryOf(step: Step): readonly Phrase[] {
  const rejecters = decisionsIn([step]).flatMap(({ decider, decision }) =>
    decision.kind === 'reject' ? [decider] : [],
  );
  const rejections = rejecters.length === 0 ? [] : phrase`${namesFor(undefined, rejecters, MAX_NAMED)} said no.`;
  const sentences = [passedResultOf(step), rejections].filter((sentence) => sentence.length > 0);
  return sentences.length === 0 ? [] : [phrase`${step.name}: ${joinPhrases(sentences, ' ')}`];
}

/**
 * The entries of a list of people. Channel members are always named, because the mention is how they are asked.
 * Several external approvers become a count, and so do the people outside the channel beyond the limit.
 */
function entriesFor(people: readonly PersonId[], audience?: Audience): readonly Phrase[] {
  const externalCount = people.filter(isExternal).length;
  const individuals = people.filter((person) => externalCount === 1 || !isExternal(person));
  const notInChannel = individuals.filter((person) => audience?.members.every((member) => member !== person));
  // One person over the limit is still named, to avoid "1 others".
  const unnamed = notInChannel.length > MAX_NAMED + 1 ? notInChannel.slice(MAX_NAMED) : [];
  return [
    ...(externalCount > 1 ? [[`${externalCount} external approvers`]] : []),
    ...individuals.filter((person) => !unnamed.includes(person)).map((person) => [{ person }]),
    ...(unnamed.length > 0 ? [[`${unnamed.length} others`]] : []),
  ];
}
