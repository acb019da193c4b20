import type { Instant } from '../../base/shared/brand';
import { UPGRADE_NEEDED } from '../../base/shared/known-states';
import { clockTime } from '../../base/time/instant';
import type { ExternalNotice } from './words';

/** What the decision page for external approvers says when it refuses a request, or fails. */

export const NOT_ALLOWED = {
  status: 405,
  title: 'You can’t do this here',
  sentences: ['Open the link in your email.'],
};
export const NO_PRINCIPAL = {
  status: 403,
  title: 'You can’t open this request',
  sentences: ['Baton can’t confirm that the person you decide for has access. Ask the requester.'],
};
export const WITHHELD = {
  status: 403,
  title: 'You can’t open this request',
  sentences: ['Baton can’t confirm that it may still be shared with you. Ask the requester.'],
};
export const BUSY = {
  status: 503,
  title: 'Baton can’t check this request right now',
  sentences: ['Try again in a minute. Your decision can’t count twice.'],
};
export const pausedNotice = (until: Instant, timeZone?: string): ExternalNotice => ({
  status: 503,
  title: `Baton is paused until ${clockTime(until, timeZone)}`,
  sentences: [
    'Atlassian’s hourly API limit is used up, so Baton can’t check this request or save a decision. Try again then.',
  ],
});
export const NEWER_FORMAT: ExternalNotice = {
  status: 503,
  title: 'Baton must be upgraded',
  sentences: [UPGRADE_NEEDED, 'Tell the person who asked you, and keep this link.'],
};
export const TOO_LARGE = {
  status: 413,
  title: 'The comment is too long',
  sentences: ['Nothing was recorded. Go back, and shorten the comment to 2,000 characters.'],
};
export const failureNotice = (correlation: string): ExternalNotice => ({
  status: 500,
  title: 'Something went wrong',
  sentences: [
    'Try again in a minute. Your decision can’t count twice.',
    `If it happens again, give the requester this reference: ${correlation}.`,
  ],
});
