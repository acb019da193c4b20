/** The definitions that are explored. */
import { type Department, type EditKind, type INVOLVED, type Person, type Space, THRESHOLDS } from './company';
import type { Action } from './story';

export type Rule =
  | 'all'
  | 'any'
  | 'all-responded'
  | { readonly pass: number }
  | { readonly percent: number }
  | { readonly named: readonly Person[] }
  | { readonly anyOf: readonly Rule[] };

/** A vote has two options that approve, and then one that rejects. */
export type Vote = { readonly tie: 'first' | 'reject' | 'moderator' | 'deadlock'; readonly moderator?: Person };

/** All times are in minutes. */
export type StepSetup = {
  /** A step that asks the text field also asks outsiders. */
  readonly asks: readonly Person[] | 'role' | 'field';
  /** A table by the field Department. `asks` is then its last row, Anything else. */
  readonly rows?: readonly { readonly values: readonly Department[]; readonly asks: readonly Person[] }[];
  /** If no one is left, ask these people. */
  readonly instead?: readonly Person[];
  /** Where Baton finds these people, unless the definition lists them or names a role. */
  readonly from?: 'group' | 'manager' | 'page-owner' | 'reporter' | 'space-permission';
  readonly quorum: Rule;
  readonly fail?: number;
  readonly vote?: Vote;
  /** Without it, the step excludes the requester. */
  readonly excludes?: readonly ('requester' | 'reporter' | 'earlier-deciders' | keyof typeof INVOLVED)[];
  readonly forbids?: readonly ('request-changes' | 'abstain')[];
  readonly together?: boolean;
  /** The step's condition, which tests the title or the field Amount. */
  readonly when?: 'small' | 'large' | keyof typeof THRESHOLDS;
  readonly deadline?: {
    readonly after: number;
    readonly does: 'approve' | 'reject' | 'expire' | 'wait';
    /** Work is Monday to Friday, from 9:00 to 17:00. Without this, every minute counts. */
    readonly counts?: 'working-hours' | 'working-days';
  };
  readonly escalateAfter?: number;
};

/** Actions that are played only where a definition asks for them, because each multiplies the states. */
export type Extra = 'abstain' | 'delegate' | 'late-click' | 'pause' | 'give-anyone' | 'outsiders';

export type Setup = {
  readonly steps: readonly StepSetup[];
  /** Approve without asking if the amount is below a large one, or if it is not at least that. */
  readonly approveWhen?: 'below' | 'not-at-least';
  readonly onChange: 'ignore' | 'tell' | 'mark' | 'ask-again';
  /** The kinds of edit that the definition takes for no change. */
  readonly ignores?: readonly EditKind[];
  readonly renewsAfterEdit?: boolean;
  readonly undo?: number;
  readonly validDays?: number;
  readonly renewDaysBefore?: number;
  /** Without it, the definition applies everywhere. */
  readonly scope?: Space;
  /** The definition belongs to the space of its scope, and a Jira admin has allowed spaces to ask email addresses. */
  readonly belongsToSpace?: true;
  readonly isDirect?: true;
  /** The definition starts by itself on a subject with a label. */
  readonly isAutomatic?: true;
  /** The definition is for the portal, so it is for the reporter, and its owner acts for a requester without access. */
  readonly isPortal?: true;
  /** A rejection adds a label too. */
  readonly labelsRejection?: true;
  /** The definition of a second series on the subject. */
  readonly beside?: Setup;

  readonly beginsIn?: Space;
  readonly isPage?: boolean;
  /** Without it, Rita requests. */
  readonly requester?: Person;
  /** The reporter at first, and after a change. Without it, the requester has reported the subject. */
  readonly reporters?: readonly [Person, Person];
  /** Who created the page. */
  readonly creator?: Person;
  /** The requester starts the approvals in a run over the existing pages of their space. */
  readonly isRun?: true;
  readonly extras?: readonly Extra[];
  /** A narrow search plays only these actions. */
  readonly plays?: readonly Action['do'][];
  /** Without it, only the title is edited. */
  readonly edits?: readonly EditKind[];
  /** The edits of a subject with several editors. They and a page's owner also try to request approval again. */
  readonly versions?: readonly Omit<Extract<Action, { do: 'edit' }>, 'do'>[];
  /** What people put into the field Department, beginning with what it has at first. */
  readonly departments?: readonly (readonly Department[])[];
  /** The actions with which every story begins. They don't count toward its depth. */
  readonly opening?: readonly Action[];
  /** The colleagues who try to ask questions. The first also tries to answer them. */
  readonly askers?: readonly Person[];
  /** Who tries to give a seat to whom, instead of the usual attempts. */
  readonly gifts?: readonly (readonly [by: Person, to: Person])[];
};

/** Undefined unless the step tests the amount. */
export const thresholdOf = ({ when }: StepSetup): number | undefined =>
  when === 'large-amount' || when === 'huge-amount' ? THRESHOLDS[when] : undefined;

export const followsEditors = ({ isPage, versions, renewsAfterEdit }: Setup): boolean =>
  versions !== undefined || (isPage === true && renewsAfterEdit === true);

export const ben: StepSetup = { asks: ['ben'], quorum: 'all' };
export const cleo: StepSetup = { asks: ['cleo'], quorum: 'all' };
export const both: StepSetup = { asks: ['ben', 'cleo'], quorum: 'all' };
export const silent: StepSetup = { ...ben, deadline: { after: 240, does: 'approve' } };
const inSamsSpace = { beginsIn: 'OTHER', extras: ['give-anyone'] } as const;

/** These definitions are played with all ordinary actions. */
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
  validity: { steps: [ben], onChange: 'mark', validDays: 2, renewDaysBefore: 1 },
  'no-renewal': { steps: [ben], onChange: 'ignore', validDays: 2 },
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
  address: { steps: [{ ...ben, asks: ['eve'], excludes: [] }], onChange: 'tell', ...inSamsSpace },
  'own-space': {
    steps: [{ ...ben, excludes: [] }],
    onChange: 'ignore',
    scope: 'OTHER',
    belongsToSpace: true,
    ...inSamsSpace,
  },
  outsiders: {
    steps: [{ asks: 'field', quorum: 'any' }],
    onChange: 'ask-again',
    undo: 10,
    scope: 'HOME',
    extras: ['outsiders'],
  },
} as const satisfies Record<string, Setup>;
