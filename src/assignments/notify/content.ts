import type { Content } from '../../delivery/templates/content';
import type { Assignment } from '../assignment-schema';
import { subjectOf } from '../core/assignment';
import type { ButtonId } from '../slack/actions';
import { workCatalog } from './catalog';

export type WorkContent = Content & {
  readonly buttons?: readonly ButtonId[];
  /** Where "Open in Jira" leads. Screen readers hear `name` with each button. */
  readonly link?: { readonly url: string; readonly name: string; readonly label?: string };
};

export function about(assignment: Assignment, statement: WorkContent): WorkContent {
  const subject = subjectOf(assignment);
  const link = assignment.closed?.isDeleted ? undefined : { url: subject.url, name: subject.key };
  return { ...statement, about: subject, link };
}

/** For a reader to whom Jira does not show the work item. */
export function aboutHidden(assignment: Assignment, { template, buttons = [] }: WorkContent): WorkContent {
  const canCheck = buttons.length > 0;
  return {
    ...workCatalog.say('hidden', { title: template.label, canCheck }),
    about: subjectOf(assignment),
    buttons: canCheck ? ['check-access'] : [],
  };
}
