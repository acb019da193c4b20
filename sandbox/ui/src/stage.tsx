import type { ReactElement } from 'react';
import { z } from 'zod';
import { type ShownWorld, useProductMail } from './api';
import { Backstage } from './backstage/backstage';
import { useTestControl } from './controls';
import { JiraWindow } from './jira/jira-window';
import { useRemembered } from './remembered';
import { arrivalsIn } from './slack/arrivals';
import { SlackWindow } from './slack/slack-window';
import type { Chapter, SandboxView } from './story/progress';

type Props = {
  chapter: Chapter;
  world: ShownWorld;
  sandbox: SandboxView;
  now: number;
  /** Counts the places that chapters have opened. Each one loads the product's window anew. */
  visits: number;
  hasAllScreens: boolean;
};

/** The chapter's windows, and one for everything else that was sent since the visitor opened the chapter. */
export function Stage({ chapter, world, sandbox, now, visits, hasAllScreens }: Props): ReactElement {
  const { id, viewer = 'Ada', involves } = chapter;
  const { items, screens, mails } = sandbox;
  const isTesting = useTestControl();
  const needsMailbox = useTestControl('mailbox');
  const since = useChapterStart(id, world, now);
  const ownFirst = [...new Set([...screens.filter(involves), ...screens])];
  const arrivals = hasAllScreens ? arrivalsIn(ownFirst, since) : [];
  // On a page, Baton can reach a person without Slack by a mention, which Confluence sends on as an email.
  const mentions = (useProductMail().data ?? []).filter(({ via, at }) => via === 'confluence-mention' && at > since);
  const newMails = [...mails.filter(({ at }) => at > since), ...mentions];
  const newestMailAt = newMails.length > 0 ? Math.max(...newMails.map(({ at }) => at)) : undefined;
  const cast = [
    viewer,
    ...screens.filter(involves).map(({ user }) => user.name),
    ...arrivals.map(({ name }) => name),
    ...world.people.filter(({ email }) => newMails.some(({ to }) => to.address === email)).map(({ name }) => name),
  ];
  return (
    <>
      <div className="stage">
        <JiraWindow key={visits} world={world} items={items} cast={cast} />
        <SlackWindow
          key={`${id} ${since} ${isTesting}`}
          world={world}
          screens={screens}
          involves={involves}
          arrivals={arrivals}
        />
      </div>
      {(needsMailbox || newMails.length > 0) && (
        <Backstage key={since} mentions={mentions} newestMailAt={newestMailAt} />
      )}
    </>
  );
}

const chapterStart = z.object({ key: z.string(), at: z.number() });

/** The sandbox's time when the visitor opened this chapter in this company. */
function useChapterStart(chapterId: string, { isReinstalled, past }: ShownWorld, now: number): number {
  const key = [chapterId, isReinstalled, past?.until].join();
  const [start, setStart] = useRemembered('chapter-start', chapterStart, { key, at: now });
  const wasClockReset = now < start.at;
  if (start.key !== key || wasClockReset) setStart({ key, at: now });
  return Math.max(start.at, past?.until ?? 0);
}
