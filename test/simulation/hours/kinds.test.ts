import { expect, it } from 'vitest';
import { TOPICS } from '../../../src/approvals/notify/topics';
import { NOTICES } from '../../../src/assignments/notify/notices';
import { KINDS } from '../../../src/messaging/core/model';
import { APPROVAL_TIMINGS, ASSIGNMENT_TIMINGS, KIND_TIMINGS } from './kinds';

it.each([
  ['kind of message', KINDS, KIND_TIMINGS],
  ['notice about an approval', Object.keys(TOPICS), APPROVAL_TIMINGS],
  ['notice about an assignment', Object.keys(NOTICES), ASSIGNMENT_TIMINGS],
])('says of every %s when it may arrive', (_, inApp, timings) => {
  expect(Object.keys(timings).toSorted()).toEqual(inApp.toSorted());
});
