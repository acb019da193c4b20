import type { CHECK_ACCESS } from '../../../messaging/blocks/actions';
import type { MessageContent } from '../../../messaging/templates/content';
import { phrase } from '../../../messaging/templates/phrase';
import type { Person } from '../../../site/people/core/model';
import type { View } from '../../../site/subjects/core/view';
import { subjectIn } from '../../core/view';
import type { Assignment } from '../../schema/assignment-schema';
import { briefOf } from '../brief';
import type { QuotedReason } from '../card';
import { workCatalog } from '../catalog';
import type { AssignmentButtonId } from '../slack/actions';

/**
 * A message before it is rendered for Slack or email. `ButtonId` lists the buttons of its record type. Any message can
 * also have "Check again", which the bridge handles.
 */
export type WorkContent<ButtonId extends string = AssignmentButtonId> = MessageContent & {
  readonly buttons?: readonly (ButtonId | typeof CHECK_ACCESS)[];
  /** People named in plain text in the facts. The history stores their accounts instead, so that they can be erased. */
  readonly named?: readonly Person[];
  /** The target of "Open in Jira". Screen readers announce `name` with each button. */
  readonly link?: { readonly url: string; readonly name: string; readonly label?: string };
};

/** Begins the title of a page. */
export const URGENT = 'Urgent';

/** As remarks, reasons arrive whole whatever the site's text says, and only in a direct message or an email. */
export function reviewWith(reasons: readonly QuotedReason[]): WorkContent['review'] {
  if (reasons.length === 0) return undefined;
  return { remarks: reasons.map(({ label, text }) => ({ label, value: text, isWhole: true })), fields: [] };
}

/** Adds the work item's name, link, and field values to a message. A `View` has only what its reader may see. */
export function withWorkItem(assignment: View<Assignment>, statement: WorkContent): WorkContent {
  const subject = subjectIn(assignment);
  const link = assignment.closed?.isDeleted ? undefined : { url: subject.url, name: subject.key || subject.title };
  const { assignee, display } = assignment.item;
  // An offer's text agrees with its small print. Only in format 2 and earlier, `display` is missing.
  const { priority, type } = assignment.search?.demand?.brief ?? display ?? briefOf(assignment) ?? {};
  const fieldValues = {
    priority: phrase`${priority ?? ''}`,
    type: phrase`${type ?? ''}`,
    assignee: assignee && [{ person: assignee }],
  };
  return { ...statement, about: subject, fieldValues, link };
}

/** The message for a reader whose access Jira denies or doesn't confirm. */
export function hiddenWorkContent(
  view: View<Assignment>,
  { template, titlePrefix, buttons = [] }: WorkContent,
): WorkContent {
  const canCheck = buttons.length > 0;
  const isDenied = view.access === 'no';
  const content = withWorkItem(
    view,
    workCatalog.say(isDenied ? 'hidden' : 'unconfirmed', { title: template.label, canCheck }),
  );
  const notes = isDenied ? [[howToGetAccess({ canCheck })]] : [];
  return {
    ...content,
    titlePrefix,
    notes,
    link: isDenied ? undefined : content.link,
    buttons: canCheck ? ['check-access'] : [],
  };
}

export const howToGetAccess = ({ canCheck }: { canCheck: boolean }): string =>
  `Ask a Jira admin for access${canCheck ? ', then select Check again' : ' to see more'}.`;
