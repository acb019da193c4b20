import { createHash } from 'node:crypto';
import type { Notification } from '../../delivery/core/model';
import type { Texts, Told } from '../../delivery/engine';
import type { People } from '../../people/core/model';
import type { Directory } from '../../people/directory';
import { seenIn } from '../../slack/ui/elements';
import { renderMail } from '../mail/message';
import { renderMessage } from '../slack/message';
import { type Content, phrasesIn } from './content';
import { accountsNamed } from './phrase';

/** Draws one content in Slack and in email, and looks up the people whom it names. */
export function textsOf(directory: Pick<Directory, 'find'>, contentOf: (row: Notification) => Promise<Content>): Texts {
  async function peopleIn(content: Content, { row, people }: Told): Promise<People> {
    const missing = [...new Set(accountsNamed(phrasesIn(content)))].filter((id) => !people.has(id));
    if (missing.length === 0) return people;
    const found = await directory.find(missing, row.slack?.team);
    return new Map([...people, ...(row.slack === undefined ? found : seenIn(row.slack.team, found))]);
  }

  return {
    async slack(told, behavior) {
      const content = await contentOf(told.row);
      return renderMessage(content, { people: await peopleIn(content, told), token: told.row.key, behavior });
    },
    async email(told) {
      const content = await contentOf(told.row);
      const mail = renderMail(content, await peopleIn(content, told));
      const first = content.list?.[0];
      return first === undefined ? mail : { ...mail, workItem: first.subject.id };
    },
  };
}

export const digestOf = (content: Content): string =>
  createHash('sha256').update(JSON.stringify(content)).digest('base64url').slice(0, 10);
