import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { toApprovalId, toDefinitionId } from '../../../src/base/shared/brand';
import { ADA, CLEO, decision, definition, OLGA, page, RITA, step } from '../../support/builders';
import { START } from '../../support/fake-ports';
import { arrange } from '../../support/upkeep';
import { givenApi, START_BODY } from './given-api';

describe('starting an approval', () => {
  it('returns the approval with its approvers', async () => {
    const { send } = await givenApi();

    const { status, body, headers } = await send(START_BODY);

    expect([status, headers['content-type']]).toEqual([200, 'application/json; charset=utf-8']);
    expect(body).toMatchObject({
      ok: true,
      approval: {
        state: 'pending',
        definition: { id: 'def-1', name: 'Release', version: 3 },
        subject: { kind: 'work-item', id: '10001', key: 'OPS-1' },
        requester: RITA,
        startedAt: '2026-03-02T09:00:00.000Z',
        waitingFor: [ADA],
        steps: [{ name: 'Review', state: 'open', approvers: [{ id: ADA }] }],
      },
    });
  });

  it('starts one approval per idempotency key', async () => {
    const { started } = await givenApi();

    const ids = [await started(), await started(), await started('r-2')];

    expect(ids[1]).toBe(ids[0]);
    expect(ids[2]).not.toBe(ids[0]);
  });

  it.each([
    ['with the definition’s ID', { definition: 'def-1' }],
    ['with the definition’s name in different letter case', { definition: ' rELEASE ' }],
    ['with extra whitespace in the definition’s name', { definition: 'Release\u00a0\u200b' }],
    ['with a number as the page ID', { subject: { kind: 'page', id: Number(page().id) } }],
    ['on a page', { subject: { kind: 'page', id: page().id } }],
    ['with a lowercase work item key', { subject: { kind: 'work-item', key: 'ops-1' } }],
    ['without a requester, who defaults to the token’s creator', { requester: undefined }],
  ])('works %s', async (_how, more) => {
    const { send } = await givenApi();

    const { status, body } = await send({ ...START_BODY, ...more });

    expect(status).toBe(200);
    expect(body.approval.requester).toBe('requester' in more ? OLGA : RITA);
  });

  it.each([
    ['an unknown definition', { definition: 'Nothing' }, 404, 'no-definition', 'definition'],
    ['an empty definition name', { definition: '' }, 400, 'invalid', 'definition'],
    ['an unknown kind of subject', { subject: { kind: 'board', id: '1' } }, 400, 'invalid', 'subject.kind'],
    ['an invalid key', { subject: { kind: 'work-item', key: '../1' } }, 400, 'invalid', 'subject.key'],
    ['a page that is identified by a key', { subject: { kind: 'page', key: 'OPS-1' } }, 400, 'invalid', 'subject.id'],
    ['a missing work item', { subject: { kind: 'work-item', key: 'OPS-2' } }, 404, 'no-subject', 'subject.key'],
    ['a missing page', { subject: { kind: 'page', id: '9' } }, 404, 'no-subject', 'subject.id'],
    ['an inactive requester', { requester: CLEO }, 400, 'requester-unknown', 'requester'],
    ['a request ID in the body', { requestId: 'r-1' }, 400, 'invalid', 'requestId'],
    ['an unknown field', { urgent: true }, 400, 'invalid', 'urgent'],
  ])('refuses %s', async (_what, more, status, code, field) => {
    const { send, store } = await givenApi();

    const answer = await send({ ...START_BODY, ...more });

    expect(answer.status).toBe(status);
    expect(answer.body).toMatchObject({ ok: false, error: { code, field } });
    expect(store.all('approval').size).toBe(0);
  });

  it.each([
    [
      'an ambiguous name',
      [definition({ name: 'Release' }), definition({ id: toDefinitionId('def-2'), name: 'release' })],
      400,
      'ambiguous',
    ],
    [
      'a definition for other projects',
      [definition({ name: 'Release', scope: { type: 'chosen', projects: ['HR'], spaces: [] } })],
      400,
      'out-of-scope',
    ],
    [
      'a definition without applicable steps',
      [definition({ name: 'Release', steps: [step({ when: { op: 'exists', fact: 'none' } })] })],
      409,
      'no-step-applies',
    ],
  ])('refuses %s', async (_what, definitions, status, code) => {
    const { send } = await givenApi(definitions);

    expect(await send(START_BODY)).toMatchObject({ status, body: { ok: false, error: { code } } });
  });
});

describe('canceling an approval', () => {
  it('succeeds again when repeated', async () => {
    const { cancel, started, approvals, clock } = await givenApi();
    const approval = await started();

    const first = await cancel(approval);
    clock.advance(1_000);
    const second = await cancel(approval, 'c-2');

    expect(first.body.approval).toMatchObject({
      approval,
      state: 'cancelled',
      closedAt: new Date(START).toISOString(),
    });
    expect([second.status, second.body]).toEqual([200, first.body]);
    expect((await approvals.load(first.body.approval.approval))?.state).toMatchObject({ cancelled: 'by-admin' });
  });

  it('is refused for a decided approval', async () => {
    const { cancel, started, approvals } = await givenApi();
    const approval = await started();
    await arrange(approvals, toApprovalId(approval), decision(ADA), { id: 'd-1', correlation: 'c' });

    const answer = await cancel(approval);

    expect(answer).toMatchObject({ status: 409, body: { error: { code: 'approval-closed' } } });
  });

  it.each([
    ['a missing approval', 'apr-0', 404, 'no-approval'],
    ['an invalid ID', 'apr_0', 400, 'invalid'],
  ])('refuses %s', async (_what, approval, status, code) => {
    const { cancel } = await givenApi();

    expect(await cancel(approval)).toMatchObject({
      status,
      body: { error: { code, field: 'approval' } },
    });
  });
});

describe('reading approvals', () => {
  it('returns one approval by ID, or a subject’s approvals with the newest first', async () => {
    const { get, started } = await givenApi();
    const [old, young] = [await started(), await started('r-2')];
    const idsIn = (answer: { body: { approvals: { approval: string }[] } }) =>
      answer.body.approvals.map((each) => each.approval);

    expect((await get(`/${old}`)).body.approval.approval).toBe(old);
    expect(idsIn(await get('', { workItem: ['OPS-1'] }))).toEqual([young, old]);
    expect(idsIn(await get('', { page: [page().id] }))).toEqual([]);
  });

  it.each([
    ['a request with neither an approval nor a subject', '', {}, 'workItem'],
    ['a request with both an approval and a subject', '/apr-1', { workItem: ['OPS-1'] }, 'workItem'],
    ['a subject without a key', '', { workItem: [''] }, 'workItem'],
  ])('refuses %s', async (_what, path, query, field) => {
    const { get } = await givenApi();

    expect(await get(path, query)).toMatchObject({ status: 400, body: { error: { field } } });
  });
});

describe('the API', () => {
  it.each([
    ['no token', []],
    ['an empty token', ['Bearer ']],
    ['an unknown token', [`Bearer baton_${'x'.repeat(43)}`]],
    ['basic authentication', ['Basic b2xnYTpvbGdh']],
  ])('refuses a request with %s', async (_what, authorization) => {
    const { send, store } = await givenApi();

    const answer = await send(START_BODY, { authorization });

    expect(answer).toMatchObject({ status: 401, headers: { 'www-authenticate': 'Bearer' } });
    expect(store.all('approval').size).toBe(0);
  });

  it('refuses a duplicated, altered or revoked token', async () => {
    const { send, secret, tokens, tokenId, addToken } = await givenApi();
    const header = `Bearer ${secret}`;

    expect((await send(START_BODY, { authorization: [header, header] })).status).toBe(401);
    expect((await send(START_BODY, { authorization: [`${header}x`] })).status).toBe(401);
    const next = await addToken('Next');
    await tokens.revoke(tokenId);
    expect((await send(START_BODY)).status).toBe(401);
    expect((await send(START_BODY, { authorization: [`Bearer ${next.secret}`] })).status).toBe(200);
  });

  it('never stores the token in plain text', async () => {
    const { store, secret } = await givenApi();

    expect(JSON.stringify(await store.getSecret('api'))).not.toContain(secret.slice(6));
  });

  it.each([
    ['a PUT request', 'PUT', '', 405],
    ['invalid JSON', 'POST', '{', 400],
    ['a body that is a list', 'POST', '[]', 400],
    ['a body that is null', 'POST', 'null', 400],
    ['a body that is too large', 'POST', `"${'x'.repeat(70_000)}"`, 413],
  ])('refuses %s', async (_what, method, body, status) => {
    const { send } = await givenApi();

    expect(await send(body, { method })).toMatchObject({ status, body: { ok: false } });
  });

  it('accepts a body with the byte order mark that Windows PowerShell adds', async () => {
    const { send } = await givenApi();

    expect((await send(`\ufeff${JSON.stringify(START_BODY)}`)).status).toBe(200);
  });

  it.each([
    ['characters that were not UTF-8', '{"definition":"Pr\ufffdfung"}', 'UTF-8'],
    ['a trailing comma', '{"note":"Urgent",}', 'position 17'],
  ])('explains the error in a body with %s', async (_what, body, cause) => {
    const { send } = await givenApi();

    expect((await send(body)).body.error.message).toContain(cause);
  });

  it('returns an error instead of throwing for arbitrary requests', async () => {
    const { api, secret, store, log } = await givenApi();
    const headers = fc.dictionary(
      fc.constantFrom('authorization', 'x'),
      fc.array(fc.oneof(fc.string(), fc.constant(`Bearer ${secret}`))),
    );

    await fc.assert(
      fc.property(
        fc.constantFrom('POST', 'GET', ''),
        fc.constantFrom('', '/v1/approvals'),
        headers,
        fc.oneof(fc.json(), fc.string()),
        async (method, path, given, body) => {
          const answer = await api({ path, query: {}, method, headers: given, body });

          expect(answer.status).toBeGreaterThanOrEqual(400);
          expect(JSON.parse(answer.body)).toMatchObject({ ok: false });
        },
      ),
    );
    expect(store.all('approval').size).toBe(0);
    expect(log.lines.filter(({ level }) => level === 'error')).toEqual([]);
  });

  it('reports an unexpected error only by its correlation ID', async () => {
    const { send } = await givenApi(undefined, new Error('secret of Jira'));

    const { status, body } = await send(START_BODY);

    expect(status).toBe(500);
    expect(body.error.message).toContain('c-1');
    expect(JSON.stringify(body)).not.toContain('secret');
  });
});
