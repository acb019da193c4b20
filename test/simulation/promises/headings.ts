import { allSeriesOf, holdsItself, isOverruledIn } from '../invariants/series';
import type { Poll } from '../polling';
import { brokenOf } from '../routing/evidence';
import { type Evidence, isReplaced, rowAt } from './evidence';
import { currentLists } from './lists';
import { isCutOff, VOID_HEADLINE } from './messages';

/** The sweep records a lapse within this time. */
const SWEEP_MS = 310_000;

/**
 * No message that Baton can reach is headed "Approved" for an approval that is undone, outdated, lapsed, or overruled,
 * and none says such a thing of an approval that holds. Every "Approved" names the end of its validity.
 */
export function headingPromises(evidence: Evidence): string[] {
  const headings = headingsIn(evidence);
  return [...outcomePromises(evidence, headings), ...voidPromises(evidence, headings), ...validityPromises(evidence)];
}

const OUTCOME_BY_HEADLINE: Readonly<Record<string, string>> = { Approved: 'approved', Rejected: 'rejected' };

/** A message names an outcome only while the approval has it. A notice doesn't follow an undo to the next one. */
function outcomePromises({ day }: Evidence, headings: readonly Heading[]): string[] {
  return headings.flatMap(({ approvalId, headline, handle, noticedAt }) => {
    const polls = day.polls.get(approvalId) ?? [];
    const [stated, poll] = [OUTCOME_BY_HEADLINE[headline], polls.at(-1)];
    if (stated === undefined || poll === undefined || poll.isDeleted) return [];
    return brokenOf({
      [`is ${poll.state}`]: poll.state !== stated,
      'that outcome was undone': noticedAt !== undefined && undoTimesOf(polls).some((at) => at > noticedAt),
    }).map(
      (truth) =>
        `headings: ${poll.definition.name} ${approvalId.slice(0, 8)} reads "${headline}" to ${handle}, and ${truth}`,
    );
  });
}

/** When the web API showed a closed approval as open again. */
export const undoTimesOf = (polls: readonly Poll[]): readonly number[] =>
  polls.flatMap(({ state, at }, index) =>
    state === 'pending' && index > 0 && polls[index - 1]?.state !== 'pending' ? [at] : [],
  );

/** This holds for a message without a row too, which is never updated again. */
function validityPromises({ day, messages, channels }: Evidence): string[] {
  return [...messages, ...channels.requests].flatMap(({ headline, handle, token = '', isHidden, versions }) => {
    const [approvalId = ''] = token.split(':');
    const poll = day.polls.get(approvalId)?.at(-1);
    const isSilent = headline === 'Approved' && !isHidden && !versions().at(-1)?.text.includes('Valid until');
    return isSilent && poll?.validUntil !== undefined
      ? [`headings: ${poll.definition.name} ${approvalId.slice(0, 8)} reads "Approved" to ${handle}, and names no end`]
      : [];
  });
}

function voidPromises({ day }: Evidence, headings: readonly Heading[]): string[] {
  const at = day.stage.now();
  const allSeries = day.stage.plans.flatMap((plan) => allSeriesOf(day, plan, { at, trustsRecord: true }));
  return allSeries.flatMap(({ plan, best, worst }) =>
    best.flatMap(({ id, end, isCurrent }) => {
      const sinceLapse = at - (day.polls.get(id)?.at(-1)?.validUntil ?? 0);
      if (end !== 'approved' || (sinceLapse >= 0 && sinceLapse < SWEEP_MS)) return [];
      const isVoid = !isCurrent || isOverruledIn(best, id);
      return headings
        .filter(({ approvalId }) => approvalId === id)
        .flatMap(({ headline, handle, isAboutOutcome }) =>
          brokenOf({
            'does not count': isVoid && (headline === 'Approved' || (isAboutOutcome && headline === 'Vote closed')),
            holds: isAboutOutcome && VOID_HEADLINE.test(headline) && holdsItself(worst, id),
          }).map((truth) => `headings: ${plan.name} ${id.slice(0, 8)} reads "${headline}" to ${handle}, and ${truth}`),
        );
    }),
  );
}

type Heading = {
  readonly approvalId: string;
  readonly headline: string;
  readonly handle: string;
  /** False for a notice that reports something else, such as an edit. */
  readonly isAboutOutcome: boolean;
  /** When it was posted. Only for a notice, because a request shows each outcome in turn. */
  readonly noticedAt?: number;
};

const showsOutcome = ({ kind, topic }: { kind: string; topic?: string }): boolean =>
  kind !== 'notice' || topic === 'outcome';

/** The headings of the direct messages, channel posts, and lines of lists that Baton can still update. */
export function headingsIn(evidence: Evidence): readonly Heading[] {
  const ofMessages = [...evidence.messages, ...evidence.channels.requests].flatMap((seen) => {
    const row = rowAt(evidence, seen);
    if (row === undefined || isReplaced(row, seen) || isCutOff(evidence.day, seen)) return [];
    const noticedAt = row.topic === 'outcome' ? seen.postedAt : undefined;
    return [{ ...seen, approvalId: row.approvalId, isAboutOutcome: showsOutcome(row), noticedAt }];
  });
  const lines = currentLists(evidence).flatMap((list) => list.lines);
  return [...ofMessages, ...lines.map((line) => ({ ...line, isAboutOutcome: line.rows.every(showsOutcome) }))];
}
