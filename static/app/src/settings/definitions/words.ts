import type { DefinitionRow, NamedChoice } from '../../../../../src/app/contract';
import { capitalize, list } from '../../../../../src/base/shared/format';
import { wordApprovers } from '../../../../../src/base/shared/steps/approver-words';
import { kindOf } from '../../../../../src/base/shared/steps/source-kinds';
import { formatMinutes } from '../../form/calendar-hours';
import { nameOfFact, nameOfField } from '../../form/condition';
import type { FormLocation } from '../../form/part';
import type { PeopleNames } from '../../people/people';
import { isClosedAccount } from '../../people/person';
import { definitionTexts } from '../../texts/definitions';
import { peopleTexts } from '../../texts/people';
import { dayOf } from './deadline-form';
import {
  type Approvers,
  asksAddress,
  type DeadlineForm,
  type DeliveryForm,
  type EffectForm,
  type FieldKinds,
  type QuorumForm,
} from './form';

export type NamedWorkspace = { teamId: string; name: string };
type NameOf = PeopleNames['nameOf'];

const texts = definitionTexts.words;
const MAX_NAMES = 5;
const MAX_LISTED_STEPS = 3;

export type NameLister = (names: readonly string[], conjunction?: 'and' | 'or') => string;

/** Words may leave out names only if they open a form that has them all. */
export const listerFor = ({ isReadOnly }: FormLocation): NameLister =>
  isReadOnly ? (names, conjunction = 'and') => list(names, { conjunction }) : shortList;

const shortList: NameLister = (names, conjunction = 'and') =>
  list(
    names.length > MAX_NAMES ? [...names.slice(0, MAX_NAMES - 1), texts.others(names.length - MAX_NAMES + 1)] : names,
    { conjunction },
  );

/** Who approves, for a list of definitions: “Tom Okafor, then Dev Ellis”. */
export function flowWords({ flow }: Pick<DefinitionRow, 'flow'>, nameOf: NameOf, fields: FieldKinds = []): string {
  const listed = flow.slice(0, MAX_LISTED_STEPS).map(({ asks, quorum, together }, index) => {
    const { found, isExternal } = kindOf(asks);
    const who = found === 'rows' ? approverWords(asks, nameOf, fields) : deciderWords(asks, quorum, nameOf);
    if (index > 0) return (together ? texts.meanwhile : texts.next)(who);
    return isExternal ? who : capitalize(who);
  });
  return listed.join('') + texts.moreSteps(flow.length - listed.length);
}

/** Joins a step's names by “and” only if it needs them all. */
function deciderWords(asks: Approvers, quorum: QuorumForm, nameOf: NameOf): string {
  const everyone = approverWords(asks, nameOf);
  if (asks.type !== 'user' && asks.type !== 'external') return everyone;
  const names = asks.type === 'user' ? asks.people.map(nameOf) : asks.emails.map(addressWords);
  const needed = fewestDeciders(quorum, names.length);
  if (needed >= names.length) return everyone;
  if (quorum.type === 'named' || quorum.type === 'any-of') return texts.someOf(everyone);
  return needed === 1 ? shortList(names, 'or') : texts.countOf(needed, everyone);
}

function fewestDeciders(quorum: QuorumForm, people: number): number {
  switch (quorum.type) {
    case 'any':
      return 1;
    case 'all':
    case 'all-responded':
      return people;
    case 'number':
      return quorum.pass;
    case 'percent':
      return Math.ceil((people * quorum.percent) / 100);
    case 'named':
      return quorum.people.length;
    case 'any-of':
      return Math.min(...quorum.rules.map((rule) => fewestDeciders(rule, people)));
  }
}

/** Only the people whom `flowWords` names. */
export const peopleInFlow = ({ flow }: DefinitionRow): readonly string[] =>
  flow.slice(0, MAX_LISTED_STEPS).flatMap(({ asks }) => (asks.type === 'user' ? asks.people.slice(0, MAX_NAMES) : []));

/** Erasure leaves a pseudonym in place of an address. */
export const addressWords = (email: string): string => (isClosedAccount(email) ? peopleTexts.former : email);

export function approverWords(asks: Approvers, nameOf: NameOf, fields: FieldKinds = [], listOf = shortList): string {
  if (asks.type === 'field' && asksAddress(asks, fields)) return texts.address(asks.field.name);
  return wordApprovers(asks, {
    people: (ids) => [listOf(ids.map(nameOf)) || texts.nobody],
    addresses: (emails) => [listOf(emails.map(addressWords)) || texts.nobody],
    names: (items) => [listOf(items.map(({ name }) => name)) || texts.blank],
    fact: (fact) => [(fact && nameOfFact(fact, fields)) || texts.blank],
  }).join('');
}

/** The subject of “… must approve” or “… must vote”. */
export function quorumWords(quorum: QuorumForm, nameOf: NameOf, isVote = false, listOf = shortList): string {
  switch (quorum.type) {
    case 'all':
    case 'any':
      return texts.quorums[quorum.type];
    case 'all-responded':
      return texts.quorums[isVote ? 'all' : quorum.type];
    case 'number':
      return texts.atLeast(quorum.pass);
    case 'percent':
      return texts.percent(quorum.percent);
    case 'named':
      return listOf(quorum.people.map(nameOf)) || texts.nobody;
    case 'any-of':
      return (
        listOf(
          quorum.rules.map((rule) => quorumWords(rule, nameOf, false, listOf)),
          'or',
        ) || texts.nobody
      );
  }
}

/** A time within a deadline, in that deadline's kind of days. */
export function durationWords(minutes: number, deadline: DeadlineForm, hoursMinutes: number): string {
  const { dayMinutes, dayUnit } = dayOf(deadline, hoursMinutes);
  return formatMinutes(minutes, dayMinutes, dayUnit);
}

export const deadlineWords = (deadline: DeadlineForm, hoursMinutes: number): string =>
  texts.due(durationWords(deadline.dueInMinutes, deadline, hoursMinutes)) + texts.expiries[deadline.onExpiry];

/** Names the chosen workspace, unless it is the only one. `workspaces` is undefined until they are known. */
export function deliveryWords(
  { mode, channel, workspace }: DeliveryForm,
  workspaces?: readonly NamedWorkspace[],
): string {
  const where =
    mode === 'direct' ? texts.direct : texts[mode](channel === undefined ? texts.defaultChannel : `#${channel.name}`);
  if (workspace === undefined || workspaces === undefined) return where;
  const chosen = workspaces.find(({ teamId }) => teamId === workspace);
  if (chosen === undefined) return texts.inWorkspace(where, texts.unknownWorkspace);
  return workspaces.length === 1 ? where : texts.inWorkspace(where, chosen.name);
}

export function effectWords(effect: EffectForm, fields: readonly NamedChoice[]): string {
  switch (effect.type) {
    case 'transition':
      return effect.via ? texts.via(texts.transition(effect.to), effect.via) : texts.transition(effect.to);
    case 'set-field':
      return texts.setField(effect.field && nameOfField(effect.field, fields));
    case 'add-label':
      return texts.addLabel(effect.label);
    case 'comment':
      return texts.addComment;
  }
}
