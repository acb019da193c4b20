import type { KnownBlock } from '@slack/types';
import { APP_NAME } from '../../base/app-names';
import { PermanentError, TransientError } from '../../base/shared/errors';
import type { OneOffMessage } from '../../clients/slack/client';
import type { Person, SlackPair } from '../../site/people/core/model';
import {
  actions,
  context,
  label,
  linkToSubject,
  mrkdwn,
  peopleInWorkspace,
  personIn,
  plain,
  slackDate,
} from '../blocks/elements';
import { escapeMrkdwn } from '../blocks/limits';
import { renderOneOff } from '../blocks/render';
import { spokenTask } from '../blocks/spoken-task';
import type { OpenTask } from '../core/inbox';
import type { SlackSender } from '../delivery/sending/senders';
import type { Format } from '../templates/phrase';
import { draftSlackMessage } from '../templates/slack';
import { renderOpening } from './catalog';
import type { DigestContent, DigestGroup } from './content';
import { DUE_HEADING, moreText, taskText } from './words';

const HOW_TO_CHANGE = `Change this digest in ${APP_NAME}’s Home tab.`;

/** Renders the digest with links only. It is never updated, so action buttons would outlive their tasks. */
export function renderDigest(content: DigestContent): OneOffMessage {
  const { groups, people, pageUrl, at, timeZone } = content;
  const opening = renderOpening(content, draftSlackMessage);
  const blocks: KnownBlock[] = [
    ...groups.flatMap((group) => groupBlocks(group, content)),
    ...context(moreText(content).map((text) => plain(text, 50))),
    actions([{ type: 'button', action_id: 'open', text: label('Open My work'), url: pageUrl, style: 'primary' }]),
    ...context([mrkdwn(`As of ${slackDate(at)}`), plain(HOW_TO_CHANGE, 150)]),
  ];
  const items = groups.flatMap(({ tasks }) => tasks.map((task) => spokenTask(task, people, timeZone)));
  return renderOneOff({ ...opening, blocks, spoken: [...opening.spoken, ...items, ...moreText(content)] });
}

const groupBlocks = ({ due, tasks }: DigestGroup, content: DigestContent): KnownBlock[] =>
  [`*${DUE_HEADING[due]}*`, ...tasks.map((task) => lineOf(task, content))].map((text) => ({
    type: 'section',
    text: mrkdwn(text),
  }));

function lineOf(task: OpenTask, { account, people, timeZone }: DigestContent): string {
  const format: Format = {
    text: (text) => escapeMrkdwn(text, 80),
    person: (id) => personIn(people, id),
    time: slackDate,
  };
  const rest = taskText(task, account, format, timeZone);
  return `• ${linkToSubject(task)}${rest && `: ${rest}`}`;
}

/** Sends the digest as a direct message. Throws if the person cannot be reached. */
export const createDigestPost =
  ({ sendDirect }: Pick<SlackSender, 'sendDirect'>) =>
  async (content: DigestContent): Promise<void> => {
    const reach = requireSlackUser(content.people.get(content.account));
    await sendDirect(
      reach,
      () => renderDigest({ ...content, people: peopleInWorkspace(reach.team, content.people) }),
      'digest',
    );
  };

export function requireSlackUser(person: Person | undefined): SlackPair {
  const reach = person?.slack;
  if (reach === undefined) throw new TransientError('person-not-resolved');
  if (reach.type === 'unresolved')
    throw new TransientError('person-not-resolved', { retryAfterMs: reach.retryAfterMs });
  if (reach.type === 'none') throw new PermanentError(reach.reason);
  return reach;
}
