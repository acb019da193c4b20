import { person } from '../sandbox/world/world';
import { createPolicy, PAGE, RENEWING } from '../test/journeys/edits/policy';
import { atMost, type Line, type Section } from './budget';
import { measured, sum } from './usage';

export const POINTS_BY_EDITORS = [
  [10, 163],
  [100, 2_200],
] as const;

export async function countEmails(): Promise<readonly Section[]> {
  const lines: Line[] = [];
  for (const [editors, budget] of POINTS_BY_EDITORS)
    lines.push(atMost(`REST points of delivering to ${editors} editors`, (await emailEditors(editors)).points, budget));
  return [{ title: 'Emails to a page’s editors, through a service that takes two a second', lines }];
}

/** Dev publishes a draft of an approved page. Its other editors aren't in Slack, so they hear of it by email. */
export async function emailEditors(editors: number): Promise<Record<'points' | 'emails' | 'readers', number>> {
  const people = Array.from({ length: editors - 1 }, (_, nth) => person(`writer${nth}`, `Writer ${nth}`));
  const policy = await createPolicy({ ...RENEWING, people });
  const { sandbox } = policy;
  await policy.start();
  await policy.decide('ben');
  for (const { accountId } of people) sandbox.confluence.writeInDraft(PAGE.id, accountId);

  const { invocations } = await measured(sandbox, async () => {
    await policy.edit('dev', 950);
    await policy.wait(15);
  });
  const addresses = sandbox.mail.all().map(({ to }) => to.address);
  await sandbox.close();
  // The relay delivers a small batch itself.
  const deliveries = invocations.filter((each) => ['run-relay', 'run-delivery'].includes(each.function));
  return { points: sum(deliveries).points, emails: addresses.length, readers: new Set(addresses).size };
}
