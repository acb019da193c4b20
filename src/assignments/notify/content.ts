import { hiddenSubject, type Subject } from '../../subjects/core/model';
import type { Phrase } from '../api/panel-contract';
import type { Assignment } from '../assignment-schema';
import { subjectOf } from '../core/assignment';
import type { ButtonId } from '../slack/actions';

/** What a message says, before Slack or email draws it. All strings are plain text. */
export type Content = {
  readonly headline: string;
  /** One paragraph each. */
  readonly body: readonly Phrase[];
  readonly list?: readonly { readonly subject: Subject; readonly note: Phrase }[];
  /** In small print. */
  readonly facts?: readonly string[];
  readonly buttons?: readonly ButtonId[];
  /** Where "Open in Jira" leads. Screen readers hear `name` with each button. */
  readonly link?: { readonly url: string; readonly name: string };
};

/** A message about one work item, which is yet to be named. */
export type Statement = Pick<Content, 'body' | 'facts' | 'buttons'> & { readonly label: string };

export const nameOf = ({ key, title }: Pick<Subject, 'key' | 'title'>): string => `${key} ${title}`.trim();

export function about(assignment: Assignment, { label, ...statement }: Statement): Content {
  const subject = subjectOf(assignment);
  const link = assignment.closed?.isDeleted ? undefined : { url: subject.url, name: subject.key };
  return { ...statement, headline: `${label}: ${nameOf(subject)}`, link };
}

/** For a reader to whom Jira does not show the work item. */
export function aboutHidden(assignment: Assignment, { label, buttons = [] }: Statement): Content {
  const headline = `${label}: ${hiddenSubject(subjectOf(assignment)).title}`;
  return buttons.length === 0
    ? { headline, body: [['Ask a Jira admin for access to see more.']] }
    : { headline, body: [['Ask a Jira admin for access, then select Check again.']], buttons: ['check-access'] };
}

export const phrasesIn = ({ body, list = [] }: Content): Phrase => [...body, ...list.map(({ note }) => note)].flat();
