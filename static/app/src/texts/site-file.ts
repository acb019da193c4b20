import type { MissingReference } from '../../../../src/app/contract';
import { shortListParts } from '../../../../src/base/shared/format';
import { plural } from './plural';

export const siteFileTexts = {
  intro:
    'One file holds your approval definitions, templates, pools, on-call schedules, routing rules, switches, webhooks and settings. Another site can start from it.',
  leftOut:
    'Not in the file: secrets, the paths of webhook URLs, Slack workspaces, the email service, API tokens, linked accounts, contacts and history.',
  title: 'Export or import the setup',
  export: 'Export setup',
  notExported: 'Couldn’t export the setup',
  choose: 'Import a file',
  tooLarge: 'The file is larger than 4 MB. Split it, and import each part.',
  checking: (done: number, all: number) => `Checked ${done} of ${all}…`,
  importing: (done: number, all: number) => `Imported ${done} of ${all}…`,
  preview: 'This is a preview. Nothing changes until you import.',
  turnsOn: (all: readonly string[]) => `This import turns on ${shortListParts(all).join('')}`,
  turnsOnHint: 'That takes effect at once. To prevent it, clear the items marked “Turns on”.',
  turnsOnMark: 'Turns on',
  nothing: 'There’s nothing to import.',
  imported: (count: number) => plural(count, 'Imported # item.', 'Imported # items.'),
  blocked: (count: number) => plural(count, '# item can’t be imported yet.', '# items can’t be imported yet.'),
  stopped: 'Couldn’t finish. What was imported stays, and it’s safe to try again.',
  import: (count: number) => plural(count, 'Import # item', 'Import # items'),
  checkAgain: 'Check again',
  replace: (name: string) => `Instead of ${name}`,
  columns: { item: 'Item', kind: 'Type', outcome: 'Result', notes: 'Notes' },
  kinds: new Map([
    ['definition', 'Approval definition'],
    ['pool', 'Pool'],
    ['schedule', 'On-call rotation'],
    ['shifts', 'Imported shifts'],
    ['overrides', 'On-call overrides'],
    ['channel', 'Channel switch'],
    ['webhook', 'Webhook'],
    ['routing', 'Routing rules'],
    ['templates', 'Templates'],
  ]),
  choice: (name: string, kind: string) => `${name} (${kind})`,
  setting: 'Setting',
  outcomes: {
    new: 'New',
    changed: 'Replaces yours',
    same: 'Already here',
    blocked: 'Can’t import',
    imported: 'Imported',
  },
  missing: {
    person: (name) => `${name} has no active account here. Invite them, or choose someone else below.`,
    group: (name) => `This site needs a group named “${name}”.`,
    role: (name) => `This site needs a role named “${name}”.`,
    field: (name) => `This site needs a field named “${name}”. If it has one, add that to a screen.`,
    space: (name) => `This site needs a space ${name} that Baton can open.`,
    status: (name) => `The space needs a status named “${name}”.`,
    pool: (name) => `Import or create the pool ${name} first.`,
    definition: (name) => `Import or create the approval definition “${name}” first.`,
  } satisfies Record<MissingReference['kind'], (name: string) => string>,
};
