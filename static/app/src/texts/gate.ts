export const gateTexts = {
  what: 'the rule',
  none: 'No approval definitions yet',
  noneHint: 'Create one in the settings of Jira or your space, under Apps → Baton, then choose it here.',
  intro:
    'A work item can make this transition only if its newest approval of this definition is approved and not outdated.',
  required: 'Choose the definition that has to be approved.',
  gone: 'The chosen definition no longer exists.',
  summaryField: 'If this transition’s screen has the Summary field, also add the rule “Summary unchanged”.',
  notConnected: 'Couldn’t connect to the workflow editor',
  titles: { none: 'No approval definition is chosen', gone: 'The approval definition no longer exists' },
  blocked: 'No work item can make this transition until you edit this rule and choose a definition.',
  summary: (name: string) => `The newest “${name}” must be approved and not outdated.`,
  inRuleList: (name: string) => `“${name}” must be approved.`,
  archived: (name: string) => `“${name}” is archived`,
  owned: (key: string) => `This definition belongs to the space ${key}`,
  ownedHint: 'Its admins can change who approves. It can’t start in other spaces that use this workflow.',
  archivedHint: 'Work items can’t get a new approval of this definition. Choose another one.',
};
