import { expect, it, vi } from 'vitest';
import { createLicenseAlert } from '../../../src/features/health/license-alert';
import { readLines } from '../../stored/fixtures';
import { fakeClock } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

const LAPSED = { isLicensed: async () => false, hasLicensing: async () => true };
const emptyStore = () => createMemoryStore({ clock: fakeClock() });

it('tries again until the alert reaches a contact', async () => {
  const alert = createLicenseAlert({ ...LAPSED, store: emptyStore() });
  const send = vi.fn(async () => true).mockResolvedValueOnce(false);

  for (let hour = 0; hour < 3; hour += 1) await alert(send);

  expect(send).toHaveBeenCalledTimes(2);
});

it('remembers an alert in its stored format', async () => {
  const [sample] = readLines('documents.jsonl').flatMap((line) =>
    'key' in line && line.key === 'license-alert' ? [line.value] : [],
  );
  const send = vi.fn(async () => true);

  await createLicenseAlert({ ...LAPSED, store: { ...emptyStore(), getEntity: async () => sample } })(send);

  expect(send).not.toHaveBeenCalled();
});

it('reads nothing on a site without licensing', async () => {
  const store = { ...emptyStore(), getEntity: vi.fn() };

  await createLicenseAlert({ store, isLicensed: async () => true, hasLicensing: async () => false })(vi.fn());

  expect(store.getEntity).not.toHaveBeenCalled();
});
