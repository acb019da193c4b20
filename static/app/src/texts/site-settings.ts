export const siteSettingsTexts = {
  title: 'Site settings',
  tabs: { general: 'General', switches: 'Switches', log: 'Change log' },

  contacts: {
    what: 'the contacts',
    title: 'Contacts',
    edit: 'Edit contacts',
    none: 'No contacts yet',
    hint: 'Up to 10 people, at least one of them a Jira admin. Leave it empty to tell the admins who have saved settings.',
    byDefault: 'Until you choose, they are the admins who have saved settings, or else those who last opened them.',
    save: 'Save',
    saved: 'Contacts saved',
    notSaved: 'Couldn’t save the contacts',
    onlyJira:
      'Without Slack or an email service, a summary of failures reaches only people who can open an affected work item, because Jira has to send it. If only pages are affected, no one gets it: check History, or set up one of the two.',
    lead: 'Once a day, Baton tells these people about failed messages and actions, and about long outages.',
  },

  retention: {
    what: 'the retention',
    title: 'Retention',
    edit: 'Edit retention',
    days: 'Days to keep notifications',
    hint: 'At least 7. Deleted notifications can’t be restored, and their messages in Slack are no longer updated.',
    save: 'Save',
    saved: 'Retention saved',
    notSaved: 'Couldn’t save the retention',
    startsOn: (day: string): string => `Nothing is deleted before ${day}.`,
    rule: (days: number): string =>
      `Baton deletes a notification from the history ${days} days after its approval or assignment has closed. Decisions, the audit log, and messages in Slack stay.`,
  },

  log: {
    what: 'the latest changes',
    empty: 'No changes yet',
    emptyHint: 'Every change to Baton’s settings, definitions, and tokens is listed here.',
    baton: 'Baton',
    columns: { time: 'Time', who: 'Who', what: 'What', before: 'Before', after: 'After' },
  },
};
