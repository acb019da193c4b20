import type { Click } from '../clicking';
import type { Poll } from '../polling';
import type { Version } from '../slack-message';
import { amountsDuring, isBoundToContent, isReadable, isSameContent, mayLag, overlaps, textsDuring } from './facts';
import { type Applied, approvalsOf, clicksFor, decisionsIn, isSameDecision, type Observed } from './observed';

/** A decision is applied only to the content that the person was shown. Later edits follow `onChange`. */
export function seen(observed: Observed): string[] {
  if (observed.plan.terms.onChange === 'ignore') return [];
  const blind = compared(observed).filter(
    (decision) => !screensOf(observed, decision).some((screen) => showsContent(screen, observed, decision)),
  );
  return [
    ...blind.map(({ by, step }) => `${by} decides in step ${step} on content that they were not shown`),
    ...compared(observed).flatMap((decision) => unwarned(observed, decision)),
    ...overtaken(observed).map(({ by, step }) => `is approved, and ${by} decided step ${step} on other content`),
    ...(hidesChange(observed) ? ['does not say that its content has changed since a decision'] : []),
  ];
}

/**
 * Returns the decisions made while Baton could read the subject. Without access, Baton records decisions but closes
 * nothing, and detects any edits on its next read.
 */
const compared = (observed: Observed): readonly Applied[] =>
  observed.applied.filter(({ poll }) => isReadable(observed, poll));

/**
 * Returns the screens that the person may have seen. A call that doesn't specify its content refers to the current
 * content.
 */
function screensOf(observed: Observed, decision: Applied): readonly Version[] {
  const { asked, links } = observed.day;
  const { by, poll } = decision;
  const direct = [...asked.filter(({ handle }) => handle === by), ...links.filter(({ link }) => link.who === by)];
  return [
    ...direct.flatMap(({ operation, shown }) =>
      operation === poll.operation ? (shown ?? { from: poll.at, text: '' }) : [],
    ),
    ...clicksFor(observed, decision).flatMap(({ click }) => click.on.versions().slice(-1)),
  ];
}

export const CHANGED = 'Changed since you were asked';

/** If the content is newer than the request, the message says so, and its Approve asks for confirmation. */
function unwarned(observed: Observed, decision: Applied): string[] {
  const { by, step, poll } = decision;
  const { applied, day } = observed;
  const isFromSlack = ![...day.asked, ...day.links].some(({ operation }) => operation === poll.operation);
  const isRepeated = applied.find((each) => each.approver === decision.approver && each.step === step) !== decision;
  const clicks = clicksFor(observed, decision).map(({ click }) => click);
  if (!isFromSlack || isRepeated || clicks.length === 0) return [];
  const isWarned = ({ on, action }: Click): boolean => {
    const { text = '' } = on.versions().at(-1) ?? {};
    if (day.world.inChannel.has(on.channel) || isSameContent(observed, { readFrom: 0, at: on.postedAt }, poll))
      return true;
    // A dialog that an earlier round's message opens is about the present round, and says what is new in it.
    const isDialog = text.includes('"dialog:decisions:');
    if (isDialog && text.includes('What changed') && isAsResubmitted(observed, decision)) return true;
    return text.includes(CHANGED) && (action !== 'approve' || text.includes('"confirm":'));
  };
  return clicks.some(isWarned) ? [] : [`${by} decides in step ${step} without being shown that the content changed`];
}

/** Whether the content is still the one with which the step was last submitted again. */
function isAsResubmitted(observed: Observed, { step, poll }: Applied): boolean {
  const earlier = observed.polls.filter(({ at }) => at <= poll.at);
  const returned = earlier.findLastIndex(({ steps }) => steps[step]?.state === 'returned');
  const reopened = returned === -1 ? undefined : earlier[returned + 1];
  return reopened !== undefined && isSameContent(observed, reopened, poll);
}

/** Whether the content is no newer than the screen and matches what the screen quotes. */
function showsContent({ from, text }: Version, observed: Observed, { poll }: Applied): boolean {
  const texts = text.match(/Version \d of [A-Z][a-z]+/g);
  const amounts = text.match(/Amount: \d+(,\d{3})*/g)?.map((each) => each.replaceAll(',', ''));
  return (
    isSameContent(observed, { readFrom: 0, at: from }, poll) &&
    (texts === null || overlaps(texts, textsDuring(observed, poll))) &&
    (amounts === undefined || overlaps(amounts, amountsDuring(observed, poll)))
  );
}

/**
 * Returns the decisions in a poll that were made on content other than the subject's content at the time of the poll.
 */
const onOtherContent = (observed: Observed, poll: Poll): readonly Applied[] =>
  compared(observed).filter(
    (decision) =>
      decisionsIn(poll).some((each) => isSameDecision(each, decision)) && !isSameContent(observed, decision.poll, poll),
  );

const overtaken = (observed: Observed): readonly Applied[] =>
  isBoundToContent(observed) ? approvalsOf(observed).flatMap((close) => onOtherContent(observed, close)) : [];

function hidesChange(observed: Observed): boolean {
  const { day, polls } = observed;
  const [last, at] = [polls.at(-1), day.stage.now()];
  if (last === undefined || last.isDeleted || last.changed || !['pending', 'approved'].includes(last.state))
    return false;
  return onOtherContent(observed, { ...last, readFrom: at, at }).length > 0 && !mayLag(observed);
}
