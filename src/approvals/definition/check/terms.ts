import {
  checkCount,
  checkEach,
  checkInteger,
  checkText,
  checkUnique,
  type DefinitionFaults,
  faultIf,
} from '../../../base/shared/faults';
import { isShowable, MAX_DETAILS } from '../../../base/shared/fields';
import { checkAccount, checkFieldId, checkLabel } from '../../../base/shared/shapes';
import { checkCalendar } from '../../../base/time/check-calendar';
import { checkCondition } from '../../../site/subjects/conditions/check-condition';
import type { Condition } from '../../../site/subjects/core/condition';
import type { Effect } from '../../../site/subjects/core/model';
import type { Terms } from '../../core/definition';
import type { DirectSettings } from '../../core/direct';
import { checkDelivery } from './step';

export const MAX_PARTS = 50;
const MAX_UNDO_MINUTES = 60;
const MAX_VALID_DAYS = 3_650;
const MAX_TOLD_PEOPLE = 20;

export const checkTerms = (field: string, terms: Terms, isTimeZone: (name: string) => boolean): DefinitionFaults => [
  ...(terms.approveWhen === undefined ? [] : checkApproveWhen(`${field}.approveWhen`, terms.approveWhen)),
  ...(terms.calendar === undefined ? [] : checkCalendar(`${field}.calendar`, terms.calendar, isTimeZone)),
  ...checkWatched(`${field}.changes.parts`, terms.changes.parts),
  ...checkDetails(`${field}.details`, terms.details ?? []),
  ...checkInteger(`${field}.undoMinutes`, terms.undoMinutes, 0, MAX_UNDO_MINUTES),
  ...(terms.validity === undefined ? [] : checkValidity(`${field}.validity`, terms.validity)),
  ...checkEffects(`${field}.onApproved`, terms.onApproved),
  ...checkEffects(`${field}.onRejected`, terms.onRejected),
  ...(terms.delivery === undefined ? [] : checkDelivery(`${field}.delivery`, terms.delivery)),
  ...(terms.tell === undefined ? [] : checkTell(`${field}.tell`, terms.tell)),
];

function checkApproveWhen(field: string, condition: Condition): DefinitionFaults {
  const faults = checkCondition(field, condition);
  if (faults.length > 0) return faults;
  return faultIf(
    hasEmptyGroup(condition),
    field,
    'must have a condition in each group, or it could approve everything',
  );
}

/** An empty `all` is true. */
function hasEmptyGroup(condition: Condition): boolean {
  if (!('of' in condition)) return false;
  const parts = [condition.of].flat();
  return parts.length === 0 || parts.some(hasEmptyGroup);
}

/** Naming no one is valid, and leaves the option off. */
const checkTell = (field: string, { people = [], channel }: NonNullable<Terms['tell']>): DefinitionFaults => [
  ...checkCount(`${field}.people`, people, { max: MAX_TOLD_PEOPLE, one: 'person', many: 'people' }),
  ...checkEach(`${field}.people`, people, checkAccount),
  ...checkUnique(`${field}.people`, people),
  ...checkDelivery(field, { mode: 'channel', channel }),
];

export const checkDirectSettings = ({ details = [], watched = [] }: Partial<DirectSettings>): DefinitionFaults => [
  ...checkDetails('details', details),
  ...checkWatched('watched', watched),
];

const checkWatched = (field: string, parts: readonly string[]): DefinitionFaults => [
  ...checkCount(field, parts, { max: MAX_PARTS, one: 'part', many: 'parts' }),
  ...checkEach(field, parts, checkFieldId),
  ...checkUnique(field, parts),
];

const checkDetails = (field: string, details: readonly string[]): DefinitionFaults => [
  ...checkCount(field, details, { max: MAX_DETAILS, one: 'field', many: 'fields' }),
  ...checkEach(field, details, (path, id) => [
    ...checkFieldId(path, id),
    ...faultIf(!isShowable(id), path, 'must not be a field that changes by itself or lists other items'),
  ]),
  ...checkUnique(field, details),
];

function checkValidity(field: string, { days, renewDaysBefore = 0 }: NonNullable<Terms['validity']>): DefinitionFaults {
  const faults = [
    ...checkInteger(`${field}.days`, days, 1, MAX_VALID_DAYS),
    ...checkInteger(`${field}.renewDaysBefore`, renewDaysBefore, 0, MAX_VALID_DAYS),
  ];
  if (faults.length > 0) return faults;
  return faultIf(renewDaysBefore >= days, `${field}.renewDaysBefore`, 'must be less than the days that it is valid');
}

const MAX_EFFECTS = 10;
const MAX_NAME_CHARS = 255;
const MAX_VALUE_CHARS = 1_000;
const MAX_TEXT_CHARS = 2_000;

const checkEffects = (field: string, effects: readonly Effect[]): DefinitionFaults => [
  ...checkCount(field, effects, { max: MAX_EFFECTS, one: 'effect', many: 'effects' }),
  ...checkEach(field, effects, checkEffect),
];

function checkEffect(field: string, effect: Effect): DefinitionFaults {
  switch (effect.type) {
    case 'transition':
      return [
        ...checkText(`${field}.to`, effect.to, MAX_NAME_CHARS),
        ...(effect.via === undefined ? [] : checkText(`${field}.via`, effect.via, MAX_NAME_CHARS)),
      ];
    case 'set-field':
      return [
        ...checkFieldId(`${field}.field`, effect.field),
        ...checkText(`${field}.value`, effect.value, MAX_VALUE_CHARS),
      ];
    case 'add-label':
      return checkLabel(`${field}.label`, effect.label);
    case 'comment':
      return checkText(`${field}.text`, effect.text, MAX_TEXT_CHARS);
  }
}
