import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { HOUR_MS } from '../../base/shared/durations';
import { type Html, html } from '../../base/shared/html';
import { createPages, type PageAnswer } from '../../base/shared/html-page';
import type { Services } from '../module';
import type { WebTestView } from './contract';
import { failed, works } from './core/results';
import { type CheckResult, checkState, type SiteFault } from './state';
import { WEB_TEST_PARAMETER } from './web-test-address';

export type WebTestDeps = Pick<Services, 'store' | 'clock' | 'ids' | 'correlation' | 'webTriggerUrl'>;

type TestRequest = {
  readonly method: string;
  readonly body: string;
  readonly headers: Readonly<Record<string, readonly string[]>>;
  readonly query: Readonly<Record<string, readonly string[]>>;
};

const KEY = 'site-check:web-test';
const stored = z.object({ token: z.string(), expiresAt: z.number() });

/** Parsing and serializing it again would change the spaces, the number and the escape. */
const RAW_BODY = '{ "b": 1.0,  "a": "\\u00e9" }';
const FORM_VALUE = 'é & + = %20 "✓"';

const STYLE =
  ':root{color-scheme:light dark}body{font:1rem/1.5 system-ui,sans-serif;max-width:36rem;margin:3rem auto;padding:0 1rem}button{font:inherit;padding:.5rem 1rem}';
const styleDigest = createHash('sha256').update(STYLE).digest('base64');
const toPage = createPages({ style: STYLE, styleDigest, forms: 'self' });
const page = (status: number, title: string, content: Html): PageAnswer =>
  toPage(status, title, html`<h1>${title}</h1>${content}`);
const plainTextAnswer = (status: number, text: string): PageAnswer => ({
  status,
  headers: { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' },
  body: `${text}\n`,
});

const BACK = 'Go back to the site check in Baton’s settings';

/** Lets an admin test the web triggers for external links and the API from outside, the way users reach them. */
export function createWebTest(deps: WebTestDeps) {
  const { store, clock, ids, webTriggerUrl } = deps;
  const load = async () => stored.safeParse((await store.getMany([{ key: KEY }])).get(KEY)).data;

  async function verifyToken({ query }: TestRequest): Promise<string | undefined> {
    const test = await load();
    const isValid = test !== undefined && clock.now() < test.expiresAt && query[WEB_TEST_PARAMETER]?.[0] === test.token;
    return isValid ? test.token : undefined;
  }

  const save = (id: 'links' | 'api', result: CheckResult) =>
    checkState.update(deps, 'system', (state) => ({ ...state, results: { ...state.results, [id]: result } }));

  return {
    /** Reuses a valid token, so that requesting the link doesn't invalidate a command that was just copied. */
    async create(): Promise<WebTestView> {
      const last = await load();
      const token = last !== undefined && clock.now() < last.expiresAt ? last.token : ids.next('test');
      const expiresAt = clock.now() + HOUR_MS;
      await store.setMany([{ key: KEY, value: { v: 1, token, expiresAt } }], HOUR_MS / 1_000);
      const [link, api] = await Promise.all([webTriggerUrl('external-approval'), webTriggerUrl('approvals-api')]);
      const query = `?${WEB_TEST_PARAMETER}=${token}`;
      const headers = `-H 'Authorization: Bearer ${token}' -H 'Content-Type: application/json'`;
      return { link: link + query, command: `curl ${headers} --data-binary '${RAW_BODY}' '${api}${query}'`, expiresAt };
    },

    async answerLink(request: TestRequest): Promise<PageAnswer> {
      if ((await verifyToken(request)) === undefined)
        return page(404, 'This test link has expired', html`<p>${BACK} for a new one.</p>`);
      if (request.method !== 'POST') {
        const form = html`<p>External approvers decide with a form like this one.</p>
<form method="post"><input type="hidden" name="text" value="${FORM_VALUE}"><button>Send the test form</button></form>`;
        return page(200, 'Test external links', form);
      }
      const isIntact = new URLSearchParams(request.body).get('text') === FORM_VALUE;
      await save('links', isIntact ? works(clock.now()) : failed('form-changed', clock.now()));
      return page(
        200,
        isIntact ? 'External links work' : 'The form didn’t arrive as it was sent',
        html`<p>${BACK}.</p>`,
      );
    },

    async answerCall(request: TestRequest): Promise<PageAnswer> {
      const token = await verifyToken(request);
      if (token === undefined) return plainTextAnswer(404, `This test call has expired. ${BACK} for a new one.`);
      if (request.method !== 'POST') return plainTextAnswer(405, 'Run the whole command in a terminal.');
      const fault = findCallFault(request, token);
      await save('api', fault ? failed(fault, clock.now()) : works(clock.now()));
      return plainTextAnswer(200, `${fault ? 'The call didn’t arrive as it was sent.' : 'The API works.'} ${BACK}.`);
    },
  };
}

function findCallFault({ headers, body }: TestRequest, token: string): SiteFault | undefined {
  if (headers.authorization?.[0] !== `Bearer ${token}`) return 'authorization-dropped';
  return body === RAW_BODY ? undefined : 'body-changed';
}
