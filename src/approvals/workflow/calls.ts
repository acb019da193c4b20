import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { call } from '../../features/call';
import type { Definition } from '../core/definition';
import type { ApprovalServices } from '../services';
import type { GateChoice, GateChoices } from '../views/editor-contract';

const NOT_ADMIN = refused('Only a Jira admin or a space’s admin can set up this rule.');

/** The call for the workflow rule's form, which the admin of a team-managed space can open too. */
export function createGateCalls({ jira, definitions }: Pick<ApprovalServices, 'jira' | 'definitions'>) {
  /** The site's definitions, and those of the spaces that the caller administers. */
  async function filterForSpaceAdmin(all: readonly Definition[]): Promise<readonly Definition[]> {
    const spaces = [...new Set(all.flatMap(({ space }) => space?.id ?? []))];
    const administered = await jira.fetchAdministeredProjects(spaces);
    return all.filter(({ space }) => space === undefined || administered.includes(space.id));
  }

  return {
    'definitions/for-workflow': call({
      access: 'help',
      // `chosen` is the ID that the rule has now. That definition is returned even if it is no longer offered.
      input: z.object({ chosen: z.optional(z.string()) }),
      async run({ chosen }): Promise<Answer<GateChoices>> {
        const isAdmin = await jira.isAdmin();
        if (!isAdmin && !(await jira.isProjectAdmin())) return NOT_ADMIN;
        const active = await definitions.list();
        const inJira = active.filter(({ space }) => space?.product !== 'confluence');
        const offered = isAdmin ? inJira : await filterForSpaceAdmin(inJira);

        // Anyone can list the names. A description or a space's key can reveal a space that the caller can't open.
        function toChoice(definition: Definition): GateChoice {
          const { id, name, description, space } = definition;
          const showsDetails = isAdmin || (space !== undefined && offered.includes(definition));
          const choice = { id, name, archived: !active.includes(definition) };
          return showsDetails ? { ...choice, description, space } : { ...choice, description: '' };
        }

        const isChosen = ({ id }: Definition): boolean => id === chosen;
        let current = active.find(isChosen);
        if (chosen !== undefined) current ??= (await definitions.list('archived')).find(isChosen);
        return answered({ definitions: offered.map(toChoice), chosen: current && toChoice(current) });
      },
    }),
  };
}
