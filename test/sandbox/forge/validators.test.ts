import { asApp, asUser, route } from '@forge/api';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { SandboxOptions } from '../../../sandbox/sandbox';
import { takeTimeOuts } from '../../support/time-outs';
import { ADA, BEN, callHook, fakeSandbox, hookOf, readJson } from './fake-app';
import { manifestWith } from './modules';

const MODULE = `  jira:workflowValidator:
    - key: approval-gate
      name: Approved
      description: Lets the transition through when the work item is approved.
      function: validate
      create: { resource: app }
      edit: { resource: app }
      view: { resource: app }
    - { key: by-expression, name: Assigned, description: Has an assignee., expression: issue.assignee != null }
`;
const FINISH = { transition: { id: '21' } };
const RULE = { module: 'approval-gate', configuration: { definitionId: 'def-1' } };

async function gated(
  validate: unknown,
  { validators = [RULE], ...options }: SandboxOptions & { validators?: (typeof RULE)[] } = {},
) {
  const sandbox = await fakeSandbox({ validate }, { manifest: manifestWith(MODULE, ['validate']), ...options });
  onTestFinished(() => sandbox.close());
  sandbox.jira.setValidators({ project: 'SHOP', transition: '21' }, validators);
  async function move(key = 'SHOP-1', accountId = BEN, body: object = FINISH) {
    const url = `${sandbox.world.site.url}/rest/api/3/issue/${key}/transitions`;
    const request = new Request(url, { method: 'POST', body: JSON.stringify(body) });
    const response = await sandbox.jira.fetch(request, { type: 'user', accountId });
    const text = await response.text();
    return { status: response.status, body: text.startsWith('{') ? JSON.parse(text) : text };
  }
  return { sandbox, move, statusOf: () => sandbox.jira.workItem('SHOP-1')?.status };
}

describe('a transition with a validator', () => {
  it('passes the transition and the acting person to the validator function', async () => {
    const asked: unknown[] = [];
    const validate = (body: unknown, context: { principal?: unknown }) => {
      asked.push(body, context.principal);
      return { result: true };
    };
    const { move, statusOf } = await gated(validate);

    const { status } = await move();

    expect([status, statusOf()]).toEqual([204, 'Done']);
    expect(asked).toEqual([
      {
        issue: { key: 'SHOP-1' },
        configuration: { definitionId: 'def-1' },
        transition: { from: { id: '10001' }, to: { id: '10002' }, modifiedFields: {} },
      },
      { accountId: BEN },
    ]);
  });

  it('passes the validator only those screen edits that Jira reports', async () => {
    const asked: unknown[] = [];
    const validate = (body: unknown) => {
      asked.push(body);
      return { result: true };
    };
    const { sandbox } = await gated(validate);

    const fields = {
      ...{ summary: 'Not reported', assignee: { accountId: ADA }, customfield_10103: 5, priority: { name: 'Medium' } },
      customfield_10104: { id: '10201' },
    };
    await sandbox.jira.transition('SHOP-1', { transition: '21', fields }, BEN);

    expect(asked).toMatchObject([{ transition: { to: { id: '10002' } } }]);
    expect(asked).toHaveProperty('[0].transition.modifiedFields', {
      assignee: { accountId: ADA },
      customfield_10103: 5,
      customfield_10104: expect.objectContaining({ id: '10201', value: 'Engineering' }),
    });
    expect(sandbox.jira.workItem('SHOP-1')).toMatchObject({ summary: 'Not reported', assignee: ADA, status: 'Done' });
  });

  it('discards its edits if the validator refuses it', async () => {
    const { sandbox } = await gated(() => ({ result: false, errorMessage: 'Not approved yet.' }));
    const move = { transition: '21', update: { labels: [{ add: 'done' }] } };

    const refused = await sandbox.jira.transition('SHOP-1', move, BEN);

    expect(refused).toEqual({ status: 400, message: 'Not approved yet.' });
    expect(sandbox.jira.workItem('SHOP-1')).toMatchObject({ labels: [], status: 'In review' });
  });

  it('shows the error message of the validator', async () => {
    const { move, statusOf } = await gated(() => ({ result: false, errorMessage: 'Not approved yet.' }));

    const refused = await move();

    expect(refused).toEqual({ status: 400, body: { errorMessages: ['Not approved yet.'], errors: {} } });
    expect(statusOf()).toBe('In review');
  });

  it.each([
    ['throws', () => Promise.reject(new Error('broken'))],
    ['returns nothing', () => undefined],
    ['returns an unexpected value', () => ({ result: 'yes' })],
    ['refuses without a message', () => ({ result: false })],
  ])('is blocked if the validator %s', async (_what, validate) => {
    const { move, statusOf } = await gated(validate);

    const { status, body } = await move();

    expect([status, statusOf()]).toEqual([400, 'In review']);
    expect(body.errorMessages).toEqual(['A validator of the workflow did not allow this transition.']);
  });

  it('is blocked if the validator takes longer than 25 seconds', async () => {
    const { sandbox, move, statusOf } = await gated(() => {
      sandbox.clock.advance(26_000);
      return { result: true };
    });

    expect([(await move()).status, statusOf()]).toEqual([400, 'In review']);
    expect(takeTimeOuts()).toEqual(['validate']);
  });

  it('is blocked if the app no longer has the validator', async () => {
    const { move } = await gated(() => ({ result: true }), { validators: [{ ...RULE, module: 'gone' }] });

    expect((await move()).status).toBe(400);
  });

  it('calls the validators in order until one refuses', async () => {
    const asked: unknown[] = [];
    const validate = ({ configuration }: { configuration: { definitionId: string } }) => {
      asked.push(configuration.definitionId);
      return { result: configuration.definitionId !== 'second' };
    };
    const validators = ['first', 'second', 'third'].map((definitionId) => ({
      ...RULE,
      configuration: { definitionId },
    }));
    const { move } = await gated(validate, { validators });

    await move();

    expect(asked).toEqual(['first', 'second']);
  });

  it('lets the validator call Jira, even if the app makes the transition', async () => {
    const seen: unknown[] = [];
    const validate = async () => {
      const issue = await asApp().requestJira(route`/rest/api/3/issue/SHOP-1?fields=status`);
      const me = await asUser().requestJira(route`/rest/api/3/myself`);
      seen.push((await issue.json()).fields.status.name, (await me.json()).accountId);
      return { result: true };
    };
    const hook = hookOf(async () => {
      const init = { method: 'POST', body: JSON.stringify(FINISH) };
      return (await asApp().requestJira(route`/rest/api/3/issue/SHOP-1/transitions`, init)).status;
    });
    const { sandbox, move } = await gated(validate);
    const other = await fakeSandbox({ validate, hook }, { manifest: manifestWith(MODULE, ['validate']) });
    other.jira.setValidators({ project: 'SHOP', transition: '21' }, [RULE]);

    await move('SHOP-1', ADA);
    const status = await readJson<number>(callHook(other));

    expect(seen.slice(0, 2)).toEqual(['In review', ADA]);
    expect(status).toBe(204);
    expect(sandbox.invocations().at(-1)).toMatchObject({ module: 'approval-gate', outcome: 'returned' });
  });

  it('returns a conflict if the work item’s status has changed in the meantime', async () => {
    const { sandbox, move, statusOf } = await gated(async () => {
      sandbox.jira.setValidators({ project: 'SHOP', transition: '21' }, []);
      await move();
      return { result: true };
    });

    expect([(await move()).status, statusOf()]).toEqual([409, 'Done']);
  });

  it('does not affect other transitions', async () => {
    const { move } = await gated(() => ({ result: false }));

    expect((await move('SHOP-1', BEN, { transition: { id: '31' } })).status).toBe(204);
  });

  it('answers "not emulated" to an expression', async () => {
    const { move } = await gated(() => ({ result: true }), { validators: [{ ...RULE, module: 'by-expression' }] });

    expect(await move()).toEqual({ status: 501, body: 'not emulated: the expression of validator by-expression' });
  });
});

it('adds a validator to a transition through the control interface', async () => {
  const { sandbox, move } = await gated(() => ({ result: false, errorMessage: 'No.' }), { validators: [], port: 0 });
  const put = async (body: object) =>
    (await fetch(`${sandbox.url}/sandbox/workflow`, { method: 'POST', body: JSON.stringify(body) })).status;

  const answers = [
    await put({ project: 'SHOP', transition: '21', validators: [RULE] }),
    await put({ project: 'NOPE', transition: '21', validators: [] }),
    await put({ project: 'SHOP', transition: '99', validators: [] }),
  ];

  expect(answers).toEqual([200, 400, 400]);
  expect((await move()).body).toMatchObject({ errorMessages: ['No.'] });
});

describe('the pages of a validator', () => {
  async function opened() {
    const { sandbox, move } = await gated(() => ({ result: true }), { port: 0 });
    const page = (name: string) => `${sandbox.url}/apps/approval-gate.${name}`;
    async function call(name: string, cmd: string, data?: unknown, accountId = ADA) {
      const url = `${page(name)}/__bridge?accountId=${accountId}&project=SHOP&transition=21`;
      const response = await fetch(url, { method: 'POST', body: JSON.stringify({ cmd, data }) });
      return { status: response.status, body: JSON.parse(await response.text()) };
    }
    return { sandbox, move, page, call };
  }

  it('open in a frame that receives the saved configuration', async () => {
    const { page, call } = await opened();

    const frames = await Promise.all(['create', 'edit', 'view'].map((name) => fetch(`${page(name)}/`)));
    const { body } = await call('edit', 'getContext');

    expect(frames.map(({ status }) => status)).toEqual([200, 200, 200]);
    expect(body.result).toMatchObject({
      moduleKey: 'approval-gate',
      extension: {
        type: 'jira:workflowValidator',
        isNewEditor: true,
        entryPoint: 'edit',
        validatorConfig: '{"definitionId":"def-1"}',
      },
    });
  });

  it('let only administrators save a configuration', async () => {
    const { sandbox, call } = await opened();
    const rules = () => sandbox.jira.validators({ project: 'SHOP', transition: '21' });

    const byBen = await call('edit', 'configure', '{"definitionId":"def-2"}', BEN);
    const before = rules();
    await call('edit', 'configure', '{"definitionId":"def-2"}');

    expect([byBen.status, before]).toEqual([400, [RULE]]);
    expect(rules()).toEqual([{ module: 'approval-gate', configuration: { definitionId: 'def-2' } }]);
  });
});

it('removes validators on reset', async () => {
  const { sandbox, move } = await gated(() => ({ result: false }));

  await sandbox.reset();

  expect((await move()).status).toBe(204);
});
