import type { Effect, SubjectState } from '../model';
import { hasValue } from '../values/has-value';
import type { Obstacle } from './obstacles';
import type { ActionOutcome } from './transition-names';
import { isTarget } from './transitions';

/** Everything that Baton changes on a work item or page, as far as a site's configuration can stand in its way. */
export type Write =
  | Exclude<Effect, { type: 'comment' }>
  | { readonly type: 'comment' }
  | { readonly type: 'remove-label'; readonly label: string }
  | { readonly type: 'property' }
  | { readonly type: 'assign' };

/** What Baton found out about one write. It says only what was checked, so a write without an obstacle can still fail. */
export type Diagnosis = {
  readonly obstacle?: Obstacle;
  /** The subject already shows the change. */
  readonly isApplied?: boolean;
  /** The name of the work item's status at the time. */
  readonly status?: string;
  /** An earlier action would have moved the work item, so nothing that depends on its status was checked. */
  readonly isStatusUnknown?: boolean;
  /** Names what the obstacle is about, such as transitions. Only for people who can open the subject. */
  readonly details?: string;
  /** The name of the transition that Baton would take. */
  readonly transition?: string;
};

export type DiagnosisOptions = {
  /** The product has just refused this write. */
  readonly wasRefused?: boolean;
  /** Actions that would run first, but haven't. After a move, nothing that depends on the status is reported. */
  readonly after?: readonly Effect[];
  /** The outcome that an action follows. */
  readonly outcome?: ActionOutcome;
};

export type Diagnose = (write: Write, options?: DiagnosisOptions) => Promise<Diagnosis>;

/** Whether the subject shows the change, whoever made it. A comment is never there unless Baton has added it. */
export function isApplied(write: Write, { subject, facts, content }: SubjectState): boolean {
  // Confluence stores labels in lowercase.
  const hasLabel = (label: string): boolean =>
    facts.label?.includes(subject.kind === 'page' ? label.toLowerCase() : label) === true;
  switch (write.type) {
    case 'transition':
      return isTarget(write, { id: facts['id:status']?.[0], name: facts.status?.[0] });
    case 'set-field':
      return subject.kind === 'work-item' && hasValue(content, write);
    case 'add-label':
      return hasLabel(write.label);
    case 'remove-label':
      return !hasLabel(write.label);
    case 'comment':
    case 'property':
    case 'assign':
      return false;
  }
}
