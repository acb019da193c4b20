import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { createPage } from '../../support/filled-space';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_1, type Story, step } from '../../support/story';

const [ada, cleo, dev] = [PEOPLE.ada.accountId, PEOPLE.cleo.accountId, PEOPLE.dev.accountId];
const label = (...values: string[]) => ({ op: 'is', fact: 'label', values });
const from = (value: number, field = AMOUNT) => ({ op: 'at-least', fact: `field:${field}`, value });

let story: Story;
beforeEach(async () => {
  story = await openStory();
});
afterEach(() => story.sandbox.close());

const approvalsOn = async (place = SHOP_1) => (await story.look(place)).approvals;

describe('a definition whose steps all have conditions', () => {
  async function withLabel(when: object = from(1_000)): Promise<void> {
    await story.editItem('SHOP-1', dev, { [AMOUNT]: 500 });
    await story.define('Large purchase', [step(['ben'], { when })], { startWhen: label('purchase') });
    await story.settle(1);
    await story.labelItem('SHOP-1', dev, { add: 'purchase' });
    await story.settle(3);
  }

  it('starts once when a large amount is entered later, for the person who entered it', async () => {
    await withLabel();
    expect(await approvalsOn()).toEqual([]);

    await story.editItem('SHOP-1', cleo, { [AMOUNT]: 50_000 });
    await story.decide('ben', 'reject', 'Too much');
    await story.settle(20);
    await story.editItem('SHOP-1', cleo, { [AMOUNT]: 40_000 });

    expect(await approvalsOn()).toMatchObject([{ state: 'rejected', requester: cleo }]);
  });

  it('starts when an amount that was too small is raised', async () => {
    await withLabel();

    await story.editItem('SHOP-1', dev, { [AMOUNT]: 999 });
    expect(await approvalsOn()).toEqual([]);
    await story.editItem('SHOP-1', dev, { [AMOUNT]: 1_000 });

    expect(await approvalsOn()).toHaveLength(1);
  });

  it('starts if the event of the amount is lost', async () => {
    await withLabel();
    await story.settle(180);
    story.sandbox.faults.add([{ at: 'event:*', kind: 'lost' }]);
    await story.editItem('SHOP-1', dev, { [AMOUNT]: 50_000 });
    expect(await approvalsOn()).toEqual([]);

    await story.settle(130);

    expect(await approvalsOn()).toHaveLength(1);
  });

  it('starts nothing for an amount without the label', async () => {
    await withLabel();

    await story.editItem('SHOP-2', dev, { [AMOUNT]: 50_000 });

    expect(story.stored('approval')).toEqual([]);
  });

  it('starts when a page gets the label that a step asks for', async () => {
    await story.define('Policy', [step(['ben'], { when: label('public') })], { startWhen: label('policy') });
    await story.labelPage(RETURN_POLICY.id, ada, 'policy');
    await story.settle(3);
    expect(await approvalsOn(RETURN_POLICY)).toEqual([]);

    await story.labelPage(RETURN_POLICY.id, ada, 'public');

    expect(await approvalsOn(RETURN_POLICY)).toHaveLength(1);
  });
});

describe('several labels at once on an older page', () => {
  const { id } = RETURN_POLICY;
  const EITHER = { op: 'any', of: [label('legal'), label('contract')] };

  /** Every label is changed before Baton gets the first event. */
  async function change(method: 'POST' | 'DELETE', ...names: string[]): Promise<void> {
    const { confluence, world } = story.sandbox;
    story.sandbox.clock.advance(60_000);
    for (const name of names) {
      const url = `${world.site.url}/wiki/rest/api/content/${id}/label${method === 'POST' ? '' : `/${name}`}`;
      const body = method === 'POST' ? JSON.stringify([{ prefix: 'global', name }]) : undefined;
      await confluence.fetch(new Request(url, { method, body }), { type: 'user', accountId: ada });
    }
    await story.sandbox.drain();
  }
  /** A page that is as old as the definition would start it through its creation. */
  function define(startWhen: object): Promise<string> {
    story.sandbox.clock.advance(60_000);
    return story.define('Legal', [step(['ben'])], { startWhen });
  }
  const started = () => story.stored('approval').length;

  it.each([EITHER, label('legal', 'contract'), { op: 'all', of: EITHER.of }])('start once: %j', async (startWhen) => {
    await define(startWhen);

    await change('POST', 'legal', 'contract');

    expect(started()).toBe(1);
  });

  it('start again only after all of them were gone', async () => {
    await define(EITHER);
    await change('POST', 'legal');
    await story.decide('ben', 'approve', { place: RETURN_POLICY });
    await story.settle(20);
    await change('POST', 'contract');
    await change('DELETE', 'legal', 'contract');
    expect(started()).toBe(1);

    await change('POST', 'legal', 'contract');

    expect(started()).toBe(2);
  });

  it('start on a page that has had the approval on request', async () => {
    await define(EITHER);
    await story.start('Legal', { place: RETURN_POLICY });
    await story.decide('ben', 'approve', { place: RETURN_POLICY });
    await story.settle(20);

    await change('POST', 'legal', 'contract');

    expect(started()).toBe(2);
  });

  it('start again if their removal was not reported, but not for a third label', async () => {
    await define(label('legal', 'contract', 'nda'));
    await change('POST', 'legal', 'contract');
    await story.decide('ben', 'approve', { place: RETURN_POLICY });
    await story.settle(20);
    story.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 2 }]);
    await change('DELETE', 'legal', 'contract');

    await change('POST', 'legal', 'contract');
    await story.decide('ben', 'approve', { place: RETURN_POLICY });
    await story.settle(20);
    await change('POST', 'nda');

    expect(started()).toBe(2);
  });

  it('start nothing if one label takes over from another', async () => {
    await define(EITHER);
    await change('POST', 'legal');
    await story.decide('ben', 'approve', { place: RETURN_POLICY });
    await story.settle(20);

    await change('POST', 'contract');
    await change('DELETE', 'legal');
    await change('POST', 'legal');

    expect(started()).toBe(1);
  });

  it('start when two labels that rule it out are removed', async () => {
    await change('POST', 'draft', 'secret');
    await define({ op: 'not', of: label('draft', 'secret') });

    await change('DELETE', 'draft', 'secret');

    expect(started()).toBe(1);
  });

  it('start nothing if one that was there before the definition is removed', async () => {
    await change('POST', 'legal', 'contract');
    await define(EITHER);

    await change('DELETE', 'legal');
    await change('POST', 'other');

    expect(started()).toBe(0);
  });
});

describe('a start whose event is lost before its definition is edited', () => {
  const draft = (startWhen: object) => ({ name: 'Spending', steps: [step(['ben'])], startWhen });
  const define = async (startWhen: object, id?: string) =>
    accepted(await story.admin('definitions/save', { id, definition: draft(startWhen) })).id;

  /** Saves each condition in turn, and lets the search run. */
  async function startedAfter(id: string, ...conditions: object[]): Promise<number> {
    for (const startWhen of conditions) {
      story.sandbox.clock.advance(60_000);
      await define(startWhen, id);
    }
    await story.settle(130);
    return story.stored('approval').length;
  }

  async function withLostLabel(name: string, startWhen: object = label('purchase')): Promise<string> {
    const id = await define(startWhen);
    await story.settle(180);
    story.sandbox.faults.add([{ at: 'event:*', kind: 'lost' }]);
    await story.labelItem('SHOP-1', dev, { add: name });
    return id;
  }

  it.each<[string, string, object[], number]>([
    ['happens if the condition gets wider', 'purchase', [label('purchase', 'order')], 1],
    ['happens after two edits', 'purchase', [label('purchase', 'order'), label('purchase', 'bill')], 1],
    ['is dropped if the definition no longer applies', 'purchase', [label('order')], 0],
    ['is dropped if the definition did not apply for a while', 'purchase', [label('order'), label('purchase')], 0],
    ['was never due if only the edit makes the definition apply', 'order', [label('purchase', 'order')], 0],
  ])('%s', async (_, name, conditions, started) => {
    expect(await startedAfter(await withLostLabel(name), ...conditions)).toBe(started);
  });

  it('happens if the new condition no longer reads the field that made it due', async () => {
    await story.editItem('SHOP-1', dev, { [AMOUNT]: 5_000 });
    const id = await withLostLabel('purchase', { op: 'all', of: [label('purchase'), from(1_000)] });

    expect(await startedAfter(id, from(1_000))).toBe(1);
  });

  it('happens if a label that only the new condition names replaces the first one', async () => {
    const id = await withLostLabel('purchase');
    story.sandbox.clock.advance(60_000);
    await define(label('purchase', 'order'), id);
    story.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 2 }]);
    await story.labelItem('SHOP-1', dev, { add: 'order' });
    await story.labelItem('SHOP-1', dev, { remove: 'purchase' });

    expect(await startedAfter(id)).toBe(1);
  });

  it('happens on a new page', async () => {
    const id = await define(label('terms'));
    await story.settle(180);
    const page = createPage(story, 'Terms');
    await story.settle(1);
    story.sandbox.faults.add([{ at: 'event:*', kind: 'lost' }]);
    await story.labelPage(page.id, ada, 'terms');

    expect(await startedAfter(id, label('terms', 'rule'))).toBe(1);
  });
});
