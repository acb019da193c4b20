import { describe, expect, it } from 'vitest';
import { toAccountId } from '../../../src/base/shared/brand';
import { createConfluence } from '../../../src/clients/atlassian/confluence/confluence';
import { toPageState } from '../../../src/site/subjects/reading/confluence-page';
import { lacksRecordings } from '../../support/recordings';
import { answerTo, replaying } from './replay';

const confluence = (bodies = {}) => createConfluence(replaying('confluence', bodies));

describe.skipIf(lacksRecordings)('Confluence’s recorded answers', () => {
  it.each([
    ['1454342158', 'Identity Providers', 12, /16$/],
    ['1844969501', '지원', 11, /17$/],
  ])('give the address, version, owner, and last editor of page %s', async (id, title, version, owner) => {
    // The recorded requests asked for neither labels nor this format.
    const whole = { ...answerTo('confluence', id).body, body: { storage: { value: '' } }, labels: { results: [] } };
    const page = await confluence({ [`pages/${id}`]: whole, 'spaces/539099246': { key: 'QM' } }).fetchPageAsApp(id);

    expect(page && (await toPageState(page))).toMatchObject({
      subject: { id, title, url: expect.stringContaining(`.example/wiki/spaces/QM/pages/${id}`) },
      owner: expect.stringMatching(owner),
      involved: { 'last-editor': expect.stringMatching(/17$/) },
      content: { version, minor: false },
      isClosed: false,
    });
  });

  it('say who holds each permission, even if a user and a group share an ID', async () => {
    expect(await confluence({ 'space-role-mode': {} }).fetchPermissionHolders('1')).toMatchObject({
      'read-space': { users: ['123'], groups: [] },
      'administer-space': { users: ['123'], groups: ['456'] },
      'create-page': { users: ['123'], groups: ['678'] },
      'delete-page': { users: ['123', '456'], groups: ['234'] },
    });
    expect(await confluence().mayRead('1', toAccountId('123'))).toBe(true);
  });

  it('find a space, and people without apps', async () => {
    expect(await confluence().findSpace('key', 'PM')).toEqual({ id: '678', key: 'PM', name: 'Product Management' });
    expect(await confluence().findPeople('Person')).toEqual([
      { accountId: '234', name: 'Person 20' },
      { accountId: '321', name: 'Person 22' },
    ]);
  });

  it('tell people with a license from those without', async () => {
    const { results } = answerTo<{ results: { user: object }[] }>('confluence', 'search/user').body;
    const licenseOf = (nth: number) => confluence({ user: results[nth]?.user }).fetchLicense(toAccountId('1'));

    expect([await licenseOf(0), await licenseOf(2)]).toEqual(['member', 'none']);
  });
});
