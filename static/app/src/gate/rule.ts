import { parseJson } from '../../../../src/base/shared/http-answer';
import { gateTexts } from '../texts/gate';

/** Returns the ID of the selected definition, if any. Jira returns the configuration as the string that was saved. */
export function parseRule(saved: unknown): string | undefined {
  const rule = typeof saved === 'string' ? parseJson(saved) : saved;
  if (typeof rule !== 'object' || rule === null || !('definitionId' in rule)) return undefined;
  return typeof rule.definitionId === 'string' && rule.definitionId !== '' ? rule.definitionId : undefined;
}

/** The workflow editor shows `description` in its list of rules. */
export const serializeRule = ({ id, name }: { id: string; name: string }): string =>
  JSON.stringify({ definitionId: id, description: gateTexts.inRuleList(name) });
