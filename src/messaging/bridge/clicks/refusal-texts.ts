import { APP_COMMAND } from '../../../base/app-names';
import type { Log } from '../../../base/ports';
import type { PersonId, SlackTeamId } from '../../../base/shared/brand';
import { describeError } from '../../../base/shared/errors';
import type { People } from '../../../site/people/core/model';
import { peopleInWorkspace, sentenceIn } from '../../blocks/elements';
import { namedIn, type Sentence } from '../../core/inbox';
import type { RefusedClick } from '../engine';
import type { PauseTexts } from '../pause';
import type { SlackOrigin } from '../requests/parse';
import { refusedBy, type SlackRefusal } from '../words';
import type { ClickTarget } from './target';

export type RefusalTextDeps = {
  log: Log;
  /** Reads only what Baton has stored, because a click must not wait for Jira or Confluence. */
  loadKnownPeople: (team: SlackTeamId, ids: readonly PersonId[]) => Promise<People>;
  pause: Pick<PauseTexts, 'refusal'>;
};

/** Turns refusals into mrkdwn. A refusal's text is a `Sentence`: a function that still needs people's names. */
export function createRefusalTexts({ log, loadKnownPeople, pause }: RefusalTextDeps) {
  /** Renders the refusal's text. If a lookup failed because Atlassian's quota ran out, says that instead. */
  async function explainRefusal(
    refusal: RefusedClick,
    sender: SlackOrigin,
    loadPeople = loadKnownPeople,
  ): Promise<string> {
    const isFailedLookup = refusal.code === 'still-looking' || refusal.code === 'access-unknown';
    const quotaPauseText = isFailedLookup ? await pause.refusal() : undefined;
    return quotaPauseText ?? renderSentence(refusal.text, sender, loadPeople);
  }

  /** An error in a form is plain text, where a mention would show as an ID. */
  const explainRefusalInForm = (refusal: RefusedClick, sender: SlackOrigin): Promise<string> =>
    explainRefusal(refusal, sender, loadPeopleWithoutMentions);

  const loadPeopleWithoutMentions: typeof loadKnownPeople = async (team, ids) =>
    peopleInWorkspace(undefined, await loadKnownPeople(team, ids));

  /** Renders the sentence, leaving out people's names if they can't be loaded. */
  async function renderSentence(
    sentence: Sentence,
    { team }: Pick<SlackOrigin, 'team'>,
    loadPeople = loadKnownPeople,
  ): Promise<string> {
    const ids = namedIn([sentence]);
    let people: People = new Map();
    try {
      if (ids.length > 0) people = await loadPeople(team, ids);
    } catch (error) {
      log.warn('names-not-read', describeError(error));
    }
    return sentenceIn(people, sentence);
  }

  return { explainRefusal, explainRefusalInForm, renderSentence };
}

export type RefusalTexts = ReturnType<typeof createRefusalTexts>;

/** Names the recipient of the message if someone else has clicked in it. */
export function identityRefusal({ message }: ClickTarget, code: SlackRefusal): RefusedClick {
  const recipient = message?.recipient;
  if (code !== 'not-your-message' || recipient === undefined) return refusedBy(code);
  return {
    ...refusedBy(code),
    text: (nameOf) =>
      `These buttons belong to ${nameOf(recipient)}, so nothing was changed. If you are asked too, use the message that Baton sent to you; if you got none, type \`${APP_COMMAND} link\` in any channel to link your account.`,
  };
}
