import { describe, expect, it } from 'vitest';
import type { DeliveryCheckDeps } from '../../../src/approvals/settings/delivery-check';
import { toSlackTeamId } from '../../../src/base/shared/brand';
import { TransientError, UnknownOutcomeError } from '../../../src/base/shared/errors';
import { err, ok } from '../../../src/base/shared/result';
import type { Delivery } from '../../../src/messaging/core/delivery';
import { BEN, userStep } from '../../support/builders';
import { ADMIN, formOf, givenAdmin } from './given-admin-api';

const T1 = toSlackTeamId('T1');
const RELEASES = { id: 'C1', name: 'as it was called once' };
const IN_CHANNEL: Delivery = { mode: 'both', channel: RELEASES };

type DeliveryTargets = DeliveryCheckDeps['deliveryTargets'];
const found: DeliveryTargets['inspect'] = async ({ channel }) =>
  ok({
    workspace: { team: T1, name: 'Acme' },
    ...(channel === undefined ? {} : { channel: { id: channel.id, name: 'releases' } }),
  });
const wrong: DeliveryTargets['inspect'] = async () =>
  err({ at: 'channel', problem: 'must be a channel that Baton can post in' });

/** `toSlack` lists the calls to Slack in order. */
function given({ inspect = found, inspectAndJoin = found }: Partial<DeliveryTargets> = {}) {
  const toSlack: string[] = [];
  const noted =
    (what: string, ask: DeliveryTargets['inspect']): DeliveryTargets['inspect'] =>
    (delivery) => {
      toSlack.push(`${what} ${delivery.mode} ${delivery.channel?.id ?? ''}`.trim());
      return ask(delivery);
    };
  return {
    toSlack,
    ...givenAdmin({
      alone: true,
      deliveryTargets: { inspect: noted('inspect', inspect), inspectAndJoin: noted('enter', inspectAndJoin) },
    }),
  };
}

const inTerms = (delivery: Delivery) => {
  const form = formOf();
  return { ...form, terms: { ...(form.terms as object), delivery } };
};
const inSteps = (...deliveries: readonly (Delivery | undefined)[]) =>
  formOf({
    steps: deliveries.map((delivery, n) => {
      const step = userStep([BEN], { type: 'all' }, `Step ${n + 1}`);
      return delivery === undefined ? step : { ...step, delivery };
    }),
  });

describe('a definition with its own delivery settings', () => {
  it('is saved with the current channel name and its workspace', async () => {
    const { api, saved, toSlack } = given();

    await api['definitions/save'](ADMIN, { definition: inTerms(IN_CHANNEL) });

    const delivery = { mode: 'both', workspace: 'T1', channel: { id: 'C1', name: 'releases' } };
    expect(saved).toMatchObject([{ draft: { terms: { delivery } } }]);
    expect(toSlack).toEqual(['inspect both C1', 'enter both C1']);
  });

  it('is saved without a workspace or channel if it names no channel, so that the defaults apply', async () => {
    const { api, saved } = given();

    await api['definitions/save'](ADMIN, { definition: inSteps({ mode: 'channel' }) });

    expect(saved).toMatchObject([{ draft: { steps: [{ delivery: { mode: 'channel' } }] } }]);
    expect(JSON.stringify(saved)).not.toContain('T1');
  });

  it('is refused with the path of each fault', async () => {
    const { api, saved, toSlack } = given({ inspect: wrong });
    const form = { ...inSteps(IN_CHANNEL, undefined, IN_CHANNEL), name: '' };

    const answer = await api['definitions/save'](ADMIN, { definition: form });

    const fields = ['name', 'steps[0].delivery.channel', 'steps[2].delivery.channel'];
    expect(answer).toMatchObject({ ok: false, faults: fields.map((field) => ({ field })) });
    expect(saved).toEqual([]);
    expect(toSlack).toEqual(['inspect both C1']);
  });

  it('is refused if Baton cannot join the channel', async () => {
    const { api, saved } = given({ inspectAndJoin: wrong });

    expect(await api['definitions/save'](ADMIN, { definition: inTerms(IN_CHANNEL) })).toMatchObject({
      ok: false,
      field: 'terms.delivery.channel',
      error: expect.stringContaining('must be a channel that Baton can post in'),
    });
    expect(saved).toEqual([]);
  });

  it('is checked without joining the channel', async () => {
    const { api, toSlack } = given({ inspect: wrong });

    const answer = await api['definitions/check'](ADMIN, { definition: inTerms(IN_CHANNEL) });

    expect(answer).toMatchObject({ ok: true, value: { faults: [{ field: 'terms.delivery.channel' }] } });
    expect(toSlack).toEqual(['inspect both C1']);
  });

  it('is not checked in Slack if it is invalid', async () => {
    const { api, toSlack } = given();

    await api['definitions/check'](ADMIN, { definition: inTerms({ ...IN_CHANNEL, mode: 'direct' }) });

    expect(toSlack).toEqual([]);
  });

  it('can be tested in a dry run without calling Slack', async () => {
    const { api, toSlack } = given({ inspect: wrong });
    const subject = { kind: 'work-item', id: 'OPS-1' };

    expect(await api['definitions/dry-run'](ADMIN, { definition: inTerms(IN_CHANNEL), subject })).toMatchObject({
      ok: true,
    });
    expect(toSlack).toEqual([]);
  });
});

describe('saving a definition during a Slack outage', () => {
  const silent: [string, Error][] = [
    ['is busy', new TransientError('ratelimited')],
    ['does not answer', new UnknownOutcomeError('http-504')],
  ];

  it.each(silent)('asks the administrator to try again if Slack %s', async (_how, error) => {
    const { api, saved } = given({ inspect: () => Promise.reject(error) });
    const definition = inTerms(IN_CHANNEL);

    for (const call of ['definitions/save', 'definitions/check'] as const) {
      const answer = await api[call](ADMIN, { definition });
      expect(answer).toEqual({ ok: false, error: expect.stringMatching(/nothing was saved\. Try again/) });
    }
    expect(saved).toEqual([]);
  });

  it('still reports the faults that can be found without Slack', async () => {
    const inspect = () => Promise.reject(new TransientError('ratelimited'));
    const { api } = given({ inspect });

    const definition = { ...inTerms(IN_CHANNEL), name: '' };

    expect(await api['definitions/save'](ADMIN, { definition })).toMatchObject({
      ok: false,
      faults: [{ field: 'name' }],
    });
  });

  it('rethrows other errors', async () => {
    const { api } = given({ inspect: () => Promise.reject(new TypeError('a defect')) });

    await expect(api['definitions/save'](ADMIN, { definition: inTerms(IN_CHANNEL) })).rejects.toThrow('a defect');
  });
});
