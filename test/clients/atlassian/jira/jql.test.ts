import { expect, it } from 'vitest';
import { fetchJqlErrors, throwIfInvalid } from '../../../../src/clients/atlassian/jira/jql';

const answering = (query: object) => async () => ({ queries: [query] });

it('reads an unknown value from both errors and warnings', async () => {
  const send = answering({ errors: ['No such space'], warnings: ['No such option'] });

  expect(await fetchJqlErrors(send, ['query'])).toEqual([['No such space', 'No such option']]);
});

it('calls a search invalid for an error, but not for a warning', async () => {
  await expect(throwIfInvalid(answering({ errors: ['No such field'] }), 'query')).rejects.toThrow('jira-400');
  await expect(throwIfInvalid(answering({ warnings: ['No such person'] }), 'query')).resolves.toBeUndefined();
});
