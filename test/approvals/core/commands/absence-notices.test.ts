import { expect, it } from 'vitest';
import { turnsOf } from '../../../../src/approvals/core/turns/turns';
import { ADA, ANY, BEN, CLEO, decision, definition, HOUR_MS, step, userStep } from '../../../support/builders';
import { staffing } from '../../../support/commands';
import { START } from '../../../support/fake-ports';
import { later, replayed, startedApproval } from '../../../support/running-approvals';

const BEN_IS_AWAY = { away: [{ id: BEN, until: START + 200 * HOUR_MS }], workdayEnd: START + 24 * HOUR_MS };
const lookUp = (index: number, people) => ({ ...staffing(people, BEN_IS_AWAY), step: index });

/** Ada or Ben decides first, then Cleo, and then Ben alone. The first step finds that Ben is away. */
function noticesOfLastStep(adaDecidesAfterMs: number): number {
  const steps = [step({ quorum: ANY }), userStep([CLEO]), userStep([BEN])];
  const { next, answers } = replayed(startedApproval(definition({ steps })), [
    lookUp(0, [ADA, BEN]),
    later(adaDecidesAfterMs, decision(ADA)),
    later(2 * HOUR_MS, { ...decision(CLEO), step: 1 }),
    later(3 * HOUR_MS, lookUp(2, [BEN])),
  ]);
  expect(answers.slice(0, 3)).toEqual(['accepted', 'accepted', 'accepted']);
  return turnsOf(next).filter(({ task, isSilent }) => task === 'cover-absence' && !isSilent).length;
}

it('tells the requester of an absence only once, although a later step waits for the same person', () => {
  expect(noticesOfLastStep(HOUR_MS)).toBe(0);
});

it('tells the requester in a later step if the step that found the absence closed at once', () => {
  expect(noticesOfLastStep(0)).toBe(1);
});
