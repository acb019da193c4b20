import { type ApiResponse, openApi } from '../test/support/api-client';
import { account, openHelpDesk } from '../test/support/help-desk';
import { RETURN_POLICY, step } from '../test/support/story';
import { counted, type Section } from './budget';
import { sum } from './usage';

/** Measures each call of the web API until it responds. */
export async function countWebApi(): Promise<readonly Section[]> {
  const desk = await openHelpDesk();
  const path = `/v1/assignments/asg-${await desk.report()}`;
  await desk.rules([{ pool: await desk.pool({ capacity: 20 }) }]);
  await desk.story.define('Review', [step(['ben'])]);
  const { get, post } = await openApi(desk.story);

  const lines: Section['lines'][number][] = [];
  async function count(what: string, send: () => Promise<ApiResponse>): Promise<ApiResponse> {
    const answer = await send();
    if (answer.error !== undefined) throw new Error(`${what}: ${answer.error.message}`);
    const { reads, writes, points } = sum(
      desk.sandbox
        .invocations()
        .filter((each) => each.function === 'serve-api')
        .slice(-1),
    );
    lines.push(counted(`${what} (writes: ${writes}, REST points: ${points})`, reads));
    return desk.after(answer);
  }

  const request = (): Promise<ApiResponse> => post('/v1/assignments', { workItem: 'SHOP-3' }, 'first');
  await count('request an assignment', request);
  await count('repeat that', request);
  await count('read it', () => get(path));
  await count('read it again', () => get(path));
  await count('decline', () => post(`${path}/decline`, { person: account('ana') }));
  await count('accept', () => post(`${path}/accept`, { person: account('bert') }));
  await count('reassign', () => post(`${path}/reassign`, { pool: 'Support', reason: 'Busy' }));
  await count('release', () => post(`${path}/release`));
  for (let n = 0; n < 25; n += 1) await desk.report();
  await count('list 25 of a pool', () => get('/v1/assignments?list=offered&pool=Support'));

  const subjects = [
    ['work item', { kind: 'work-item', key: 'SHOP-1' }, 'workItem=SHOP-1'],
    ['page', RETURN_POLICY, `page=${RETURN_POLICY.id}`],
  ] as const;
  for (const [kind, subject, query] of subjects) {
    const { approval } = await count(`${kind}: start an approval`, () =>
      post('/v1/approvals', { definition: 'Review', subject }),
    );
    await count(`${kind}: list its approvals`, () => get(`/v1/approvals?${query}`));
    await count(`${kind}: read one`, () => get(`/v1/approvals/${approval.approval}`));
    await count(`${kind}: cancel it`, () => post(`/v1/approvals/${approval.approval}/cancel`));
  }
  await desk.sandbox.close();
  return [{ title: 'Web API: store reads before the answer', lines }];
}
