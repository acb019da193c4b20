import { fieldOf } from '../../site/subjects/core/fact-fields';
import type { StepDefinition } from '../core/definition';
import { asksText } from './words';

const SYSTEM_FIELD_NAMES: Readonly<Record<string, string>> = {
  issuetype: 'work type',
  priority: 'priority',
  components: 'component',
  security: 'security level',
};

/** Whom a definition's step asks, in one line. It names no row of a table, and no custom field, whose name only Jira has. */
export function definedAsksText(asks: StepDefinition['asks']): string {
  if (asks.type !== 'table') return asksText(asks);
  const field = fieldOf(asks.fact);
  if (field === undefined) return 'the approver for its space';
  const name = SYSTEM_FIELD_NAMES[field];
  return name === undefined ? 'the approver that a table names' : `the approver for its ${name}`;
}
