import { describe, expect, it } from 'vitest';
import { PermanentError, UnreadableError } from '../../../../src/base/shared/errors';
import { BEN } from '../../../support/atlassian-twins';
import { jiraAnswering, jiraOverTwin } from '../../../support/jira-twin';

describe('a work item', () => {
  it('is read with all fields except comments and worklogs', async () => {
    const { jira, calls } = jiraOverTwin();

    const item = await jira.fetchWorkItemAsUser('10001');

    expect(item).toMatchObject({ id: '10001', key: 'SHOP-1', fields: { summary: 'Release checkout 2.4 on Thursday' } });
    expect(item?.fields).toHaveProperty('customfield_10103');
    expect(item?.fields).not.toHaveProperty('comment');
    expect(calls[0]?.request.query).toEqual([
      ['fields', '*all,-comment,-worklog'],
      ['expand', 'names,schema'],
    ]);
    expect(item?.names?.customfield_10103).toBe('Amount');
  });

  it('is read by the app with the requested fields', async () => {
    const { jira } = jiraOverTwin();

    expect(Object.keys((await jira.fetchWorkItemAsApp('10001', ['status']))?.fields ?? {})).toEqual(['status']);
  });

  it.each([401, 403, 404])('is undefined for a person if Jira responds with status %s', async (status) => {
    const { jira } = jiraAnswering({ status, body: { errorMessages: ['no'] } });

    expect(await jira.fetchWorkItemAsUser('10001')).toBeUndefined();
  });

  it('is undefined for the app if it is missing, but causes an error if access is denied', async () => {
    expect(await jiraOverTwin().jira.fetchWorkItemAsApp('99999')).toBeUndefined();
    await expect(jiraAnswering({ status: 403, body: {} }).jira.fetchWorkItemAsApp('1')).rejects.toThrow(PermanentError);
  });

  it('causes an error if the response has an unexpected format', async () => {
    const { jira } = jiraAnswering({ status: 200, body: { id: '10001', key: 'SHOP-1' } });

    await expect(jira.fetchWorkItemAsUser('10001')).rejects.toThrow(UnreadableError);
  });
});

describe('editing', () => {
  it('moves a work item through an available transition', async () => {
    const { jira } = jiraOverTwin();

    const open = await jira.fetchTransitions('10001');
    await jira.transition('10001', open.find(({ to }) => to?.name === 'Done')?.id ?? '');

    expect((await jira.fetchWorkItemAsApp('10001', ['status']))?.fields).toMatchObject({ status: { name: 'Done' } });
  });

  it('accepts a transition without a target status', async () => {
    const { jira } = jiraAnswering({
      status: 200,
      body: { transitions: [{ id: '1' }, { id: '2', to: { id: '7', name: 'Done' } }] },
    });

    expect(await jira.fetchTransitions('1')).toEqual([
      { id: '1', required: [] },
      { id: '2', to: { id: '7', name: 'Done' }, required: [] },
    ]);
  });

  it('lists the editable fields with their choices', async () => {
    const fields = await jiraOverTwin().jira.fetchEditableFields('10001');

    expect(fields.customfield_10103?.schema.type).toBe('number');
    expect(fields.customfield_10104?.choices?.map(({ value }) => value)).toContain('Marketing');
    expect(fields).not.toHaveProperty('status');
  });

  it('sets a field and adds labels without changing other fields', async () => {
    const { jira } = jiraOverTwin();

    await jira.setField('10001', 'customfield_10100', { accountId: BEN });
    await jira.addLabel('10001', 'one');
    await jira.addLabel('10001', 'two');
    await jira.addLabel('10001', 'two');

    expect((await jira.fetchWorkItemAsApp('10001'))?.fields).toMatchObject({
      customfield_10100: { accountId: BEN },
      labels: ['one', 'two'],
      summary: 'Release checkout 2.4 on Thursday',
    });
  });
});
