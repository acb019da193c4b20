export const macroTexts = {
  title: 'Approvals',
  loading: 'the approvals',
  columns: ['Step', 'Approver', 'Decision', 'Date'],
  actions: { decide: 'Decide…', resubmit: 'Submit again…', request: 'Request approval' },
  validUntil: (day: string) => `Valid until ${day}`,
  timesIn: (zone: string) => `Times in ${zone}`,
  inPlaceOf: (name: string) => `for ${name}`,
  decided: (decision: string, day: string) => `${decision} ${day}`,
  due: (day: string) => `Due ${day}`,
  wasDue: (day: string) => `Was due ${day}`,
  draft: {
    headline: 'Drafts aren’t approved',
    note: 'The published page shows here whether its text is approved, and by whom.',
  },
  deferred: {
    note: 'Many people are reading this page. Baton checks whether it’s approved when you ask.',
    show: 'Show approval',
  },
  liveDoc: 'This is a live doc. Baton checked its last saved version, which may lack the newest edits.',
};
