export type Example = {
  readonly name: 'start' | 'list' | 'overdue' | 'request' | 'read';
  readonly path: string;
  readonly write?: { readonly key: string; readonly body: object };
};

export const EXAMPLES: readonly Example[] = [
  {
    name: 'start',
    path: '/v1/approvals',
    write: {
      key: 'deploy-4711',
      body: { definition: 'Release approval', subject: { kind: 'work-item', key: 'SHOP-1' } },
    },
  },
  { name: 'list', path: '/v1/approvals?workItem=SHOP-1' },
  { name: 'overdue', path: '/v1/approvals?state=overdue&space=jira:SHOP' },
  { name: 'request', path: '/v1/assignments', write: { key: 'alert-4711', body: { workItem: 'HELP-1' } } },
  { name: 'read', path: '/v1/assignments/HELP-1' },
];

/**
 * Builds a curl command for a POSIX shell. The token comes from an environment variable, so that it stays out of the
 * shell's history.
 */
export const toCurl = (url: string, { path, write }: Omit<Example, 'name'>): string =>
  [
    `curl ${quote(url + path)}`,
    `-H "Authorization: Bearer $BATON_TOKEN"`,
    ...(write === undefined
      ? []
      : [
          `-H 'Content-Type: application/json' -H 'Idempotency-Key: ${write.key}'`,
          `-d ${quote(JSON.stringify(write.body))}`,
        ]),
  ].join(' \\\n  ');

const quote = (text: string): string => `'${text.replaceAll("'", `'\\''`)}'`;
