/** The people, spaces, and definitions that are explored. */

/**
 * Rita requests. Ben and Cleo approve. Tom is a colleague, Ben's delegate, and the target of escalations. Sam administers
 * the space OTHER, and Ada administers Jira. Eve is an email address. Oli has an account without access, and Pat is an
 * address without an account. Both are at a domain from which a step may ask outsiders.
 */
export const PEOPLE = ['rita', 'ben', 'cleo', 'tom', 'sam', 'ada', 'eve', 'oli', 'pat'] as const;
export type Person = (typeof PEOPLE)[number];
export type Space = 'HOME' | 'OTHER';

export const ROLE: Record<Space, readonly Person[]> = { HOME: ['ben', 'cleo'], OTHER: ['tom'] };
export const DAY = 1_440;

/** The subject has one of two contents, and an edit switches between them. */
export type Content = 'small' | 'large';

/** The address in the text field. The field is watched, so an edit of the content is an edit of the address. */
export const IN_FIELD: Record<Content, Person> = { small: 'oli', large: 'pat' };
export const otherContent = (content: Content): Content => (content === 'small' ? 'large' : 'small');
export const otherSpace = (space: Space): Space => (space === 'HOME' ? 'OTHER' : 'HOME');

/** All times are in minutes. */
export type StepSetup = {
  /** A step that asks the text field also asks outsiders. */
  readonly asks: readonly Person[] | 'role' | 'field';
  readonly quorum: 'all' | 'any';
  readonly together?: true;
  /** The step's condition. */
  readonly when?: Content;
  readonly deadline?: { readonly after: number; readonly does: 'approve' | 'reject' | 'expire' };
  readonly escalateAfter?: number;
};

/** Actions that are played only where a definition asks for them, because each multiplies the states. */
export type Extra = 'abstain' | 'delegate' | 'late-click' | 'pause' | 'give-anyone' | 'outsiders';

export type Setup = {
  readonly steps: readonly StepSetup[];
  readonly onChange: 'ignore' | 'tell' | 'mark' | 'ask-again';
  readonly undo?: number;
  readonly validDays?: number;
  readonly neverRenews?: true;
  /** Without it, the definition applies everywhere. */
  readonly scope?: Space;
  /** The definition belongs to the space of its scope, and a Jira admin has allowed spaces to ask email addresses. */
  readonly belongsToSpace?: true;
  readonly beginsIn?: Space;
  readonly mayAskRequester?: true;
  readonly isDirect?: true;
  readonly extras?: readonly Extra[];
};

const ben: StepSetup = { asks: ['ben'], quorum: 'all' };
const cleo: StepSetup = { asks: ['cleo'], quorum: 'all' };
const both: StepSetup = { asks: ['ben', 'cleo'], quorum: 'all' };
const silent: StepSetup = { ...ben, deadline: { after: 240, does: 'approve' } };
const inSamsSpace = { beginsIn: 'OTHER', mayAskRequester: true, extras: ['give-anyone'] } as const;

export const SETUPS = {
  plain: { steps: [ben], onChange: 'ignore', scope: 'HOME' },
  undo: { steps: [ben], onChange: 'mark', undo: 10, extras: ['pause'] },
  either: { steps: [{ ...both, quorum: 'any' }], onChange: 'ask-again' },
  'silence-tell': { steps: [silent], onChange: 'tell', extras: ['late-click'] },
  'silence-mark': { steps: [silent], onChange: 'mark', extras: ['pause'] },
  'two-steps': { steps: [silent, cleo], onChange: 'ask-again' },
  escalation: {
    steps: [{ ...both, deadline: { after: 240, does: 'expire' }, escalateAfter: 120 }],
    onChange: 'ask-again',
  },
  validity: { steps: [ben], onChange: 'mark', validDays: 2 },
  'no-renewal': { steps: [ben], onChange: 'ignore', validDays: 2, neverRenews: true },
  role: { steps: [{ asks: 'role', quorum: 'any' }], onChange: 'tell' },
  'whole-role': { steps: [{ asks: 'role', quorum: 'all' }], onChange: 'ignore', scope: 'HOME' },
  direct: { steps: [both], onChange: 'ask-again', undo: 5, isDirect: true, extras: ['abstain'] },
  delegate: { steps: [silent], onChange: 'ask-again', undo: 10, extras: ['delegate'] },
  conditional: {
    steps: [
      { ...cleo, when: 'large' },
      { ...ben, deadline: { after: 240, does: 'reject' } },
    ],
    onChange: 'ignore',
  },
  parallel: { steps: [ben, { ...cleo, together: true }], onChange: 'ask-again', undo: 10 },
  address: { steps: [{ ...ben, asks: ['eve'] }], onChange: 'tell', ...inSamsSpace },
  'own-space': { steps: [ben], onChange: 'ignore', scope: 'OTHER', belongsToSpace: true, ...inSamsSpace },
  outsiders: {
    steps: [{ asks: 'field', quorum: 'any' }],
    onChange: 'ask-again',
    undo: 10,
    scope: 'HOME',
    extras: ['outsiders'],
  },
} as const satisfies Record<string, Setup>;

export type SetupName = keyof typeof SETUPS;
