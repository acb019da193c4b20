import type { Button, KnownBlock } from '@slack/types';
import type { People } from '../../people/core/model';
import { inChunks } from '../../shared/parallel';
import type { SlackBehavior } from '../../slack/connections/model';
import { CHECK_ACCESS } from '../../slack/ui/actions';
import { actions, context, header, label, linkToSubject, mrkdwn, personIn, plain, when } from '../../slack/ui/elements';
import { clip, escapeMrkdwn, LIMITS } from '../../slack/ui/limits';
import type { Message } from '../../slack/web-api/client';
import type { Phrase } from '../api/panel-contract';
import type { Content } from '../notify/content';
import { plainFormat, written } from '../notify/phrase';
import { BUTTON_LABEL, type ButtonId } from './actions';

type Place = { readonly token: string; readonly behavior: SlackBehavior };

const PRIMARY: readonly ButtonId[] = ['accept', 'accept-all', 'accept-swap', 'confirm', 'assign'];
const ITEMS_PER_SECTION = 5;
/** Slack refuses messages of more than about 12,000 characters. */
const NOTE_CHARS = 150;

export function renderMessage(content: Content, { people, ...place }: Place & { readonly people: People }): Message {
  const { headline, body, list = [], facts = [] } = content;
  const inMrkdwn = (parts: Phrase, maxChars?: number): string =>
    written(parts, { text: (text) => escapeMrkdwn(text, maxChars), person: (id) => personIn(people, id), time: when });
  const items = list.map(({ subject, note }) =>
    [`• ${linkToSubject({ subject, title: '' })}`, inMrkdwn(note, NOTE_CHARS)].filter(Boolean).join(' · '),
  );
  const sections = [...body.map((each) => [inMrkdwn(each)]), ...inChunks(ITEMS_PER_SECTION, items)];
  const buttons = buttonsOf(content, place);
  const spoken = [
    `${escapeMrkdwn(headline)}.`,
    ...body.map((each) => written(each, plainFormat(people, when, escapeMrkdwn))),
    ...[...list.map(({ subject }) => subject.key), ...facts].map((each) => `${escapeMrkdwn(each)}.`),
    ...(buttons.some(({ value }) => value !== undefined) ? ['Use the buttons in this message.'] : []),
  ];
  return {
    text: clip(spoken.join(' '), LIMITS.fallbackText),
    blocks: [
      header(headline),
      ...sections.map(sectionOf),
      ...context(facts.length === 0 ? [] : [plain(facts.join(' · '), 300)]),
      ...(buttons.length === 0 ? [] : [actions(buttons)]),
    ],
  };
}

const sectionOf = (lines: readonly string[]): KnownBlock => ({
  type: 'section',
  text: mrkdwn(clip(lines.join('\n'), LIMITS.sectionText)),
});

/** Where people must sign in to act, only the link to Jira is left. */
export function buttonsOf(
  { buttons = [], link }: Pick<Content, 'buttons' | 'link'>,
  { token, behavior }: Place,
): Button[] {
  const mayAct = behavior.actionButtons && behavior.actWithoutLogin;
  const button = (id: string, text: string): Button => ({
    type: 'button',
    action_id: id,
    text: label(text),
    accessibility_label: link && clip(`${text.replace('…', '')}: ${link.name}`, 75),
  });
  return [
    ...buttons
      .filter((id) => mayAct || id === CHECK_ACCESS)
      .map(
        (id): Button => ({
          ...button(id, BUTTON_LABEL[id]),
          value: token,
          style: PRIMARY.includes(id) ? 'primary' : undefined,
        }),
      ),
    ...(link === undefined ? [] : [{ ...button('open', 'Open in Jira'), url: link.url }]),
  ];
}
