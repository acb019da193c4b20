import { isSameName } from '../../../base/shared/names';
import type { Effect, SubjectContent } from './model';
import { withoutTokenGuards } from './person-token';

type SetFieldEffect = Extract<Effect, { type: 'set-field' }>;

/** Whether a work item's field has the value that this action writes, in whatever form Jira returns it. */
export function hasValue({ sources = {}, parts }: SubjectContent, effect: SetFieldEffect): boolean {
  const [first, ...others] = [sources[effect.field] ?? parts[effect.field] ?? []].flat();
  const value = effect.value.trim();
  if (first === undefined || others.length > 0) return first === undefined && value === '';
  if (typeof first === 'number') return value !== '' && first === Number(value);
  if (typeof first === 'string') return first === value || isSameTime(first, value);
  return isDocument(first) ? collapse(parts[effect.field] ?? '') === collapse(value) : isChoice(first, effect);
}

export const isDocument = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && 'type' in value && value.type === 'doc';

const collapse = (text: string): string => withoutTokenGuards(text.replace(/\s+/g, ' ')).trim();

/** Jira returns a time in the reader's zone. */
const isSameTime = (one: string, other: string): boolean =>
  /^\d{4}-\d\d-\d\dT/.test(one) && Date.parse(one) === Date.parse(other);

function isChoice(choice: object, { value, ids = [] }: SetFieldEffect): boolean {
  const isNamed = ([member, text]: [string, unknown]) =>
    typeof text === 'string' &&
    (member === 'id' ? ids.includes(text) : NAMING_MEMBERS.includes(member) && isSameName(text, value));
  return !('child' in choice) && Object.entries(choice).some(isNamed);
}

const NAMING_MEMBERS = ['value', 'name', 'accountId', 'groupId'];
