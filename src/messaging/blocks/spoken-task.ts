import type { People } from '../../site/people/core/model';
import type { OpenTask } from '../core/inbox';
import { taskDueText } from './deadline';
import { nameOfSubject, spokenName } from './elements';
import { escapeMrkdwn } from './limits';

/** Renders a list item for screen readers, with names instead of links and mentions. */
export function spokenTask(task: OpenTask, people: People, timeZone: string | undefined): string {
  const { subject, title, lines } = task;
  const names = [nameOfSubject(subject).replace(' · ', ' '), title].filter((name) => name !== '');
  const due = taskDueText(task, timeZone);
  const explanations = lines.map((line) =>
    line(
      (id) => escapeMrkdwn(spokenName(people, id) ?? 'a colleague', 80),
      (text) => escapeMrkdwn(text, 500),
    ),
  );
  return [`${names.map((name) => escapeMrkdwn(name, 100)).join(': ')}${due ? `, ${due}` : ''}.`, ...explanations].join(
    ' ',
  );
}
