export const managerTexts = {
  field: 'Slack profile field',
  locked: 'Locked, so people can’t edit it.',
  editable: (name: string) => `People can edit the Slack field ${name} themselves. Ask a Slack admin to lock it.`,
  missing: (name: string) =>
    `Baton can’t find the Slack field ${name}. Check that it exists, and that Baton may read profiles.`,
};

export const outsiderTexts = {
  name: 'People without Jira',
  label: 'Also ask people who can’t open it in Jira',
  shown: (fields: string) => `They’ll see ${fields}.`,
  domains: 'Allowed domains',
  example: 'example.com',
  words: (domains: string) => `Includes people without Jira, at ${domains || '…'}`,
};
