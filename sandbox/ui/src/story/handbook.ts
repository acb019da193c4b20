import { z } from 'zod';
import { ENGINEERING } from '../../../world/pages';
import { call, travel } from '../api';
import { hrefOfPage, hrefOfWikiApp } from '../places';
import { choosing, inJira, tab } from './paths';
import { type Chapter, isStarted, messagesTo, only, outcome, type SandboxView } from './progress';

const DEFINITION = 'Policy page';
const TITLES = ['Access', 'Backups', 'Code reviews', 'Deployments', 'Incidents', 'Monitoring', 'Testing'];
const SPACE_PAGE = hrefOfWikiApp({ type: 'spacePage', spaceKey: 'ENG' });
const DAY_MS = 86_400_000;
/** A list is sent once no request has joined it for a minute. */
const LIST_MS = 80_000;

/** A space's admin starts approvals on the pages that it already has. */
export function handbookChapter(sandbox: SandboxView): Chapter | undefined {
  const pages = sandbox.pages.filter(({ spaceId }) => spaceId === ENGINEERING);
  const [first] = pages;
  if (first === undefined) return undefined;
  const href = hrefOfPage(first.id);
  const started = pages.filter(({ title }) => isStarted(sandbox, { definition: DEFINITION, subject: title }));

  async function addPages(): Promise<void> {
    for (const title of TITLES)
      await call('/sandbox/confluence/create', z.unknown(), { spaceId: ENGINEERING, title, text: 'How we do it.' });
    sandbox.visit(SPACE_PAGE, 'Ada');
  }

  /** Leaves the Approvals page meanwhile, because it wouldn't notice the jump. */
  async function skipToNextWeekday(): Promise<void> {
    sandbox.visit(href, 'Ada');
    const skipDay = () => call('/sandbox/clock', z.object({ now: z.number() }), { advanceMs: DAY_MS });
    let { now } = await skipDay();
    while ([0, 6].includes(new Date(now).getDay())) ({ now } = await skipDay());
    await travel(LIST_MS);
    sandbox.visit(SPACE_PAGE, 'Ada');
  }

  return {
    id: 'handbook',
    title: 'A whole handbook',
    href,
    involves: only('Ada', 'Ben'),
    steps: [
      {
        title: 'Engineering wrote its handbook before it had Baton.',
        hint: 'Add its pages to the space.',
        action: { label: 'Add the handbook', act: addPages },
        done: pages.some(({ title }) => title === TITLES.at(-1)),
      },
      {
        title: 'None of its pages has an approval.',
        hint: `Select “Start approvals…”, choose the definition “${DEFINITION}”, and start.`,
        path: [
          tab('Confluence'),
          { ...inJira('Approvals'), kind: `a[href="${SPACE_PAGE}"]` },
          inJira('Start approvals…'),
          choosing(inJira('Definition'), DEFINITION),
          inJira('Start approvals'),
        ],
        done: started.length > 0,
      },
      {
        title: 'The first pages have started.',
        hint: 'Baton collects Ben’s requests for a minute.',
        action: { label: 'Skip ahead', act: () => travel(LIST_MS) },
        done: started.some(({ title }) => messagesTo(sandbox, 'Ben', { definition: '', subject: title }).length > 0),
      },
      {
        title: 'Ben has today’s pages in one list.',
        hint: 'More follow on each weekday.',
        action: { label: 'Skip to the next weekday', act: skipToNextWeekday },
        done: messagesTo(sandbox, 'Ada', { definition: DEFINITION, subject: 'starting approvals' }).length > 0,
      },
      outcome('The handbook is under review.', 'Ada got one message, and each page has its own due date.'),
    ],
  };
}
