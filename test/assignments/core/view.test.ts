import { expect, it } from 'vitest';
import { assignmentView } from '../../../src/assignments/core/view';
import { toAccountId } from '../../../src/base/shared/brand';
import { assignment } from './given-assignment';

const reasons = [{ by: toAccountId('ana'), reason: 'This belongs to IT' }];

it.each([
  ['yes', reasons],
  ['no', undefined],
  ['unknown', undefined],
] as const)('keeps the reasons for passing work on only for a reader with access (%s)', (access, shown) => {
  expect(assignmentView(assignment({ reasons }), access).reasons).toEqual(shown);
});
