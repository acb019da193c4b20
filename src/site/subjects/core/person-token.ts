import { type AccountId, isFormer, toAccountId } from '../../../base/shared/brand';
import { FORMER_USER } from '../../people/core/mentions';

/**
 * A placeholder for a person in content text, in Jira's notation. Names aren't stored, because they would remain after
 * the account is erased.
 */
export const personToken = (accountId: string): string => `[~accountid:${accountId}]`;

export const PERSON_TOKEN = /\[~accountid:([\w:-]{1,128})\]/;
/** Matches the remainder of a token at the end of a truncated text. */
const CUT_TOKEN = /\[~[\w:-]{0,140}$/;

export const withoutCutToken = (text: string): string => text.replace(CUT_TOKEN, '');

/** Undoes the space that Baton puts before "~" in text that was typed to look like a token. Only for comparing. */
export const withoutTokenGuards = (text: string): string => text.replace(/(?<! ) +~/g, '~');

/** Splits the text into strings and people. The result can be used as a `Phrase` in messages. */
export const splitAtPeople = (text: string): readonly (string | { readonly person: AccountId })[] =>
  text.split(PERSON_TOKEN).map((piece, index) => (index % 2 === 0 ? piece : { person: toAccountId(piece) }));

export const peopleIn = (text: string): readonly AccountId[] =>
  splitAtPeople(text).flatMap((piece) => (typeof piece === 'string' ? [] : [piece.person]));

export const withNames = (text: string, nameOf: (id: AccountId) => string): string =>
  splitAtPeople(text)
    .map((piece) => (typeof piece === 'string' ? piece : nameOf(piece.person)))
    .join('');

/** Replaces each person with a placeholder, for places that don't look up names. */
export const withoutNames = (text: string): string =>
  withNames(text, (id) => (isFormer(id) ? FORMER_USER : '@someone'));
