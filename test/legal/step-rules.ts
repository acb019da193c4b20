import type { Approver, Step } from '../../src/approvals/core/model';
import { brokenIn, excludes, type Flat, needs, type Rules, together } from './rule';

/** What holds for every step of an approval that this version starts. */
export const STEP_RULES = {
  'a person is listed once': ({ approvers }) => new Set(approvers?.map(({ id }) => id)).size === approvers?.length,
  'openedAt needs places': ({ openedAt, places }) => needs(openedAt, places),
  'clock needs openedAt': ({ clock, openedAt }) => needs(clock, openedAt),
  'nextRequest needs openedAt': ({ nextRequest, openedAt }) => needs(nextRequest, openedAt),
  'aheadOf excludes waiting': ({ aheadOf, status }) => excludes(aheadOf, status === 'waiting'),
  'remindedAt goes with remindedBy': ({ remindedAt, remindedBy }) => together(remindedAt, remindedBy),
  'deadlock only while running': ({ deadlock, status }) => needs(deadlock, status === 'open' || status === 'returned'),

  'because exactly if it ran to its end': ({ because, status }) =>
    together(because, status === 'approved' || status === 'rejected' || status === 'expired'),
  'expired only by expiry': ({ status, because }) => needs(status === 'expired', because === 'expiry'),
  'basis only by expiry': ({ basis, because }) => needs(basis, because === 'expiry'),
  'approval by expiry needs basis': ({ status, because, basis }) =>
    needs(status === 'approved' && because === 'expiry', basis),
  'noConsent only if expired': ({ noConsent, status }) => needs(noConsent, status === 'expired'),
  'unreached needs not-reached': ({ unreached, noConsent }) => needs(unreached, noConsent === 'not-reached'),
  'winner needs vote': ({ winner, vote }) => needs(winner, vote),
  'isConditionUnknown only if left out': ({ isConditionUnknown, status }) =>
    needs(isConditionUnknown, status === 'left-out'),
  'a row has values unless it is retired': ({ row }) =>
    row === undefined || together(row.isRetired, !row.values.length),
  'a retired row is left out for good': ({ row, status, when }) =>
    needs(row?.isRetired, status === 'left-out' && !when),
} satisfies Rules<Flat<Step>>;

export const APPROVER_RULES = {
  'a seat given by hand needs called': ({ added, called }) => needs(added === 'by-hand', called),
  'onTop only if added by hand': ({ onTop, added }) => needs(onTop, added === 'by-hand'),
  'inPlaceOf needs called': ({ inPlaceOf, called }) => needs(inPlaceOf, called),
  'byAdmin needs called': ({ byAdmin, called }) => needs(byAdmin, called),
  'ineligible needs called': ({ ineligible, called }) => needs(ineligible, called),
  'objectedIn is no future round': ({ objectedIn, round }) => (objectedIn ?? 0) <= round,

  'left excludes decision': ({ left, decision }) => excludes(left, decision),
  'left.to exactly if reassigned': ({ left }) => together(left?.to, left?.reason === 'reassigned'),
  'removal exactly if removed': ({ removal, left }) => together(removal, left?.reason === 'removed'),
  'leftBefore is a reassignment': ({ leftBefore }) => needs(leftBefore, leftBefore?.reason === 'reassigned'),
} satisfies Rules<Approver>;

export const brokenStepRules = (step: Step): string[] => [
  ...brokenIn<Flat<Step>>(STEP_RULES, step),
  ...step.approvers.flatMap((approver) => brokenIn(APPROVER_RULES, approver)),
];
