import type { Store, StoreRef } from '../base/ports';
import type { DefinitionId } from '../base/shared/brand';
import type { ApprovalFact } from '../site/subjects/core/approval-fact';
import type { NamedSpaces } from '../site/subjects/core/spaces';

/** The parts of an approval definition that are exposed to other modules. */
export type ListedDefinition = {
  readonly id: DefinitionId;
  readonly name: string;
  readonly isArchived: boolean;
  /** The Jira spaces it applies to. Omitted if it applies to all spaces, and empty if it is only for pages. */
  readonly spaces?: NamedSpaces;
};

/** Lets a module test approvals without importing the approvals engine. */
export type ApprovalFacts = {
  /** Returns one fact for each definition. Reads the work item only if one of the approvals has been approved. */
  on(workItemId: string, definitions: readonly DefinitionId[]): Promise<readonly ApprovalFact[]>;
  /** Includes archived definitions, and leaves out IDs that don't exist. */
  find(ids: readonly DefinitionId[]): Promise<readonly ListedDefinition[]>;
  /** The active definitions. A definition that was just saved may be missing. */
  list(): Promise<readonly ListedDefinition[]>;
};

export type ApprovalChange = {
  readonly workItemId: string;
  /** The ID of the work item's space, if the approval has it. */
  readonly space?: string;
  readonly definition: DefinitionId;
  /** The approval has got its final outcome, or has stopped holding. Other changes seldom alter whether it counts. */
  readonly isDecisive: boolean;
};

/**
 * Notified when an approval's state may have changed. Its events stay in the outbox until `handle` returns, so a
 * change can arrive twice, but is never lost. `refs` are added to a read that the relay makes anyway, and are available
 * through `store`.
 */
export type ApprovalListener = {
  readonly refs: readonly StoreRef[];
  handle(change: ApprovalChange, store: Pick<Store, 'getMany'>): Promise<void>;
};
