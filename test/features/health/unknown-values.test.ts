import { describe, expect, it } from 'vitest';
import type { SettingWithNames } from '../../../src/features/health/engine';
import { reportUnknownValues } from '../../../src/features/health/unknown-values';
import type { Services } from '../../../src/features/module';
import { ADA } from '../../support/builders';
import { fakeClock } from '../../support/fake-ports';
import { givenApp } from '../../support/given-app';

const sound = (id: string): SettingWithNames => ({ id, label: id, responsible: ADA, unmatched: [], deletedFields: [] });
const broken = (id: string): SettingWithNames => ({ ...sound(id), unmatched: [{ field: 'status', name: 'Dome' }] });

function givenReports() {
  const clock = fakeClock();
  const notices = new Set<string>();
  const { services } = givenApp().app;
  const notify: Services['delivery']['notify'] = async (_snapshot, { created }) => {
    for (const key of created) notices.add(JSON.stringify(key));
  };
  const deps = { ...services, clock, delivery: { ...services.delivery, notify } };

  function report(settings: readonly SettingWithNames[], unchecked: readonly string[] = [], startedAt?: number) {
    clock.advance(1_000);
    return reportUnknownValues(deps, { settings, unchecked, startedAt: startedAt ?? clock.now() });
  }
  return { clock, notices, report, store: services.store };
}

describe('an unknown value', () => {
  it('is reported once if two checks find it at the same time', async () => {
    const { notices, report } = givenReports();

    await Promise.all([report([broken('def-1')]), report([broken('def-1')])]);

    expect(notices.size).toBe(1);
  });

  it.each([
    ['def-1', 'def-1'],
    ['10000:Urgent', '10000'],
  ])('in %s isn’t reported again after a run that didn’t reach %s', async (setting, unchecked) => {
    const { notices, report } = givenReports();

    await report([broken(setting)]);
    await report([sound('def-2')], [unchecked]);
    await report([broken(setting)]);

    expect(notices.size).toBe(1);
  });

  it('isn’t reported again after a slower run that began before the mistake', async () => {
    const { clock, notices, report } = givenReports();
    const startedAt = clock.now();

    await report([broken('def-1')]);
    await report([sound('def-1')], [], startedAt);
    await report([broken('def-1')]);

    expect(notices.size).toBe(1);
  });

  it('counts a stored report without a time as older than any run', async () => {
    const { notices, report, store } = givenReports();
    const reports = [{ setting: 'def-1', values: [], notice: 1, line: 'Dome', isQueued: true }];
    await store.createEntity('lease', 'unknown-values', { version: 1, data: { v: 1, lastNotice: 1, reports } });

    await report([sound('def-1')]);

    expect(await store.getEntity('lease', 'unknown-values')).toMatchObject({ data: { reports: [] } });
    expect(notices.size).toBe(0);
  });

  it('is reported again if it returns after a repair', async () => {
    const { notices, report } = givenReports();

    for (const setting of [broken, sound, broken]) await report([setting('def-1')]);

    expect(notices.size).toBe(2);
  });
});
