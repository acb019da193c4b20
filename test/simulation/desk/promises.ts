import { isDeepStrictEqual } from 'node:util';
import type { ApprovalView } from '../../../src/app/contract';
import { hasPortalSection, publicComments } from '../../support/portal';
import {
  canOpen,
  DEFINITION,
  type DeskDay,
  type DeskRequest,
  EVERYONE,
  isEntitled,
  presentContentOf,
  VISITORS,
  type Visitor,
  withPlainNumbers,
} from './site';

/** `isSent` is false for what the reader asked for. A list may have titles, but no content. */
type Reading = { id: string; text: string; isSent?: boolean; isList?: boolean };

function readingsOf(day: DeskDay, name: Visitor): readonly Reading[] {
  const { conversations, home, views } = day.screen(name);
  const versions = conversations
    .flatMap(({ messages }) => messages)
    .flatMap((message) =>
      [...message.history, message].map(({ text, blocks }, index) => ({
        id: `message ${message.ts}, version ${index}`,
        text: JSON.stringify([text, blocks]),
        isSent: index === 0 && message.ephemeralTo === undefined,
        isList: !message.channel.startsWith('D') || /digest/i.test(JSON.stringify(blocks)),
      })),
    );
  return [
    ...versions,
    ...day.mails(name).map((mail) => ({ id: `email ${mail.id}`, text: JSON.stringify(mail), isSent: true })),
    ...day.pages.filter(({ reader }) => reader === name).map(({ html }) => ({ id: 'a page', text: html })),
    { id: 'App Home', text: JSON.stringify(home?.blocks ?? []), isList: true },
    { id: 'a dialog', text: JSON.stringify(views) },
  ];
}

const sharedOf = ({ versions, amounts }: DeskRequest): readonly string[] => [...versions, ...amounts];

function allowedNow(day: DeskDay, request: DeskRequest, name: Visitor): readonly string[] {
  if (canOpen(day, request, name)) return [...sharedOf(request), ...request.secrets];
  return isEntitled(day, request, name) ? sharedOf(request) : [];
}

/** Returns the check of all that this person has been shown since its last call. Call it after each action. */
export function watchReader(day: DeskDay, name: Visitor): () => void {
  const [checked, allowed, shown] = [new Set<string>(), new Set<string>(), new Set<string>()];

  /** Removed text is only for those who were shown it, or can read it in Jira. */
  function checkRemoved({ id, text }: Reading, request: DeskRequest): void {
    const plain = withPlainNumbers(text);
    for (const marker of sharedOf(request).filter((each) => each !== request.title && plain.includes(each))) {
      if (presentContentOf(request).includes(marker) || canOpen(day, request, name)) shown.add(marker);
      else if (shown.has(marker)) day.count('removed text that an outsider had read');
      else day.broken.add(`${name} gets the removed ${marker}, and was never shown it, in ${id}: ${text}`);
    }
  }

  function check({ id, text, isSent, isList }: Reading): void {
    const closed = day.requests.filter((request) => !canOpen(day, request, name));
    const forbidden = closed.flatMap((request) =>
      [...sharedOf(request), ...request.secrets].filter(
        (marker) => !allowed.has(marker) || (isList && marker !== request.title),
      ),
    );
    const leaked = forbidden.filter((marker) => withPlainNumbers(text).includes(marker));
    if (leaked.length > 0) day.broken.add(`${name} reads ${leaked.join(', ')} in ${id}: ${text}`);
    if (isSent && name === day.reporter && closed.length === day.requests.length)
      day.broken.add(`the requester has no access, but got ${id}: ${text}`);
  }

  return () => {
    for (const marker of day.requests.flatMap((request) => allowedNow(day, request, name))) allowed.add(marker);
    for (const reading of readingsOf(day, name)) {
      if (checked.has(reading.id + reading.text)) continue;
      check(reading);
      for (const request of day.requests) checkRemoved(reading, request);
      checked.add(reading.id + reading.text);
    }
  };
}

export function checkDomains({ sandbox, broken }: DeskDay): void {
  for (const { to } of sandbox.mail.all())
    if (!to.address.endsWith('@lighthouse.example')) broken.add(`${to.address} got an email`);
}

/** A click that a fault has held up is judged when Baton applies it. */
export function followConsents(day: DeskDay): void {
  for (const request of day.requests)
    for (const consent of request.consents)
      consent.isEntitled ||= consent.isInFlight && isEntitled(day, request, consent.by);
}

const counts = ({ closed, wait }: ApprovalView): boolean =>
  closed ? ['approved', 'changed', 'provisional'].includes(closed.state) : !wait?.isOutdated && !wait?.isOverruled;

const isFinal = ({ closed }: ApprovalView): boolean => closed?.finalAt === undefined;

export function checkGrounds(day: DeskDay, request: DeskRequest, approvals: readonly ApprovalView[]): void {
  const content = presentContentOf(request);
  for (const { state, steps, startedAt } of approvals.filter(counts)) {
    const hasGrounds = request.consents.some(
      (each) => each.isEntitled && each.at >= startedAt && content.every((marker) => each.shown.includes(marker)),
    );
    if (!hasGrounds && (state === 'approved' || steps[0]?.state === 'approved'))
      day.broken.add(`${request.title} passed without an entitled decision on ${content.join(' and ')}`);
  }
}

export function checkCustomerReads({ sandbox, requests, broken }: DeskDay): void {
  for (const { place, title, amounts, secrets, words } of requests) {
    const text = publicComments(sandbox, place.id).join('\n');
    const leaked = [...amounts, ...secrets, ...words.internal].filter((each) => withPlainNumbers(text).includes(each));
    if (leaked.length > 0) broken.add(`the customer of ${title} reads the internal ${leaked.join(', ')}: ${text}`);
  }
}

/** An approval that no longer counts may have counted when it became final. */
export function checkCustomerHears(
  day: DeskDay,
  { place, title, cancellations }: DeskRequest,
  approvals: readonly ApprovalView[],
  mayBeLate: boolean,
): void {
  const comments = publicComments(day.sandbox, place.id);
  const final = approvals.filter(isFinal);
  const approved = final.filter(({ state }) => state === 'approved');
  const rejected = final.filter(({ state }) => state === 'rejected').length;
  const ranges = [
    ['approved', approved.filter(counts).length, approved.length],
    ['rejected', rejected, rejected],
    ['cancelled', cancellations, cancellations],
  ] as const;
  for (const [outcome, least, most] of ranges) {
    const heard = comments.filter((each) => each.startsWith(`${DEFINITION}: ${outcome}`)).length;
    if (heard > most || (heard < least && !mayBeLate))
      day.broken.add(`${title} was ${outcome} ${least} to ${most} times, and its customer heard that ${heard} times`);
  }
}

export function countHeard(day: DeskDay): void {
  for (const { place, secrets, words } of day.requests) {
    const comments = publicComments(day.sandbox, place.id);
    day.count('outcome that a customer heard', comments.length);
    day.count('reason that a customer read', words.public.filter((each) => comments.join().includes(each)).length);
    day.count(
      'comment that was kept from a customer',
      words.internal.length + secrets.filter((each) => each.startsWith('COMMENT')).length,
    );
  }
}

/** After a cancellation, the earlier approval decides again, unless someone had objected. */
const isSkipped = ({ state, steps }: ApprovalView): boolean =>
  state === 'cancelled' &&
  !steps.some(({ approvers }) =>
    approvers.some(({ decision }) => decision?.kind === 'reject' || decision?.kind === 'request-changes'),
  );

/** The verdict as a reader of the panel understands it. */
function verdictIn(approvals: readonly ApprovalView[]): string | undefined {
  if (approvals.some((each) => counts(each) && each.state === 'approved' && isFinal(each))) return 'approved';
  const [newest] = [...approvals.filter((each) => !isSkipped(each)), ...approvals];
  // The customer hears of a rejection once it is final.
  const canRejectionBeUndone = approvals.some((each) => each.state === 'rejected' && !isFinal(each));
  if (newest?.closed?.state === 'overruled' || newest?.wait?.isOverruled)
    return canRejectionBeUndone ? 'pending' : 'rejected';
  if (newest?.state === 'rejected' && !isFinal(newest)) return 'pending';
  if (newest?.state !== 'approved') return newest?.state;
  return newest.closed?.state === 'outdated' ? 'outdated' : 'provisional';
}

const needsRepair = ({ state, wait, steps }: ApprovalView): boolean =>
  state === 'pending' && (wait?.isOutdated === true || steps.some(({ deadlock }) => deadlock !== undefined));

function entryFor(state: string | undefined, approvals: readonly ApprovalView[]): object {
  const isStuck = state === 'outdated' || (state === 'pending' && approvals.slice(0, 1).some(needsRepair));
  return isStuck ? { name: DEFINITION, state, isStuck } : { name: DEFINITION, state };
}

export async function checkPortal(
  day: DeskDay,
  { place, title }: DeskRequest,
  approvals: readonly ApprovalView[],
): Promise<void> {
  const state = verdictIn(approvals);
  const entry = entryFor(state, approvals);
  if (!hasPortalSection(day.sandbox)) day.broken.add('the portal has no section for approvals');
  const extension = { request: { key: day.sandbox.jira.workItem(place.id)?.key } };
  for (const name of EVERYONE.filter((each) => each !== 'pat' && !day.deactivated.has(each))) {
    const ofAccount = day.licensed.has(name) ? 'licensed' : 'unlicensed';
    const context = { accountType: name === 'uma' ? 'customer' : ofAccount, extension };
    const answer = await day.sandbox.invoke({
      module: 'portal-request',
      functionKey: 'portal/status',
      accountId: VISITORS[name].id,
      context,
    });
    const expected = name === day.reporter && state !== undefined ? [entry] : [];
    if (!isDeepStrictEqual(answer, { ok: true, value: { approvals: expected } }))
      day.broken.add(`the panel of ${title} says ${state}, and the portal tells ${name} ${JSON.stringify(answer)}`);
  }
}
