import { expect, it } from 'vitest';
import type { ProductResponse } from '../../../src/base/ports';
import { PausedError } from '../../../src/base/shared/errors';
import { getJira } from '../../../src/clients/atlassian/calls';
import { createQuota, quotaDocument } from '../../../src/clients/atlassian/quota';
import { givenApp } from '../../support/given-app';

const REFUSAL: ProductResponse = {
  status: 429,
  retryAfterSeconds: 600,
  limits: { 'ratelimit-reason': 'jira-quota-global-based', 'retry-after': '600' },
  body: {},
};

it('stores the pause before any of several concurrent calls fails', async () => {
  const services = givenApp().app.services;
  const { store } = services;
  let isStored = false;
  const commit = async <T>(write: Promise<T>): Promise<T> => {
    await new Promise(setImmediate);
    isStored = true;
    return write;
  };
  const slow: typeof store = {
    ...store,
    commit: (writes) => commit(store.commit(writes)),
    createEntity: (...row) => commit(store.createEntity(...row)),
  };
  const { guard } = createQuota({ ...services, store: slow }, () => store.getMany([quotaDocument.ref]), {});
  const jira = guard({ asApp: async () => REFUSAL, asUser: async () => REFUSAL });

  const first = await Promise.all([jira.asApp(getJira(['field'])), jira.asApp(getJira(['status']))]).catch(
    (error: unknown) => ({ error, isStored }),
  );

  expect(first).toEqual({ error: expect.any(PausedError), isStored: true });
});
