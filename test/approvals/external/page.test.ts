import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Definition } from '../../../src/approvals/core/definition';
import { createExternalPage } from '../../../src/approvals/external/handle';
import { toToken } from '../../../src/approvals/notify/link';
import { toApprovalId, toExternalId } from '../../../src/base/shared/brand';
import { HOUR_MS } from '../../../src/base/shared/durations';
import {
  ANY,
  BEN,
  cancelBy,
  changePolicy,
  DAY_MS,
  definition,
  EVE,
  externalStep,
  fingerprint,
  RITA,
  terms,
  userStep,
  vote,
} from '../../support/builders';
import { ADMIN, reassignment, shelving, staffing } from '../../support/commands';
import { START } from '../../support/fake-ports';
import { upkeepWith } from '../../support/upkeep';
import { forBoth, givenPage, hiddenIn, KEY, OTHER, toBody } from './given-page';

type Page = Awaited<ReturnType<typeof givenPage>>;

const titleOf = (body: string) => /<h1[^>]*>([^<]*)<\/h1>/.exec(body)?.[1];
const buttonsIn = (body: string) =>
  [...body.matchAll(/<button name="decision" value="([^"]*)"/g)].map(([, value]) => value);

describe('opening the page', () => {
  it('shows the content, the requester and the step’s buttons', async () => {
    const { open } = await givenPage();

    const { status, body } = await open();

    expect(status).toBe(200);
    expect(titleOf(body)).toBe('Approval requested: OPS-1 Open the new bridge');
    for (const words of [
      'OPS-1 Open the new bridge',
      '(this code changes with the content)',
      'Name of rita',
      'On Monday.',
      'Bridge &amp; Sons',
      'None yet.',
    ]) {
      expect(body).toContain(words);
    }
    expect(buttonsIn(body)).toEqual(['ask', 'approve', 'reject', 'request-changes', 'abstain']);
  });

  it('works until the new deadline if a pause has moved it', async () => {
    const deadline = { dueInMinutes: 30, remindBeforeMinutes: [], escalate: [], onExpiry: 'expire' } as const;
    const { open, clock, approvals, id, stored, tokenFor, log } = await givenPage(forBoth({ deadline }));
    const pause = { since: START, until: START + HOUR_MS };
    await upkeepWith({ clock, log, approvals }).run(id);
    const token = await tokenFor();
    clock.advance(HOUR_MS);
    const quota = { lowUntil: async () => undefined, loadLastPause: async () => pause };
    await upkeepWith({ clock, log, approvals, quota }).run(id);

    expect((await stored())?.state.steps[0]).toMatchObject({ clock: { extendedFor: pause.until } });
    expect((await open(token)).status).toBe(200);
    clock.advance(HOUR_MS);
    expect((await open(token)).status).toBe(410);
  });

  it('works for as long as an overdue step keeps waiting', async () => {
    const deadline = { dueInMinutes: 30, remindBeforeMinutes: [], escalate: [], onExpiry: 'wait' } as const;
    const { open, clock, approvals, id, tokenFor, log } = await givenPage(forBoth({ deadline }));
    await upkeepWith({ clock, log, approvals }).run(id);
    const token = await tokenFor();
    clock.advance(90 * DAY_MS);
    await upkeepWith({ clock, log, approvals }).run(id);

    const { body } = await open(token);
    expect(body).toMatch(/needs your approval\. It was due .*, and you can still decide\./);
    expect(buttonsIn(body)).toContain('approve');
  });

  it.each(['GET', 'HEAD'])('changes nothing, however often it is requested with %s', async (method) => {
    const { open, stored, token } = await givenPage();
    const before = await stored();

    for (let time = 0; time < 3; time += 1) await open(token, method);

    expect(await stored()).toEqual(before);
  });

  it('ignores a decision in the URL, and refuses methods other than GET, HEAD and POST', async () => {
    const { page, token, stored } = await givenPage();
    const before = await stored();

    const body = toBody({ decision: 'approve' });
    const query = { t: [token], decision: ['approve'] };
    const statuses = [];
    for (const method of ['GET', 'HEAD', 'PUT', 'DELETE', 'OPTIONS', 'post', '']) {
      statuses.push((await page({ method, query, body })).status);
    }

    expect(statuses).toEqual([200, 200, 405, 405, 405, 405, 405]);
    expect(await stored()).toEqual(before);
  });

  it('answers HEAD like GET, without a body', async () => {
    const { open, token } = await givenPage();

    const [got, head] = [await open(token), await open(token, 'HEAD')];

    expect(head).toEqual({ ...got, body: '' });
  });

  it('forbids external content, scripts, framing, referrers and caching', async () => {
    const { open } = await givenPage();

    const { headers, body } = await open();

    const style = /<style>([\s\S]*)<\/style>/.exec(body)?.[1] ?? '';
    const hash = createHash('sha256').update(style).digest('base64');
    expect(headers).toEqual({
      'content-type': 'text/html; charset=utf-8',
      'content-security-policy': `default-src 'none'; style-src 'sha256-${hash}'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'`,
      'referrer-policy': 'no-referrer',
      'x-robots-tag': 'noindex, nofollow',
      'x-content-type-options': 'nosniff',
      'cache-control': 'no-store',
    });
    expect(body).not.toMatch(/<script|<img|<link|style="| on\w+=/);
    expect(body).toContain('<html lang="en">');
  });
});

describe('submitting a decision', () => {
  it.each(['approve', 'reject', 'request-changes', 'abstain'] as const)(
    'records "%s" together with the comment',
    async (kind) => {
      const { post, decided, open } = await givenPage();

      const { status, body } = await post({ decision: kind, comment: 'As\r\nagreed' });

      expect([status, titleOf(body)]).toEqual([200, 'Decision saved']);
      expect(await decided()).toMatchObject({ kind, via: 'email', commented: true });
      expect(titleOf((await open()).body)).toBe('You’ve already decided');
    },
  );

  it('shows the recorded decision when the link is used again', async () => {
    const { post, decided } = await givenPage();
    await post({ decision: 'approve' });

    const { status, body } = await post({ decision: 'reject' });

    expect(status).toBe(200);
    expect(body).toContain('You approved on Mon, Mar 2, 2026, 9:00 AM UTC');
    expect(await decided()).toMatchObject({ kind: 'approve' });
  });

  it('records only one decision if two tabs submit at the same time', async () => {
    const { post, open, stored } = await givenPage();
    const { seen, basis } = hiddenIn((await open()).body);

    const answers = await Promise.all([
      post({ decision: 'approve', seen, basis }),
      post({ decision: 'reject', seen, basis }),
    ]);

    expect(answers.map(({ status }) => status)).toEqual([200, 200]);
    const made = (await stored())?.outbox.filter(({ event }) => event.type === 'decision.made');
    expect(made).toHaveLength(1);
  });

  it('can be undone, and resending the original form then has no effect', async () => {
    const { post, open, decided } = await givenPage();
    const form = { decision: 'approve', ...hiddenIn((await open()).body) };
    const used = await post(form);
    expect(buttonsIn(used.body)).toEqual(['withdraw']);

    const back = await post({ decision: 'withdraw', ...hiddenIn(used.body) });
    expect(titleOf(back.body)).toBe('Approval requested: OPS-1 Open the new bridge');
    expect(await decided()).toBeUndefined();

    await post(form);
    expect(await decided()).toBeUndefined();
    await post({ decision: 'reject', ...hiddenIn(back.body) });
    expect(await decided()).toMatchObject({ kind: 'reject' });
  });

  it('cannot be undone after the approval has closed and the undo time has passed', async () => {
    const { post, tokenFor, clock, decided } = await givenPage();
    await post({ decision: 'approve' });
    await post({ decision: 'approve' }, await tokenFor(0, toExternalId(OTHER)));
    clock.advance(11 * 60_000);

    const { body } = await post({ decision: 'withdraw' });

    expect(body).toContain('too late to undo your decision.');
    expect(await decided()).toMatchObject({ kind: 'approve' });
  });

  it('shows an error next to a missing or overlong comment, and keeps the entered text', async () => {
    const { post, decided } = await givenPage(forBoth({ comment: 'on-reject' }));

    const missing = await post({ decision: 'reject', comment: ' \r\n ' });
    const long = await post({ decision: 'approve', comment: `\nlonger${'x'.repeat(2_000)}` });
    const exact = await post({ decision: 'approve', comment: `${'a\r\n'.repeat(999)}b` });

    expect([missing.status, long.status, exact.status]).toEqual([422, 422, 200]);
    expect(missing.body).toMatch(/id="comment-fault">Enter a comment/);
    expect(long.body).toContain(`longer${'x'.repeat(2_000)}</textarea>`);
    expect(long.body).toContain('aria-invalid="true" aria-describedby="comment-fault comment-hint"');
    expect(await decided()).toMatchObject({ kind: 'approve' });
  });

  it.each([
    ['no decision', {}],
    ['an unknown decision', { decision: 'approve-all' }],
    ['two decisions', { decision: ['approve', 'reject'] }],
    ['a decision that the step does not offer', { decision: 'vote', option: '0' }],
  ])('asks the approver to select a button if the form contains %s', async (_what, fields) => {
    const { post, decided } = await givenPage();

    const { status, body } = await post(fields);

    expect(status).toBe(422);
    expect(body).toContain('Select one of the buttons');
    expect(await decided()).toBeUndefined();
  });

  it('is refused if the content changed after the page was opened', async () => {
    const changes = changePolicy({ onChange: 'tell' });
    const { post, open, product, decided } = await givenPage(definition({ ...forBoth(), terms: terms({ changes }) }));
    const form = hiddenIn((await open()).body);
    product.state = { ...product.state, content: { parts: { summary: 'A tunnel' } } };

    const { status, body } = await post({ decision: 'approve', comment: 'kept', ...form });

    expect(status).toBe(409);
    expect(body).toContain('The content changed while this page was open');
    expect(body).toContain('kept</textarea>');
    expect(await decided()).toBeUndefined();
    expect((await post({ decision: 'approve', ...hiddenIn(body) })).status).toBe(200);
  });
});

describe('a vote on the page', () => {
  const voting = (choice: 'single' | 'multiple') => forBoth({ vote: vote({ choice }) });

  it('records the chosen options', async () => {
    const { open, post, decided } = await givenPage(voting('multiple'));
    expect((await open()).body).toContain('<input type="checkbox" name="option" value="1">');

    const { body } = await post({ decision: 'vote', option: ['0', '1'] });

    expect(body).toContain('You voted for “Yes” and “No”');
    expect(await decided()).toMatchObject({ kind: 'vote', options: [0, 1] });
  });

  it.each([
    ['no option is selected', []],
    ['the option is unknown', ['7']],
    ['the option is not a number', ['yes']],
    ['two options are selected in a single-choice vote', ['0', '1']],
  ])('is refused if %s', async (_what, option) => {
    const { post, decided } = await givenPage(voting('single'));

    const { status, body } = await post({ decision: 'vote', option });

    expect(status).toBe(422);
    expect(body).toContain('id="options-fault"');
    expect(body).toContain('<input type="radio"');
    expect(await decided()).toBeUndefined();
  });
});

describe('an invalid link', () => {
  it('returns 404 for a missing or repeated token, and 403 for an altered one', async () => {
    const { page, open, token } = await givenPage();

    expect((await page({ method: 'GET', query: {}, body: '' })).status).toBe(404);
    expect((await page({ method: 'GET', query: { t: [token, token] }, body: '' })).status).toBe(404);
    expect((await open(`${token.slice(0, -1)}${token.endsWith('A') ? 'B' : 'A'}`)).status).toBe(403);
  });

  const byOther = { type: 'decide', by: toExternalId(OTHER), via: 'email' } as const;
  const changed = { type: 'observe', seen: fingerprint({ summary: 'A tunnel' }), minor: false } as const;
  const under = (onChange: 'mark' | 'ask-again') =>
    definition({ ...forBoth(), terms: terms({ changes: changePolicy({ onChange }) }) });

  it.each<[string, number, string, Definition, (page: Page) => Promise<unknown>]>([
    ['a canceled approval', 410, 'It was cancelled.', forBoth(), ({ command }) => command(cancelBy(RITA))],
    [
      'a rejected approval',
      200,
      'It was rejected.',
      forBoth(),
      ({ command }) => command({ ...byOther, kind: 'reject' }),
    ],
    [
      'a returned step',
      200,
      'Changes requested',
      forBoth(),
      ({ command }) => command({ ...byOther, kind: 'request-changes' }),
    ],
    ['changed content', 200, 'The content has changed', under('mark'), ({ command }) => command(changed)],
    [
      'a deleted approval',
      404,
      'This approval no longer exists',
      forBoth(),
      async ({ command }) => {
        await command(cancelBy(RITA));
        await command(shelving(ADMIN, 'deleted'));
      },
    ],
    [
      'an earlier round',
      410,
      'Newer link sent',
      under('ask-again'),
      async ({ clock, command, post, product }) => {
        await command({ ...byOther, by: EVE, kind: 'approve' });
        await command(changed);
        product.state = { ...product.state, content: { parts: { summary: 'A tunnel' } } };
        await post({ decision: 'approve' });
        clock.advance(HOUR_MS);
        await command(staffing([EVE, toExternalId(OTHER)]));
      },
    ],
    ['a former approver', 403, 'No decision needed', forBoth(), ({ command }) => command(reassignment(EVE, BEN))],
    [
      'a link past its expiry date',
      410,
      'Link expired',
      forBoth(),
      async ({ clock, open }) => {
        clock.advance(30 * DAY_MS - 1);
        expect((await open()).status).toBe(200);
        clock.advance(1);
      },
    ],
  ])('accepts no decision for %s', async (_what, status, words, what, prepare) => {
    const page = await givenPage(what);
    await prepare(page);
    const before = await page.stored();

    for (const answer of [await page.open(), await page.post({ decision: 'approve' })]) {
      expect(answer).toMatchObject({ status, body: expect.stringContaining(words) });
    }
    expect(await page.stored()).toEqual(before);
  });

  it.each([
    ['a missing approval', 404, { approval: toApprovalId('apr-0') }],
    ['a person with an account', 403, { step: 2, recipient: BEN }],
    ['a step that is not open', 200, { step: 1 }],
  ])('accepts no decision for %s', async (_what, status, more) => {
    const steps = [externalStep([OTHER]), externalStep(['eve@partner.example']), userStep([BEN], ANY, 'Last')];
    const { post, id, stored } = await givenPage(definition({ steps }));
    const before = await stored();
    const link = { approval: id, step: 0, round: 0, recipient: EVE, expiresAt: START + DAY_MS, ...more };

    expect((await post({ decision: 'approve' }, toToken(KEY, link))).status).toBe(status);
    expect(await stored()).toEqual(before);
  });
});

describe('the decision page', () => {
  it('never throws and never decides without a valid token', async () => {
    const { page, stored, log } = await givenPage();
    const before = await stored();
    const text = fc.oneof(fc.string({ unit: 'binary' }), fc.constant('decision=approve'));

    await fc.assert(
      fc.property(
        fc.oneof(fc.constantFrom('GET', 'HEAD', 'POST'), fc.string()),
        fc.dictionary(fc.oneof(fc.constant('t'), fc.string()), fc.array(text, { maxLength: 3 })),
        text,
        async (method, query, body) => {
          const { status } = await page({ method, query, body });
          expect(status).toBeGreaterThanOrEqual(400);
        },
      ),
    );
    expect(await stored()).toEqual(before);
    expect(log.lines.filter(({ level }) => level === 'error')).toEqual([]);
  });

  it('never throws with a valid token, and records only valid decisions', async () => {
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), async (body) => {
        const { page, token, decided } = await givenPage();

        const { status } = await page({ method: 'POST', query: { t: [token] }, body });

        expect(status).toBe(422);
        expect(await decided()).toBeUndefined();
      }),
      { numRuns: 50 },
    );
  });

  it('refuses a form that is too large', async () => {
    const { post, decided } = await givenPage();

    expect((await post({ decision: 'approve', comment: 'x'.repeat(70_000) })).status).toBe(413);
    expect(await decided()).toBeUndefined();
  });

  it('shows only a correlation ID when the store fails', async () => {
    const { token, log } = await givenPage();
    const broken = () => Promise.reject(new Error('secret of the store'));
    const page = createExternalPage({
      isWithheld: async () => false,
      mayOpen: async () => true,
      key: async () => KEY,
      approvals: { noteRefused: async () => {}, noteOpened: broken, load: broken },
      upkeep: { handle: broken, refresh: broken, run: broken },
      subjects: { read: broken },
      reading: { read: broken },
      shown: { remember: broken, wasShown: broken },
      names: broken,
      fetchSiteTitle: broken,
      loadComments: broken,
      now: () => START,
      correlation: 'c-9',
      log,
    });

    const { status, body } = await page({ method: 'GET', query: { t: [token] }, body: '' });

    expect(status).toBe(500);
    expect(body).toContain('c-9');
    expect(body).not.toContain('secret');
  });

  it('escapes all user-provided text', async () => {
    const typed = fc.string({
      unit: fc.constantFrom('<', '>', '"', '&', "'", '/', '=', 'b', ' ', '\n', '\ud800', '\u0000'),
    });
    const tagsOf = (body: string) =>
      body
        .replace(/<style>[\s\S]*<\/style>/, '')
        .match(/<[^>]*>/g)
        ?.map(nameOf);
    const nameOf = (tag: string) => tag.replace(/value="[^"]*"/g, 'value').replace(/\s+/g, ' ');
    const rendered = async (text: string) => {
      const definition = {
        ...forBoth({ name: `n${text}`, vote: vote({ options: [{ name: `o${text}`, rejects: false }] }) }),
        name: `d${text}`,
      };
      const { post } = await givenPage(definition, { title: `t${text}`, text: `p${text}` });
      return (await post({ decision: 'vote', comment: `x${text}`, option: '9' })).body;
    };
    const expected = tagsOf(await rendered(''));

    await fc.assert(
      fc.property(typed, async (text) => {
        const body = await rendered(text);
        expect(tagsOf(body)).toEqual(expected);
        expect(body).not.toMatch(/\p{Cs}/u);
      }),
      { numRuns: 60 },
    );
  });
});
