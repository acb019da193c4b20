type Named = { readonly id: string; readonly name: string };

export const PERMISSION_LABELS = {
  'administer-space': 'Administer the space',
  'create-page': 'Create pages',
  'delete-page': 'Delete pages',
};

/** What the words need of each source. */
type WordedSource =
  | { readonly type: 'user'; readonly people: readonly string[] }
  | { readonly type: 'external'; readonly emails: readonly string[] }
  | { readonly type: 'group'; readonly groups: readonly Named[] }
  | { readonly type: 'role'; readonly role: Named }
  | { readonly type: 'field'; readonly field: Named }
  | { readonly type: 'manager'; readonly field: string }
  | { readonly type: 'space-permission'; readonly permission: keyof typeof PERMISSION_LABELS }
  | { readonly type: 'table'; readonly fact: string }
  | { readonly type: 'chosen' | 'page-owner' };

/** How a surface writes the names in a source. */
export type ApproverFormat<Part> = {
  people(ids: readonly string[]): readonly Part[];
  addresses(emails: readonly string[]): readonly Part[];
  /** Groups, a role, or a field. */
  names(items: readonly Named[]): readonly Part[];
  /** What a table goes by. Undefined if the surface can't name it. */
  fact(fact: string): readonly Part[] | undefined;
  /** Set to include what only an admin cares about. */
  readonly isDetailed?: boolean;
};

/** Says whom a source asks, for the editor, the comparison of versions, and approvals. The words follow "Ask". */
export function wordApprovers<Part>(asks: WordedSource, format: ApproverFormat<Part>): readonly (string | Part)[] {
  switch (asks.type) {
    case 'user':
      return format.people(asks.people);
    case 'external':
      return format.addresses(asks.emails);
    case 'group':
      return [asks.groups.length > 1 ? 'the groups ' : 'the group ', ...format.names(asks.groups)];
    case 'role':
      return ['the role ', ...format.names([asks.role])];
    case 'field':
      return ['the people in ', ...format.names([asks.field])];
    case 'manager':
      return ['the requester’s manager', format.isDetailed ? `, from the profile field “${asks.field}”` : ''];
    case 'space-permission':
      return [`everyone who can ${PERMISSION_LABELS[asks.permission].toLowerCase()}`];
    case 'chosen':
      return ['people the requester chooses'];
    case 'page-owner':
      return ['the page’s owner'];
    case 'table': {
      const fact = format.fact(asks.fact);
      return fact === undefined ? ['the approver that a table names'] : ['the approver for its ', ...fact];
    }
  }
}
