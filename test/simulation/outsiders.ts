import { OUTSIDERS } from './cast';
import type { Version } from './slack-message';
import type { Attempt, Stage } from './stage';

/** The link in an email to an external approver. */
export type SeenLink = { readonly who: string; readonly url: string; readonly about: string };
/** All fields are undefined if the link was only opened. */
type Input = { readonly decision?: string; readonly question?: string; readonly shown?: Version };
export type LinkUse = { readonly link: SeenLink } & Input & Attempt<{ readonly status: number; readonly page: string }>;

/** The button in the message that tells the requester about a question. */
export const ANSWER_BUTTON = 'answer-question';

export const linksIn = ({ sandbox }: Stage): readonly SeenLink[] =>
  sandbox.mail.all().flatMap(({ to, text, subject }) => {
    const url = /https?:\/\/\S+[?&]t=\S+/.exec(text)?.[0];
    const who = OUTSIDERS.find((each) => each === to.address);
    return url === undefined || who === undefined ? [] : [{ who, url, about: subject }];
  });

/** Opens the link without submitting, as a mail scanner does. A GET must change nothing. */
export const look = (stage: Stage, link: SeenLink): Promise<LinkUse> => use(stage, link, { method: 'GET' }, {});

/** Opens the page and submits its form with one of the buttons, as a browser does. */
export async function answer(stage: Stage, link: SeenLink, wish: { comment: string; option: number; button: number }) {
  const page = await read(stage, link);
  const buttons = [...page.matchAll(/name="decision" value="(?!ask")([a-z-]+)"/g)].flatMap(([, value]) => value ?? []);
  const decision = buttons[wish.button % Math.max(1, buttons.length)];
  if (decision === undefined) return undefined;
  const fields = { decision, comment: wish.comment };
  const form = toPost(page, page.includes('name="option"') ? { ...fields, option: String(wish.option) } : fields);
  return use(stage, link, form, { decision, shown: { from: stage.now(), text: page } });
}

/** Submits the form for questions, if the page has it. */
export async function sendQuestion(
  stage: Stage,
  link: SeenLink,
  { text: question, times }: { text: string; times: number },
): Promise<readonly LinkUse[]> {
  const page = await read(stage, link);
  if (!page.includes('name="question"')) return [];
  const sent: LinkUse[] = [];
  while (sent.length < times)
    sent.push(await use(stage, link, toPost(page, { decision: 'ask', question }), { question }));
  return sent;
}

type PageRequest = { method: string; headers?: Record<string, string>; body?: string };

export function toPost(page: string, fields: Record<string, string>): PageRequest {
  const body = new URLSearchParams(fields);
  for (const [, name = '', value = ''] of page.matchAll(/type="hidden" name="([a-z]+)" value="([^"]*)"/g))
    body.set(name, value);
  return { method: 'POST', headers: { 'Content-Type': 'application/x-www-form-urlencoded' }, body: body.toString() };
}

const read = ({ scheduler, sandbox }: Stage, { url }: SeenLink): Promise<string> =>
  scheduler.aside(async () => (await sandbox.webTrigger(url, { method: 'GET' })).text());

const use = (stage: Stage, link: SeenLink, request: PageRequest, input: Input): Promise<LinkUse> =>
  stage.attempt(
    { link, ...input },
    `${link.who}: ${input.decision ?? input.question ?? 'opens the link'} (${link.about})`,
    {
      async call() {
        const response = await stage.sandbox.webTrigger(link.url, request);
        return { status: response.status, page: await response.text() };
      },
      words: ({ status }) => String(status),
    },
  );
