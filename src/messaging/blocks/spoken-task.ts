import type { People } from '../../site/people/core/model';
import { dueWords, type OpenTask } from '../core/inbox';
import { nameOfSubject, slackDate, spokenName } from './elements';
import { escapeMrkdwn } from './limits';

/** Renders a list item for screen readers, with names instead of links and mentions. */
export function spokenTask({ subject, title, dueAt, dueDay, isOverdue, lines }: OpenTask, people: People): string {
  const names = [nameOfSubject(subject).replace(' · ', ' '), title].filter((name) => name !== '');
  const due = dueAt === undefined ? '' : `, ${dueWords({ isOverdue })} ${dueDay ?? slackDate(dueAt)}`;
  const explanations = lines.map((line) =>
    line(
      (id) => escapeMrkdwn(spokenName(people, id) ?? 'a colleague', 80),
      (text) => escapeMrkdwn(text, 500),
    ),
  );
  return [`${names.map((name) => escapeMrkdwn(name, 100)).join(': ')}${due}.`, ...explanations].join(' ');
}
