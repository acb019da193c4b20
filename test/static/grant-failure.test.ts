import { expect, it } from 'vitest';
import { explainGrantFailure } from '../../static/app/src/settings/webhooks/grant-failure';

const HOST = 'ci-500.example';

it.each([
  [new Error('The administrator rejected the egress.'), 'allow it when Jira asks'],
  [undefined, 'allow it when Jira asks'],
  [new Error('Request failed with status 400'), 'limit of 10'],
  [new Error(`${HOST} was rejected: 422`), 'invalid or already listed'],
  [{ status: 403 }, 'admin rights'],
  [{ statusCode: 503, message: 'Unavailable' }, 'Try again in a few minutes'],
  [new Error('Failed to fetch'), '“Failed to fetch”'],
])('explains the failure %o', (error, text) => {
  expect(explainGrantFailure(error, HOST)).toContain(text);
});
