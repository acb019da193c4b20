import { isCustomField } from '../../site/subjects/core/changelog';
import { fieldOf } from '../../site/subjects/core/fact-fields';
import type { StepDefinition } from '../core/definition';
import { asksText } from './words';

/** The names of Jira's fields, by ID. */
export type FieldNames = Readonly<Record<string, string>>;

const SYSTEM_FIELD_NAMES: FieldNames = {
  issuetype: 'work type',
  priority: 'priority',
  components: 'component',
  security: 'security level',
};

/** Whom a definition's step asks, in one line. For a table, it names the field, and no row. */
export function definedAsksText(asks: StepDefinition['asks'], names: FieldNames = {}): string {
  if (asks.type !== 'table') return asksText(asks);
  const field = fieldOf(asks.fact);
  if (field === undefined) return 'the approver for its space';
  const name = isCustomField(field) ? names[field] : SYSTEM_FIELD_NAMES[field];
  return name === undefined ? 'the approver that a table names' : `the approver for its ${name}`;
}
