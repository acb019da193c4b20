import type { ObservedRefusal, OptionalCall } from '../../../base/runtime/observations';

export const UPDATE = 'Accept any pending update of the app.';
const ROUTED_SPACES = 'Check that Baton can browse and edit in each space that has routing rules.';
const LAST_RESORT = 'Baton tries again by itself. If this stays, copy the report and send it to Baton’s support.';

/** One sentence says what is refused and what people lose. A remedy is given if an admin can do something. */
const wordsFor = (about = ''): Record<OptionalCall, { effect: string; remedy?: string }> => ({
  sweep: {
    effect: 'Atlassian refuses the search for work that is due, so reminders, deadlines, and retries may wait.',
  },
  portal: {
    effect:
      'Jira refuses to show or hide Approvals in the portal, so customers may be unable to follow or answer approvals there.',
    remedy: UPDATE,
  },
  'work-item-search': {
    effect: 'Jira refuses the hourly search for missed edits, so an edited work item can still look approved.',
    remedy: UPDATE,
  },
  'page-search': {
    effect: 'Confluence refuses the hourly search for missed edits, so an edited page can still look approved.',
    remedy: UPDATE,
  },
  'start-search': {
    effect: `Atlassian refuses the hourly search for missed starts of “${about}”, so some approvals may not start.`,
    remedy: `Check that the spaces, fields, and values that start “${about}” still exist.`,
  },
  'routing-search': {
    effect: 'Jira refuses the hourly search for missed work items, so some may not be routed.',
    remedy: ROUTED_SPACES,
  },
  'hourly-job': {
    effect: `The hourly job “${about}” is refused, so lists, figures, or alerts may be out of date.`,
    remedy: UPDATE,
  },
  'page-comparison': {
    effect: 'Confluence refuses the daily check of approved pages, so a copied page can show the wrong state.',
    remedy: UPDATE,
  },
  'copy-correction': {
    effect: 'Baton isn’t allowed to correct copies of approved pages or work items, so a copy can look approved.',
    remedy: 'Let Baton edit the copies, and remove their approval labels by hand.',
  },
  'routing-refresh': {
    effect: 'Jira refuses the daily lookup of spaces and groups, so routing may use old names and members.',
    remedy: 'Check that the spaces of your routing rules and the groups of your pools still exist.',
  },
  'routing-property': {
    effect: 'Jira refuses the daily repair of routing states, so searches with batonWork can miss work items.',
    remedy: ROUTED_SPACES,
  },
  'personal-data': {
    effect: 'Atlassian refuses the check for closed accounts, so their data isn’t erased.',
    remedy: UPDATE,
  },
  'daily-job': {
    effect: `The daily job “${about}” is refused, so old data or names may stay in Baton.`,
    remedy: UPDATE,
  },
  realtime: { effect: 'Atlassian refuses live updates, so Baton’s open pages show changes up to 5 minutes late.' },
  'field-names': {
    effect: 'Jira refuses to list its fields, so messages leave out the values of some fields.',
    remedy: UPDATE,
  },
  'owner-check': {
    effect: 'Jira refuses to say who is an admin, so the API tokens and webhooks of former admins keep working.',
    remedy: 'Review the owners under API and webhooks.',
  },
});

export function describeRefusedCalls(refused: readonly ObservedRefusal[]): { effect: string; remedy: string } {
  const words = refused.map(({ call, about }) => wordsFor(about)[call]);
  const remedies = new Set(words.flatMap(({ remedy }) => remedy ?? []));
  return { effect: words.map(({ effect }) => effect).join(' '), remedy: [...remedies, LAST_RESORT].join(' ') };
}
