import { beforeEach, describe, expect, it } from 'vitest';
import type { Twin } from '../../../sandbox/twin';
import { DAY_MS } from '../../../src/base/shared/durations';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_1, type Story, step } from '../../support/story';

const ADA = PEOPLE.ada.accountId;
const APPROVED = { approval: 'apr-0123456789abcdef0123', state: 'approved', approved: ['Go'] };
const OF_ANOTHER = { ...APPROVED, environment: 'another-environment' };

let story: Story;
beforeEach(async () => {
  story = await openStory();
  return () => story.sandbox.close();
});

async function send(twin: Twin, method: string, path: string, body: object): Promise<void> {
  const init = { method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
  const request = new Request(`${story.sandbox.world.site.url}${path}`, init);
  expect((await twin.fetch(request, { type: 'user', accountId: ADA })).ok).toBe(true);
}

/** Returns the property that Baton has written. */
async function approve(place = SHOP_1): Promise<Record<string, unknown>> {
  await story.define('Go', [step(['ben'])], { terms: { undoMinutes: 0, changes: { onChange: 'mark' } } });
  await story.start('Go', { place });
  accepted(await story.decide('ben', 'approve', { place }));
  await story.settle(1);
  return Object(place === SHOP_1 ? story.property() : pageProperties(place.id)['baton-approval']);
}

const pageProperties = (id: string) => story.sandbox.confluence.page(id)?.properties ?? {};

describe('a work item’s property that names an unknown approval', () => {
  async function afterChangeOfStatus(property: object): Promise<unknown> {
    await send(story.sandbox.jira, 'PUT', '/rest/api/3/issue/SHOP-1/properties/baton-approval', property);
    await story.closeItem('SHOP-1', ADA);
    await story.settle(1);
    return story.property();
  }

  it('stays if another environment wrote it', async () => {
    expect(await afterChangeOfStatus(OF_ANOTHER)).toEqual(OF_ANOTHER);
  });

  it('is cleared if it names no environment', async () => {
    expect(await afterChangeOfStatus(APPROVED)).toMatchObject({ approved: [] });
  });

  it('is cleared if this environment wrote it, as before it was installed again', async () => {
    const { environment } = await approve();

    expect(environment).toMatch(/^[\da-f]{32}$/);
    const imported = story.sandbox.jira.clone('SHOP-1', ADA, 'import');
    await story.settle(1);
    expect(story.sandbox.jira.workItem(imported)?.properties['baton-approval']).toMatchObject({ approved: [] });
  });
});

describe('a page that searches find as approved', () => {
  it.each([
    ['another environment', OF_ANOTHER, 'approved'],
    ['no environment', APPROVED, 'none'],
  ])('and whose property names %s', async (_name, property, state) => {
    const { confluence } = story.sandbox;
    const id = confluence.duplicate(RETURN_POLICY.id);
    await approve(RETURN_POLICY);
    const path = `/wiki/api/v2/pages/${id}/properties`;
    await send(confluence, 'POST', path, { key: 'baton-approval', value: property });
    await send(confluence, 'POST', path, { key: 'baton_approval', value: { state: 'approved' } });
    await story.editPage(id, ADA, { title: 'Travel policy' });

    story.sandbox.clock.advance(DAY_MS);
    await story.settle(20);

    expect(pageProperties(id).baton_approval).toEqual({ state });
  });
});
