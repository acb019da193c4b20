import { OUTSIDERS } from './cast';
import type { Version } from './slack-message';
import type { Attempt, Stage } from './stage';

/** The link in an email to an external approver. */
export type SeenLink = { readonly who: string; readonly url: string; readonly about: string };
/** All fields are undefined if the link was only opened. */
type Input = { readonly decision?: string; readonly question?: string; readonly shown?: Version };
export type LinkUse = { readonly link: SeenLink } & Input & Attempt<{ readonly status: number; readonly page: string }>;

/** `html` is undefined if the request got no answer from Baton. */
export type ServedPage = { readonly who: string; readonly from: number; readonly to: number; readonly html?: string };
type Visiting = { readonly stage: Stage; readonly pages: ServedPage[] };

/** The button in the message that tells the requester about a question. */
export const ANSWER_BUTTON = 'answer-question';

export const linksIn = ({ sandbox }: Stage): readonly SeenLink[] =>
  sandbox.mail.all().flatMap(({ to, text, subject }) => {
    const url = /https?:\/\/\S+[?&]t=\S+/.exec(text)?.[0];
    const who = OUTSIDERS.find((each) => each === to.address);
    return url === undefined || who === undefined ? [] : [{ who, url, about: subject }];
  });

/** Opens the link without submitting, as a mail scanner does. A GET must decide nothing. */
export const look = (day: Visiting, link: SeenLink): Promise<LinkUse> => use(day, link, { method: 'GET' }, {});

/** Opens the page and submits its form with one of the buttons, as a browser does. */
export async function answer(day: Visiting, link: SeenLink, wish: { comment: string; option: number; button: number }) {
  const page = await read(day, link);
  const buttons = [...page.matchAll(/name="decision" value="(?!ask")([a-z-]+)"/g)].flatMap(([, value]) => value ?? []);
  const decision = buttons[wish.button % Math.max(1, buttons.length)];
  if (decision === undefined) return undefined;
  const fields = { decision, comment: wish.comment };
  const form = toPost(page, page.includes('name="option"') ? { ...fields, option: String(wish.option) } : fields);
  return use(day, link, form, { decision, shown: { from: day.stage.now(), text: page } });
}

/** Submits the form for questions, if the page has it. */
export async function sendQuestion(
  day: Visiting,
  link: SeenLink,
  { text: question, times }: { text: string; times: number },
): Promise<readonly LinkUse[]> {
  const page = await read(day, link);
  if (!page.includes('name="question"')) return [];
  const sent: LinkUse[] = [];
  while (sent.length < times)
    sent.push(await use(day, link, toPost(page, { decision: 'ask', question }), { question }));
  return sent;
}

type PageRequest = { method: string; headers?: Record<string, string>; body?: string };

export function toPost(page: string, fields: Record<string, string>): PageRequest {
  const body = new URLSearchParams(fields);
  for (const [, name = '', value = ''] of page.matchAll(/type="hidden" name="([a-z]+)" value="([^"]*)"/g))
    body.set(name, value);
  return { method: 'POST', headers: { 'Content-Type': 'application/x-www-form-urlencoded' }, body: body.toString() };
}

async function load({ stage, pages }: Visiting, { who, url }: SeenLink, request: PageRequest) {
  const from = stage.now();
  const response = await stage.sandbox.webTrigger(url, request);
  const page = await response.text();
  pages.push({ who, from, to: stage.now(), html: page.includes('<main>') ? page : undefined });
  return { status: response.status, page };
}

const read = (day: Visiting, link: SeenLink): Promise<string> =>
  day.stage.scheduler.aside(async () => (await load(day, link, { method: 'GET' })).page);

const use = (day: Visiting, link: SeenLink, request: PageRequest, input: Input): Promise<LinkUse> =>
  day.stage.attempt(
    { link, ...input },
    `${link.who}: ${input.decision ?? input.question ?? 'opens the link'} (${link.about})`,
    {
      call: () => load(day, link, request),
      words: ({ status }) => String(status),
    },
  );
