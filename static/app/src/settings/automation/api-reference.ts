type Request = Readonly<Record<string, unknown>>;

/** One command for a POSIX shell. The token comes from the environment, so that it stays out of the shell's history. */
export const toCurl = (url: string, request: Request): string =>
  [
    `curl ${quote(url)}`,
    `-H "Authorization: Bearer $BATON_TOKEN"`,
    `-H 'Content-Type: application/json'`,
    `-d ${quote(JSON.stringify(request))}`,
  ].join(' \\\n  ');

const quote = (text: string) => `'${text.replaceAll("'", `'\\''`)}'`;

const WORK_ITEM = { kind: 'work-item', key: 'SHOP-1' };

export const EXAMPLES: readonly { title: string; request: Request }[] = [
  {
    title: 'Start an approval',
    request: { action: 'start', definition: 'Release approval', subject: WORK_ITEM, requestId: 'deploy-4711' },
  },
  { title: 'Read the approvals of a work item', request: { action: 'read', subject: WORK_ITEM } },
  { title: 'Cancel an approval', request: { action: 'cancel', approval: 'apr-…' } },
];

export type Terms = readonly (readonly [term: string, meaning: string])[];

/** A summary of docs/automation.md, which does not come with the app. */
export const FIELDS: Terms = [
  ['action', 'start, read or cancel'],
  ['definition', 'To start: the name or the id of an approval definition.'],
  ['subject', 'To start or read: a work item by its key, or a page by its id, such as {"kind":"page","id":"98765"}.'],
  ['requester', 'To start: the account id in whose name it is asked. Without it, whoever made the token.'],
  [
    'requestId',
    'To start: your own name for this start. Send the same again when an answer was lost, and nothing is started twice.',
  ],
  ['approval', 'To read or cancel one: the id that starting it answered.'],
];

export const ERRORS: Terms = [
  ['no-json', 'Send a JSON object.'],
  ['invalid', 'Correct the field that is named.'],
  ['ambiguous', 'Several definitions have this name. Use the id.'],
  ['out-of-scope', 'The definition is not offered in this project or space. Use another one.'],
  ['requester-unknown', 'Name an account that exists and is active.'],
  ['unauthorized', 'The token is missing, or was replaced or revoked. Use the present one.'],
  ['no-definition', 'There is no such definition. Look up its name under Definitions.'],
  ['no-subject', 'There is no such work item or page, or Baton may not read it.'],
  ['no-approval', 'There is no such approval.'],
  ['method', 'Send a POST.'],
  ['no-step-applies', 'None of its steps applies to this work item or page, so nothing was started.'],
  ['approval-closed', 'It is over, so nothing was cancelled.'],
  ['too-large', 'Send at most 64 KiB.'],
  ['failed', 'Something went wrong. Send the same request again.'],
];
