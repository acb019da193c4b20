import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished } from 'vitest';
import { openStory, PEOPLE } from '../../support/story';

const AS_SHIPPED = readFileSync('manifest.yml', 'utf8');
/** The one change that docs/guides/set-up.md asks for before a listing. */
const FOR_MARKETPLACE = AS_SHIPPED.replace('licensing:\n    enabled: false', 'licensing:\n    enabled: true');

const STARTED = { outcome: 'succeeded', output: { state: 'pending' } };
const REFUSED = { outcome: 'failed', errors: [expect.stringContaining('no active license')] };

it.each([
  ['starts an approval without a license if licensing is off', AS_SHIPPED, 'inactive', STARTED],
  ['starts an approval with an active license', FOR_MARKETPLACE, 'active', STARTED],
  ['refuses to start an approval after the license has ended', FOR_MARKETPLACE, 'inactive', REFUSED],
] as const)('%s', async (_title, manifest, license, expected) => {
  const { sandbox } = await openStory({ manifest, license });
  onTestFinished(() => sandbox.close());

  const inputs = { definition: 'Release approval', workItemKey: 'SHOP-1' };
  const result = await sandbox.automate({ action: 'start-approval', inputs, accountId: PEOPLE.ada.accountId });

  expect(result).toMatchObject(expected);
});
