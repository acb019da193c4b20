import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CODE_LETTERS, toCode } from '../../../src/site/people/link-codes';
import { ADA, BEN } from '../../support/builders';
import { START } from '../../support/fake-ports';
import { givenLinks, pairOf } from './given-links';

const UADA = pairOf('UADA');
const MINUTE_MS = 60_000;
const WRONG = 'ZZZZZZZZ';
const refusedFor = (error: string) => ({ ok: false, error });

describe('a link code', () => {
  it('has eight unambiguous characters and comes with a page URL and an expiry time', async () => {
    const { code, expiresAt } = await givenLinks().codes.issue(UADA);

    expect(code).toMatch(/^[2-9A-HJKMNP-Z]{8}$/);
    expect(expiresAt).toBe(START + 10 * MINUTE_MS);
  });

  it('links the account that enters it to the Slack user who received it', async () => {
    const { codes, links } = givenLinks();
    const { code } = await codes.issue(UADA);

    expect(await codes.redeem(ADA, code)).toMatchObject({
      ok: true,
      value: { ...UADA, account: ADA, trust: 'verified' },
    });
    expect(await links.loadByUser(UADA)).toMatchObject({ account: ADA });
  });

  it('ignores case, spaces and hyphens', async () => {
    const { codes } = givenLinks();
    const { code } = await codes.issue(UADA);

    expect((await codes.redeem(ADA, ` ${code.slice(0, 4).toLowerCase()}-${code.slice(4)} `)).ok).toBe(true);
  });

  it('can be previewed without being used up or resetting the attempt counter', async () => {
    const { codes } = givenLinks();
    const { code } = await codes.issue(UADA);
    for (let wrong = 0; wrong < 4; wrong += 1) await codes.peek(ADA, WRONG);

    expect(await codes.peek(ADA, code)).toEqual({ ok: true, value: UADA });
    expect(await codes.peek(ADA, code)).toEqual({ ok: true, value: UADA });
    expect(await codes.peek(ADA, WRONG)).toEqual(refusedFor('no-such-code'));
    expect(await codes.redeem(ADA, code)).toEqual(refusedFor('too-many-tries'));
  });

  it('works only once', async () => {
    const { codes } = givenLinks();
    const { code } = await codes.issue(UADA);
    await codes.redeem(ADA, code);

    expect(await codes.redeem(ADA, code)).toEqual(refusedFor('no-such-code'));
    expect(await codes.redeem(BEN, code)).toEqual(refusedFor('no-such-code'));
  });

  it('expires after ten minutes, even if its key is still readable', async () => {
    const { codes, clock } = givenLinks();
    const [first, second] = [await codes.issue(UADA), await codes.issue(UADA)];

    clock.advance(10 * MINUTE_MS - 1);
    expect((await codes.redeem(ADA, first.code)).ok).toBe(true);
    clock.advance(1);
    expect(await codes.redeem(BEN, second.code)).toEqual(refusedFor('no-such-code'));
  });

  it('is refused if the Slack user is already linked to another account', async () => {
    const { codes, verify } = givenLinks();
    await verify(BEN, UADA);
    const { code } = await codes.issue(UADA);

    expect(await codes.redeem(ADA, code)).toEqual(refusedFor('slack-user-taken'));
  });

  it('uses all letters with equal probability', async () => {
    const { codes } = givenLinks();
    const issued = await Promise.all(Array.from({ length: 2_000 }, () => codes.issue(UADA)));

    const letters = issued.flatMap(({ code }) => [...code]);
    // A plain modulo would favor the first eight of the 31 letters.
    const first = letters.filter((letter) => CODE_LETTERS.indexOf(letter) < 8).length / letters.length;
    expect(new Set(letters).size).toBe(CODE_LETTERS.length);
    expect(Math.abs(first - 8 / CODE_LETTERS.length)).toBeLessThan(0.012);
  });

  it.each(['abcd-2345', 'ABCD – 2345', '\u200bABCD\u00a02345', 'ＡＢＣＤ２３４５'])('can be typed as “%s”', (typed) => {
    expect(toCode(typed)).toBe('ABCD2345');
  });

  it('is either well-formed or undefined for any typed text', async () => {
    await fc.assert(
      fc.property(fc.string(), (typed) => {
        const code = toCode(typed);
        expect(code === undefined || /^[2-9A-HJKMNP-Z]{8}$/.test(code)).toBe(true);
      }),
    );
  });
});

describe('wrong codes', () => {
  it('block the account for ten minutes after five attempts', async () => {
    const { codes, clock } = givenLinks();
    const { code } = await codes.issue(UADA);
    for (let nth = 0; nth < 5; nth += 1) expect(await codes.redeem(ADA, WRONG)).toEqual(refusedFor('no-such-code'));

    expect(await codes.redeem(ADA, code)).toEqual(refusedFor('too-many-tries'));
    clock.advance(10 * MINUTE_MS);
    const { code: later } = await codes.issue(UADA);
    expect((await codes.redeem(ADA, later)).ok).toBe(true);
  });

  it('do not affect other accounts', async () => {
    const { codes } = givenLinks();
    const { code } = await codes.issue(UADA);
    for (let nth = 0; nth < 5; nth += 1) await codes.redeem(BEN, WRONG);

    expect((await codes.redeem(ADA, code)).ok).toBe(true);
  });

  it('are forgotten after a correct code', async () => {
    const { codes } = givenLinks();
    for (let nth = 0; nth < 4; nth += 1) await codes.redeem(ADA, WRONG);
    await codes.redeem(ADA, (await codes.issue(UADA)).code);

    expect(await codes.redeem(ADA, WRONG)).toEqual(refusedFor('no-such-code'));
    expect(await codes.redeem(ADA, WRONG)).toEqual(refusedFor('no-such-code'));
  });

  it('count toward the limit even if they are malformed', async () => {
    const { codes } = givenLinks();
    for (let nth = 0; nth < 5; nth += 1) await codes.redeem(ADA, '?');

    expect(await codes.redeem(ADA, '?')).toEqual(refusedFor('too-many-tries'));
  });

  it('are limited to five when entered in parallel', async () => {
    const { codes } = givenLinks();

    const outcomes = await Promise.all(Array.from({ length: 20 }, () => codes.redeem(ADA, WRONG)));

    const looked = outcomes.filter((each) => !each.ok && each.error === 'no-such-code');
    expect(looked.length).toBeLessThanOrEqual(5);
  });
});
