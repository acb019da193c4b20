import type { Approval, Step } from '../../src/approvals/core/model';
import { isExternal } from '../../src/base/shared/brand';
import { brokenIn, excludes, type Flat, needs, type Rules, together } from './rule';
import { brokenStepRules } from './step-rules';

/** What holds for every approval that this version starts. Older rows may differ, so only tests check it. */
export const APPROVAL_RULES = {
  'restart needs follows': ({ restart, follows }) => needs(restart, follows),
  'line needs follows': ({ line, follows }) => needs(line, follows),
  'objectors needs follows': ({ objectors, follows }) => needs(objectors, follows),
  'wasRequestedByHand needs follows': ({ wasRequestedByHand, follows }) => needs(wasRequestedByHand, follows),
  'runBy needs automatic': ({ runBy, automatic }) => needs(runBy, automatic),
  'requesterSince needs formerRequesters': ({ requesterSince, formerRequesters }) =>
    needs(requesterSince, formerRequesters),

  'outdatedAt needs a cause': ({ outdatedAt, changed, missingSteps }) => needs(outdatedAt, changed ?? missingSteps),
  'missingSteps needs outdatedAt': ({ missingSteps, outdatedAt }) => needs(missingSteps, outdatedAt),
  'missingSteps only if approved': ({ missingSteps, status }) => needs(missingSteps, status === 'approved'),
  'hasOtherReporter only if approved': ({ hasOtherReporter, status }) => needs(hasOtherReporter, status === 'approved'),
  'hasOtherReporter needs reporter': ({ hasOtherReporter, reporter }) => needs(hasOtherReporter, reporter),
  'edited only if approved': ({ edited, status }) => needs(edited, status === 'approved'),
  'only a page has earlier editors': ({ earlierEditors, subject }) => needs(earlierEditors, subject?.kind === 'page'),

  'an answer follows its question': ({ questions = [] }) =>
    questions.every(({ sequence, answer }) => answer === undefined || answer.sequence > sequence),
  'a question that has ended for good has no answer': ({ questions = [] }) =>
    questions.every(({ endedAt, answer }) => endedAt === undefined || answer === undefined),
  'an address asks no internal question': ({ questions = [] }) =>
    questions.every(({ by, isInternal }) => excludes(isInternal, isExternal(by))),

  'startedClosed excludes subjectClosedAt, except in an archive': ({
    startedClosed,
    subjectClosedAt,
    subjectArchive,
  }) => subjectArchive !== undefined || excludes(startedClosed, subjectClosedAt),
  'subjectArchive needs subjectClosedAt': ({ subjectArchive, subjectClosedAt }) =>
    needs(subjectArchive, subjectClosedAt),
  'a closed page needs subjectArchive': ({ subject, subjectClosedAt, subjectArchive }) =>
    subject?.kind !== 'page' || needs(subjectClosedAt, subjectArchive),
  'subjectDeleted only if closed': ({ subjectDeleted, status }) => needs(subjectDeleted, status !== 'pending'),
  'isSuspended only if closed': ({ isSuspended, status }) => needs(isSuspended, status !== 'pending'),

  'closedAt exactly if closed': ({ closedAt, status }) => together(closedAt, status !== 'pending'),
  'cancelled exactly in that status': ({ cancelled, status }) => together(cancelled, status === 'cancelled'),
  'cancellation needs cancelled': ({ cancellation, cancelled }) => needs(cancellation, cancelled),
  'subjectRestored needs a deletion': ({ subjectRestored, cancelled }) =>
    needs(subjectRestored, cancelled === 'subject-deleted'),
  'settled if cancelled or expired': ({ status, settled }) =>
    needs(status === 'cancelled' || status === 'expired', settled),
  'shelved needs settled': ({ shelved, settled }) => needs(shelved, settled),
  'nameAtClose needs settled': ({ nameAtClose, settled }) => needs(nameAtClose, settled),
  'keepsStatus only if approved': ({ keepsStatus, status }) => !keepsStatus || status === 'approved',
  'validity goes with validUntil': ({ validity, validUntil }) => together(validity, validUntil),
  'validity only if approved': ({ validity, status }) => needs(validity, status === 'approved'),
  'notRenewed needs validity': ({ notRenewed, validity }) => needs(notRenewed, validity),

  'closed only if every step is': ({ status, steps }) => needs(status !== 'pending', steps?.every(isClosed)),
  'approved only if every step has passed, or by rule': ({ status, steps, byRule }) =>
    needs(status === 'approved', byRule ?? steps?.every(hasPassed)),
  'byRule only if approved and final': ({ byRule, status, settled }) => needs(byRule, status === 'approved' && settled),
  'byRule needs a rule': ({ byRule, terms }) => needs(byRule, terms?.approveWhen),
  'byRule excludes decisions': ({ byRule, steps = [] }) =>
    excludes(
      byRule,
      steps.some(({ approvers }) => approvers.some(({ decision }) => decision)),
    ),
} satisfies Rules<Flat<Approval>>;

const isClosed = (step: Step): boolean => 'closedAt' in step;
const hasPassed = ({ status }: Step): boolean => status === 'approved' || status === 'left-out';

/** The names of the rules that the approval, its steps, or their approvers break. */
export const brokenApprovalRules = (approval: Approval): string[] => [
  ...brokenIn<Flat<Approval>>(APPROVAL_RULES, approval),
  ...approval.steps.flatMap(brokenStepRules),
];
