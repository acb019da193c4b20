import { expect, it } from 'vitest';
import { createChangeCalls } from '../../../src/features/audit/calls';
import { trustChangeWords } from '../../../src/features/linked-accounts/change-words';
import { ADMIN } from '../../support/callers';

it('lists changes to settings page by page', async () => {
  const calls = createChangeCalls({
    audit: {
      async loadLatest(_list, _limit, after) {
        const event = { type: 'act-trust.changed', before: 'admin', after: 'verified' };
        const entry = { record: 'people', sequence: 1, at: 7, actor: 'ada', correlation: 'c-1', event };
        return { entries: [entry], cursor: after === undefined ? 'next' : undefined };
      },
    },
    changeWords: [trustChangeWords],
    comparers: [],
  });
  const rows = [{ at: 7, by: 'ada', what: 'People who may decide' }];

  expect(await calls['settings/history'](ADMIN, {})).toMatchObject({ value: { rows, cursor: 'next' } });
  expect(await calls['settings/history'](ADMIN, { cursor: 'next' })).toMatchObject({
    value: { rows, cursor: undefined },
  });
});
