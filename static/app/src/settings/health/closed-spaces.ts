import type { CallValue } from '../../api';
import { to } from '../../frame/destinations';
import { healthTexts } from '../../texts/health';
import type { AttentionItem } from './attention-item';

const texts = healthTexts.closedSpaces;

export type ClosedSpaces = CallValue<'definitions/closed-spaces'>[number];

/** The spaces whose approvers get direct messages instead of a post in the default channel. */
export function closedSpacesItem(closed: ClosedSpaces): AttentionItem {
  const { teamId, workspace, channel, cause, spaces, personalSpaces, definitions } = closed;
  const [only, ...others] = definitions;
  const names = definitions.map(({ name }) => name);
  return {
    tone: 'warning',
    id: `closed spaces ${teamId} ${cause}`,
    title: texts.title(channel, spaces.length + personalSpaces),
    context: workspace,
    text: texts.causes[cause](texts.spaces(spaces, personalSpaces)),
    remedy: texts.remedy(channel, names),
    link:
      only !== undefined && others.length === 0
        ? { route: to.definition(only.id).route, label: texts.openOne }
        : { route: 'approvals', label: texts.openAll },
  };
}
