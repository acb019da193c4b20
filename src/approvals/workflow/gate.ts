import * as z from 'zod/mini';
import { type DefinitionId, type Instant, toDefinitionId } from '../../base/shared/brand';
import { parseJson } from '../../base/shared/http-answer';
import { isNeeded } from '../../site/subjects/core/doubts';
import type { SubjectKey, SubjectState } from '../../site/subjects/core/model';
import type { MarkMissing } from '../../site/subjects/fields/missing-fields';
import { isDeleted } from '../core/approval';
import { anyStepCondition } from '../core/content/trigger';
import type { Definition } from '../core/definition';
import { isDirect } from '../core/direct';
import type { Approval } from '../core/model';
import { decidingApprovalIn, type VerdictState } from '../core/verdict/verdict';
import type { RefreshApprovals } from '../events/current-approvals';
import { missingText } from '../notify/words/conditions';
import { HOW_TO_NEED_NO_APPROVAL } from '../notify/words/refusals';
import type { StoredApproval } from '../store/store';

/** The workflow rule's settings. Jira stores them, and they may contain arbitrary data. */
const configuration = z.object({ definitionId: z.pipe(z.string().check(z.minLength(1)), z.transform(toDefinitionId)) });

/** Jira passes the settings of some rules as text. */
const parseSettings = (configured: unknown) =>
  configuration.safeParse(typeof configured === 'string' ? parseJson(configured) : configured);

type GateAnswer = { readonly result: true } | { readonly result: false; readonly errorMessage: string };

type Edits = Readonly<Record<string, unknown>>;

type Deps = {
  refreshApprovals: RefreshApprovals;
  now: () => Instant;
  /**
   * Reads the work item as the app and applies the edits from the transition screen. Undefined if Jira doesn't return
   * the work item.
   */
  readWorkItem: (key: string, edits: Edits) => Promise<SubjectState | undefined>;
  loadApprovals: (subject: SubjectKey) => Promise<readonly StoredApproval[]>;
  /** Undefined if the definition is archived or unknown. */
  loadDefinition: (definition: DefinitionId) => Promise<Definition | undefined>;
  markMissing: MarkMissing;
};

/**
 * Allows a transition only while the verdict of the chosen definition holds for the work item's current
 * content. Reads Baton's records rather than the work item's properties, which anyone who can edit it can write.
 */
export function createGate({ now, readWorkItem, loadApprovals, refreshApprovals, loadDefinition, markMissing }: Deps) {
  return async function gate(issueKey: string, configured: unknown, edits: Edits = {}): Promise<GateAnswer> {
    const chosen = parseSettings(configured);
    if (!chosen.success)
      return refuse(
        'This transition waits for an approval, but no approval definition is chosen in its rule. Tell a Jira admin.',
      );

    const { definitionId } = chosen.data;
    if (isDirect({ id: definitionId }))
      return refuse(
        'A direct request can’t open this transition. Ask a Jira admin to choose a definition in its rule.',
      );
    const read = await readWorkItem(issueKey, edits);
    if (read === undefined)
      return refuse('Baton cannot read this work item, so it cannot tell whether it is approved.');

    const deciding = decidingApprovalIn(
      await refreshApprovals(read, await loadApprovals(read.subject), definitionId),
      now(),
    );
    const state = deciding?.state ?? 'not-started';
    if (state === 'approved') return { result: true };
    const withoutStep = WITH_PEOPLE.includes(state) ? undefined : await explainMissingStep(definitionId, read);
    return withoutStep ?? explain(state, deciding?.approval, definitionId);
  };

  /** Undefined unless a request would be refused, because no step applies. */
  async function explainMissingStep(id: DefinitionId, read: SubjectState): Promise<GateAnswer | undefined> {
    const definition = await loadDefinition(id);
    if (definition === undefined || anyStepCondition(definition) === undefined) return undefined;
    const { facts, content } = await markMissing(read, definition);
    if (definition.steps.some(({ when }) => when === undefined || isNeeded(when, facts, content.names)))
      return undefined;
    return refuse(
      `The approval “${definition.name}” can’t be requested, because no step applies to this work item. ${HOW_TO_NEED_NO_APPROVAL}`,
    );
  }

  async function explain(state: RefusedState, deciding: Approval | undefined, id: DefinitionId): Promise<GateAnswer> {
    const approval = deciding && !isDeleted(deciding) ? deciding : undefined;
    const name = approval?.definition.name ?? (await loadDefinition(id))?.name;
    if (name === undefined)
      return refuse(
        'This transition waits for an approval whose definition is archived or doesn’t exist. Ask a Jira admin to choose a definition in its rule.',
      );
    return refuse(
      `The approval “${name}” ${state === 'outdated' ? outdatedReason(approval) : REASONS[state]}. ${HINT}`,
    );
  }
}

type RefusedState = Exclude<VerdictState, 'approved'>;

/** In these states, people are deciding or have said no, which matters more than whether a new request could start. */
const WITH_PEOPLE: readonly VerdictState[] = ['pending', 'provisional', 'rejected'];

const HINT = 'Open the Approvals panel of this work item to continue.';

const refuse = (errorMessage: string): GateAnswer => ({ result: false, errorMessage });

const REASONS: Record<Exclude<RefusedState, 'outdated'>, string> = {
  'not-started': 'was not started',
  pending: 'is still pending',
  provisional: 'can still be undone for a few minutes',
  rejected: 'was rejected',
  expired: 'expired before everyone had decided',
  cancelled: 'was cancelled',
  lapsed: 'is no longer valid',
};

const outdatedReason = (approval: Approval | undefined): string =>
  `is outdated: ${(approval && missingText(approval)) ?? 'the work item changed'}`;
