import type { AccountId } from '../../base/shared/brand';
import { kindOf, listedCountOf } from '../../base/shared/steps/source-kinds';
import type { DefinitionPlaceView, DefinitionRoleView } from '../../features/person/contract';
import type { Mention, PersonReferences } from '../../features/person/engine';
import type { Definition } from '../core/definition';
import type { Approval } from '../core/model';
import { hasOutsideSeat } from '../core/steps/outsiders';
import {
  isNeeded,
  isNeededByDefinition,
  openRolesIn,
  peopleInApproval,
  peopleInDefinition,
  rolesInDefinition,
  sourcesListing,
} from '../core/steps/person-references';
import { requesterTurnsOf } from '../core/turns/requester-turns';
import type { ApprovalServices } from '../services';

/** The definitions on a person's page, and the people that approvals and definitions depend on. */
export const createPersonPage = ({
  personReferences,
  definitions,
}: Pick<ApprovalServices, 'personReferences' | 'definitions'>): PersonReferences => ({
  findForPerson: async (person) => ({
    definitions: (await personReferences.findDefinitions(person)).map((definition) => toView(definition, person)),
  }),

  async listMentions() {
    const [open, active] = await Promise.all([personReferences.listOpen(), definitions.list()]);
    return {
      mentions: [...open.approvals.flatMap(approvalMentions), ...active.flatMap(definitionMentions)],
      isCut: open.cursor !== undefined,
    };
  },
});

/**
 * A mention says that something depends on a person. It `isEssential` if deactivating them would block it, and
 * `admitsCustomer` if they may take part as an outsider, without access to the subject.
 */
const approvalMentions = (approval: Approval): readonly Mention[] =>
  peopleInApproval(approval).flatMap((person) => {
    const openRoles = openRolesIn(approval, person);
    const isEssential = openRoles.some(({ step: index, role }) => {
      const step = approval.steps[index];
      if (role === 'requester') return requesterTurnsOf(approval).length > 0;
      return step?.status === 'open' && isNeeded(step, role, person);
    });
    return openRoles.length === 0
      ? []
      : [{ person, kind: 'approval', id: approval.id, isEssential, admitsCustomer: hasOutsideSeat(approval, person) }];
  });

/** A space's definition acts with its owner's access. */
const needsOwner = ({ space }: Definition): boolean => space !== undefined;

const definitionMentions = (definition: Definition): readonly Mention[] =>
  peopleInDefinition(definition).map((person) => ({
    person,
    kind: 'definition',
    id: definition.id,
    isEssential: person === definition.owner && needsOwner(definition),
    admitsCustomer: definition.steps.some(
      ({ asks, outsiders }) => outsiders && asks.type === 'user' && asks.people.includes(person),
    ),
  }));

function toView(definition: Definition, person: AccountId): DefinitionPlaceView {
  const roles = rolesInDefinition(definition, person).flatMap((heldRole): readonly DefinitionRoleView[] => {
    if (heldRole.role === 'owner') return [{ role: 'owner', isNeeded: needsOwner(definition) }];
    if (heldRole.role === 'told') return [{ role: 'told', isNeeded: false }];
    const step = definition.steps[heldRole.step];
    if (step === undefined) return [];
    const stepDetails = { stepName: step.name, isNeeded: isNeededByDefinition(step, heldRole.role, person) };
    if (heldRole.role !== 'approver') return [{ ...stepDetails, role: heldRole.role }];
    if (kindOf(step.asks).found === 'rows')
      return [{ ...stepDetails, role: 'row', rows: sourcesListing(step, person).length }];
    return [{ ...stepDetails, role: 'approver', approvers: listedCountOf(step.asks) ?? 0 }];
  });
  return { id: definition.id, name: definition.name, space: definition.space?.name, roles };
}
