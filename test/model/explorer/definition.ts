/** The product's definition for what the model calls a setup. */
import type {
  ApproverSource,
  ChangePolicy,
  Definition,
  Quorum,
  QuorumRule,
  StepDefinition,
  Terms,
} from '../../../src/approvals/core/definition';
import { directDefinition } from '../../../src/approvals/core/direct';
import { toAccountId, toDefinitionId } from '../../../src/base/shared/brand';
import { officeHoursIn } from '../../../src/base/time/office-hours';
import * as build from '../../support/builders';
import { LARGE_AMOUNT, OWNER, type Person, type Space, THRESHOLDS } from '../company';
import type { Rule, Setup, StepSetup } from '../setups';

export const SPACE_IDS: Record<Space, string> = { HOME: '1', OTHER: '2' };
/** Far enough from UTC that a deadline which ignores it falls on another day. */
const TIME_ZONE = 'Pacific/Honolulu';
export const DOMAIN = 'lighthouse.example';
export const CUSTOM_FIELD = 'customfield_2';
export const AMOUNT_FIELD = 'customfield_3';
export const NUMBER_FIELD = 'customfield_4';
export const DEPARTMENT_FIELD = 'customfield_5';
export const START_LABEL = 'review';
export const REJECTION_LABEL = 'declined';

const SOURCES: Record<NonNullable<StepSetup['from']>, ApproverSource> = {
  group: { type: 'group', groups: [{ id: '1', name: 'Group' }] },
  manager: { type: 'manager', field: 'Manager' },
  'page-owner': { type: 'page-owner' },
  reporter: { type: 'field', field: { id: 'reporter', name: 'Reporter' } },
  'space-permission': { type: 'space-permission', permission: 'create-page' },
};

const listed = (people: readonly Person[]) => ({ type: 'user', people: people.map(toAccountId) }) as const;

function askedBy({ asks, rows, from }: StepSetup): StepDefinition['asks'] {
  if (rows && typeof asks === 'object') {
    const listedRows = rows.map((row) => ({ values: row.values, asks: listed(row.asks) }));
    return { type: 'table', fact: `field:${DEPARTMENT_FIELD}`, rows: listedRows, otherwise: listed(asks) };
  }
  if (from) return SOURCES[from];
  if (asks === 'field') return { type: 'field', field: { id: 'customfield_1', name: 'Manager email' } };
  if (asks === 'role') return { type: 'role', role: { id: '1', name: 'Role' } };
  return asks.includes('eve') ? { type: 'external', emails: [build.EVE] } : listed(asks);
}

function rulesOf(rule: Rule): readonly QuorumRule[] {
  if (typeof rule === 'string') return [{ type: rule }];
  if ('anyOf' in rule) return rule.anyOf.flatMap(rulesOf);
  if ('named' in rule) return [{ type: 'named', people: rule.named.map(toAccountId) }];
  return ['pass' in rule ? { type: 'number', ...rule } : { type: 'percent', ...rule }];
}

function quorumOf({ quorum, fail }: StepSetup): Quorum {
  const rules = rulesOf(quorum);
  return rules.length === 1 && rules[0] ? { ...rules[0], fail } : { type: 'any-of', rules, fail };
}

const OPTIONS = ['First', 'Second', 'Neither'].map((name) => ({ name, rejects: name === 'Neither' }));

const conditionOf = (when: NonNullable<StepSetup['when']>): StepDefinition['when'] =>
  when === 'small' || when === 'large'
    ? { op: 'is', fact: 'field:summary', values: [when] }
    : { op: 'at-least', fact: `field:${AMOUNT_FIELD}`, value: THRESHOLDS[when] };

const RULES: Record<NonNullable<Setup['approveWhen']>, Terms['approveWhen']> = {
  below: { op: 'below', fact: `field:${AMOUNT_FIELD}`, value: LARGE_AMOUNT },
  'not-at-least': { op: 'not', of: { op: 'at-least', fact: `field:${AMOUNT_FIELD}`, value: LARGE_AMOUNT } },
};

function stepOf(step: StepSetup, index: number): StepDefinition {
  const { together = false, when, vote, excludes = ['requester'], deadline, escalateAfter: afterMinutes } = step;
  const escalate = afterMinutes === undefined ? [] : [{ afterMinutes, to: toAccountId('tom') }];
  const inWorkingDays = deadline?.counts === 'working-days';
  return build.step({
    name: `Step ${index + 1}`,
    asks: askedBy(step),
    instead: step.instead && listed(step.instead),
    outsiders: step.asks === 'field' ? { domains: [DOMAIN] } : undefined,
    quorum: quorumOf(step),
    vote: vote && {
      options: OPTIONS,
      choice: 'single',
      tie: vote.tie,
      moderator: vote.moderator && toAccountId(vote.moderator),
    },
    together,
    when: when && conditionOf(when),
    exclude: excludes,
    deadline:
      deadline &&
      build.deadline({
        dueInMinutes: deadline.after,
        onExpiry: deadline.does,
        escalate,
        inWorkingDays,
        timeZone: TIME_ZONE,
      }),
  });
}

const policyOf = ({ onChange, renewsAfterEdit, edits = [], ignores = [] }: Setup): ChangePolicy => ({
  onChange,
  renew: renewsAfterEdit,
  parts: edits.includes('field') && !ignores.includes('field') ? ['summary', 'description', CUSTOM_FIELD] : [],
  ignoreMinorEdits: ignores.includes('minor'),
  ignoreWhitespace: ignores.includes('spaces'),
  ignoreNumbers: ignores.includes('number'),
  files: edits.includes('file') && !ignores.includes('file'),
});

function scopeOf({ scope, isPage }: Setup): Definition['scope'] {
  if (scope === undefined) return { type: 'global' };
  return { type: 'chosen', projects: isPage ? [] : [scope], spaces: isPage ? [scope] : [] };
}

export function definitionOf(setup: Setup, name: string): Definition {
  const { isDirect, steps, undo = 0, validDays, renewDaysBefore, scope, belongsToSpace } = setup;
  const request = { requester: build.RITA, mustApprove: 'everyone', people: 2 } as const;
  if (isDirect) return directDefinition({ details: [], watched: [], version: 1 }, request);
  return build.definition({
    id: toDefinitionId(`def-${name}`),
    name,
    owner: setup.isPortal ? toAccountId(OWNER) : build.OLGA,
    steps: steps.map(stepOf),
    startWhen: setup.isAutomatic && { op: 'is', fact: 'label', values: [START_LABEL] },
    terms: build.terms({
      approveWhen: setup.approveWhen && RULES[setup.approveWhen],
      calendar: steps.some(({ deadline }) => deadline?.counts === 'working-hours')
        ? officeHoursIn(TIME_ZONE)
        : undefined,
      changes: policyOf(setup),
      undoMinutes: undo,
      validity: validDays === undefined ? undefined : { days: validDays, renewDaysBefore },
      portal: setup.isPortal,
      onApproved: [{ type: 'add-label', label: 'signed' }],
      onRejected: setup.labelsRejection ? [{ type: 'add-label', label: REJECTION_LABEL }] : [],
    }),
    scope: scopeOf(setup),
    space: belongsToSpace && scope && { product: 'jira', id: SPACE_IDS[scope], key: scope, name: scope },
  });
}
