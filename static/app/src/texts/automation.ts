import { plural } from './plural';

export const automationTexts = {
  what: 'the web API',

  tokens: {
    title: 'API tokens',
    intro: 'A token acts as the admin who created it, and sees only what they can open. The audit log names the token.',
    none: 'No tokens yet',
    noneHint: 'Create a token for each script or tool that starts approvals or routes work.',
    columns: { name: 'Name', scopes: 'Can', created: 'Created', expires: 'Expires', actions: 'Actions' },
    age: (days: number) => (days === 0 ? 'Less than a day ago' : plural(days, '# day ago', '# days ago')),
    creator: (name: string) => `By ${name}`,
    orphaned: 'No longer an admin',
    stopped: 'Stopped',
    stoppedHint: 'Replace it with a new token.',
    expiresIn: (days: number) => plural(days, 'Within a day', 'In # days'),
    expired: 'Expired',
  },

  scopes: {
    'approvals:read': 'Read approvals',
    'approvals:list': 'List all approvals',
    'approvals:comments': 'Read reasons and comments',
    'approvals:write': 'Start and cancel approvals',
    'approvals:request': 'Make direct requests',
    'approvals:manage': 'Remind, reassign, and restart approvals',
    'assignments:read': 'Read assignments',
    'assignments:write': 'Route, reassign, and release work',
    'assignments:answer': 'Accept and decline offers for people',
  },

  create: {
    title: 'Create token',
    confirm: 'Create',
    name: 'Name',
    nameHint: 'What uses it, such as “Deploy pipeline”.',
    scopes: 'What it can do',
    manageHint: 'Reassigning changes who decides. Allow this only for a tool that you trust with that.',
    answerHint:
      'Each decision counts as the person’s own. Allow this only for a tool that asks them, such as a pager app.',
    lifetime: 'Expires after',
    days: (days: number) => plural(days, '# day', '# days'),
    failed: 'Couldn’t create the token',
    copyNow: (name: string) => `Copy the token “${name}” now`,
    shownOnce: 'You won’t be able to see it again.',
    secret: 'Token',
  },

  revoke: {
    button: 'Revoke',
    label: (name: string) => `Revoke ${name}`,
    title: (name: string) => `Revoke “${name}”?`,
    warning: 'Scripts that use this token stop working at once. You can’t undo this.',
    expired: 'This token has expired. Revoking it removes it from the list.',
    confirm: 'Revoke token',
    done: 'Token revoked',
    failed: 'Couldn’t revoke the token',
  },

  use: {
    title: 'Call the API',
    address: 'Address',
    examples: 'Examples',
    examplesNote: 'Commands for curl',
    examplesHint: 'Set BATON_TOKEN first. Give each write its own idempotency key, and reuse the key to retry safely.',
    start: 'Start an approval',
    list: 'List the approvals of a work item',
    overdue: 'List what is overdue in a space',
    request: 'Route a work item',
    read: 'See who has a work item',
    download: 'Download OpenAPI document',
    notDownloaded: 'Couldn’t download the document',
  },

  rules: {
    title: 'Automation rules',
    intro: 'To start, cancel, or read an approval in a rule, add an action and search for “Baton”. It needs no token.',
  },
};
