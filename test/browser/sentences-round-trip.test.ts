import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { RuleInput } from '../../src/assignments/settings/contract';
import { anyCondition, someDraft } from '../approvals/definition/drafts';
import { everything } from '../static/definition-forms';
import { type Checkout, openCheckout } from '../support/checkout';
import '../support/fixed-seed';
import { accepted } from '../support/story';
import { pickInMenu } from './keys';
import { addressOf, pageForEach, press } from './page';

/** Few runs, because each opens dozens of forms. `PROPERTY_SEED` gives other ones. */
const RUNS = { numRuns: 3, endOnFailure: true };

let checkout: Checkout;
const opened = pageForEach({
  async open() {
    checkout = await openCheckout({ port: 0 });
    return checkout.sandbox;
  },
});

/** Opens an editor on a generated value, whose people and fields the sandbox doesn't have. */
async function openWith(route: string, call: string, value: object): Promise<void> {
  const { page, sandbox } = opened;
  // Jira's per-second limits would never reset on a stopped clock.
  sandbox.clock.advance(2_000);
  await page.goto('about:blank');
  await page.route('**/__bridge*', (request) =>
    request.request().postDataJSON()?.data?.functionKey === call
      ? request.fulfill({ json: { result: { ok: true, value } } })
      : request.continue(),
  );
  await page.goto(`${addressOf('administration', sandbox, 'ada')}#/${route}`);
  await page.locator('span[role="button"]').first().waitFor();
}

/** Also enters and leaves each field. Runs in the page, which is much quicker than a command for each. */
const OPEN_EVERY_FORM = `(async () => {
  for (const words of document.querySelectorAll('span[role="button"]')) {
    words.click();
    await new Promise((resolve) => setTimeout(resolve));
    const form = document.querySelector('[aria-label^="Setting: "]');
    for (const field of form.querySelectorAll('input, textarea')) field.focus();
    words.focus();
  }
})()`;

async function sentBy(button: string): Promise<Record<string, unknown>> {
  const sending = opened.page.waitForRequest((request) => request.postData()?.includes('/save"') === true);
  await press(opened.page, button);
  return (await sending).postDataJSON().data.payload;
}

it('saves any valid definition unchanged after each of its forms was open', async () => {
  await fc.assert(
    fc.property<[object]>(someDraft, async (form) => {
      await openWith('approvals/def-1', 'definitions/get', { id: 'def-1', version: 1, archived: false, form });
      await opened.page.evaluate(OPEN_EVERY_FORM);

      expect((await sentBy('Save')).definition).toEqual(form);
    }),
    { ...RUNS, examples: [[everything]] },
  );
});

const maybe = <T>(value: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> => fc.option(value, { nil: undefined });
const minutes = fc.integer({ min: 1, max: 10_000 });

const someRule = (pool: string): fc.Arbitrary<RuleInput> =>
  fc
    .record({
      name: fc.stringMatching(/^\w{1,20}$/),
      when: anyCondition,
      notYet: fc.constantFrom(undefined, undefined, undefined, true),
      strategy: fc.constantFrom('least-loaded', 'round-robin', 'on-call'),
      mode: fc.constantFrom('off', 'shadow', 'suggest', 'automatic'),
      skills: fc.shuffledSubarray(['German', 'Cards, wallets']),
      skillsFrom: maybe(fc.constantFrom('label', 'field:components')),
      prefer: fc.shuffledSubarray<RuleInput['prefer'][number]>(['parent', 'component', 'reporter']),
      excludesReporter: fc.boolean(),
      needsAcceptance: fc.boolean(),
      acceptMinutes: minutes,
      fallbackPool: maybe(fc.constant('pool-2')),
      takesBack: fc.boolean(),
      comments: fc.boolean(),
      waitSeconds: maybe(fc.nat(300)),
      handsOver: maybe(fc.constant(true)),
      keepsCapacity: maybe(fc.constant(true)),
      startMinutes: maybe(minutes),
    })
    .map((rule) => (rule.notYet ? rule : { ...rule, pool }));

it('publishes any table unchanged after each of its forms was open', async () => {
  const view = accepted(await checkout.admin('routing/get', { space: 'SHOP' }));
  const [first, last] = view.table.rules;
  await fc.assert(
    fc.property(fc.array(someRule(checkout.pool), { minLength: 1, maxLength: 4 }), async (rules) => {
      const table = { rules: [...rules, last], statusMap: { 3: 'blocked' } };
      await openWith('routing/rules/space=SHOP', 'routing/get', {
        ...view,
        table: { ...table, rules: [first, ...table.rules] },
      });
      // Publish appears only after a change.
      await pickInMenu(opened.page, 'rule 1', 'Remove');
      await opened.page.evaluate(OPEN_EVERY_FORM);

      expect((await sentBy('Publish')).table).toEqual(table);
    }),
    RUNS,
  );
});
