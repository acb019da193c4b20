import { isExternal, type PersonId } from '../../../base/shared/brand';
import type { Audience } from '../../../messaging/core/model';
import type { Phrase } from '../../../messaging/templates/phrase';
import { joinPhrases, phrase } from '../../../messaging/templates/phrase';
import { headingOnly, listsChanges } from '../../../site/subjects/core/comparison/change-section';
import type { Step } from '../../core/model';
import { readerSeat } from '../../core/steps/seat';
import { isUndecided, roundOf } from '../../core/steps/steps';
import { awaitsModerator } from '../../core/steps/vote';
import { lateFileNotes, pastRejectionNotes, restartNotes } from '../remarks';
import { changeForAll } from '../words/changed';
import { includedNotes } from '../words/included';
import { sectionsFor } from '../words/sections';
import { decisionCounts, itemOf } from '../words/status';
import { type ApprovalMessage, decisionsIn, listPhrase, type MessageSource, namesFor, say, stepFacts } from './message';
import { briefStepResult, stepResult } from './outcome';
import { closureNotes, decisionsSoFar, messageForAllReaders, overdueNotes } from './request';
import { cardIn } from './review';

/** The limit for delegates, and for approvers outside the channel. Those left out get a direct message. */
const MAX_NAMED = 10;

/**
 * A channel message contains no reader-specific text and no excerpt, because admins have confirmed only that titles may
 * be shown in the channel.
 */
export function channelMessage(source: MessageSource, step: Step): ApprovalMessage {
  const message = messageForAllReaders(source, step) ?? stepMessage(source, step);
  const { approval, row } = source;
  const change = message.offers === undefined ? undefined : changeForAll(approval, row.step);
  const hasChanges = listsChanges(sectionsFor(approval, change, { id: approval.requester }));
  return {
    details: row.round < roundOf(step) ? [] : decisionsSoFar(source, step),
    ...message,
    changed: change && { sections: [headingOnly(change)], isFirst: true },
    page: cardIn(source),
    facts: stepFacts(source),
    offers: message.offers && { ...message.offers, isChanged: change?.isSinceAsked, hasChanges },
  };
}

function stepMessage(source: MessageSource, step: Step): ApprovalMessage {
  const { approval, row } = source;
  if (step.status !== 'open') {
    const listsDecisions = row.round >= roundOf(step) && !row.hidden;
    const briefValues = listsDecisions ? { result: briefStepResult(step) } : undefined;
    return { ...say(source, 'channel-step-closed', { result: stepResult(step) }), briefValues };
  }
  if (row.round < roundOf(step)) return say(source, 'replaced');
  const undecided = step.approvers.filter(isUndecided);
  if (undecided.length === 0) {
    return say(source, 'channel-decided', {
      moderator: awaitsModerator(approval, step) ? step.vote?.moderator : undefined,
    });
  }
  const waiting = undecided.map(({ id }) => id);
  const delegates = [...new Set(undecided.flatMap((each) => each.delegates.map(({ id }) => id)))].filter(
    (id) => readerSeat(approval, id, row.step).ok,
  );
  const message = say(source, 'channel-request', {
    again: row.round > 0,
    automatic: approval.automatic,
    options: step.vote?.options.map(({ name }) => name),
    waiting: listPhrase(entriesFor(waiting, row.audience), Number.POSITIVE_INFINITY),
    delegates: listPhrase(entriesFor(delegates), MAX_NAMED),
  });
  // Offer no decision if only external approvers remain, because they decide by email.
  const decide = [...waiting, ...delegates].every(isExternal) ? undefined : step;
  return {
    ...message,
    notes: [...overdueNotes(source), ...(row.hidden ? [] : backgroundNotes(source)), ...closureNotes(approval)],
    offers: { decide },
  };
}

/** The post may be all that an approver reads. It says what has happened so far, but quotes no one. */
function backgroundNotes({ approval, row }: MessageSource): readonly Phrase[] {
  const otherSteps = approval.steps.filter((_, index) => index !== row.step);
  const note = `The request has a note, which you see when you read the ${itemOf(approval.subject)}.`;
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
  const who = rejecters.length === 0 ? [] : phrase`${namesFor(undefined, rejecters, MAX_NAMED)} said no.`;
  const sentences = [resultOf(step), who].filter((each) => each.length > 0);
  return sentences.length === 0 ? [] : [phrase`${step.name}: ${joinPhrases(sentences, ' ')}`];
}

/** Empty for an open step, because its approvals don't update the posts of other steps. */
function resultOf(step: Step): Phrase {
  if (step.status !== 'approved') return [];
  const counts = decisionCounts(step);
  const isToldByCounts = step.vote === undefined && step.because !== 'expiry' && counts.length > 0;
  return isToldByCounts ? [`${counts.join(', ')}.`] : stepResult(step);
}

/** Channel members are always listed by name, because the mention is how they are asked. */
function entriesFor(people: readonly PersonId[], audience?: Audience): readonly Phrase[] {
  const external = people.filter(isExternal).length;
  const named = people.filter((person) => external === 1 || !isExternal(person));
  const outside = named.filter((person) => audience?.members.every((each) => each !== person));
  const counted = outside.length > MAX_NAMED + 1 ? outside.slice(MAX_NAMED) : [];
  return [
    ...(external > 1 ? [[`${external} external approvers`]] : []),
    ...named.filter((person) => !counted.includes(person)).map((person) => [{ person }]),
    ...(counted.length > 0 ? [[`${counted.length} others`]] : []),
  ];
}
