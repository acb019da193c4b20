import { AMOUNT, accountOf, FIELD, GROUPS, ROLE } from './cast';
import {
  type Asks,
  deadlineZoneOf,
  type Plan,
  type PlannedDeadline,
  type PlannedQuorum,
  type PlannedStep,
  type PlannedVote,
} from './plan';

export const labelOf = (plan: Plan) => `done-${plan.name.toLowerCase()}`;
export const effectText = (plan: Plan, outcome: string) => `What follows from ${plan.name} being ${outcome}`;

/** The plan as the settings page sends it. */
export function toForm(plan: Plan): Record<string, unknown> {
  const { terms, label } = plan;
  const { undoMinutes, onChange, ignoreMinorEdits, validity, effects, officeHours, delivery } = terms;
  const timeZone = deadlineZoneOf(plan);
  const told = (outcome: string) => ({ type: 'comment', text: effectText(plan, outcome) });
  return {
    name: plan.name,
    steps: plan.steps.map((step) => toStep(step, timeZone)),
    ...(label === undefined ? {} : { startWhen: { op: 'is', fact: 'label', values: [label] } }),
    terms: {
      undoMinutes,
      details: terms.details,
      changes: {
        onChange,
        renew: terms.renewsAfterEdit,
        ignoreMinorEdits,
        files: terms.watchesAmount,
        parts: terms.watchesAmount ? ['summary', AMOUNT.id] : [],
      },
      ...(validity === undefined ? {} : { validity }),
      ...(delivery === undefined ? {} : { delivery }),
      ...(officeHours ? { calendar: { timeZone, hours: OFFICE, holidays: [] } } : {}),
      ...(effects
        ? {
            onApproved: [told('approved'), { type: 'add-label', label: labelOf(plan) }],
            onRejected: [told('rejected')],
          }
        : {}),
    },
  };
}

const OFFICE = [1, 2, 3, 4, 5].map((day) => ({ day, from: '08:00', to: '18:00' }));

function toStep(
  { asks, isChosen, quorum, vote, when, deadline, ...rest }: PlannedStep,
  timeZone: string,
): Record<string, unknown> {
  return {
    ...rest,
    asks: isChosen ? { type: 'chosen' } : toAsks(asks),
    quorum: toQuorum(quorum),
    ...(vote === undefined ? {} : { vote: toVote(vote) }),
    ...(when === undefined ? {} : { when: when.condition }),
    ...(deadline === undefined ? {} : { deadline: toDeadline(deadline, timeZone) }),
  };
}

function toAsks(asks: Asks): unknown {
  switch (asks.type) {
    case 'user':
      return { type: 'user', people: asks.people.map(accountOf) };
    case 'external':
      return { type: 'external', emails: asks.people };
    case 'group': {
      const { id, name } = GROUPS[asks.group] ?? GROUPS[0];
      return { type: 'group', groups: [{ id, name }] };
    }
    case 'field':
      return { type: 'field', field: { id: FIELD.id, name: FIELD.name } };
    case 'role':
      return { type: 'role', role: { id: String(ROLE.id), name: ROLE.name } };
    case 'space-permission':
      return asks;
  }
}

const named = <R extends { readonly people?: readonly string[] }>({ people, ...rule }: R) =>
  people === undefined ? rule : { ...rule, people: people.map(accountOf) };

const toQuorum = (quorum: PlannedQuorum): unknown =>
  quorum.type === 'any-of' ? { ...quorum, rules: quorum.rules.map(named) } : named(quorum);

const toVote = ({ moderator, ...vote }: PlannedVote): unknown =>
  moderator === undefined ? vote : { ...vote, moderator: accountOf(moderator) };

const toDeadline = ({ escalate, ...deadline }: PlannedDeadline, timeZone: string): unknown => ({
  ...deadline,
  timeZone: deadline.inWorkingDays ? timeZone : undefined,
  escalate: escalate.map(({ to, ...level }) => ({ ...level, to: accountOf(to) })),
});
