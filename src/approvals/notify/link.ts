import { createHmac, timingSafeEqual } from 'node:crypto';
import type { Ports } from '../../base/ports';
import { createSigningKey } from '../../base/runtime/signing-key';
import { type ApprovalId, type Instant, type PersonId, toApprovalId } from '../../base/shared/brand';
import type { Notification } from '../../messaging/core/model';
import { keepsWaiting } from '../core/deadlines/overdue';
import type { Approval } from '../core/model';
import { seatOf } from '../core/steps/seat';
import { readersOf } from '../core/steps/steps';

/**
 * External approvers and outsiders decide on a web page, without logging in. This file builds their personal links to
 * that page, and signs and verifies the token in them.
 */

/** The content of a link with a valid signature. `person` is a keyed hash of the recipient. */
export type DecisionLink = {
  readonly approval: ApprovalId;
  readonly step: number;
  /** The round for which the link was sent. */
  readonly round: number;
  readonly person: string;
  readonly expiresAt: Instant;
};

type RecipientLink = Omit<DecisionLink, 'person'> & { readonly recipient: PersonId };

const TOKEN_FORMAT =
  /^(?<approval>[A-Za-z0-9-]{1,80})\.(?<step>\d{1,3})\.(?<round>\d{1,6})\.(?<expires>[0-9a-z]{1,11})\.(?<person>[\w-]{22})\.(?<mac>[\w-]{43})$/;

/** The token alone authorizes a decision, so every part of it is signed. */
export function toToken(key: string, { approval, step, round, recipient, expiresAt }: RecipientLink): string {
  const payload = [approval, step, round, Math.floor(expiresAt).toString(36), toPersonMark(key, recipient)].join('.');
  return `${payload}.${sign(key, payload)}`;
}

/** Undefined if the token was not signed with this key, or was changed. */
export function readToken(key: string, token: string): DecisionLink | undefined {
  const groups = TOKEN_FORMAT.exec(token)?.groups;
  if (groups === undefined) return undefined;

  // Compare the signatures as text, because different base64 strings can decode to the same bytes.
  const { mac = '', approval = '', person = '', step, round, expires = '' } = groups;
  const expected = sign(key, token.slice(0, -(mac.length + 1)));
  if (!timingSafeEqual(Buffer.from(mac), Buffer.from(expected))) return undefined;
  return {
    approval: toApprovalId(approval),
    step: Number(step),
    round: Number(round),
    person,
    expiresAt: Number.parseInt(expires, 36),
  };
}

/** Uses a keyed hash, so that no one can confirm a guessed address by hashing it. */
export const toPersonMark = (key: string, person: PersonId): string =>
  createHmac('sha256', key).update(`baton-person:${person}`).digest('base64url').slice(0, 22);

const sign = (key: string, payload: string): string =>
  createHmac('sha256', key).update(`baton-link:1:${payload}`).digest('base64url');

/** `load` is also called when a mail service is set up, so that the key exists before the first link is created. */
export const createLinkKey = (ports: Pick<Ports, 'store' | 'ids'>) => ({ load: createSigningKey(ports, 'links') });

type Deps = {
  key: () => Promise<string>;
  pageUrl: () => Promise<string>;
};

type LinkContext = {
  readonly approval: Approval;
  readonly row: Pick<Notification, 'kind' | 'step' | 'round' | 'createdAt'>;
};

/** How long a link is valid if its step has no deadline. */
const LIFE_MS = 30 * 24 * 3_600_000;

export function createLinks({ key, pageUrl }: Deps) {
  /**
   * A retry gets the same link, so that the email stays identical. `until` is the expiry to tell the reader, and is
   * left out if the step stays open after its deadline.
   */
  return async function buildDecisionLink(
    context: LinkContext,
    recipient: PersonId,
  ): Promise<{ url: string; until?: Instant }> {
    const [secret, base] = await Promise.all([key(), pageUrl()]);
    const url = new URL(base);
    const scope = linkScopeOf(context, recipient);
    url.searchParams.set('t', toToken(secret, { ...scope, approval: context.approval.id, recipient }));
    const { approval } = context;
    return { url: url.href, until: keepsWaiting(approval, approval.steps[scope.step]) ? undefined : scope.expiresAt };
  };
}

function linkScopeOf({ approval, row }: LinkContext, recipient: PersonId) {
  const index = stepOf(approval, row, recipient);
  const step = approval.steps[index];
  const currentRound = (step === undefined ? undefined : readersOf(step).get(recipient)) ?? 0;
  return {
    step: index,
    // Only requests belong to a specific round.
    round: row.kind === 'request' ? row.round : currentRound,
    expiresAt: dueAtOf(step) ?? row.createdAt + LIFE_MS,
  };
}

/** A notice is about the whole approval, so its link leads to the step in which the reader can decide. */
function stepOf(approval: Approval, { kind, step, createdAt }: LinkContext['row'], recipient: PersonId): number {
  if (kind !== 'notice') return step;
  const seat = seatOf(approval, recipient, { at: createdAt });
  return seat.ok ? seat.value.index : step;
}

const dueAtOf = (step: Approval['steps'][number] | undefined): Instant | undefined =>
  step !== undefined && 'clock' in step ? step.clock?.dueAt : undefined;
