import { DEFAULT_DEADLINE, DEFAULT_STEP, DEFAULT_TERMS } from '../../base/shared/steps/defaults';
import type { Deadline, DefinitionDraft, StepDefinition, Terms } from '../core/definition';

/** What an example in the gallery is, and the parts that it is built from. */

/** A value to fill in before the definition can be saved; `field` is its path. */
export type Blank = {
  readonly field: string;
  /** The other paths that take the same answer. */
  readonly copies?: readonly string[];
  /** A `threshold` isn't empty: the example proposes one, which the admin should check. */
  readonly needs:
    | ('people' | 'person' | 'groups' | 'emails' | 'domains' | 'projects' | 'spaces')
    | ('number-field' | 'list-field' | 'rows' | 'threshold');
  readonly question: string;
};

export type GalleryEntry = {
  readonly key: string;
  /** The fold that lists the entry, unless it is one of the first, which are cards. */
  readonly group: 'pages' | 'service' | 'sign-offs';
  readonly title: string;
  /** A description of when to use this entry. */
  readonly about: string;
  readonly blanks: readonly Blank[];
  readonly draft: DefinitionDraft;
};

export const HOUR = 60;
export const DAY = 24 * HOUR;

export const step = (
  name: string,
  asks: StepDefinition['asks'],
  more: Partial<StepDefinition> = {},
): StepDefinition => ({
  ...DEFAULT_STEP,
  name,
  asks,
  quorum: { type: 'any' },
  ...more,
});

export const workingDays = (days: number, more: Partial<Deadline> = {}): Deadline => ({
  ...DEFAULT_DEADLINE,
  dueInMinutes: days * DAY,
  ...more,
});

export const terms = (more: Partial<Terms> = {}): Terms => ({ ...DEFAULT_TERMS, ...more });

export const people = (index: number, question: string): Blank => ({
  field: `steps[${index}].asks.people`,
  needs: 'people',
  question,
});
export const group = (index: number, question: string): Blank => ({
  field: `steps[${index}].asks.groups`,
  needs: 'groups',
  question,
});
