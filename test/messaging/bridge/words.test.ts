import { expect, it } from 'vitest';
import { refusedText, type SlackRefusal } from '../../../src/messaging/bridge/words';

const OUTSIDE_SLACK = /Decide in Jira or Confluence, or use the link in Baton’s email/;

const WAYS: Record<SlackRefusal, RegExp> = {
  'from-elsewhere': OUTSIDE_SLACK,
  'not-connected': OUTSIDE_SLACK,
  deactivated: OUTSIDE_SLACK,
  'is-bot': /Use your own Slack account/,
  'linked-twice': /remove one link/,
  'not-your-message': /open the work item or page/,
  'message-unknown': /Open the work item or page/,
  'message-replaced': /newer message/,
  'not-linked': / link` in any channel/,
  'linked-elsewhere': /decide in Jira or Confluence/,
  'link-not-trusted': /decide in Jira or Confluence/,
  'address-not-trusted': /link in your email/,
  'still-looking': /Try again/,
  'log-in-to-decide': /Open the work item or page.*link in your email/,
};

it.each(Object.keys(WAYS) as SlackRefusal[])('names a way that works when it refuses with %s', (refusal) => {
  expect(refusedText(refusal)).toMatch(WAYS[refusal]);
});
