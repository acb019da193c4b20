import { it } from 'vitest';
import { handlers } from '../support/handlers';
import { type Tamper, tampered } from './defects';
import { expectCaught } from './guarding';
import { judgeOutageDay } from './outage/day';

/** Jira is down on each of these. */
const DAYS = 4;

/** Baton takes an HTTP 409 for an ordinary failure, and not for an outage. */
const countingFailedChecks: Tamper = async ({ where, send }) => {
  if (!where.includes('/viewissue/search')) return send();
  const answer = await send().catch(() => undefined);
  return answer === undefined || answer.status >= 500 ? Response.json({}, { status: 409 }) : answer;
};

it('catches an app that lets a failed access check use up attempts', () =>
  expectCaught(/failed, although a route worked/, DAYS, (seed) =>
    judgeOutageDay(seed, tampered(handlers, countingFailedChecks)),
  ));
