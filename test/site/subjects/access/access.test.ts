import { describe, expect, it } from 'vitest';
import { toAccountId } from '../../../../src/base/shared/brand';
import { TransientError } from '../../../../src/base/shared/errors';
import { createSubjectAccess } from '../../../../src/site/subjects/access/access';
import { createPeopleLists } from '../../../../src/site/subjects/access/people-lists';
import type { Subject } from '../../../../src/site/subjects/core/model';
import {
  confluenceReturning,
  emulatedConfluence,
  PAGE_ID,
  SPACE,
} from '../../../clients/atlassian/confluence/given-confluence';
import { ADA, APP_ID, BEN, CLEO, DEV } from '../../../support/atlassian-twins';
import { page, workItem } from '../../../support/builders';
import { fakeClock } from '../../../support/fake-ports';
import { jiraOverTwin } from '../../../support/jira-twin';
import { createMemoryStore } from '../../../support/memory-store';

const ITEM: Subject = workItem({ id: '10001', key: 'SHOP-1', container: 'SHOP' });
const PAGE: Subject = page({ id: PAGE_ID, container: SPACE.key });
/** A group whose members are Ben and Cleo. */
const RELEASE_MANAGERS = '3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7a01';

function given(more: Partial<Pick<ReturnType<typeof emulatedConfluence>, 'confluence'>> = {}) {
  const clock = fakeClock();
  const site = { jira: jiraOverTwin(), confluence: emulatedConfluence() };
  const { jira } = site.jira;
  const { confluence } = { ...site.confluence, ...more };
  const store = createMemoryStore({ clock }).through(async (_call, effect) => effect());
  const access = createSubjectAccess({
    jira,
    confluence,
    lists: createPeopleLists({ store, clock, jira, confluence }),
  });
  const to = async (subject: Subject, ...people: readonly string[]) =>
    Promise.all(people.map((each) => access.fetchAccess(subject, toAccountId(each))));
  return { jiraSite: site.jira.twin, wiki: site.confluence.twin, access, to, clock };
}

type Site = ReturnType<typeof given>;

describe('access to a work item', () => {
  it('depends on its security level', async () => {
    const { jiraSite, access, to } = given();
    expect(await to(ITEM, BEN, CLEO)).toEqual(['yes', 'yes']);
    expect(await access.isOpen(ITEM)).toBe(true);

    jiraSite.restrict('SHOP-1', { users: [BEN, APP_ID], groups: [] }, ADA);

    expect(await to(ITEM, BEN, CLEO)).toEqual(['yes', 'no']);
    expect(await access.isOpen(ITEM)).toBe(false);
  });

  it('depends on the new project after a move', async () => {
    const { jiraSite, to } = given();
    jiraSite.hideProject('WARE', [BEN]);
    jiraSite.move('SHOP-1', 'WARE', ADA);

    expect(await to(ITEM, BEN, CLEO)).toEqual(['no', 'yes']);
    expect(await to({ ...ITEM, key: 'GONE-1' }, BEN, CLEO)).toEqual(['no', 'yes']);
  });

  it('is unknown for active people if Baton may not browse users', async () => {
    const { jiraSite, access, to } = given();
    jiraSite.letAppBrowseUsers(false);
    jiraSite.setActive(CLEO, false);

    expect(await to(ITEM, BEN, CLEO)).toEqual(['unknown', 'no']);
    expect(await access.diagnose(ITEM, toAccountId(BEN))).toBe('users-hidden');
  });

  it('is unknown if Baton itself may not see the work item', async () => {
    const { jiraSite, access, to } = given();
    jiraSite.restrict('SHOP-1', { users: [BEN] }, ADA);

    expect(await to(ITEM, BEN)).toEqual(['unknown']);
    expect(await access.isOpen(ITEM)).toBe(false);
  });
});

describe.each([
  ['allows', false],
  ['refuses', true],
])('access to a page, if Confluence %s permission checks,', (_how, isRefused) => {
  function givenSite() {
    const site = given();
    site.wiki.refusePermissionChecks(isRefused);
    return site;
  }

  function moveAway({ wiki }: Site): void {
    wiki.restrictSpace('40002', { users: [CLEO] });
    wiki.move(PAGE_ID, '40002', ADA);
  }

  it.each<[string, (site: Site) => void]>([
    ['the account is deactivated', ({ jiraSite }) => jiraSite.setActive(BEN, false)],
    ['the license is revoked', ({ wiki }) => wiki.setLicense(BEN, 'none')],
    ['the page is restricted', ({ wiki }) => wiki.restrict(PAGE_ID, { users: [APP_ID, CLEO] }, ADA)],
    ['the page moves to a restricted space', moveAway],
  ])('ends immediately when %s', async (_when, change) => {
    const site = givenSite();
    expect(await site.to(PAGE, BEN)).toEqual(['yes']);

    change(site);

    expect(await site.to(PAGE, BEN, CLEO)).toEqual(['no', 'yes']);
  });

  it('ends within an hour of a removal from the space, and is restored within an hour', async () => {
    const { wiki, to, clock } = givenSite();
    await to(PAGE, BEN);
    wiki.restrictSpace(SPACE.id, { users: [ADA] });
    clock.advance(isRefused ? 3_600_000 : 0);
    expect(await to(PAGE, BEN)).toEqual(['no']);

    wiki.restrictSpace(SPACE.id, { groups: [RELEASE_MANAGERS] });
    clock.advance(isRefused ? 3_600_000 : 0);
    expect(await to(PAGE, BEN)).toEqual(['yes']);
  });

  it('respects user and group restrictions on ancestor pages', async () => {
    const { wiki, access, to } = givenSite();
    const below = page({
      id: wiki.create({ spaceId: SPACE.id, parentId: PAGE_ID, title: 'Below', text: 'x', by: ADA }),
    });
    expect(await access.isOpen(below)).toBe(true);

    wiki.restrict(PAGE_ID, { users: [APP_ID, DEV], groups: [RELEASE_MANAGERS] }, ADA);

    expect(await to(below, BEN, DEV, ADA)).toEqual(['yes', 'yes', 'no']);
    expect(await access.isOpen(below)).toBe(false);
  });

  it.each([
    ['ALL_LICENSED_USERS', ['yes', 'yes', 'no', 'no']],
    ['ALL_PRODUCT_ADMINS', isRefused ? ['unknown', 'unknown', 'no', 'no'] : ['yes', 'no', 'no', 'no']],
  ] as const)('is granted to the members of the access class %s', async (name, expected) => {
    const { wiki, to } = givenSite();
    wiki.restrictSpace(SPACE.id, { classes: [name] });
    wiki.setLicense(CLEO, 'guest');
    wiki.setLicense(DEV, 'none');

    expect(await to(PAGE, ADA, BEN, CLEO, DEV)).toEqual(expected);
  });

  it.each(['roles', 'teams'])('is never guessed for members of %s', async (kind) => {
    const { wiki, to } = givenSite();
    wiki.restrictSpace(SPACE.id, { users: [ADA], [kind]: { legal: [BEN] } });

    expect(await to(PAGE, ADA, BEN, CLEO)).toEqual(isRefused ? ['yes', 'unknown', 'unknown'] : ['yes', 'yes', 'no']);
  });

  it('is not denied to a person beyond the end of a cut list', async () => {
    const { wiki, to } = givenSite();
    wiki.setPermissionRows(SPACE.id, 5_100);

    expect(await to(PAGE, BEN)).toEqual([isRefused ? 'unknown' : 'yes']);
  });

  it('is granted to a person at the end of long permission lists', async () => {
    const { wiki, to } = givenSite();
    wiki.restrictSpace(SPACE.id, { users: [...Array.from({ length: 1_998 }, (_, n) => `${n}`), BEN] });
    wiki.restrict(PAGE_ID, { users: [...Array.from({ length: 200 }, () => APP_ID), BEN] }, ADA);

    expect(await to(PAGE, BEN)).toEqual(['yes']);
  });

  it('is "unknown" if Baton can’t open the page, and "no" for an unknown account', async () => {
    const { wiki, access, to } = givenSite();
    wiki.restrict(PAGE_ID, { users: [BEN] }, ADA);

    expect(await access.diagnose(PAGE, toAccountId(BEN))).toBe('subject-hidden');
    expect(await to(PAGE, '712020:unknown')).toEqual(['no']);
  });
});

describe('access to a page', () => {
  it('is unknown after a 403 from Confluence, and causes a transient error after a 503', async () => {
    const answering = (status: number) => given(confluenceReturning(() => ({ status, body: {} })));

    expect(await answering(403).to(PAGE, BEN)).toEqual(['unknown']);
    await expect(answering(503).to(PAGE, BEN)).rejects.toThrow(TransientError);
  });
});
