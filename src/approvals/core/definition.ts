import type { AccountId, DefinitionId, Instant } from '../../base/shared/brand';
import type { OwningSpace, StepDefinition, Terms } from '../schema/definition-contract';
import type { DefinitionDraft } from '../schema/definition-draft';

export type {
  ApproverSource,
  ApproverTable,
  PlainStepDefinition,
  QuorumRule,
  StepDefinition,
  Terms,
} from '../schema/definition-contract';
export type { DefinitionDraft } from '../schema/definition-draft';
export type { Scope } from '../schema/scope-schema';

export type Quorum = StepDefinition['quorum'];
export type Vote = NonNullable<StepDefinition['vote']>;
export type StepExclusion = StepDefinition['exclude'][number];
export type Deadline = NonNullable<StepDefinition['deadline']>;
export type ChangePolicy = Terms['changes'];

export type Definition = Omit<DefinitionDraft, 'id'> & {
  readonly id: DefinitionId;
  readonly version: number;
  /** The person who last saved the definition. They are notified when an approval cannot continue. */
  readonly owner: AccountId;
  /** Omitted for a site definition. A definition never moves to another space. */
  readonly space?: OwningSpace;
  /** When this scope and start condition took effect. Earlier changes to a subject don't start an approval. */
  readonly startsSince?: Instant;
  /** Earlier scopes and start conditions, newest first, so that an edit doesn't drop a start whose event is late or lost. */
  readonly formerStarts?: readonly FormerStart[];
};

type FormerStart = Pick<DefinitionDraft, 'scope' | 'startWhen'> & { readonly startsSince?: Instant };

/** Keeps an approval's record well under 240 KiB, the most that Forge stores in one value. */
export const MAX_PEOPLE = 100;
/** The most options that a vote can have. */
export const MAX_OPTIONS = 20;

/** Rules and scripts refer to a definition by ID or by name. Text in this format is tried as an ID first. */
export const looksLikeId = (text: string): boolean => /^def-[A-Za-z0-9-]{1,76}$/.test(text);
